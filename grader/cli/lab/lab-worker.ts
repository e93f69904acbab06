/**
 * The command's handle on one worker process of `raft-lab lab`, which runs the program in `serve-jobs.ts`. The handle
 * sends a batch of jobs, waits for the answer, and replaces the process if it hangs or dies.
 *
 * A counter in the compiled code usually stops an endless loop and names its handler. A WebAssembly module may lack
 * that counter, and its worker then just falls silent. In that case we repeat the batch, and have the worker announce
 * each handler call before it makes it. The last announced call is the one that hangs.
 */

import type { SpecSource } from '../../formal/conformance/spec-query.ts';
import { type JobReport, restoreError } from '../../grade/jobs.ts';
import { judgeLostWorker } from '../../grade/lost-worker.ts';
import { BESIDE_HEAP_MB, MEMORY_MB, SILENT_MS } from '../../grade/process/limits.ts';
import { type ProcessEnd, WatchedProcess } from '../../grade/process/watched-process.ts';
import { type BatchTime, KilledJob } from '../../practice/round/runner.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import { launch } from '../../sandbox/launch/launch.ts';
import type { LabAnswer, LabRequest } from './serve-jobs.ts';

/** The time in which a worker must drop an outdated job, in milliseconds. Otherwise it hangs, and is replaced. */
const DROP_MS = 1_000;

/** An answer that ends a request, or the end of the process. */
type FinalAnswer = Exclude<LabAnswer, { kind: 'alive' | 'calling' }> | ProcessEnd;

export class LabWorker {
  readonly #program: string;
  readonly #specification: SpecSource;
  #child: WatchedProcess | null;
  /** The file of the last version of the code that hung in WebAssembly. The worker announces its calls. */
  #hanging: string | null = null;
  /** The last announced call of the current batch. */
  #call: Extract<LabAnswer, { kind: 'calling' }> | null = null;

  constructor(program: string, specification: SpecSource) {
    this.#program = program;
    this.#specification = specification;
    this.#child = this.#start();
  }

  /**
   * Runs a batch in the worker, and returns its reports. See `JobRunner` for the errors.
   *
   * @param hasModule - True if some of the code is WebAssembly. A batch that hangs is then repeated to find the
   *   handler.
   */
  async do(
    request: LabRequest,
    signal: AbortSignal,
    time: BatchTime,
    hasModule = false,
  ): Promise<readonly JobReport[]> {
    let answer = await this.#ask(request, signal, time);
    const isSilent = answer.kind === 'ended' && answer.why === 'silent';
    if (hasModule && isSilent && this.#hanging !== request.file && !signal.aborted) {
      this.#hanging = request.file;
      answer = await this.#ask(request, signal, time);
    }
    // A process that died gets a second try: earlier jobs may have filled its heap, or the system may have ended it.
    const isDoubtful = answer.kind === 'ended' && !['silent', 'time'].includes(answer.why);
    if (isDoubtful && !signal.aborted) answer = await this.#ask(request, signal, time);
    signal.throwIfAborted();
    switch (answer.kind) {
      case 'done':
        return answer.reports;
      case 'unloadable':
        throw new SubmissionError(answer.text, answer.where);
      case 'fault':
        throw restoreError(answer);
      case 'outdated':
        throw new Error(`${request.file} was removed while it was in use`);
      case 'ended':
        throw this.#errorOf(answer, request, time);
    }
  }

  close(): void {
    this.#child?.kill();
    this.#child = null;
  }

  /** Sends a request once, and waits for its final answer. Starts a new process if the last one has ended. */
  async #ask(request: LabRequest, signal: AbortSignal, time: BatchTime): Promise<FinalAnswer> {
    this.#child ??= this.#start();
    this.#call = null;
    time.reset();
    const sent = { ...request, announce: this.#hanging === request.file };
    const asked = this.#child.ask(sent, time, (message) => {
      const answer = message as LabAnswer;
      if (answer.kind === 'alive') time.alive(answer.seed, answer.isCopying);
      if (answer.kind === 'calling') this.#call = answer;
      return answer.kind === 'alive' || answer.kind === 'calling' ? null : answer;
    });
    const answer = await unlessStuck(asked, signal);
    if (answer === null || answer.kind === 'ended') this.close();
    return answer ?? { kind: 'outdated' };
  }

  /** Throws if the submission is not to blame. */
  #errorOf(end: ProcessEnd, { file }: LabRequest, time: BatchTime): KilledJob {
    const call = { wasAnnouncing: this.#hanging === file, handler: this.#call?.handler ?? null };
    const { verdict, text, handler, unfinished } = judgeLostWorker(
      { ...end, ...call, time },
      { program: this.#program, memoryMb: MEMORY_MB, total: time.total },
    );
    // Without a seed, the runner takes that of the last sign of life.
    const seed = handler === null ? undefined : this.#call?.seed;
    return new KilledJob(verdict, text, seed, unfinished);
  }

  #start(): WatchedProcess {
    return new WatchedProcess({
      launch: launch('none', { program: this.#program, memoryMb: MEMORY_MB }),
      first: { specification: this.#specification },
      stdout: 'ignore',
      memoryMb: MEMORY_MB + BESIDE_HEAP_MB,
      silentMs: SILENT_MS,
    });
  }
}

/** Returns the answer, or `null` if there is none soon after the signal. */
function unlessStuck<Answer>(asked: Promise<Answer>, signal: AbortSignal): Promise<Answer | null> {
  return new Promise((resolve) => {
    let timer: NodeJS.Timeout | undefined;
    const wait = (): void => {
      timer = setTimeout(resolve, DROP_MS, null).unref();
    };
    signal.addEventListener('abort', wait);
    void asked.then((answer) => {
      signal.removeEventListener('abort', wait);
      clearTimeout(timer);
      resolve(answer);
    });
  });
}
