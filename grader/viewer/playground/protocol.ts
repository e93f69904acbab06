/** The messages between the playground and the worker that runs the servers. */

import type { SentMessage } from '../../run/in-flight.ts';
import type { Feature } from '../../run/lab.ts';
import type { Schedule, ScheduleStep } from '../../run/schedule.ts';
import type { TimedSchedule, TimedStep } from '../../run/timed-schedule.ts';
import type { Verdict } from '../../run/verdict.ts';
import type { CompiledCode } from '../../sandbox/compiled-code.ts';
import type { RunEnding, TraceEvent } from '../../trace/event.ts';

/** The most steps of a run that the playground opens. Time stops before that, so each download opens again. */
export const RUN_STEPS_MAX = 50_000;

/** A step without its id, which the worker assigns. The condition applies `Omit` to each kind of step separately. */
export type NewStep = ScheduleStep extends infer Step
  ? Step extends ScheduleStep
    ? Omit<Step, 'id'>
    : never
  : never;

/** A message on its way, with the virtual time of its arrival in milliseconds. */
export type TimedMessage = SentMessage & { readonly at: number };

export type PlayRequest =
  /** Uses this code from now on. */
  | { readonly does: 'load'; readonly bundle: CompiledCode }
  /** Plays a schedule from the start. */
  | { readonly does: 'play'; readonly schedule: TimedSchedule }
  /** Takes more steps. */
  | { readonly does: 'take'; readonly steps: readonly (NewStep | TimedStep)[] }
  /** Lets time pass, in virtual milliseconds. `held` has the keys of the messages that the user holds back. */
  | { readonly does: 'pass'; readonly ms: number; readonly held: ReadonlySet<string> }
  /** Looks for a way to break the Raft. */
  | { readonly does: 'search'; readonly seed: number };

export type PlayResponse =
  | PlayedSteps
  /** The code is loaded. `reached` lists its features of labs 2B to 2E, and `extensions` those of labs 2F and 2G. */
  | {
      readonly does: 'loaded';
      readonly reached: readonly Feature[];
      readonly extensions: readonly Feature[];
    }
  /** The code cannot run. */
  | { readonly does: 'refused'; readonly problem: string }
  | {
      readonly does: 'searched';
      /** The extent of the search, in words. */
      readonly extent: string;
      /** `null` if no run failed. */
      readonly found: Schedule | null;
    };

/** The response to `play`, `take` and `pass`: the steps that were taken, their events, and the network after them. */
export interface PlayedSteps {
  readonly does: 'played';
  /** True if `events` starts at the beginning of the run. Otherwise it continues the previous response. */
  readonly fromStart: boolean;
  /** The number of events before the first step of the run. */
  readonly eventsAtStart: number;
  readonly steps: readonly TimedStep[];
  readonly events: readonly TraceEvent[];
  /** For each of these steps, the total number of events once it has been taken. */
  readonly ends: readonly number[];
  /** Virtual time in milliseconds. */
  readonly now: number;
  /** The messages that have not arrived yet. */
  readonly waiting: readonly TimedMessage[];
  /** The newest messages of each type that have arrived. They can arrive again. */
  readonly arrived: readonly SentMessage[];
  readonly failure: PlayFailure | null;
}

/** A broken rule, or an error in a handler. */
export interface PlayFailure extends RunEnding {
  readonly verdict: Verdict;
  /** The number of the earlier event that the picture links to the last one, see `earlierStepOf`. */
  readonly earlierStep: number | null;
}
