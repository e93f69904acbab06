/**
 * The script of the class report. It sorts the grades by a column, filters the students by name, and keeps both in the
 * address, together with the link that the user has followed. The pages also work without it.
 */
import { counted } from '../../base/text/words.ts';
import {
  flushAddress,
  onAddressChange,
  parseIndex,
  readAddress,
  writeAddress,
} from '../../viewer/address.ts';
import { matchesName } from './name-search.ts';

/** The further pages of the heat map have neither grades nor a search. */
const grades = document.querySelector<HTMLTableElement>('#grades');
const map = document.querySelector<HTMLTableElement>('table.map');
const search = document.querySelector<HTMLInputElement>('#search input');
const mapFilter = document.getElementById('map-filter');
const heads = [...(grades?.tHead?.rows[0]?.cells ?? [])];
const gradeRows = [...(grades?.tBodies[0]?.rows ?? [])];
/** The rows that an address can name: a scenario by its id, or a submission as `submission/ada`. */
const namedRows = new Map(
  [...document.querySelectorAll<HTMLTableRowElement>('tr[id], tr[data-submission]')].map((row) => [
    nameOfRow(row),
    row,
  ]),
);
/** The links outside these rows, which an address names by their number. */
const otherLinks = [...document.links].filter((link) => rowOf(link) === undefined);
/** The heat map has two columns before those of the students. */
const FIRST_STUDENT = 2;
const collator = new Intl.Collator(undefined, { numeric: true });

/** The name of the row that has a link. */
function rowOf(link: Element): string | undefined {
  const row = link.closest<HTMLElement>('tr[id], tr[data-submission]');
  return row === null ? undefined : nameOfRow(row);
}

function nameOfRow({ id, dataset }: HTMLElement): string {
  return id || `submission/${dataset['submission']}`;
}

/** @param column - Its index; `undefined` restores the first order. */
function sortBy(column: number | undefined, isAscending: boolean): void {
  for (const head of heads) head.removeAttribute('aria-sort');
  const head = heads[column ?? -1];
  head?.setAttribute('aria-sort', isAscending ? 'ascending' : 'descending');
  const textOf = (row: HTMLTableRowElement): string =>
    row.cells[column ?? -1]?.textContent.trim() ?? '';
  // An empty cell comes before 0 points.
  const numberOf = (row: HTMLTableRowElement): number => Number.parseFloat(textOf(row) || '-1');
  const sorted = gradeRows.toSorted((one, other) => {
    const order = head?.matches('.n')
      ? numberOf(one) - numberOf(other)
      : collator.compare(textOf(one), textOf(other));
    return isAscending ? order : -order;
  });
  grades?.tBodies[0]?.append(...sorted);
}

function filterBy(query: string): void {
  const isHidden = (cell: Element | undefined): boolean =>
    !matchesName(cell?.textContent ?? '', query);
  for (const row of gradeRows) row.hidden = isHidden(row.cells[0]);
  const hidden = [...(map?.tHead?.rows[0]?.cells ?? [])].map(isHidden);
  for (const row of map?.rows ?? []) {
    for (const [at, cell] of [...row.cells].entries())
      cell.hidden = at >= FIRST_STUDENT && hidden[at] === true;
  }
  const hiddenCount = hidden.slice(FIRST_STUDENT).filter(Boolean).length;
  mapFilter?.toggleAttribute('hidden', hiddenCount === 0);
  const notice = `The search for “${query}” hides ${counted(hiddenCount, 'submission')} here.`;
  mapFilter?.querySelector('b')?.replaceChildren(notice);
  const count = gradeRows.filter((row) => !row.hidden).length;
  const status = query.trim() === '' ? '' : `${count} of ${gradeRows.length}`;
  document.querySelector('#search output')?.replaceChildren(status);
}

/** Marks a row, and scrolls to one of its cells. In the heat map, the names above it stay in view. */
function showRow(row: HTMLTableRowElement | undefined, column = 0): void {
  document.querySelector('.chosen')?.classList.remove('chosen');
  if (row === undefined) return;
  row.classList.add('chosen');
  const cell = row.cells[column];
  cell?.querySelector('a')?.focus({ preventScroll: true });
  const box = map?.contains(row) ? map.parentElement : null;
  (box ?? row).scrollIntoView({ block: 'center' });
  if (!box || !cell) return;
  const namesHeight = map?.tHead?.offsetHeight ?? 0;
  box.scrollTo(
    cell.offsetLeft - box.clientWidth * 0.7,
    row.offsetTop - (namesHeight + box.clientHeight) / 2,
  );
}

function writeTables(): void {
  const sorted = heads.find((head) => head.ariaSort !== null);
  const sort = sorted && `${sorted.cellIndex + 1}`;
  writeAddress({
    fields: { find: search?.value || undefined, sort, order: sorted?.ariaSort ?? undefined },
  });
}

/** Shows the view that the address describes. A plain anchor leaves the filter and the order as they are. */
function restore(isAnchor: boolean): void {
  const { name, fields } = readAddress();
  const { find = '', sort, order, row = name, column, link } = fields;
  if (isAnchor) writeTables();
  else {
    if (search !== null) search.value = find;
    filterBy(search?.value ?? '');
    sortBy(parseIndex(sort, heads.length), order === 'ascending');
  }
  const named = namedRows.get(row);
  showRow(named, parseIndex(column, named?.cells.length ?? 0));
  // With fields after the name of a heading, the browser does not find it.
  if (named === undefined) document.getElementById(name)?.scrollIntoView();
  const followed = otherLinks[parseIndex(link, otherLinks.length) ?? -1];
  followed?.closest('details')?.setAttribute('open', '');
  followed?.focus();
}

for (const head of heads) {
  const button = document.createElement('button');
  button.append(...head.childNodes);
  head.append(button);
  button.addEventListener('click', () => {
    // Numbers begin with the largest, and texts with A.
    const isAscending =
      head.ariaSort === null ? !head.matches('.n') : head.ariaSort === 'descending';
    sortBy(head.cellIndex, isAscending);
    forgetPlace();
    writeTables();
  });
}
search?.closest('p')?.removeAttribute('hidden');
search?.addEventListener('input', () => {
  filterBy(search.value);
  forgetPlace();
  writeTables();
});

mapFilter?.querySelector('button')?.addEventListener('click', () => {
  if (search !== null) search.value = '';
  filterBy('');
  writeTables();
  map?.parentElement?.focus();
});

/** Takes the row and the heading out of the address, because the user has moved on. */
function forgetPlace(): void {
  showRow(undefined);
  writeAddress({ name: '', fields: { row: undefined, column: undefined, link: undefined } });
}

// Notes the link that the user follows, so that Back returns to it.
document.addEventListener('click', ({ target }) => {
  const link = target instanceof Element ? target.closest('a') : null;
  if (link === null) return;
  const row = rowOf(link);
  const number = row === undefined ? `${otherLinks.indexOf(link) + 1}` : undefined;
  const column = row && `${(link.closest<HTMLTableCellElement>('td, th')?.cellIndex ?? 0) + 1}`;
  writeAddress({ name: '', fields: { row, column, link: number } });
  flushAddress();
  // The page with a submission's failures puts this into its link to the report.
  if (link.pathname.endsWith('/failures.html'))
    link.search = `${new URLSearchParams({ report: location.hash })}`;
});
onAddressChange(restore);
restore(false);
