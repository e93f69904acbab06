/**
 * Chooses the cases of long tests. `npm test` plays a sample, and `npm run test:all` plays all.
 *
 * @module
 */

/** True under `npm run test:all`, which CI runs. */
export const TEST_ALL = process.env['RAFT_LAB_TESTS'] === 'all';

/** Returns all cases under `npm run test:all`, and otherwise `count` of them, spread evenly over the list. */
export function sample<T>(cases: readonly T[], count: number): readonly T[] {
  if (TEST_ALL || cases.length <= count) return cases;
  return Array.from({ length: count }, (_, at) => {
    return cases[Math.floor((at * cases.length) / count)] as T;
  });
}

/** The time limit of the few tests that play every mutant, or install the package, in milliseconds. */
export const LONG_MS = 1_200_000;
