/** A due date, and the ends of the days after it. */
import { clockIn, DAY_MS, timesOf } from '../../../grade/course/zones.ts';

/** Returns the time at which a number of days after a due date ends. */
export type Deadline = (days: number) => number;

/** The latest that an unknown due date can be. */
export const NEVER: Deadline = () => Infinity;

/** An extension can have any number of days, but a date has a limit. */
const DAYS_MAX = 1e6;

/**
 * Returns the function that gives the end of each day after a due date.
 *
 * In a named zone, such as `Europe/Berlin`, each day ends at the same time of day as the due date, so it can have 23 or
 * 25 hours. With only an offset, such as `+01:00`, every day has 24.
 */
export function deadlineAt(time: number, zone: string): Deadline {
  if (!zone.includes('/')) return (days) => time + days * DAY_MS;
  // The due date as a clock in that zone shows it. `timesOf` converts such a reading back to a time.
  const clock = clockIn(zone, time);
  // The ends are cached, because the rules of a zone are slow, and all students ask for the same few days.
  const ends = new Map([[0, time]]);
  return (days) => {
    // If a change of the clocks repeats or skips that time of day, the student gets the later of the two times.
    const end =
      ends.get(days) ?? Math.max(...timesOf(zone, clock + Math.min(days, DAYS_MAX) * DAY_MS));
    ends.set(days, end);
    return end;
  };
}
