/**
 * Divides a table into its row of headings (`head`), the rows of people (`body`), and all other rows (`notes`).
 *
 * Instructors' lists vary: a list can have a title above the headings, a total below the people, or no headings at all.
 * The headings are the row with the most words that `headings.ts` knows. A row is "wide" if it has more than one filled
 * cell; titles and footers usually are not.
 */
import { ClassError } from '../class-error.ts';
import {
  allMatch,
  DATE_OR_TIME,
  EMAIL,
  filledCells,
  isPointsRow,
  isSummary,
  NAME_WORDS,
  valueAt,
  valuesAt,
} from './cells.ts';
import { folded, meaningOf } from './headings.ts';
import { type CsvTable, inQuotes, type TableRow, TITLE_ROWS_MAX } from './table.ts';
import { findWorksheet } from './worksheet.ts';

export interface ListColumn {
  /** From 0. */
  readonly at: number;
  /** Empty if the column has none. */
  readonly heading: string;
  /** The cells that are not empty. */
  readonly values: readonly string[];
}

export interface ListLayout {
  readonly file: string;
  /** `null` for a list without headings. */
  readonly head: TableRow | null;
  readonly body: readonly TableRow[];
  /** Titles, footers, and Canvas's rows about the assignments. */
  readonly notes: readonly TableRow[];
}

/**
 * Finds the headings and the rows of people in a table.
 *
 * @param named - The columns that the user named, by heading or by number.
 * @throws ClassError if the headings are unknown, or a row has more cells than there are headings.
 */
export function layoutOf(table: CsvTable, named: readonly string[]): ListLayout {
  const { file, rows } = table;
  const hasNamed = named.length > 0;
  const head = knownHead(rows, named) ?? findWorksheet(table)?.head ?? unknownHead(table, hasNamed);
  const below = head === null ? withoutTitle(rows) : rows.slice(rows.indexOf(head) + 1);
  const body = below.filter((row) => !isNote(row, head));
  const used = new Set([head, ...body]);
  const notes = rows.filter((row) => !used.has(row));
  const layout = withWholeNames({ file, head, body, notes });
  if (head === null) return layout;
  const isTitle = !isWide(head) && body.length > 0 && layout.body.every(isWide);
  if (!isTitle) {
    refuseExtraCells(layout, head);
    return layout;
  }
  // A single word above a wider table is its title, so the search begins again below it.
  const inner = layoutOf({ file, rows: body }, named);
  return { ...inner, notes: [...notes, head, ...inner.notes] };
}

/** Returns the first row with the most known headings. */
function knownHead(rows: readonly TableRow[], named: readonly string[]): TableRow | null {
  // The headings that the user named count as known. The numbers of columns are no headings.
  const wanted = new Set(named.filter((text) => !/^\d+$/.test(text)).map(folded));
  const top = rows.slice(0, TITLE_ROWS_MAX + 1);
  const scores = top.map((row, at) => {
    const others = top.slice(at + 1).filter(({ cells }) => `${cells}` !== `${row.cells}`);
    // A role such as `Student` repeats in its column, and a heading does not.
    const known = row.cells.filter(
      (cell, column) =>
        wanted.has(folded(cell)) ||
        (meaningOf(cell) !== null && !others.some(({ cells }) => cells[column] === cell)),
    );
    if (row.cells.some((cell) => EMAIL.test(cell))) return 0;
    if (known.length !== 1) return known.length;
    // One known word is weak evidence, so the rest of the row must not speak against it.
    if (isSentence(row) || isAmongPeople(row, top.slice(0, at))) return 0;
    if (isWide(row)) return 1;
    // A word that is alone in its row can be a title, so it scores less. A vague one such as `Students` scores least.
    return meaningOf(known[0] ?? '')?.kind === 'id' ? 0.25 : 0.5;
  });
  const best = Math.max(0, ...scores);
  return best === 0 ? null : (top[scores.indexOf(best)] ?? null);
}

/**
 * True if a row with one known word is a student, such as one with the login `sid`. The signs are a student number in
 * the row, or rows of people directly above it.
 */
function isAmongPeople(row: TableRow, above: readonly TableRow[]): boolean {
  if (row.cells.some((cell) => /^\d{4,}$/.test(cell))) return true;
  const people = above.filter((one) => !isSentence(one) && isWide(one) === isWide(row));
  const last = people.at(-1);
  if (last?.line !== row.line - 1) return false;
  // One row with a single cell can be a title, unless that cell looks like a login.
  return people.length > 1 || isWide(last) || UNCAPITALIZED_WORD.test(last.cells[0] ?? '');
}

/** One word that does not begin with a capital letter, such as `ada` or `s1234`. */
const UNCAPITALIZED_WORD = /^\P{Lu}\S*$/u;

function isWide(row: TableRow): boolean {
  return filledCells(row).length > 1;
}

/** The contents that no heading has. */
const DATA = [EMAIL, DATE_OR_TIME, /^\d+$/];

/** A number with a short prefix, such as `s1234`. */
const PREFIXED_ID = /^\D{1,3}\d+$/;

/**
 * Looks for headings that the kit does not know. The first row is such headings if it differs from the rows below it,
 * as a word above a column of addresses does. Only the user can say what they mean, so they are returned only if
 * `hasNamed` is set. Returns `null` if the list seems to have no headings.
 *
 * @throws ClassError if the list seems to have headings, and the user has named no column.
 */
