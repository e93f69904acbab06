/** Chooses the cases of the exam's catalogues. */

/** Set by `npm run exam -- --share 2/6`. */
const [part = 1, parts = 1] = (process.env['RAFT_LAB_SHARE'] ?? '1/1').split('/').map(Number);

/**
 * Returns the cases of the chosen share. Each case is in exactly one share.
 *
 * @param first - Chooses the share of the first case. By default, the length spreads the first cases of short catalogues.
 *   Cases that take minutes name their own, so that no share has two of them.
 */
export function share<T>(cases: readonly T[], first = cases.length): readonly T[] {
  return cases.filter((_, at) => (first + at) % parts === part - 1);
}

/** The time limit of the few tests that play a whole catalogue, or install the package. */
export const LONG_MS = 1_200_000;
