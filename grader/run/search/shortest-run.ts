/** Finds the shortest run that fails like a recorded one, for its report. */
import { wholeRuleOf } from '../../checkers/index.ts';
import type { RunResult } from '../verdict.ts';
import { type Judged, judgeOf } from './player.ts';
import { scheduleOf } from './recorded.ts';
import { type FailedSchedule, shrink } from './shrink.ts';

/** The event budget of the search. A time limit would give different reports on different machines. */
const EVENTS_MAX = 100_000;

/**
 * Returns `null` if no schedule reproduces the failure. A schedule can reproduce a broken property, a handler error and
 * whatever a search found, but not a failure that depends on the times or the goal of a scenario.
 *
 * @param alive - Called before each attempt, for a watchdog.
 */
export function shortestRun(
  result: RunResult,
  judged: Judged,
  alive?: () => void,
): FailedSchedule | null {
  const { recording, rule, verdict } = result;
  const rules = judged.properties.concat(judged.sampledRule ?? []);
  const isProperty = rules.some(({ id }) => id === wholeRuleOf(rule?.id ?? ''));
  if (recording === null) return null;
  const isError = verdict === 'crashed' || verdict === 'endless loop';
  const canBecomeSchedule = (isProperty || isError) && recording.events.length <= EVENTS_MAX;
  // A run that a search has found already has a schedule.
  if (!recording.schedule && !canBecomeSchedule) return null;
  const schedule = recording.schedule ?? scheduleOf(recording);
  // `shrink` calls this before each attempt. It never ends the search, and only signals to the watchdog.
  const isOver = (): boolean => {
    alive?.();
    return false;
  };
  const shortest = shrink(schedule, { ...judgeOf(judged, result), eventsMax: EVENTS_MAX, isOver });
  return shortest !== null && isSameFailure(shortest, result) ? shortest : null;
}

function isSameFailure({ ended }: FailedSchedule, { verdict, rule, handler }: RunResult): boolean {
  if (ended.verdict !== verdict || ended.blame.rule?.id !== rule?.id) return false;
  return rule !== null || (ended.blame.handler ?? null) === handler;
}
