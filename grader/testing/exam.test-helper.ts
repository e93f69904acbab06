/** Chooses the cases of the exam's catalogues. */
import { describe } from 'vitest';

/** `npm run exam` sets it: `sample` for `--sample`, and `2/6` for `--shard 2/6`. */
const chosen = process.env['RAFT_LAB_SHARD'] ?? '1/1';

/**
 * Returns the cases that this run plays. Each case is in exactly one of N shards.
 *
 * @param sample - The cases that `.ci/run` plays on every commit.
 */
export function shard<T>(
  cases: readonly T[],
  sample: readonly T[] = cases.slice(0, 1),
): readonly T[] {
  // The length spreads the first cases of short catalogues over the shards.
  return chosen === 'sample' ? sample : cases.filter((_, at) => isInShard(cases.length + at));
}

function isInShard(place: number): boolean {
  const [part = 1, parts = 1] = chosen.split('/').map(Number);
  return place % parts === part - 1;
}

/** Declares a suite that runs in one shard, and not in the sample. */
export function describeSlow(title: string, suite: () => void | Promise<void>): void {
  if (chosen !== 'sample' && isInShard(title.length)) describe(title, suite);
}

/** The time limit of the few tests that play a whole catalogue, or install the package. */
export const LONG_MS = 1_200_000;
