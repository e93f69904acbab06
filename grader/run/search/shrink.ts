/**
 * Finds the shortest run that fails in the same way.
 *
 * This is delta debugging: leave out half of the steps, then a quarter, down to single ones. If the run still fails without
 * them, they are gone for good.
 */

import { isExtended } from '../../trace/administrator.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { Recorded } from '../../trace/lines.ts';
import { runOf, type Schedule } from '../schedule.ts';
import { endingOf, type RunEnded } from '../verdict.ts';
import { type Judged, type PlayedSchedule, playSchedule } from './player.ts';
import {
  renumbered,
  withoutLink,
  withoutLosses,
  withoutOngoingFault,
  withoutServer,
  withShortCommands,
  withWholeSteps,
} from './simplify.ts';

export interface ShrinkOptions extends Judged {
  /** Ends the search after this number of events. Unlike a time limit, this is the same on every machine. */
  readonly eventsMax?: number;
  /** Ends the search when it returns true. Called before each attempt. */
  isOver?(): boolean;
}

/** A schedule that fails, without impossible steps, and its run. */
export interface FailedSchedule {
  readonly schedule: Schedule;
  readonly events: readonly TraceEvent[];
  readonly ended: RunEnded;
}

/** Returns the run as a trace file stores it. */
export function recordingOf({ schedule, events, ended }: FailedSchedule): Recorded {
  return { run: runOf(schedule), events, ended: endingOf(ended) };
}

const EVENTS_MAX = 300_000;
/** An endless loop runs up to its limit, so it counts as this many events. */
const EVENTS_PER_LOOP = 8_000;
/** While a run is shortened, this time without progress counts as a stall. The result gets the full time again. */
const PATIENCE_MS = 3_000;

/**
 * Returns the shortest schedule found that fails like this one, or `null` if this one passes. If the search ends early,
 * returns the best schedule so far.
 */
export function shrink(schedule: Schedule, options: ShrinkOptions): FailedSchedule | null {
  const start = withoutLosses(schedule);
  const failed = failedSchedule(start, playSchedule(start, options));
  if (failed === null) return null;
  const shortest = renumbered(new Shrinker(failed, options).shrink());
  return failedSchedule(shortest, playSchedule(shortest, options)) ?? failed;
}

/** Returns `null` if the schedule passed. */
function failedSchedule(
  schedule: Schedule,
  { steps, events, ended }: PlayedSchedule,
): FailedSchedule | null {
  return ended === null ? null : { schedule: { ...schedule, steps }, events, ended };
}

class Shrinker {
  /** The simplest schedule so far that fails in the same way. */
  #best: FailedSchedule;
  /** The part of the budget that the attempts have used. */
  #events = 0;
  readonly #options: ShrinkOptions;

  constructor(failed: FailedSchedule, options: ShrinkOptions) {
    this.#best = failed;
    this.#options = options;
  }

  shrink(): Schedule {
    for (const fault of this.#best.schedule.healing?.despite ?? [])
      this.#try(withoutOngoingFault(this.#best.schedule, fault));
    this.#leaveOutSteps();
    for (const server of this.#best.schedule.servers) {
      const smaller = withoutServer(this.#best.schedule, server);
      // Without the administrator, another Raft would play.
      if (isExtended(smaller) !== isExtended(this.#best.schedule)) continue;
      // Without a server in the liveness check, no Raft makes progress.
      const remaining = smaller.healing?.servers ?? smaller.servers;
      if (remaining.length > 0) this.#try(smaller);
    }
    for (const link of this.#best.schedule.healing?.links ?? [])
      this.#try(withoutLink(this.#best.schedule, link));
    this.#try(withWholeSteps(this.#best.schedule));
    this.#leaveOutSteps();
    this.#try(withShortCommands(this.#best.schedule));
    return this.#best.schedule;
  }

  /** Plays a simpler schedule. If it fails in the same way, it becomes the new best. */
  #try(simpler: Schedule): boolean {
    const { eventsMax = EVENTS_MAX, isOver } = this.#options;
    if (this.#events >= eventsMax || isOver?.() === true) return false;
    const played = playSchedule(simpler, this.#options, PATIENCE_MS);
    this.#events += played.events.length;
    if (played.ended?.verdict === 'endless loop') this.#events += EVENTS_PER_LOOP;
    const failed = failedSchedule(simpler, played);
    if (failed === null || failureOf(failed.ended) !== failureOf(this.#best.ended)) return false;
    this.#best = failed;
    return true;
  }

  /** Leaves out chunks of steps, from half of them down to single ones, until every single one is needed. */
  #leaveOutSteps(): void {
    let size = this.#best.schedule.steps.length;
    let isShorter: boolean;
    do {
      size = Math.max(1, Math.floor(size / 2));
      isShorter = this.#leaveOutChunks(size);
    } while (isShorter || size > 1);
  }

  /** Tries to leave out each chunk of this size, from the last to the first. Returns true if any could go. */
  #leaveOutChunks(size: number): boolean {
    let isShorter = false;
    let end = this.#best.schedule.steps.length;
    while (end > 0) {
      const { schedule } = this.#best;
      const steps = schedule.steps.filter((_, place) => place < end - size || place >= end);
      if (this.#try({ ...schedule, steps })) isShorter = true;
      end = Math.min(end - size, this.#best.schedule.steps.length);
    }
    return isShorter;
  }
}

/** Two runs fail in the same way if they break the same rule, or have the same kind of error in the same handler. */
export function failureOf({ verdict, blame }: RunEnded): string {
  return blame.rule?.id ?? `${verdict} in ${blame.handler}`;
}
