/**
 * Judges the exercises of lab 2S, in which a student writes a TLA+ module. This file is the grader's side. The "judge"
 * is a process of its own, whose program is `worker/serve-exercises.ts`.
 *
 * No Raft runs in that process, so a Raft can neither forge these points nor cost them. The judge counts its steps, and
 * ends a long evaluation itself. The limits here are for the parser, and for values that fill the memory.
 */

import type { ExerciseOptions, JudgeSource } from '../formal/exercises/judge.ts';
import { findParser, type ParserFiles } from '../formal/tla/parser-files.ts';
import { damaged } from '../run/installation-error.ts';
import type { Scenario } from '../run/scenario.ts';
import { resultOfLoadError, SubmissionError } from '../run/submission-error.ts';
import { resultWithoutRun } from '../run/verdict.ts';
import { launch } from '../sandbox/launch/launch.ts';
import { atLeast, DEFAULT_LEVEL, type SandboxLevel } from '../sandbox/launch/level.ts';
import { machineError } from '../sandbox/launch/machine-fault.ts';
import { checkUserLimits, OF_A_PROCESS } from '../sandbox/launch/user-limits.ts';
import { judgeSpentTime, ProcessorTime, RUN_MS } from '../sandbox/process/limits.ts';
import { cannotStart } from '../sandbox/process/startup.ts';
import {
  ABORTED,
  ForeignMessage,
  isWorthAnotherTry,
  type ProcessEnd,
  WatchedProcess,
} from '../sandbox/process/watched-process.ts';
import { WorkQueue } from '../sandbox/process/work-queue.ts';
import { buildProgram } from './build.ts';
import {
  descriptionOf,
  type JobReport,
  type RunDescription,
  type RunJob,
  reportOfLostJob,
} from './jobs.ts';
import { readableJudgeSource } from './judge-source.ts';
import type { LabRuns } from './lab-runs.ts';
import type { StudentModule } from './module-file.ts';
import { parseWorkerMessage } from './worker-message.ts';

export const MODULE_WORKER = 'grader/cli/entries/module-worker.ts';

const LIMITS = { heapMb: 1_024, memoryMb: 1_536 } as const;
const TEST_MODULE = '---- MODULE Specify ----\n====\n';

/** The first message to the process. */
export interface JudgeStart {
  readonly source: JudgeSource;
  readonly parser: ParserFiles;
  /** See `frames.ts`. */
  readonly token: string;
}

export interface ExerciseRequest extends ExerciseOptions {
  /** The text of the module. */
  readonly text: string;
}

/** A job with everything that the judge needs for it. */
interface ExerciseOrder {
  readonly job: RunJob;
  readonly module: StudentModule;
  readonly scenario: Scenario;
  /** The limits of the exercise's lab. */
  readonly runs: LabRuns;
  /** Drops the exercise if it has not started. */
  readonly signal?: AbortSignal;
}

let program: Promise<string> | null = null;

/** Starts its process for the first exercise, and keeps it for other versions of the module. */
export class ModuleJudge {
  readonly #sandbox: SandboxLevel;
  /** Runs one exercise at a time. The queue needs no worker, because this class keeps the process itself. */
  readonly #queue = new WorkQueue({ size: 1, open: () => null });
  #child: WatchedProcess | null = null;
  #isClosed = false;

  /** @param sandbox - Like a reader, the process always has at least the level `process`. */
  constructor(sandbox: SandboxLevel = DEFAULT_LEVEL) {
    this.#sandbox = atLeast(sandbox, 'process') ? sandbox : 'process';
  }

