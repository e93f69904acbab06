/**
 * Watches the start of the lab page. If the lab does not appear, it says why, and offers the stored work. This script
 * stands in the page's HTML, so it needs no request.
 */

import { saveFile } from '../../viewer/save-file.ts';
import { zipWork } from '../files/download.ts';
import { ownZip } from '../files/own-zip.ts';
import { WorkStore } from '../files/work-store.ts';

/** After this time, a request may have stalled. The lab can still start later. */
const START_MS = 8_000;

const app = document.getElementById('app') as HTMLElement;
const notice = document.createElement('div');
notice.setAttribute('role', 'alert');
notice.style.cssText =
  'display: grid; gap: 1rem; justify-items: start; max-width: 42rem; padding: 2rem; font-family: system-ui; overflow-wrap: anywhere';
/** False if a style sheet has failed to load. The lab then starts, but is hard to use, so the notice stays. */
let hasStyles = true;

// The error of a script or a style sheet does not bubble.
addEventListener('error', onError, { capture: true });
setTimeout(() => {
  if (!notice.isConnected) show('The lab takes unusually long to load.');
}, START_MS);
// Removes the notice when the lab appears after all.
new MutationObserver(() => {
  if (hasStyles) notice.remove();
}).observe(app, { childList: true });

function onError({ target, message }: ErrorEvent): void {
  if (app.hasChildNodes()) return;
  if (target instanceof HTMLLinkElement) hasStyles = false;
  // The target is the window if a script has thrown. Its message loses `Uncaught TypeError: ` and the full stop.
  const cause =
    target === window
      ? message.replace(/^Uncaught \w+: |\.$/g, '')
      : 'one of its files did not arrive';
  show(`The lab cannot be loaded: ${cause}.`);
  // Downloads the page's files again. The HTTP cache may mix two versions of the site, and a reload alone would get the
  // same mix.
  for (const { name } of performance.getEntriesByType('resource')) {
    fetch(name, { cache: 'reload' })
      .then((response) => response.blob())
      .catch(() => {});
  }
}

/** Shows the notice with buttons that download the stored work, unless the lab has appeared. */
function show(problem: string): void {
  if (app.hasChildNodes()) return;
  const offers = storedFiles();
  notice.replaceChildren();
  add('b', problem);
  add('div', 'Check your connection, and reload the page.');
  if (offers.length > 0)
    add('div', 'Your work is still in this browser. Do not clear the data of this site.');
  for (const [label, file] of offers) add('button', label).onclick = () => saveFile(file());
  app.before(notice);
}

/** Appends an element to the notice. */
function add(tag: string, textContent: string): HTMLElement {
  return notice.appendChild(Object.assign(document.createElement(tag), { textContent }));
}

type DownloadOffer = readonly [label: string, file: () => File];

/** The work and its earlier versions. Work that this page cannot read comes as it is stored. */
function storedFiles(): readonly DownloadOffer[] {
  const offers: DownloadOffer[] = [];
  try {
    const store = new WorkStore(window);
    const work = store.peekWork();
    const file = (): File =>
      typeof work === 'string' ? new File([work], 'raft.json') : ownZip(work);
    if (work !== '') offers.push(['Download my work', file]);
    const earlier = store.earlier().flatMap(({ time, files }) => {
      const folder = new Date(time).toISOString().replaceAll(':', '-');
      return Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text]);
    });
    if (earlier.length > 0)
      offers.push([
        'Download its earlier versions',
        () => zipWork(Object.fromEntries(earlier), 'raft-versions.zip'),
      ]);
  } catch {
    // The browser denies the storage, or a newer page has stored the versions.
  }
  return offers;
}