function unknownHead({ file, rows }: CsvTable, hasNamed: boolean): TableRow | null {
  const rest = withoutTitle(rows);
  const wide = rest.filter(isWide);
  // If most rows are wide, the others are titles or footers.
  const [first, ...others] = wide.length > rest.length / 2 ? wide : rest;
  if (first === undefined) return null;
  const columns = first.cells
    .map((_, at) => ({ top: valueAt(first, at), below: valuesAt(others, at) }))
    .filter(({ top }) => top !== '');
  // A first row with data, or with an id such as `s1234`, is a student.
  if (columns.some(({ top }) => [...DATA, PREFIXED_ID].some((data) => data.test(top)))) return null;
  const isCertain = columns.some(({ below }) => DATA.some((data) => allMatch(below, data)));
  if (hasNamed) return isCertain ? first : null;
  // One word that stands out proves nothing: `Ada` can be a login, and `Madonna` a whole name.
  const isLikely =
    columns.length > 1 &&
    columns.every(({ top }) => NAME_WORDS.test(top)) &&
    columns.some(({ top, below }) => standsOut(top, below));
  if (!isCertain && !isLikely) return null;
  const headings = filledCells(first).map(inQuotes);
  const otherwise = isCertain ? '' : '. If this line is a student, use numbers: --columns name=1';
  throw new ClassError(
    `${file}, line ${first.line}: these headings are unknown: ${headings.join(', ')}; say what they mean, such as --columns name=${headings[0]}${otherwise}`,
  );
}

/** A login in lower case, such as `ada.l`, or capitals and a number, such as `AB1234`. */
const LOGIN = /^([a-z\d._-]+|[A-Z]{1,3}\d+)$/;

/** A word with a capital or a hyphen after its first letter, such as `AdaL` or `Ada-L`. It can be a login too. */
const MIXED_LOGIN = /^\w+[A-Z-]\w*$/;

/** True for a word with a capital letter above logins, and for a single word above whole names. */
function standsOut(top: string, below: readonly string[]): boolean {
  if (below.length < 2) return false;
  if (allMatch(below, LOGIN)) return !MIXED_LOGIN.test(top);
  const isOneWord = !/\s/.test(top);
  return isOneWord && allMatch(below, /\s/);
}

/**
 * Leaves out the title at the top of a list. A title row is a sentence, or a single cell above a wider table. That cell
 * could also be a student, so it must be followed by an empty line, or end with a word in lower case.
 */
function withoutTitle(rows: readonly TableRow[]): readonly TableRow[] {
  const start = rows.findIndex((row, at) => {
    const [text = ''] = filledCells(row);
    const below = rows.slice(at + 1);
    const isSetApart = below[0]?.line !== row.line + 1;
    const isAboveTable = !isWide(row) && below.length > 0 && below.every(isWide);
    const endsInLowerCase = / \p{Ll}+$/u.test(text);
    const isTitle = isSentence(row) || (isAboveTable && (isSetApart || endsInLowerCase));
    return !isTitle;
  });
  return rows.slice(Math.max(0, start));
}

/**
 * Several words, of which one has a digit, as in `Distributed Systems 2026`. A text with an underscore does not match,
 * so the name of a folder such as `Ada Lovelace_1234501` is no sentence.
 */
const WORDS_WITH_DIGIT = /^[^_]*(\s\S*\d|\d\S*\s)[^_]*$/;

/** True for a row such as `Exported: today`, `# Lab 2A` or `Distributed Systems 2026`. */
function isSentence(row: TableRow): boolean {
  const [text = '', ...others] = filledCells(row);
  if (text.startsWith('# ') || text.endsWith(':')) return true;
  const isOnlyCell = others.length === 0;
  return isOnlyCell && (text.includes(': ') || WORDS_WITH_DIGIT.test(text));
}

/** Canvas says in a row of its own how it posts the grades of each assignment. */
const POSTING = /^(muted|manual posting.*)$/i;

function isNote(row: TableRow, head: TableRow | null): boolean {
  if (isSummary(row) || isPointsRow(row) || allMatch(filledCells(row), POSTING)) return true;
  if (head === null) return false;
  // Two exports in one file repeat the headings.
  const repeatsHeadings = `${row.cells}` === `${head.cells}`;
  const isFooter = isWide(head) && !isWide(row) && isSentence(row);
  return repeatsHeadings || isFooter;
}

/** Says why one of the `notes` is not a student. */
export function reasonForNote(row: TableRow, head: TableRow | null): string {
  if (isSummary(row)) return 'total or average';
  if (isPointsRow(row) || allMatch(filledCells(row), POSTING)) return 'about the assignments';
  if (head !== null && row.line < head.line) return 'above the headings';
  return `${row.cells}` === `${head?.cells}` ? 'repeated headings' : 'title or note';
}

/** Joins the cells of `Lovelace, Ada` again in a list with one heading. The comma is part of the name there. */
function withWholeNames(layout: ListLayout): ListLayout {
  const { head, body } = layout;
  const areNames = body.every(({ cells }) => cells.length <= 2 && allMatch(cells, NAME_WORDS));
  if (head?.cells.length !== 1 || !areNames) return layout;
  return { ...layout, body: body.map(({ line, cells }) => ({ line, cells: [cells.join(', ')] })) };
}

function refuseExtraCells({ file, body }: ListLayout, head: TableRow): void {
  const row = body.find(({ cells }) => cells.slice(head.cells.length).some(Boolean));
  if (row === undefined) return;
  throw new ClassError(
    `${file}, line ${row.line} has ${row.cells.length} cells, but line ${head.line} has only ${head.cells.length} headings; add a heading, or put quotation marks around a cell that contains the separator`,
  );
}
