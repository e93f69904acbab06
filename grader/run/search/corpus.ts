/**
 * The corpus lets a search return to rare situations, as a coverage-guided fuzzer does.
 *
 * Each step of a run has a key, which names its kind, such as "a leader gets a rejection" (`keys.ts`). For each key,
 * the corpus keeps the shortest known start of a run that ends with such a step. A new run repeats one of these
 * prefixes, and goes on from there at random.
 */
import type { Stream } from '../../sim/random.ts';
import type { RunInfo } from '../../trace/event.ts';
import type { ScheduleStep } from '../schedule.ts';

/** The start of a run: the first `length` of its steps. */
export interface RunPrefix {
  readonly info: RunInfo;
  readonly steps: readonly ScheduleStep[];
  readonly length: number;
}

/** The record of one key. */
interface Cell {
  prefix: RunPrefix;
  /** The number of runs that have reached the key or started from it. */
  visits: number;
}

/** `pick` draws one random cell and this many rivals, and takes the best of them. */
const RIVALS = 12;
/** The estimated number of steps that a run takes after its prefix. */
const BASE_COST = 50;

export class Corpus {
  readonly #cells = new Map<string, Cell>();
  readonly #all: Cell[] = [];

  get size(): number {
    return this.#all.length;
  }

  /** Notes that a run has reached a key. Returns the number of visits before this one. */
  visit(key: string, prefix: RunPrefix): number {
    const cell = this.#cells.get(key);
    if (cell === undefined) {
      const made = { prefix, visits: 1 };
      this.#cells.set(key, made);
      this.#all.push(made);
      return 0;
    }
    if (prefix.length < cell.prefix.length) cell.prefix = prefix;
    return cell.visits++;
  }

  /** Picks a prefix for the next run. It prefers keys with few visits, and short prefixes. */
  pick(random: Stream): RunPrefix {
    const price = ({ visits, prefix }: Cell): number => visits * (prefix.length + BASE_COST);
    let best = random.pick(this.#all);
    for (let count = 0; count < RIVALS; count++) {
      const rival = random.pick(this.#all);
      if (price(rival) < price(best)) best = rival;
    }
    best.visits++;
    return best.prefix;
  }
}
