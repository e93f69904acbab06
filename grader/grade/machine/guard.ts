/**
 * Keeps a fault of the machine from becoming a verdict. If the machine could have caused a failure, a test Raft of the
 * same language must work before the failure counts. Runs that pass cost nothing.
 */

import { isKilled } from '../../run/verdict.ts';
import { checkUserLimits, OF_A_PROCESS } from '../../sandbox/launch/user-limits.ts';
import { codeIn, type FolderCode } from '../code.ts';
import type { JobReport } from '../jobs.ts';
import { bundleTestRaft, playTrial, type TrialOptions } from './trial.ts';

/** The texts of a handler that was denied memory. Its process lives on. */
const NO_MEMORY = /out of memory|fills its memory|allocation failed/i;

/** Guards one file of a submission. Its methods throw an `InstallationError` if the machine is to blame. */
export class MachineGuard {
  readonly #code: FolderCode;
  readonly #options: TrialOptions;
  #trial: Promise<void> | undefined;
  #cache: Promise<void> | undefined;

  constructor(folder: string, file: string, options: TrialOptions) {
    this.#code = codeIn(folder, file);
    this.#options = options;
  }

  /** A build of Go has a guard of its own, which `lab` needs too. */
  async afterFailedBuild(): Promise<void> {
    if (!this.#code.isModule) await bundleTestRaft(this.#options);
  }

  async afterRun(report: JobReport): Promise<void> {
    const { verdict, text, events } = report.result;
    if (report.kind !== 'played' || verdict === 'passed' || verdict === 'not written yet') return;
    // A damaged package can link without an error, and then cause any verdict.
    this.#cache ??= this.#code.compiler?.checkCache(this.#options.sandbox);
    await this.#cache;
    if (isKilled(report.result)) return this.afterLostProcess();
    if (NO_MEMORY.test(text)) checkUserLimits(OF_A_PROCESS);
    else if (events > 0) return;
    // All further runs may fail in the same way, so they share one trial.
    this.#trial ??= playTrial(this.#code.language.id, this.#options);
    await this.#trial;
  }

  async afterLostProcess(): Promise<void> {
    checkUserLimits(OF_A_PROCESS);
    this.#trial = playTrial(this.#code.language.id, this.#options);
    await this.#trial;
  }
}
