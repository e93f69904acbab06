/** A due date, and the ends of the days after it. */
import { clockIn, DAY_MS, splitZone, timesOf } from '../../grade/course/zones.ts';
import { readDue } from '../times.ts';

/** Returns the time at which a number of days after a due date ends. */
export type Deadline = (days: number) => number;

/** An extension can have any number of days, but a date has a limit. */
const DAYS_MAX = 1e6;

/**
 * Reads a due date, and returns the function that gives the end of each day after it.
 *
 * In a named zone, such as `Europe/Berlin`, each day ends at the same time of day as the due date, so it can have 23 or
 * 25 hours. With only an offset, such as `+01:00`, every day has 24.
 *
 * @throws ClassError if the text is not one certain time.
 */
export function deadlineOf(due: string): Deadline {
  const time = readDue(due);
  const { name } = splitZone(due);
  if (name === undefined) return (days) => time + days * DAY_MS;
  // The due date as a clock in that zone shows it. `timesOf` converts such a reading back to a time.
  const clock = clockIn(name, time);
  return (days) => {
    if (days === 0) return time;
    const endOfDay = clock + Math.min(days, DAYS_MAX) * DAY_MS;
    // If a change of the clocks repeats or skips that time of day, the student gets the later of the two times.
    return Math.max(...timesOf(name, endOfDay));
  };
}
