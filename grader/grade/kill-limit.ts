/**
 * Stops grading a submission after three runs that had to be killed.
 *
 * A run that hangs or fills the memory takes several seconds. Hundreds of such runs would take many minutes and earn no
 * points.
 */

import { isKilled, type RunResult, resultWithoutRun } from '../run/verdict.ts';
import type { JobReport } from './jobs.ts';

export const KILLS_MAX = 3;

/** Counts killed runs in the order of the seeds, so that the same runs are skipped on every machine. */
export class KillLimit {
  #kills = 0;
  #last: RunResult | null = null;

  /** The result of a run, or `notPlayed` once the limit is reached, even if the run was played. */
  resultOf({ result }: JobReport): RunResult {
    if (this.#kills >= KILLS_MAX && this.#last !== null) return notPlayed(result, this.#last);
    if (isKilled(result)) {
      this.#kills += 1;
      this.#last = result;
    }
    return result;
  }
}

/** The result of a run after the limit. */
export function notPlayed(
  run: Pick<RunResult, 'scenario' | 'seed'>,
  last: Pick<RunResult, 'verdict' | 'text'>,
): RunResult {
  const text = `not played, because ${KILLS_MAX} earlier runs had to be killed: ${last.text}`;
  return resultWithoutRun(run, last.verdict, text, 'not played');
}
