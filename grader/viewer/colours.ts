/** Gives a page of the viewer the colours that the user chose for the site. */

/** The `localStorage` key under which TypeDoc stores the choice. */
const CHOICE = 'tsd-theme';

function choose(): void {
  const chosen = localStorage.getItem(CHOICE);
  document.documentElement.style.colorScheme = chosen === null || chosen === 'os' ? '' : chosen;
}

choose();
// This page is in an iframe, and the user chooses the colours in the parent page.
addEventListener('storage', choose);
