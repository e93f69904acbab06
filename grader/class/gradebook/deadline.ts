/** A due date, and the ends of the days after it. */
import { clockIn, DAY_MS, splitZone, timesOf } from '../../grade/course/zones.ts';
import { readDue } from '../times.ts';

/** Returns the time at which a number of days after a due date ends. */
export type Deadline = (days: number) => number;

/**
 * In a named zone, a day ends at the clock time of the due date, so it can have 23 or 25 hours. With only an offset,
 * every day has 24.
 *
 * @throws ClassError if the text is not one certain time.
 */
export function deadlineOf(due: string): Deadline {
  const time = readDue(due);
  const { name } = splitZone(due);
  if (name === undefined) return (days) => time + days * DAY_MS;
  const clock = clockIn(name, time);
  // An extension can be longer than any calendar.
  return (days) =>
    days === 0 ? time : Math.max(...timesOf(name, clock + Math.min(days, 1e6) * DAY_MS));
}
