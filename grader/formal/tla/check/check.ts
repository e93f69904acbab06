/** One check of a model, by a search or by seeded walks, together with the verdict on its goals. */
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';
import { withGoals } from './goals.ts';
import type { Model } from './model.ts';
import { type Report, type SearchOptions, search } from './search.ts';
import { simulate, type WalkReport } from './simulate.ts';

/** Seeded random walks. */
export interface Walks {
  readonly seed: number;
  readonly behaviours: number;
  /** The number of states in a walk. */
  readonly depth: number;
}

export interface CheckManner extends Pick<SearchOptions, 'stateLimit' | 'isMemoryFull'> {
  /** `null` for a search through all states. */
  readonly walks: Walks | null;
  /** Called now and then with the numbers so far. */
  readonly progress?: (line: string) => void;
}

/** Checks a model. It passes if the kind of the outcome is `holds`. */
export function checkModel(model: Model, manner: CheckManner): Report | WalkReport {
  const { walks, progress, ...limits } = manner;
  if (walks === null) {
    const report = search(model, {
      ...limits,
      progress: ({ generated, distinct, queued }) =>
        progress?.(`${generated} generated, ${distinct} distinct, ${queued} left`),
    });
    return withGoals(model, report);
  }
  const report = simulate(model, {
    ...walks,
    ...limits,
    random: randomOf(walks.seed),
    progress: ({ behaviours, generated }) =>
      progress?.(`${behaviours} behaviours, ${generated} generated`),
  });
  return withGoals(model, report);
}

/** Returns a seeded function that draws an integer from 0 to `below - 1`. */
export function randomOf(seed: number): (below: number) => number {
  const generator = xoroshiro128plus(seed);
  generator.jump(); // The first numbers of close seeds are alike.
  return (below) => {
    // `>>> 0` reads the 32 random bits as an unsigned integer, so the fraction is at least 0 and less than 1.
    const fraction = (generator.next() >>> 0) / 2 ** 32;
    return Math.floor(fraction * below);
  };
}
