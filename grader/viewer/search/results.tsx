/** Shows the results of the site's search. TypeDoc's script opens the dialog, and handles the arrow keys. */
import { render } from 'preact';
import {
  excerpt,
  indexSections,
  type SectionHit,
  type SiteSection,
  stemsIn,
  WORD,
} from './section-index.ts';

/** The sections of all pages. The site's build defines this variable in front of this script. */
declare const siteSections: readonly SiteSection[];

const search = indexSections(siteSections);
const field = document.getElementById('tsd-search-input') as HTMLInputElement;
const list = document.getElementById('tsd-search-results') as HTMLElement;
field.addEventListener('input', showResults);
field.addEventListener('keydown', ({ key }) => {
  const chosen = list.querySelector<HTMLElement>('[aria-selected=true]') ?? list.querySelector('a');
  if (key === 'Enter') chosen?.click();
});
// A click on a result must close the dialog, because a link within the same page loads no new page. TypeDoc closes the
// dialog and removes its overlay when it gets the event `cancel`.
list.addEventListener('click', () => list.closest('dialog')?.dispatchEvent(new Event('cancel')));
showResults();

function showResults(): void {
  const hits = search(field.value);
  const status = hits.length === 0 && field.value.trim() !== '' ? ['Nothing found'] : [];
  document.getElementById('tsd-search-status')?.replaceChildren(...status);
  field.removeAttribute('aria-activedescendant');
  render(
    hits.map((hit) => <Result key={`${field.value} ${hit.url} ${hit.heading}`} {...hit} />),
    list,
  );
  list.scrollTop = 0;
}

function Result(hit: SectionHit) {
  const { url, page, heading, terms } = hit;
  /** Highlights the words that match the query. A compound such as "pre-vote" matches as a whole, or else by parts. */
  const marked = (text: string) =>
    text
      .split(WORD)
      .flatMap((word) => (terms.includes(stemsIn(word)[0] ?? '') ? word : word.split(/(-)/)))
      .map((word) =>
        stemsIn(word).some((stem) => terms.includes(stem)) ? <mark>{word}</mark> : word,
      );
  return (
    <a
      id={encodeURI(`result-${url} ${heading}`)}
      role="option"
      href={`${document.documentElement.dataset['base']}${url}`}
      tabIndex={-1}
    >
      {marked(heading === '' ? page : `${page} › ${heading}`)}
      <small>{marked(excerpt(hit))}</small>
    </a>
  );
}
