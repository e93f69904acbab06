/** Fits plain text into the columns of a terminal. */
import { type WrapLayout, wrapWords } from './wrap.ts';

export interface TerminalSize {
  readonly columns: number;
  readonly rows: number;
}

/** Characters that take two columns: emoji, the scripts of Chinese, Japanese and Korean, and full-width forms. */
const WIDE =
  /[\p{Emoji_Presentation}\u1100-\u115F\u2E80-\uA4CF\uAC00-\uD7A3\uF900-\uFAFF\uFE30-\uFE6F\uFF01-\uFF60\uFFE0-\uFFE6\u{20000}-\u{3FFFD}]/u;
/**
 * Characters that take no column: combining marks, such as accents, and zero-width spaces and joiners. The selector
 * U+FE0F widens the character before it, so it counts as one column.
 */
const NO_WIDTH = /(?!\uFE0F)[\p{Mn}\p{Me}\u200B-\u200D]/u;
/** The indent of the rows that continue an indented line. */
const HANGING = 4;

/** The number of columns that a text takes. */
export function widthOf(text: string): number {
  let width = 0;
  for (const character of text) width += characterWidth(character);
  return width;
}

function characterWidth(character: string): number {
  // A shortcut for Latin text. The first combining mark is U+0300, and all wide characters come later.
  if (character < '\u0300') return 1;
  if (NO_WIDTH.test(character)) return 0;
  return WIDE.test(character) ? 2 : 1;
}

/** The longest start of a text that fits. */
function startOf(text: string, columns: number): string {
  let start = '';
  let width = 0;
  for (const character of text) {
    width += characterWidth(character);
    if (width > columns) break;
    start += character;
  }
  return start;
}

/** Cuts a text that is too wide, and ends it with `…`. */
export function clipped(text: string, columns: number): string {
  if (widthOf(text) <= columns) return text;
  return columns < 1 ? '' : `${startOf(text, columns - 1)}…`;
}

/** Breaks a line into rows, at spaces if possible. The rest of an indented line is indented further. */
export function folded(line: string, columns: number): readonly string[] {
  const indent = line.length - line.trimStart().length;
  // A margin takes at most a quarter of the terminal.
  const margin = (width: number): string => ' '.repeat(Math.min(width, Math.floor(columns / 4)));
  const hanging = margin(indent === 0 ? 0 : indent + HANGING);
  const layout = { columns, indent: margin(indent), hanging, widthOf };
  return wrapWords(line.trim().split(' '), layout)
    .map((row) => row.trimEnd())
    .flatMap((row) => cutIntoRows(row, { columns, hanging }));
}

/** Breaks a row whose only word is too wide. */
function cutIntoRows(row: string, { columns, hanging = '' }: WrapLayout): readonly string[] {
  const rows: string[] = [];
  let rest = row;
  for (let start = startOf(rest, columns); start !== rest; start = startOf(rest, columns)) {
    rows.push(start.trimEnd());
    // A character that is wider than the terminal is dropped.
    const margin = rest.length - rest.trimStart().length;
    rest = hanging + rest.slice(Math.max(start.length, margin + 1));
  }
  return [...rows, rest.trimEnd()];
}

/** Keeps the first `most` rows. If there are more, the last one ends with `…`. */
export function firstRows(
  rows: readonly string[],
  { columns, rows: most }: TerminalSize,
): readonly string[] {
  if (rows.length <= most) return rows;
  if (most < 1) return [];
  return [...rows.slice(0, most - 1), clipped(`${rows[most - 1]} …`, columns)];
}
