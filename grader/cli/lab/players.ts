/** The places where the jobs of `raft-lab lab` run: warm workers on all cores, or this process. */
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { readableSpec } from '../../conformance/spec-source.ts';
import { buildProgram } from '../../grade/build.ts';
import { KILLS_MAX } from '../../grade/kill-limit.ts';
import { type LoadedSubmission, loadSubmission } from '../../grade/local/in-process.ts';
import { temporaryFolder } from '../../process/cleanup.ts';
import { WorkQueue } from '../../process/work-queue.ts';
import { doLabJob, type LabJob, type LabJobs } from '../../round/jobs.ts';
import { bundle } from '../../sandbox/bundle.ts';
import { KilledJob, LabWorker } from './lab-worker.ts';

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
   * @throws SubmissionError if the code does not compile.
   */
  open(folder: string, signal: AbortSignal): Promise<JobPlayer>;
  close(): void;
}

/** Plays in this process, where a debugger sees the code. */
export const inThisProcess: JobPlayers = {
  open: async (folder, signal) => playerOf(await loadSubmission(folder), signal),
  close() {},
};

export function playerOf(submission: LoadedSubmission, signal: AbortSignal): JobPlayer {
  const queue = new WorkQueue({ size: 1, open: () => null });
  return {
    size: 1,
    do: (job, urgent = false) =>
      queue.run(
        async () => {
          await setImmediate(undefined, { signal });
          return await doLabJob(job, submission);
        },
        { urgent },
      ),
  };
}

/** Starts `size` workers. They live until `close`. */
export async function inWorkers(size: number): Promise<JobPlayers> {
  const [program, specification] = await Promise.all([
    buildProgram('grader/cli/entries/lab-worker.ts'),
    readableSpec(),
  ]);
  const bundles = temporaryFolder();
  const workers = Array.from({ length: size }, () => new LabWorker(program, specification));
  const unused = [...workers];
  const queue = new WorkQueue({ size, open: () => unused.pop() ?? null });
  let versions = 0;

  async function open(folder: string, signal: AbortSignal): Promise<JobPlayer> {
    const bundled = await bundle(folder);
    signal.throwIfAborted();
    const file = join(bundles, `${++versions}.json`);
    writeFileSync(file, JSON.stringify(bundled));
    signal.addEventListener('abort', () => rmSync(file, { force: true }));
    const kills: KilledJob[] = [];
    async function run(job: LabJob, worker: LabWorker | null): Promise<unknown> {
      signal.throwIfAborted();
      // Each job that hangs takes seconds.
      if (kills.length >= KILLS_MAX) throw kills[0];
      return await worker?.do({ folder, file, job }, signal).catch((error: unknown) => {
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

  return {
    open,
    close() {
      void queue.close();
      for (const worker of workers) worker.close();
    },
  };
}
