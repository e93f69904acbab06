/**
 * Caches the failed run that a search has found in its worker.
 *
 * The job `play` finds a failure, and a later job `describe` needs the same run. Without this file, that job would have
 * to repeat the whole search.
 */

import type { JobOf } from '../grade/jobs.ts';
import type { RunResult } from '../run/verdict.ts';

/** A longer run is played again, because it would take memory from the next runs. */
export const CACHED_EVENTS_MAX = 60_000;

/** Holds at most one run for each version of the code, until it is described. */
export class RunCache<Run> {
  readonly #runs = new WeakMap<object, { readonly result: RunResult; readonly run: Run }>();

  /**
   * Caches a run if it has failed and can be repeated. It replaces the earlier run of the same code.
   *
   * @param code - The loaded Raft or service. It serves only as a key.
   * @param result - The verdict of the run, after the check of its determinism.
   */
  add(code: object, result: RunResult, run: Run): void {
    const isFinding = result.verdict !== 'passed' && result.verdict !== 'nondeterministic';
    if (isFinding && result.events <= CACHED_EVENTS_MAX) this.#runs.set(code, { result, run });
    else this.#runs.delete(code);
  }

  /** Removes and returns the cached run, if it is the one that the job asks for. */
  take(code: object, job: Pick<JobOf<'describe'>, 'scenario' | 'seed'>): Run | undefined {
    const cached = this.#runs.get(code);
    if (cached?.result.scenario !== job.scenario || cached.result.seed !== job.seed)
      return undefined;
    this.#runs.delete(code);
    return cached.run;
  }
}
