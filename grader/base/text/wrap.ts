/** Breaks text into lines. */

export interface WrapLayout {
  readonly columns: number;
  /** The start of the first line. */
  readonly indent?: string;
  /** The start of all later lines. */
  readonly hanging?: string;
  /** The number of columns that a text takes. Default: its length. */
  readonly widthOf?: (text: string) => number;
}

/**
 * Joins words with spaces, and starts a new line where the next word does not fit. A word that is wider than a line
 * stays whole. Returns at least one line.
 */
export function wrapWords(
  words: readonly string[],
  { columns, indent = '', hanging = '', widthOf = (text) => text.length }: WrapLayout,
): string[] {
  const lines: string[] = [];
  let line = indent;
  for (const word of words) {
    const isFirstWord = line.trim() === '';
    const longer = isFirstWord ? line + word : `${line} ${word}`;
    if (isFirstWord || widthOf(longer) <= columns) {
      line = longer;
    } else {
      lines.push(line);
      line = hanging + word;
    }
  }
  return [...lines, line];
}
