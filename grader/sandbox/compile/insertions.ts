/**
 * Records the texts that `instrument.ts` inserts into a script to stop endless loops (the "loop guard").
 *
 * With this record, a position in a stack trace can be mapped back to the original script, and the guard can be
 * removed.
 */

/** An offset in the code and the text to insert there. */
export interface Patch {
  readonly at: number;
  readonly text: string;
  /** If the patch replaces text: the original text at that offset. It is shorter than `text`. */
  readonly replaced?: string;
}

/** An applied patch: 1-based line, 0-based column in the original code, added length. */
export type Insertion = readonly [line: number, column: number, length: number, replaced?: string];

/**
 * Maps a column in the instrumented code back to the original column. A column inside an inserted text becomes the
 * place of that insertion.
 */
export function columnBefore(
  position: { readonly line: number; readonly column: number },
  insertions: readonly Insertion[],
): number {
  let addedSoFar = 0;
  for (const [line, column, length] of insertions) {
    if (line !== position.line) continue;
    const insertionStart = column + addedSoFar;
    if (position.column < insertionStart) break;
    if (position.column < insertionStart + length) return column;
    addedSoFar += length;
  }
  return position.column - addedSoFar;
}

/** Returns the script from which `instrument` made this code. */
export function withoutGuard(code: string, insertions: readonly Insertion[]): string {
  // The last line belongs to the guard.
  const lines = code.split('\n').slice(0, -1);
  // The insertions are removed from left to right, so each one is at its original column when its turn comes.
  for (const [line, column, length, replaced = ''] of insertions) {
    const text = lines[line - 1] ?? '';
    lines[line - 1] =
      text.slice(0, column) + replaced + text.slice(column + length + replaced.length);
  }
  return lines.join('\n');
}
