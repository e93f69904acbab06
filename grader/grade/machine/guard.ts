/**
 * Keeps a fault of the machine from becoming a verdict.
 *
 * A machine with too little memory or a full disk can make a correct Raft fail. So after a failure that the machine
 * could have caused, the guard runs a "trial": it builds and plays a small test Raft in the same language (`trial.ts`).
 * If the trial fails too, the grading stops with an error. Otherwise the failure counts. Runs that pass need no trial.
 */

import { isKilled } from '../../run/verdict.ts';
import { checkUserLimits, OF_A_PROCESS } from '../../sandbox/launch/user-limits.ts';
import { codeIn, type FolderCode } from '../code.ts';
import type { JobReport } from '../jobs.ts';
import { bundleTestRaft, playTrial, type TrialOptions } from './trial.ts';

/** Matches the failure of a handler that was denied memory, although its process lives on. */
const NO_MEMORY = /out of memory|fills its memory|allocation failed/i;

/** Guards one file of a submission. Its methods throw an `InstallationError` if the machine is to blame. */
export class MachineGuard {
  readonly #code: FolderCode;
  readonly #options: TrialOptions;
  /** The latest trial. */
  #trial: Promise<void> | undefined;
  /** The check of the compiler's cache, which runs at most once. */
  #cache: Promise<void> | undefined;

  constructor(folder: string, file: string, options: TrialOptions) {
    this.#code = codeIn(folder, file);
    this.#options = options;
  }

  /** Checks that the compiler of TypeScript works. For Go, `go/build.ts` has already checked that. */
  async afterFailedBuild(): Promise<void> {
    if (!this.#code.isModule) await bundleTestRaft(this.#options);
  }

  /**
   * Tests the machine if it could have caused this run's failure. That is so if the worker was killed or died, if a
   * handler was denied memory, or if the run failed before its first event.
   */
  async afterRun(report: JobReport): Promise<void> {
    const { verdict, text, events } = report.result;
    if (report.kind !== 'played' || verdict === 'passed' || verdict === 'not written yet') return;
    // A damaged package in Go's cache can link without an error, and then cause any verdict.
    this.#cache ??= this.#code.compiler?.checkCache(this.#options.sandbox);
    await this.#cache;
    if (isKilled(report.result)) return this.afterLostProcess();
    const lacksMemory = NO_MEMORY.test(text);
    const hasFailedAtStart = events === 0;
    if (!lacksMemory && !hasFailedAtStart) return;
    if (lacksMemory) checkUserLimits(OF_A_PROCESS);
    // All further runs may fail in the same way, so they share one trial.
    this.#trial ??= playTrial(this.#code.language.id, this.#options);
    await this.#trial;
  }

  /** Tests the machine after a process was killed or died. It runs a new trial each time. */
  async afterLostProcess(): Promise<void> {
    checkUserLimits(OF_A_PROCESS);
    this.#trial = playTrial(this.#code.language.id, this.#options);
    await this.#trial;
  }
}
