/** The seeds of each scenario. */
import { Stream } from '../sim/random.ts';

export interface SeedChoice {
  /** Without a salt, the seeds are this one and those that follow. */
  readonly firstSeed: number;
  /** The number of seeds; each scenario's own number by default. */
  readonly seeds?: number;
  /**
   * A secret word of the instructor. It selects other seeds for each scenario. A failing seed can be shown to the
   * student, who replays it with `--seed`. This seed does not reveal the others.
   */
  readonly salt?: string;
}

/** The highest seed that a salt can select. It is short enough to type after `--seed`. */
const SEED_MAX = 999_999_999;

export function seedsOf(
  scenario: { readonly id: string; readonly seeds: number },
  { firstSeed, seeds = scenario.seeds, salt }: SeedChoice,
): readonly number[] {
  if (salt === undefined) return Array.from({ length: seeds }, (_, at) => firstSeed + at);
  const stream = new Stream(JSON.stringify([salt, scenario.id]), 'seeds');
  const chosen = new Set<number>();
  // Some scenarios take their cases in turns: one for each seed, or 2, 3 or 5 sizes of a cluster. Hidden seeds have the same
  // remainders as 1, 2, 3 and so on, so they leave out no case.
  const period = scenario.seeds * 2 * 3 * 5;
  const turns = Math.floor(SEED_MAX / period);
  while (chosen.size < seeds) {
    chosen.add(stream.int(0, turns - 1) * period + (chosen.size % period) + 1);
  }
  return [...chosen];
}
