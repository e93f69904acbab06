/** Limits on nesting, which keep a module from overflowing the stacks of the parser. */
import { type Place, type SpecError, specError } from '../error.ts';
import type { Source } from './source.ts';

/** The maximum depth of the parser's tree. The functions that read a tree are recursive, and need stack for it. */
export const TREE_DEPTH_MAX = 500;

/**
 * The maximum number of bulleted lists and proofs that may be nested in each other. The grammar tracks them in a buffer
 * of 1,024 bytes, with up to 4 bytes for each. It does not check that size, and after an overflow it can parse no
 * further file.
 */
const OPEN_MAX = 200;

/**
 * Matches a bullet (`/\` or `\/`, in any spelling), or the label of a proof step, such as `<2>` or `<+>`. It captures
 * the level of a label. The tuple `<<2>>` is no label.
 */
const BULLET_OR_STEP = /\/\\|\\\/|[∧∨]|\\land|\\lor|(?<!<)<(\d+|\+)>/g;

export function nestedTooDeeply(at: Place): SpecError {
  return specError(at, 'this is nested too deeply; break its lines, or split the definition');
}

/**
 * Throws if a text could nest more than {@link OPEN_MAX} lists and proofs. This runs before the parser, so it can only
 * compute an upper bound:
 *
 * - A nested list is indented further than the list around it. So a bullet closes all lists in its column or to the
 *   right of it, and may open a new one.
 * - A nested proof has a new level. So each different level counts once. `<+>` means "one level deeper", and counts
 *   every time.
 */
export function checkLists(source: Source): void {
  const openColumns: number[] = [];
  const levels = new Set<string>();
  let lineStart = 0;
  source.copy.split('\n').forEach((line, row) => {
    for (const match of line.matchAll(BULLET_OR_STEP)) {
      const { index } = match;
      const level = match[1];
      const isBullet = level === undefined;
      if (isBullet) {
        while ((openColumns.at(-1) ?? -1) >= index) openColumns.pop();
        openColumns.push(index);
      } else {
        // Each `<+>` is stored under its position, so that it differs from all others.
        levels.add(level === '+' ? `${row}:${index}` : level);
      }
      if (openColumns.length + levels.size > OPEN_MAX) {
        throw nestedTooDeeply(source.placeOf(lineStart + index, { row, column: index }));
      }
    }
    lineStart += line.length + 1;
  });
}
