/** The texts that the loop guard inserted into the code. `instrument.ts` inserts them. */

/** An offset in the code and the text to insert there. */
export interface Patch {
  readonly at: number;
  readonly text: string;
  /** The shorter text at that offset whose place it takes. */
  readonly replaced?: string;
}

/** An applied patch: 1-based line, 0-based column in the original code, added length. */
export type Insertion = readonly [line: number, column: number, length: number, replaced?: string];

/** Maps a column in the instrumented code back to the original column. */
export function columnBefore(
  position: { readonly line: number; readonly column: number },
  insertions: readonly Insertion[],
): number {
  let moved = 0;
  for (const [line, column, length] of insertions) {
    if (line !== position.line) continue;
    if (position.column < column + moved) break;
    if (position.column < column + moved + length) return column;
    moved += length;
  }
  return position.column - moved;
}

/** Returns the script from which `instrument` made this code. */
export function withoutGuard(code: string, insertions: readonly Insertion[]): string {
  // The last line belongs to the guard.
  const lines = code.split('\n').slice(0, -1);
  for (const [line, column, length, replaced = ''] of insertions) {
    const text = lines[line - 1] ?? '';
    lines[line - 1] =
      text.slice(0, column) + replaced + text.slice(column + length + replaced.length);
  }
  return lines.join('\n');
}
