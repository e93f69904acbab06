/** No other failure may mask a safety violation. Otherwise a Raft could escape the cap by gaining a second bug. */

import { isSafetyRule } from '../checkers/harmless.ts';
import { InstallationError, KitFault } from './installation-error.ts';
import type { RunResult, Verdict } from './verdict.ts';

/** The failures after which a search can go on. An endless loop takes too long to meet again. */
const NON_SAFETY_VERDICTS: ReadonlySet<Verdict> = new Set([
  'wrong',
  'no progress',
  'crashed',
  'out of budget',
]);

/** A search for a broken safety rule gives up after this number of non-safety failures. */
export const NON_SAFETY_FAILURES_MAX = 200;

export function isNonSafetyFailure({ verdict, rule }: RunResult): boolean {
  return NON_SAFETY_VERDICTS.has(verdict) && !isSafetyRule(rule);
}

/** True for a flood of messages. A Raft's search goes on after one, because starting again would double its cost. */
export function isFlood({ verdict }: RunResult): boolean {
  return verdict === 'out of budget';
}

/** The code that has thrown an error: a scenario, or the simulator and the checkers that it drives. */
type ErrorOrigin = 'scenario' | 'kit';

const origins = new WeakMap<Error, ErrorOrigin>();

/** Runs code, and notes it as the origin of its errors. The two kinds call each other, so the innermost one counts. */
export function runAs<Output>(origin: ErrorOrigin, work: () => Output): Output {
  try {
    return work();
  } catch (error) {
    if (error instanceof Error && !origins.has(error)) origins.set(error, origin);
    throw error;
  }
}

/**
 * Plays a scenario. If a harmless rule ends its run, or a non-safety failure its search, plays it again with only the
 * safety rules. The second result counts only if it breaks one, because any other failure may follow from the first.
 *
 * A scenario may rely on the broken rule, and then throw or pass invalid arguments. The first result stands in that case.
 *
 * @throws KitFault for any other error of the second run, which would otherwise lift the cap.
 */
export function unsafeFirst<Result extends RunResult>(
  play: (onlySafety: boolean, first?: Result) => Result,
  hasSearch: boolean,
): Result {
  const first = play(false);
  if (!isNonSafetyFailure(first) || (first.rule === null && !hasSearch)) return first;
  try {
    const second = play(true, first);
    // A rule without `caps` comes from a scenario that expects any violation to end its run.
    return second.rule?.caps ? second : first;
  } catch (error) {
    if (error instanceof InstallationError) throw error;
    if (!(error instanceof Error) || origins.get(error) === 'scenario') return first;
    const run = `the second run of ${first.scenario} with seed ${first.seed}`;
    throw new KitFault(`A bug in the kit ended ${run}: ${error.stack || error}`, { cause: error });
  }
}
