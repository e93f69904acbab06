/** The median: one disturbed measurement does not move it. */

/** Returns the median of the values that `by` returns. */
export function median<T>(measured: readonly T[], by: (one: T) => number): T {
  const sorted = [...measured].sort((a, b) => by(a) - by(b));
  const middle = sorted[Math.floor(sorted.length / 2)];
  if (middle === undefined) throw new Error('nothing was measured');
  return middle;
}
