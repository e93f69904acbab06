/** Divides time into the periods from which one commit each can count: the time until the due date, and each late day. */

import { NO_LAST_DAY } from '../../grade/course/read-late.ts';
import type { Deadline } from '../gradebook/late/deadline.ts';
import { daysLate, type LatePolicy, MINUTE_MS } from '../gradebook/late/late-policy.ts';

export interface Calendar {
  /** Returns 0 for a commit in time, the number of a late day, or `Infinity` for a commit that is too late. */
  periodOf(time: string): number;
  /** `only` without a due date, and `also` if no day is too late for the last state of a repository. */
  readonly lastState: 'only' | 'also' | 'never';
}

export const WITHOUT_DUE_DATE: Calendar = { periodOf: () => Infinity, lastState: 'only' };

/** Returns the calendar of one due date. */
export function calendarOf(deadline: Deadline, policy: LatePolicy | null): Calendar {
  // A due date without seconds, such as 23:59, allows the whole minute, as in `readStated`.
  const unit = deadline(0) % MINUTE_MS === 0 ? MINUTE_MS : 1;
  const timeOf = (text: string): number => Math.floor(Date.parse(text) / unit) * unit;
  if (policy === null)
    return { periodOf: (time) => (timeOf(time) <= deadline(0) ? 0 : Infinity), lastState: 'also' };
  const lastDay = lastDayWithPoints(policy);
  const periodOf = (time: string): number => {
    const days = daysLate(policy, timeOf(time), deadline);
    // If late days never end, they are one period. Otherwise each day of the term would take a grading.
    if (lastDay === NO_LAST_DAY) return Math.min(days, 1);
    return days <= lastDay ? days : Infinity;
  };
  return { periodOf, lastState: 'never' };
}

/** Returns the last late day on which an upload can keep a point; `NO_LAST_DAY` if there is none. */
function lastDayWithPoints(policy: LatePolicy): number {
  const { daysMax, freeDays, budgetDays = 0, percentPerDay } = policy;
  return Math.min(daysMax, freeDays + budgetDays + Math.ceil(100 / percentPerDay) - 1);
}
