/** The places where the jobs of a round run: processes for `raft-lab lab`, and Web Workers for the lab page. */
import { KILLS_MAX } from '../grade/kill-limit.ts';
import type { WorkQueue } from '../process/work-queue.ts';
import type { MainFile } from '../run/lab.ts';
import type { Verdict } from '../run/verdict.ts';
import type { LabJob, LabJobs } from './jobs.ts';

/** Runs jobs on one version of the student's code. */
export interface JobPlayer {
  /** The number of jobs that run at the same time. */
  readonly size: number;
  /**
   * Jobs start in the order of the calls, urgent ones first.
   *
   * @throws KilledJob, or SubmissionError if the code cannot be loaded.
   */
  do<Kind extends keyof LabJobs>(job: LabJob<Kind>, urgent?: boolean): Promise<LabJobs[Kind][1]>;
}

export interface JobPlayers {
  /**
   * Compiles the code in a folder as it is now.
   *
   * @param signal - Ends all jobs of this version.
   * @param mains - The files to bundle; `raft.ts` by default.
   * @throws SubmissionError if the code does not compile.
   */
  open(folder: string, signal: AbortSignal, mains?: readonly MainFile[]): Promise<JobPlayer>;
  close(): void;
}

/** A job whose worker had to be killed, or died. */
export class KilledJob extends Error {
  readonly verdict: Verdict;

  constructor(verdict: Verdict, text: string) {
    super(text);
    this.verdict = verdict;
  }

  /** A worker gave no sign of life. The loop guard cannot stop a built-in, such as a regular expression. */
  static silent(): KilledJob {
    return new KilledJob('endless loop', 'a handler never returns');
  }
}

/** Gives jobs to the workers of a queue. After a few killed jobs, all others fail at once: each would take seconds. */
export function pooledPlayer<Worker>(
  { queue, size }: { readonly queue: WorkQueue<Worker>; readonly size: number },
  signal: AbortSignal,
  doJob: (job: LabJob, worker: Worker) => Promise<unknown>,
): JobPlayer {
  const kills: KilledJob[] = [];
  async function run(job: LabJob, worker: Worker): Promise<unknown> {
    signal.throwIfAborted();
    if (kills.length >= KILLS_MAX) throw kills[0];
    return await doJob(job, worker).catch((error: unknown) => {
      if (error instanceof KilledJob) kills.push(error);
      throw error;
    });
  }
  return {
    size,
    do: <Kind extends keyof LabJobs>(job: LabJob<Kind>, urgent = false) =>
      queue.run((worker) => run(job, worker), { urgent }) as Promise<LabJobs[Kind][1]>,
  };
}
