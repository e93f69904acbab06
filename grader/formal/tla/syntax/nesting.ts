/** Limits on nesting, which keep a module from overflowing the stacks of the parser. */
import { type Place, type SpecError, specError } from '../error.ts';
import type { Source } from './source.ts';

/** Levels of the parser's tree. Everything that reads a tree is recursive. */
export const TREE_DEPTH_MAX = 500;

/**
 * Lists and proofs that are open at once. The grammar keeps them in a buffer of 1,024 bytes, with up to 4 for each. It
 * does not check the size, and after an overflow it can parse nothing any more.
 */
const OPEN_MAX = 200;

const BULLET_OR_STEP = /\/\\|\\\/|[∧∨]|\\land|\\lor|(?<!<)<(\d+|\+)>/g;

export function nestedTooDeeply(at: Place): SpecError {
  return specError(at, 'this is nested too deeply; break its lines, or split the definition');
}

/**
 * Refuses a text that could have too many open lists and proofs. A bullet can open a list only to the right of those
 * that are open, and a step can open a proof only with a new level.
 */
export function checkLists(source: Source): void {
  const columns: number[] = [];
  const levels = new Set<string>();
  let lineStart = 0;
  source.copy.split('\n').forEach((line, row) => {
    for (const { 1: level, index } of line.matchAll(BULLET_OR_STEP)) {
      if (level === undefined) {
        while ((columns.at(-1) ?? -1) >= index) columns.pop();
        columns.push(index);
      } else levels.add(level === '+' ? `${row}:${index}` : level);
      if (columns.length + levels.size > OPEN_MAX) {
        throw nestedTooDeeply(source.placeOf(lineStart + index, { row, column: index }));
      }
    }
    lineStart += line.length + 1;
  });
}
