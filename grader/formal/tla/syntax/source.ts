/**
 * Makes the grammar count lines and columns as SANY does, the parser of TLC. The column of a `/\` or `\/` decides which
 * list it belongs to, so other columns would give a module another meaning.
 *
 * The grammar reads a copy of the text in which each character takes one of SANY's columns. All places and names are
 * taken from the text itself, so an editor finds them, and a string keeps its tabs.
 */
import type { Place } from '../error.ts';

/** SANY has a tab stop at every eighth column. */
export const TAB_SIZE = 8;

/**
 * The characters that the grammar and SANY read differently. The grammar counts the two UTF-16 units of an emoji as one
 * column, and a byte order mark as none. It fails on a NUL in a comment, and on an unusual space outside a module.
 *
 * The first alternative matches half of an emoji, a NUL, or the control character "next line". The second matches all
 * white space outside ASCII, which includes the byte order mark.
 */
const MISREAD = /[\uD800-\uDFFF\0\u0085]|[^\S \t-\r]/g;

/**
 * Replaces each {@link MISREAD} character in the copy. The grammar reads it as SANY reads the original: it takes one
 * column, is allowed in a comment, and is an error in a formula.
 */
const STAND_IN = '\uFFFD';

/** Replaces each CR that ends a line alone. A CR before an LF is harmless, and stays. */
export function withLineFeeds(text: string): string {
  return text.replace(/\r(?!\n)/g, '\n');
}

/** Replaces each tab of a line with the spaces up to the next tab stop. */
export function expandTabs(line: string): string {
  return line.split('\t').reduce((done, part) => done + ' '.repeat(tabWidth(done.length)) + part);
}

/** Replaces each character with a space, except line feeds and tabs. Any text after it keeps its line and column. */
export function blanked(text: string): string {
  return text.replace(/[^\n\t]/g, ' ');
}

/** Returns the number of columns that a tab takes, given the number of columns before it. */
function tabWidth(column: number): number {
  return TAB_SIZE - (column % TAB_SIZE);
}

/** A position in {@link Source.copy}. Rows and columns count from 0. */
interface CopyPosition {
  readonly row: number;
  readonly column: number;
}

/** The text of a file, and the copy for the grammar. */
export class Source {
  readonly file: string;
  /** The text as it was saved, except that a lone CR has become an LF. */
  readonly text: string;
  /** The text for the grammar, with tabs expanded and {@link MISREAD} characters replaced. */
  readonly copy: string;
  /** For each index of the copy, and for its end, the index in the text. */
  readonly #origins: number[] = [];

  constructor(saved: string, file: string) {
    this.file = file;
    this.text = withLineFeeds(saved);
    this.copy = this.text.replace(MISREAD, STAND_IN).split('\n').map(expandTabs).join('\n');
    // Records the origins: a tab has an entry for each space that replaces it, and any other character has one.
    let column = 0;
    for (let origin = 0; origin <= this.text.length; origin += 1) {
      const character = this.text[origin];
      const width = character === '\t' ? tabWidth(column) : 1;
      for (let filled = 0; filled < width; filled += 1) this.#origins.push(origin);
      column = character === '\n' ? 0 : column + width;
    }
  }

  /** The text between two indexes of the copy. */
  slice(from: number, to: number): string {
    return this.text.slice(this.#originOf(from), this.#originOf(to));
  }

  /** The place in the file of an index of the copy. Its column counts characters, so a tab is one. */
  placeOf(index: number, { row, column }: CopyPosition): Place {
    const lineStart = index - column;
    const charactersBefore = this.#originOf(index) - this.#originOf(lineStart);
    return { file: this.file, line: row + 1, column: charactersBefore + 1 };
  }

  #originOf(index: number): number {
    return this.#origins[index] ?? this.text.length;
  }
}
