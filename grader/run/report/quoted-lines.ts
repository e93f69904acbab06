/**
 * The lines of a submission that a report quotes:
 *
 *     12 │ if (votes.length > half) {
 *        │   votes.length = 2; half = 2.5
 */
import { clipped } from '../../base/text/columns.ts';
import { visible } from '../../base/text/visible.ts';

export interface QuotedLine {
  readonly line: number;
  readonly code: string;
  /** Empty if none is known. */
  readonly values: string;
}

/** The maximum number of lines that a report quotes. */
export const QUOTED_MAX = 3;
/** The columns for the values. With its margin, a row fits into 100. */
export const VALUES_WIDTH = 89;
/** The columns for the code, which is indented less. */
export const CODE_WIDTH = VALUES_WIDTH + 2;

/** The end of a line that opens a value: `send(`, `[`, `send({`, `return {` or `= {`. The `) {` of a block does not. */
const OPENS_VALUE = /(?:[([]|(?:[\w([]|return |[=:,] ){)$/;
/** A comment up to the end of a line. */
const LINE_COMMENT = /(^| )\/\/ .*/;

/** A line of a file, trimmed. A line that only opens a value, such as `send({`, comes with the lines of that value. */
export function codeAt(text: string, line: number): readonly string[] {
  const [first = '', ...rest] = text.split(/\r\n?|\n/).slice(line - 1);
  const start = first.trim();
  if (!OPENS_VALUE.test(start)) return [start];
  // The value ends in the first line that is not indented further.
  const end = rest.findIndex((later) => indentOf(later) <= indentOf(first));
  return [start, ...rest.slice(0, end + 1).map((later) => later.trim().replace(LINE_COMMENT, ''))];
}

/** Returns -1 for a blank line. */
function indentOf(line: string): number {
  return line.search(/\S/);
}

export function quotedLine(line: number, code: readonly string[], values = ''): QuotedLine {
  const cut = (text: string, width: number): string =>
    asOneRow(text.trim().replaceAll('\t', ' '), width);
  return {
    line,
    code: cut(code.filter(Boolean).join(' '), CODE_WIDTH),
    values: cut(values, VALUES_WIDTH),
  };
}

/** A text of the submission as one row of at most this width. Its tabs stay. */
export function asOneRow(text: string, columns: number): string {
  // Accents such as U+0301 take no column, so the number of characters needs a limit too.
  const parts = text.slice(0, 2 * columns).split('\t');
  return clipped(parts.map((part) => visible(part.replace(/\s/g, ' '))).join('\t'), columns);
}

export function quotedRows({ line, code, values }: QuotedLine): string[] {
  const number = ` ${line}`.padStart(4);
  return [`${number} │ ${code}`, ...(values ? [`${' '.repeat(number.length)} │   ${values}`] : [])];
}
