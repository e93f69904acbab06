/** Recognizes the contents of a list's cells. */
import type { TableRow } from './table.ts';

export const EMAIL = /^[^\s@]+@[^\s@]+$/;

/** Has a date in digits, such as `2026-11-30` or `3/4/26`, or a time of day, such as `22:15`. */
export const DATE_OR_TIME = /\d{1,4}([-./])\d\d?\1\d{2,4}|\d:\d\d/;

/** One or more words of a name, of which one has a capital letter or is in a script without capitals. */
export const NAME_WORDS = /^(?=.*[\p{Lu}\p{Lo}])[\p{L}\p{M}\s'’.-]+$/u;

/** The words before a last name, as in `van der Berg`. */
export const PARTICLES =
  /^((van|v[./]d\.?|von|vom|zu[mr]?|te[nr]?|de[lnr]?|het|['’]t|in|op|aan|d[aio]s?|du|l[ae]|el|al)( |$))+$/i;

/** Texts that stand for an empty cell. Two students with the address `n/a` are not the same person. */
const PLACEHOLDER = /^([-–—?]*|#?n\/a|none|tbd|unknown)$/i;

/** The sign before an id: Brightspace writes `#1001`, and spreadsheets write `'1001`. `#N/A` keeps its sign. */
const ID_PREFIX = /^#(?!n\/a)|^'(?=\d)/i;

/** Returns the text of a cell; empty for a placeholder. */
export function valueAt({ cells }: TableRow, column: number): string {
  const text = (cells[column] ?? '').replace(ID_PREFIX, '').replace(/\s+/g, ' ');
  // `PLACEHOLDER` ignores case. So it cannot have `null`, because `Null` is a last name.
  return PLACEHOLDER.test(text) || text === 'null' || text === 'NULL' ? '' : text;
}

/** Returns the values of a column that are not empty. */
export function valuesAt(rows: readonly TableRow[], column: number): readonly string[] {
  return rows.map((row) => valueAt(row, column)).filter((value) => value !== '');
}

/** True if there are values, and all of them match. */
export function allMatch(values: readonly string[], pattern: RegExp): boolean {
  return values.length > 0 && values.every((value) => pattern.test(value));
}

/** True if more than half of the values match. */
export function mostMatch(values: readonly string[], pattern: RegExp): boolean {
  return values.filter((value) => pattern.test(value)).length > values.length / 2;
}

/**
 * A word and then a number, with no `@` between them. The word is capitalized and has at least five letters, or it has
 * at least two characters of a script without capitals.
 */
const WORD_AND_NUMBER = /^(\p{Lu}\p{Ll}{4}|\p{Lo}{2})[^\d@]*\d+$/u;

/** True for Moodle's identifiers, such as `Participant 1234501`. The word is in the language of the site. */
export function areParticipants(values: readonly string[]): boolean {
  const words = new Set(values.map((value) => value.replace(/\d+$/, '')));
  return words.size === 1 && allMatch(values, WORD_AND_NUMBER);
}

export function widthOf(rows: readonly TableRow[]): number {
  return rows.reduce((width, { cells }) => Math.max(width, cells.length), 0);
}

export function filledCells({ cells }: TableRow): readonly string[] {
  return cells.filter((cell) => cell !== '');
}

/** True for the row in which Canvas states the points of each assignment. */
export function isPointsRow({ cells }: TableRow): boolean {
  return cells.some((cell) =>
    /^(points possibles?|puntos posibles|pontos possíveis|mögliche punkte)$/i.test(cell),
  );
}

/** The first cell of a row of sums, such as `Total`, `Class average:` or `Count: 42`. */
const SUMMARY =
  /^((grand )?totals?|sum|summe|gesamt|count|anzahl|(overall |class )?average|mean|durchschnitt|moyenne|promedio)\b[\s:\d]*$/i;

/** True for a row with sums or averages. A student can be called `Sum`, but has more than numbers in the row. */
export function isSummary(row: TableRow): boolean {
  const [label = '', ...others] = filledCells(row);
  // A lone word in lower case, such as `sum`, is a login.
  const isLogin = others.length === 0 && /^[a-z]+$/.test(label);
  const isWordOrAddress = (cell: string): boolean => /^\p{L}|@/u.test(cell);
  return SUMMARY.test(label) && !isLogin && !others.some(isWordOrAddress);
}
