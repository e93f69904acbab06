/**
 * The limits of time and memory for a worker, the process that runs a submission.
 *
 * Time is limited in three ways: for the silence between two messages, for one run, and for all runs of a lab. The
 * commands `grade` and `lab` use all limits. The lab page uses only those of time.
 */
import { sum } from '../../base/sum.ts';
import type { RunResult } from '../../run/verdict.ts';

/** The processor time without a message after which a worker is killed, in milliseconds. */
export const SILENT_MS = 5_000;
/** The processor time for one run, in milliseconds. */
export const RUN_MS = 30_000;
/** The processor time for all runs of a lab: a base, and a part for each run, in milliseconds. */
const TOTAL_MS = { base: 60_000, perRun: 300 } as const;
/** A scenario with a search gets this much more time for each step, for its run and for its lab, in milliseconds. */
const SEARCH_STEP_MS = 4;
/** An exercise of lab 2S adds this much to the time of its lab, in milliseconds. So the limit on kills comes first. */
const EXERCISE_MS = 10_000;
/** A WebAssembly module gets this many times as long, because its calls are slower. */
const MODULE_SLOWNESS = 4;
/** The heap limit of a worker, in megabytes. No scenario needs that much. */
export const MEMORY_MB = 1_024;
/** The memory that a worker may use in addition to its heap, in megabytes. A correct Raft needs a tenth of it. */
export const BESIDE_HEAP_MB = 512;

/** The parts of a scenario that decide the time limit of its run. */
export interface TimedRun {
  readonly id: string;
  readonly search?: { readonly steps: number } | undefined;
  /** Only an exercise of lab 2S has one. */
  readonly definition?: string | undefined;
}

/** Limits of processor time, in milliseconds. */
export interface TimeLimits {
  /** For one run of a scenario. */
  readonly runMs: (scenario: string) => number;
  /** For all jobs together. */
  readonly processorMs: number;
}

/** Returns the limits for the runs of a lab. */
export function timeLimits(
  runs: readonly TimedRun[],
  isModule: boolean,
  perRunMs: number = TOTAL_MS.perRun,
): TimeLimits {
  const slowness = isModule ? MODULE_SLOWNESS : 1;
  const searchMs = (run?: TimedRun): number => (run?.search?.steps ?? 0) * SEARCH_STEP_MS;
  const exerciseMs = (run: TimedRun): number => (run.definition === undefined ? 0 : EXERCISE_MS);
  const ofRuns = sum(runs.map((run) => slowness * perRunMs + searchMs(run) + exerciseMs(run)));
  return {
    runMs: (scenario) => slowness * RUN_MS + searchMs(runs.find(({ id }) => id === scenario)),
    processorMs: slowness * TOTAL_MS.base + ofRuns,
  };
}

/** The verdict on a job that its worker has not finished. */
export interface LostJob extends Pick<RunResult, 'verdict' | 'text' | 'handler'> {
  readonly unfinished: NonNullable<RunResult['unfinished']>;
}

/**
 * Returns the verdict on a job whose worker has fallen silent. It hangs where the loop guard cannot stop it, for example
 * in a regular expression.
 *
 * @param handler - The last handler that the worker has announced.
 */
export function judgeSilence(handler: string | null, isLoading: boolean): LostJob {
  const text = isLoading
    ? 'the submission never finishes loading'
    : `${handler ?? 'a handler'} never returns`;
  return { verdict: 'endless loop', text, handler, unfinished: 'killed' };
}

/**
 * Returns the verdict on a job whose processor time is spent.
 *
 * @param total - The budget of the lab. If that is spent, the job counts as not played.
 * @param time - The budget of the job.
 */
export function judgeSpentTime(total: ProcessorTime, time: ProcessorTime = total): LostJob {
  const outOfBudget = { verdict: 'out of budget', handler: null } as const;
  return total.isSpent
    ? { ...outOfBudget, text: usedUpText(total), unfinished: 'not played' }
    : { ...outOfBudget, text: slowRunText(time), unfinished: 'killed' };
}

function slowRunText(time: ProcessorTime): string {
  return `the run takes more than ${time.limitMs / 1_000} s of processor time${adviceOn(time)}`;
}

function usedUpText(time: ProcessorTime): string {
  const seconds = Math.round(time.limitMs / 1_000);
  return `the submission has used up its ${seconds} s of processor time for this lab${adviceOn(time)}`;
}

/** Returns advice if the submission makes many deep copies, which is a common reason why it is too slow. */
function adviceOn({ isCopying }: ProcessorTime): string {
  if (!isCopying) return '';
  return ', while its handlers make deep copies. Copy only what changes: { ...state, votedFor: id }';
}

/** A budget of processor time. Several processes can share it. */
export class ProcessorTime {
  readonly limitMs: number;
  readonly #whole: ProcessorTime | null;
  #spentMs = 0;
  #isCopying = false;

  /** @param whole - A larger budget that is also charged for this time. */
  constructor(limitMs: number, whole: ProcessorTime | null = null) {
    this.limitMs = limitMs;
    this.#whole = whole;
  }

  get isSpent(): boolean {
    return this.#spentMs > this.limitMs || this.#whole?.isSpent === true;
  }

  get spentMs(): number {
    return this.#spentMs;
  }

  get isCopying(): boolean {
    return this.#isCopying;
  }

  /** Notes whether the submission now makes many deep copies, as its worker reports. Only the advice depends on it. */
  noteCopying(isCopying: boolean): void {
    this.#isCopying = isCopying;
    this.#whole?.noteCopying(isCopying);
  }

  spend(milliseconds: number): void {
    this.#spentMs += milliseconds;
    this.#whole?.spend(milliseconds);
  }
}
