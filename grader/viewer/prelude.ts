/** Runs before the script of a page of the viewer or the labs. It is no module, so it also runs from a file. */
import { keepPage } from './offline/keep-page.ts';
import { SERVE_COMMAND, SITE_ADDRESS } from './serving.ts';

// The lab page has a cache of its own, so its script element lacks `data-keeps-page`.
const { keepsPage, worker } = document.currentScript?.dataset ?? {};
if (keepsPage !== undefined) keepPage(worker);

// A browser loads no module from a file.
addEventListener('DOMContentLoaded', () => {
  if (location.protocol !== 'file:' || !document.querySelector('script[type=module]')) return;
  document.body.innerHTML = `<div role="main"><h2>This needs a web server</h2><br>
    You have opened the site as a file. To serve it, run this in its top folder:<br><br>
    <code>${SERVE_COMMAND}</code><br><br>Then open <a href="${SITE_ADDRESS}" target="_top">${SITE_ADDRESS}</a>.<br><br>
    Without Python, use any server for static files, or run <code>npx raft-lab site --serve</code> in a clone of the kit.</div>`;
  // The policy of a page forbids the attribute `style`.
  document.body.style.cssText = 'max-width: 36em; height: auto; margin: 12vh auto; padding: 0 20px';
});

/** Applies the colours that the user chose for the site. TypeDoc stores that choice. */
function chooseColours(): void {
  const chosen = localStorage.getItem('tsd-theme');
  document.documentElement.style.colorScheme = chosen === null || chosen === 'os' ? '' : chosen;
}

chooseColours();
// This page is in an iframe, and the user chooses the colours in the parent page.
addEventListener('storage', chooseColours);
