/** Chooses the cases of the exam's catalogues. */
import { describe } from 'vitest';

/** `npm run exam` sets it: `sample` for `--sample`, and `2/6` for `--shard 2/6`. */
const chosen = process.env['RAFT_LAB_SHARD'] ?? '1/1';

/**
 * Returns the cases that this run plays. Each case is in exactly one of N shards. Do not call it inside a suite that is
 * itself in one shard: most cases would then be in none.
 *
 * @param sample - The cases that `.ci/run` plays on every commit.
 */
export function shard<T>(
  cases: readonly T[],
  sample: readonly T[] = cases.slice(0, 1),
): readonly T[] {
  return chosen === 'sample' ? sample : casesIn(chosen, cases);
}

/** The cases of a shard such as `2/6`. The offset spreads the first cases of short catalogues over the shards. */
export function casesIn<T>(name: string, cases: readonly T[], offset = cases.length): readonly T[] {
  const [part = 1, parts = 1] = name.split('/').map(Number);
  return cases.filter((_, at) => (offset + at) % parts === part - 1);
}

/** Declares a suite that runs in one shard, and not in the sample. */
export function describeSlow(title: string, suite: () => void | Promise<void>): void {
  if (chosen !== 'sample' && casesIn(chosen, [title], title.length).length > 0)
    describe(title, suite);
}

/** The time limit of the few tests that play a whole catalogue, or install the package. */
export const LONG_MS = 1_200_000;
