/**
 * A run of the playground: a schedule that also says when each step happened, what it caused, and which moment is on
 * the screen. Its links and its downloads have this form.
 */
import type { Role, ServerId } from '../../skeleton/contract/index.ts';
import type { MessageOrigin, Schedule, ScheduleStep } from './schedule.ts';

export interface TimedSchedule extends Schedule {
  readonly steps: readonly TimedStep[];
  /** By default, the end of the last step. */
  readonly shown?: ShownMoment;
}

export type TimedStep = ScheduleStep & {
  /** The virtual time in whole milliseconds. By default, 1 ms after the previous step. */
  readonly at?: number;
  readonly outcome?: StepOutcome;
};

/** The outcome of a step. It shows at which step another Raft behaves differently, and has nothing of the code. */
export interface StepOutcome extends Partial<StateSummary> {
  /** The number of messages that were sent, unless it is 0. */
  readonly sends?: number;
  /** The step was impossible, for example because its message was never sent. */
  readonly isSkipped?: true;
  /** The step broke a rule, or its handler failed. */
  readonly hasFailed?: true;
}

/** The main parts of a server's state. An outcome has those that its step has changed. */
export interface StateSummary {
  readonly role: Role | 'down';
  readonly currentTerm: number;
  readonly votedFor: ServerId | null;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
  readonly commitIndex: number;
  readonly lastApplied: number;
}

export interface ShownMoment {
  /** The virtual time in whole milliseconds. Time can have passed since the last step. */
  readonly now: number;
  /** The messages that the user holds back. */
  readonly held?: readonly MessageOrigin[];
  /**
   * The event on the screen, unless it is the newest: the number of its step, and its number among the events of that
   * step. Both count from 1. Another Raft may have other events, but it has the same steps.
   */
  readonly past?: { readonly step: number; readonly event: number };
}

/** Leaves out everything that only the playground uses. */
export function withoutTimes({ shown: _, steps, ...run }: TimedSchedule): Schedule {
  return { ...run, steps: steps.map(({ at: _at, outcome: _outcome, ...step }) => step) };
}
