/**
 * Runs the jobs of a round on workers, within the time limits of a grading. The workers are processes for `raft-lab
 * lab`, and Web Workers for the lab page. A batch is a list of jobs that goes to one worker (`batch.ts`).
 */

import type { JobReport, RunJob } from '../../grade/jobs.ts';
import { KILLS_MAX } from '../../grade/kill-limit.ts';
import { judgeSpentTime, ProcessorTime, timeLimits } from '../../grade/process/limits.ts';
import type { WorkQueue } from '../../grade/process/work-queue.ts';
import type { MainFile } from '../../run/lab-kinds.ts';
import type { RunResult, Verdict } from '../../run/verdict.ts';
import type { RoundBatch, Workload } from './batch.ts';
import type { TimedReport } from './time-spent.ts';

/** Runs jobs on one version of the student's code. */
export interface JobRunner {
  /** The number of batches that run at the same time. */
  readonly size: number;
  /**
   * Batches start in the order of the calls, urgent ones first.
   *
   * @throws KilledJob, or SubmissionError if the code cannot be loaded.
   */
  do(batch: RoundBatch, urgent?: boolean): Promise<readonly TimedReport[]>;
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
  readonly unfinished: RunResult['unfinished'];

  constructor(
    verdict: Verdict,
    text: string,
    seed?: number,
    unfinished: RunResult['unfinished'] = 'killed',
  ) {
    super(text);
    this.verdict = verdict;
    this.seed = seed;
    this.unfinished = unfinished;
  }

  ofSeed(seed: number | undefined): KilledJob {
    return new KilledJob(this.verdict, this.message, seed, this.unfinished);
  }

  /**
   * The error for a worker that gave no sign of life. It hangs where the loop guard cannot stop it, for example in a
   * regular expression.
   */
  static silent(): KilledJob {
    return new KilledJob('endless loop', 'a handler never returns');
  }
}

/** Returns a handler for `catch` that replaces the output of a killed job. */
export function ifKilled<Output>(
  instead: (killed: KilledJob) => Output,
): (error: unknown) => Output {
  return (error) => {
    if (!(error instanceof KilledJob)) throw error;
    return instead(error);
  };
}

/**
 * Returns a runner that passes each job straight to a function with a queue of its own, such as the judge of lab 2S.
 */
export function runnerOf(doJob: (job: RunJob) => Promise<JobReport>): JobRunner {
  return { size: 1, do: ({ jobs }) => Promise.all(jobs.map(doJob)) };
}

/** The processor time of a batch. As in a grading, each run has a limit, and all jobs count towards the total. */
export class BatchTime extends ProcessorTime {
  readonly total: ProcessorTime;
  #seed: number | undefined;

  constructor(runMs: number, total: ProcessorTime) {
    super(runMs, total);
    this.total = total;
  }

  /** Takes a worker's sign of life. Another seed means that the next run has begun. */
  alive(seed: number, isCopying = false): void {
    this.noteCopying(isCopying);
    if (seed !== this.#seed) this.reset();
    this.#seed = seed;
  }

  /** The seed of the run that gave the last sign of life. */
  get seed(): number | undefined {
    return this.#seed;
  }

  /** The error for a batch whose time is spent. */
  exceeded(): KilledJob {
    const { verdict, text, unfinished } = judgeSpentTime(this.total, this);
    const seed = unfinished === 'killed' ? this.#seed : undefined;
    return new KilledJob(verdict, text, seed, unfinished);
  }
}

interface WorkerPool<Worker> {
  readonly queue: WorkQueue<Worker>;
  readonly size: number;
  /** True for a batch that plays WebAssembly. */
  isModule?(batch: RoundBatch): boolean;
}

/** The time and the kills that the batches of one lab have used so far. */
interface LabUsage {
  readonly time: ProcessorTime;
  readonly kills: KilledJob[];
}

/**
 * Gives jobs to the workers of a queue, with the time limits of a grading. After a few kills in a lab, its further
 * batches of runs fail at once, because each could take seconds. `after-kill.ts` then decides which runs to play.
 */
export function pooledRunner<Worker>(
  { queue, size, isModule }: WorkerPool<Worker>,
  signal: AbortSignal,
  doBatch: (batch: RoundBatch, worker: Worker, time: BatchTime) => Promise<readonly JobReport[]>,
): JobRunner {
  const usages = new WeakMap<Workload, LabUsage>();
  /** By scenario, the worker that has its failed run in memory. The job that describes that run goes to this worker. */
  const keepers = new Map<string, Worker>();
  function startBatch(batch: RoundBatch): { time: BatchTime; kills: KilledJob[] } {
    const { workload, jobs } = batch;
    const { runMs, processorMs } = timeLimits(workload.runs, isModule?.(batch) === true);
    const usage = usages.get(workload) ?? { time: new ProcessorTime(processorMs), kills: [] };
    usages.set(workload, usage);
    const limitMs = jobs[0]?.kind === 'play' ? runMs(jobs[0].scenario) : Infinity;
    return { time: new BatchTime(limitMs, usage.time), kills: usage.kills };
  }
  async function run(batch: RoundBatch, worker: Worker): Promise<readonly JobReport[]> {
    signal.throwIfAborted();
    const { time, kills } = startBatch(batch);
    if (time.isSpent) throw time.exceeded();
    const limitingKill = kills[KILLS_MAX - 1];
    const isLimited = batch.jobs[0]?.kind === 'play' && !batch.isAfterKill;
    if (limitingKill && isLimited) throw limitingKill.ofSeed(undefined);
    for (const job of batch.jobs)
      if (job.kind === 'play' && job.keepsRun) keepers.set(job.scenario, worker);
    return await doBatch(batch, worker, time).catch((error: unknown) => {
      if (!(error instanceof KilledJob) || error.unfinished !== 'killed') throw error;
      kills.push(error);
      throw error.ofSeed(error.seed ?? time.seed);
    });
  }
  return {
    size,
    do(batch, urgent = false) {
      const [job] = batch.jobs;
      const on = job?.kind === 'describe' ? keepers.get(job.scenario) : undefined;
      return queue.run((worker) => run(batch, worker), { urgent, on });
    },
  };
}
