/** Finds the word that a user may have meant. */

/** The lowest similarity of a suggested word. */
export const SIMILARITY_MIN = 0.45;

/** The Dice coefficient of the pairs of adjacent letters: 0 if two words share none, and 1 if they share all. */
export function similarity(a: string, b: string): number {
  const [ofA, ofB] = [pairsOf(a), pairsOf(b)];
  return (2 * [...ofA].filter((pair) => ofB.has(pair)).length) / (ofA.size + ofB.size);
}

/** Returns ` Did you mean "weight"?`, or nothing if no known word is similar. */
export function didYouMean(typed: string, known: readonly string[]): string {
  // With sorted letters, two that were swapped make no difference.
  const sorted = (word: string): string => [...word.toLowerCase()].sort().join('');
  const scoreOf = (word: string): number =>
    sorted(word) === sorted(typed) ? 1 : similarity(typed.toLowerCase(), word.toLowerCase());
  const [best] = [...known].sort((one, other) => scoreOf(other) - scoreOf(one));
  return best === undefined || scoreOf(best) < SIMILARITY_MIN ? '' : ` Did you mean "${best}"?`;
}

/** The pairs of adjacent letters, with `-` for both ends. `log` has `-l`, `lo`, `og` and `g-`. */
function pairsOf(word: string): ReadonlySet<string> {
  return new Set([...`-${word}`].map((letter, at) => letter + (word[at] ?? '-')));
}
