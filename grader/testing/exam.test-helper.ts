/** Chooses the cases of the exam's catalogues. */

/** Set by `npm run exam -- --share 2/6`. */
const [part = 1, parts = 1] = (process.env['RAFT_LAB_SHARE'] ?? '1/1').split('/').map(Number);

/** Returns the cases of the chosen share. Each case is in exactly one share. */
export function share<T>(cases: readonly T[]): readonly T[] {
  // The length spreads the first cases of short catalogues over the shares.
  return cases.filter((_, at) => (cases.length + at) % parts === part - 1);
}

/** The time limit of the few tests that play a whole catalogue, or install the package. */
export const LONG_MS = 1_200_000;
