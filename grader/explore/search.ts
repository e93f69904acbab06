/**
 * Searches for a schedule that a Raft fails, without any scenario.
 *
 * The seed decides everything. The caller decides when the search is over.
 */

import {
  electionSafety,
  leaderCompleteness,
  type Property,
  stateMachineSafety,
} from '../checkers/index.ts';
import { counted } from '../report/words.ts';
import type { Feature } from '../run/lab.ts';
import type { Schedule } from '../run/schedule.ts';
import { Stream } from '../sim/random.ts';
import { type Judged, Player } from './player.ts';
import { type FailedSchedule, failureOf, shrink } from './shrink.ts';
import { withPlainNames } from './simplify.ts';
import { walk } from './walk.ts';
import { walkProfileOf } from './walk-profile.ts';

/** A search that goes on for as long as its caller wants. */
export interface Search {
  /** The extent of the search so far, in words. */
  readonly progress: string;
  /** Statements about the Raft that the search has proved. */
  readonly proved: readonly string[];
  /** The handlers that the student has not written yet. The search leaves them out. */
  readonly unwritten: ReadonlySet<string>;
  /** True if nothing is left to search. */
  readonly isDone: boolean;
  /** Continues the search for a few milliseconds. Returns a short run that fails, or `null`. */
  advance(): FailedSchedule | null;
}

export interface BugSearchOptions extends Judged {
  /** The search takes only steps that a Raft with these features must handle. */
  readonly features: readonly Feature[];
  /** True if errors in handlers do not count. Used together with the {@link harm} properties. */
  readonly harmOnly: boolean;
}

export interface RandomSearchOptions extends BugSearchOptions {
  readonly seed: number;
  /** The number of walks that another search has already taken. */
  readonly walks?: number;
}

/** Broken when committed data is lost, or when two servers have applied different commands. */
export const losses: readonly Property[] = [leaderCompleteness, stateMachineSafety];

/** The rules about the whole cluster. If one is broken, clients lose data. The other rules exist to guarantee these. */
export const harm: readonly Property[] = [electionSafety, ...losses];

/** The name of the runs, in place of the id of a scenario. */
const SCENARIO = 'search';

/** The event budget for shrinking a failed run. */
const SHRINK_EVENTS_MAX = 50_000;

/** Random walks, one after another, until one of them fails. */
export class RandomSearch implements Search {
  readonly proved: readonly string[] = [];
  readonly unwritten = new Set<string>();
  /** The number of steps so far. */
  steps = 0;
  readonly #options: RandomSearchOptions;
  #walks: number;

  constructor(options: RandomSearchOptions) {
    this.#options = options;
    this.#walks = options.walks ?? 0;
  }

  get progress(): string {
    return `${counted(this.#walks, 'random run')}, ${counted(this.steps, 'step')}`;
  }

  /** True if no server can start yet. */
  get isDone(): boolean {
    return this.#walks > 0 && this.steps === 0;
  }

  advance(): FailedSchedule | null {
    const { features, seed, harmOnly } = this.#options;
    const attempt = ++this.#walks;
    const random = new Stream(`${seed}`, `walk ${attempt}`);
    const profile = walkProfileOf(features, random);
    const { servers, initial } = profile;
    const run = { scenario: SCENARIO, seed, attempt, servers, puppets: [], initial };
    const player = new Player(run, this.#options);
    const steps = walk({ player, profile, random, avoided: this.unwritten });
    this.steps += steps.length;
    const { ended } = player;
    if (ended?.verdict === 'not written yet') this.unwritten.add(ended.blame.handler ?? '');
    else if (ended !== null && (!harmOnly || ended.verdict === 'wrong')) {
      return this.#shortest({ ...run, steps });
    }
    return null;
  }

  #shortest(schedule: Schedule): FailedSchedule | null {
    const options = { ...this.#options, eventsMax: SHRINK_EVENTS_MAX };
    const shortest = shrink(schedule, options);
    if (shortest === null) return null;
    const plain = shrink(withPlainNames(shortest.schedule), options);
    const isSame = plain !== null && failureOf(plain.ended) === failureOf(shortest.ended);
    return isSame ? plain : shortest;
  }
}
