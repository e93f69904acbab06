/**
 * A child process that plays one trial after the other. A trial is one test of a generated mutant (`trials.ts`). If a
 * mutant ends or blocks the process, a new one takes over.
 */

import type { Bundle } from '../../sandbox/compile/bundle.ts';
import { FOR_SHORT_LIVED_DATA } from '../../sandbox/launch/launch.ts';
import { defaultJobs } from '../../sandbox/process/capacity.ts';
import { TaskEnd, TaskProcess } from '../../sandbox/process/task-process.ts';
import { WorkQueue } from '../../sandbox/process/work-queue.ts';
import type { MutantTrial } from './trials.ts';

export interface TrialRequest {
  readonly trial: MutantTrial;
  /**
   * The code to test. It is left out if the process has just passed a trial with the same code, and still has it
   * loaded.
   */
  readonly bundle?: Bundle;
}

/** A `fault` lies with the kit or the machine, and says nothing about the Raft. */
export type TrialResult =
  /** A scenario also reports its number of events, and the probes whose mutants would have changed it (`probes.ts`). */
  | { readonly kind: 'passed'; readonly events?: number; readonly hits?: readonly number[] }
  | { readonly kind: 'failed' | 'fault'; readonly text: string };

export interface TrialProcessOptions {
  /** The arguments with which Node.js starts a program that calls `serveTrials`. */
  readonly program: readonly string[];
  /** The number of processes. Default: {@link defaultJobs}. */
  readonly jobs?: number | undefined;
  /** The limits of one trial. Default: {@link LIMITS}. */
  readonly limits?: { readonly heapMb: number; readonly ms: number };
}

/** Far more than a correct Raft needs. The loop guard ends endless loops long before the time is up. */
const LIMITS = { heapMb: 1_024, ms: 900_000 } as const;

/** Runs a task for each item on several processes. Returns the results in the order of the items. */
export async function mapInProcesses<Item, Result>(
  items: readonly Item[],
  task: (item: Item, player: TrialProcess) => Promise<Result>,
  options: TrialProcessOptions,
): Promise<readonly Result[]> {
  const queue = new WorkQueue({
    size: options.jobs ?? defaultJobs(),
    open: () => new TrialProcess(options),
    close: (player) => player.close(),
  });
  try {
    return await queue.all(items, task);
  } finally {
    await queue.close();
  }
}

export class TrialProcess extends TaskProcess<TrialRequest, TrialResult> {
  readonly #limits: NonNullable<TrialProcessOptions['limits']>;
  #loaded: Bundle | null = null;

  constructor({ program, limits = LIMITS }: TrialProcessOptions) {
    const args = [`--max-old-space-size=${limits.heapMb}`, ...FOR_SHORT_LIVED_DATA, ...program];
    super({ args, stdout: 'ignore', stderr: 'pipe', ms: limits.ms });
    this.#limits = limits;
  }

  /** Plays a trial in the process. A Raft that exceeds a limit fails, as it does in a grade. */
  async play(bundle: Bundle, trial: MutantTrial): Promise<TrialResult> {
    const request = this.isRunning && bundle === this.#loaded ? { trial } : { trial, bundle };
    const result = await this.ask(request).catch((error: unknown): TrialResult => {
      if (!(error instanceof TaskEnd)) throw error;
      if (error.limit === null) return { kind: 'fault', text: error.message };
      const { heapMb, ms } = this.#limits;
      const place = 'scenario' in trial ? trial.scenario : trial.kind;
      const limit = error.limit === 'memory' ? `${heapMb} MB` : `${ms / 1_000} s`;
      return { kind: 'failed', text: `${place}: needs more than ${limit}` };
    });
    this.#loaded = result.kind === 'passed' ? bundle : null;
    return result;
  }
}
