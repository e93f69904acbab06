/** The corpus: the shortest known prefix for each coverage key, and the choice of the prefix to extend. */
import type { Stream } from '../../sim/random.ts';
import type { RunInfo } from '../../trace/event.ts';
import type { ScheduleStep } from '../schedule.ts';

/** The start of a run: the first `length` of its steps. */
export interface RunPrefix {
  readonly info: RunInfo;
  readonly steps: readonly ScheduleStep[];
  readonly length: number;
}

interface Cell {
  prefix: RunPrefix;
  /** The number of runs that have reached the key or started from it. */
  visits: number;
}

/** The number of cells that compete for the next run. */
const RIVALS = 12;
/** The steps that any run costs besides its prefix. */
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

  /** Picks the prefix of a key that is rare, and cheap to reach. */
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
