/** The places where the jobs of a round run: processes for `raft-lab lab`, and Web Workers for the lab page. */

import type { JobReport, RunJob } from '../../grade/jobs.ts';
import { KILLS_MAX } from '../../grade/kill-limit.ts';
import type { WorkQueue } from '../../grade/process/work-queue.ts';
import type { MainFile } from '../../run/lab-kinds.ts';
import type { Verdict } from '../../run/verdict.ts';
import type { JobBatch } from './batch.ts';

/** Runs jobs on one version of the student's code. */
export interface JobRunner {
  /** The number of batches that run at the same time. */
  readonly size: number;
  /**
   * Batches start in the order of the calls, urgent ones first.
   *
   * @throws KilledJob, or SubmissionError if the code cannot be loaded.
   */
  do(batch: JobBatch, urgent?: boolean): Promise<readonly JobReport[]>;
}

export interface Workers {
  /**
   * Compiles the code in a folder as it is now.
   *
   * @param signal - Ends all jobs of this version.
   * @param mains - The files to bundle; `raft.ts` by default.
   * @throws SubmissionError if the code does not compile.
   */
  open(folder: string, signal: AbortSignal, mains?: readonly MainFile[]): Promise<JobRunner>;
  close(): void;
}

/** A job whose worker had to be killed, or died. */
export class KilledJob extends Error {
  readonly verdict: Verdict;
  /** The seed of the run that was killed, if it is known. */
  readonly seed: number | undefined;

  constructor(verdict: Verdict, text: string, seed?: number) {
    super(text);
    this.verdict = verdict;
    this.seed = seed;
  }

  /** A worker gave no sign of life. The loop guard cannot stop a built-in, such as a regular expression. */
  static silent(handler = 'a handler', seed?: number): KilledJob {
    return new KilledJob('endless loop', `${handler} never returns`, seed);
  }
}

/** Gives each job of a batch to a function that has its own queue, such as the judge of a module. */
export function runnerOf(doJob: (job: RunJob) => Promise<JobReport>): JobRunner {
  return { size: 1, do: ({ jobs }) => Promise.all(jobs.map(doJob)) };
}

/** Gives jobs to the workers of a queue. After a few killed jobs, all others fail at once: each would take seconds. */
export function pooledRunner<Worker>(
  { queue, size }: { readonly queue: WorkQueue<Worker>; readonly size: number },
  signal: AbortSignal,
  doBatch: (batch: JobBatch, worker: Worker) => Promise<readonly JobReport[]>,
): JobRunner {
  const kills: KilledJob[] = [];
  async function run(batch: JobBatch, worker: Worker): Promise<readonly JobReport[]> {
    signal.throwIfAborted();
    if (kills.length >= KILLS_MAX) throw kills[0];
    return await doBatch(batch, worker).catch((error: unknown) => {
      if (error instanceof KilledJob) kills.push(error);
      throw error;
    });
  }
  return {
    size,
    do: (batch, urgent = false) => queue.run((worker) => run(batch, worker), { urgent }),
  };
}