  /**
   * Judges one exercise. Unless the job is `play`, the report also has a run that shows the mistake. A user waits for
   * that report, so it goes to the front of the queue.
   *
   * @throws InstallationError if the process cannot start.
   * @throws Error for a bug in the kit.
   */
  async judge({ job, module, scenario, runs, signal }: ExerciseOrder): Promise<JobReport> {
    if (module instanceof SubmissionError) return descriptionOf(resultOfLoadError(job, module));
    const request = { text: module, scenario, seed: job.seed, record: job.kind !== 'play' };
    const start = (): Promise<JobReport> => {
      signal?.throwIfAborted();
      return runs.do(job, ({ total }) => this.#do(job, request, total));
    };
    return this.#queue.run(start, { urgent: request.record });
  }

  close(): void {
    this.#isClosed = true;
    void this.#queue.close();
    this.#child?.kill();
  }

  /** Asks the judge, and turns the end of its process into the verdict "out of budget". */
  async #do(job: RunJob, request: ExerciseRequest, total: ProcessorTime): Promise<JobReport> {
    const first = await this.#ask(request, total);
    const isFinal = first.kind !== 'ended' || !isWorthAnotherTry(first);
    const answer = isFinal ? first : await this.#ask(request, total);
    if (answer.kind !== 'ended') return answer;

    if (answer.why !== 'unstarted') await this.#checkMachine(request);
    if (answer.why === 'time' && total.isSpent) return reportOfLostJob(job, judgeSpentTime(total));
    const text = this.#explainEnd(answer, request);
    return descriptionOf(resultWithoutRun(job, 'out of budget', text, 'killed'));
  }

  /**
   * Tests the machine after the judge has ended, so that its fault does not become a verdict.
   *
   * @throws InstallationError unless a new process can judge an empty module.
   */
  async #checkMachine(request: ExerciseRequest): Promise<void> {
    checkUserLimits(OF_A_PROCESS);
    const answer = await this.#ask({ ...request, text: TEST_MODULE, record: false }, null);
    if (answer.kind !== 'ended' || answer.why === 'fault') return;
    throw machineError(`the judge ends on a test module (${answer.text || answer.why})`);
  }

  /**
   * Sends one request, and starts the process if necessary. Returns the report, or the way in which the process ended.
   *
   * @param total - The lab's budget, if the request counts towards it.
   */
  async #ask(
    request: ExerciseRequest,
    total: ProcessorTime | null,
  ): Promise<RunDescription | ProcessEnd> {
    const { scenario, seed } = request;
    // The judge replies like a worker to a job `describe`, so the same code validates the reply.
    const job = { kind: 'describe', scenario: scenario.id, seed, traceUpTo: 0 } as const;
    this.#child ??= await this.#start();
    // `close` may have been called while the process was starting.
    if (this.#isClosed) this.#child.kill();
    const answer = await this.#child.ask<RunDescription | ProcessEnd>(
      request,
      new ProcessorTime(RUN_MS, total),
      (value) => {
        const message = parseWorkerMessage(value, job);
        if (message?.kind === 'described') return message;
        if (message?.kind !== 'fault') throw new ForeignMessage();
        return { kind: 'ended', why: 'fault', text: message.text, code: null };
      },
    );
    if (answer.kind === 'ended') {
      this.#child.kill();
      this.#child = null;
    }
    return answer;
  }

  /**
   * Returns the text of the verdict for an exercise that exceeded a limit.
   *
   * @throws Error if the process ended for another reason, for which the module is not to blame.
   */
  #explainEnd({ why, text, code }: ProcessEnd, { scenario }: ExerciseRequest): string {
    const name = scenario.definition ?? scenario.id;
    if (why === 'unstarted') throw cannotStart('the judge of modules', MODULE_WORKER, text);
    if (why === 'time') return `${name} takes more than ${RUN_MS / 1_000} s of processor time`;
    if (why === 'memory' || code === ABORTED) {
      return `${name} needs more than ${LIMITS.heapMb} MB of memory`;
    }
    const reason = `the judge of ${name} has ended: ${text || why}`;
    throw why === 'gone' ? machineError(reason) : new Error(reason);
  }

  async #start(): Promise<WatchedProcess> {
    program ??= buildProgram(MODULE_WORKER);
    const first: Omit<JudgeStart, 'token'> = {
      source: await readableJudgeSource(),
      // The promise turns an exception of `findParser` into a rejection, for `catch`.
      parser: await Promise.resolve().then(findParser).catch(damaged('the parser of TLA+')),
    };
    return new WatchedProcess({
      launch: launch(this.#sandbox, {
        program: await program,
        memoryMb: LIMITS.heapMb,
        reads: Object.values(first.parser),
      }),
      first,
      stdout: 'ignore',
      memoryMb: LIMITS.memoryMb,
      silentMs: Number.POSITIVE_INFINITY,
    });
  }
}
