/** A lesser failure must not hide an unsafe one. Otherwise a Raft could escape the cap by gaining a second bug. */

import { isSafetyRule } from '../checkers/harmless.ts';
import { InstallationError } from './installation-error.ts';
import type { RunResult, Verdict } from './verdict.ts';

/** The failures after which a search can go on. An endless loop takes too long to meet again. */
const LESSER: ReadonlySet<Verdict> = new Set(['wrong', 'no progress', 'crashed', 'out of budget']);

/** A search for a broken safety rule gives up after this number of lesser failures. */
export const LESSER_FAILURES_MAX = 200;

export function isLesserFailure({ verdict, rule }: RunResult): boolean {
  return LESSER.has(verdict) && !isSafetyRule(rule);
}

/** True for a flood of messages. A Raft's search goes on after one, because starting again would double its cost. */
export function isFlood({ verdict }: RunResult): boolean {
  return verdict === 'out of budget';
}

/**
 * Plays a scenario. If a harmless rule ends its run, or any lesser failure its search, plays it again with only the
 * safety rules. The second result counts only if it breaks one, because any other failure may follow from the first.
 */
export function unsafeFirst<Result extends RunResult>(
  play: (onlySafety: boolean, first?: Result) => Result,
  hasSearch: boolean,
): Result {
  const first = play(false);
  if (!isLesserFailure(first) || (first.rule === null && !hasSearch)) return first;
  try {
    const second = play(true, first);
    // A rule without `caps` comes from a scenario that expects any breach to end its run.
    return second.rule?.caps ? second : first;
  } catch (error) {
    if (error instanceof InstallationError) throw error;
    // The scenario relied on the rule that was broken.
    return first;
  }
}
