/** Writes tables as CSV that is safe to open in a spreadsheet. */
import { withoutEscapes } from '../../grade/formats/text.ts';

/** `verbatim` is a text of the staff that a platform imports again, so it must not change. */
export type CsvCell = string | number | { readonly verbatim: string };

/**
 * Formats rows as CSV (RFC 4180), without terminal escapes. Prefixes an apostrophe to any cell that a spreadsheet would
 * read as a formula.
 */
export function csv(rows: ReadonlyArray<readonly CsvCell[]>): string {
  return rows.map((row) => `${row.map(cell).join(',')}\r\n`).join('');
}

function cell(value: CsvCell): string {
  if (typeof value === 'number') return `${value}`;
  const text = typeof value === 'string' ? withoutFormula(value) : value.verbatim;
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

function withoutFormula(text: string): string {
  // The split keeps each carriage return, which `withoutEscapes` would remove or replace.
  const plain = text.split('\r').map(withoutEscapes).join('\r');
  // A dash alone is no formula. Moodle's worksheet has it in place of a missing time.
  return plain !== '-' && FORMULA.test(plain) ? `'${plain}` : plain;
}

/**
 * The start of a text that a spreadsheet may run as a formula, such as `=A1` or `@SUM(A1)`: a sign, a tab or a line
 * break. Spreadsheets skip spaces before a sign, and some accept the full-width forms of `=`, `+`, `-` and `@`.
 */
const FORMULA = /^[\s\0]*[=+\-@|%\uFF1D\uFF0B\uFF0D\uFF20]|^[\t\r\n]/;
