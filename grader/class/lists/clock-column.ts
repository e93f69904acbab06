/**
 * Joins the date and the time of day of a submission, if a list has them in two columns. A "clock" is here a time of
 * day, such as `22:15`.
 */
import { mostMatch } from './cells.ts';
import { folded, meaningOf } from './headings.ts';
import type { ListColumn } from './layout.ts';

/** A time of day without a date, such as `22:15`, `10:15:30 PM +01:00` or `22h15`. */
export const CLOCK_ALONE = /^\d\d?((:\d\d){1,2}(\.\d+)?|[.h]\d\d)\D*([+-]\d\d:?\d\d)?$/;

/** Begins with a date in digits, such as `2026-11-30` or `30.11.2026`. */
const DATE = /^\d+[-./]\d+[-./]\d+/;

/** A time of day after a date: `22:15`, or a space and then `22.15` or `22h15`. The date `30.11.2026` is none. */
const CLOCK_IN_DATE = /\d:\d\d|\s\d\d?[.h]\d\d(?![\d.])/;

/** Programs write midnight after a date that has no time of day, such as `T00:00:00` or ` 12:00 AM`. */
const MIDNIGHT = /[T ](0?0:00(:00(\.0+)?)?|12:00(:00)? ?AM)$/i;

/**
 * Further headings of a column of clocks. They are not in `headings.ts`, because some are also last names, so that a
 * student's row could look like headings.
 */
const CLOCK_HEADING =
  /^(hour|clock|heure(deremise)?|hora(deentrega|deenvio)?|ora(rio)?|tijd(stip)?|tid|aika|godzina|czas|cas|saat|время|时间|時間|時刻|시간|(time|hour)submitted)$/;

export function isClockColumn({ values }: ListColumn): boolean {
  const times = values.filter((value) => /\d/.test(value));
  return mostMatch(times, CLOCK_ALONE);
}

/** True if a date includes a time of day. Midnight does not count. */
export function hasOwnClock(date: string): boolean {
  return CLOCK_IN_DATE.test(date.replace(MIDNIGHT, ''));
}

/**
 * Returns the column with the times of day of these dates, unless it is in doubt.
 *
 * @param free - The columns to choose from.
 */
export function clockColumnOf(
  dates: ListColumn,
  free: readonly ListColumn[],
): ListColumn | undefined {
  // Beside a whole timestamp, `Time` is something else, such as a duration. But `Date` and `Time` belong together.
  const isHeadedAsDate = /^dat(e|a|um)$/i.test(dates.heading);
  if (dates.values.every(hasOwnClock) && !isHeadedAsDate) return undefined;
  // After another date, such as the due date, the time belongs to that one.
  const otherDates = free.filter(({ at, values }) => at !== dates.at && mostMatch(values, DATE));
  const clocks = free
    .filter(isClockColumn)
    .filter(isHeadedAsClock)
    .filter(({ at }) => otherDates.every((other) => other.at !== at - 1));
  return clocks.length === 1 ? clocks[0] : clocks.find(({ at }) => at === dates.at + 1);
}

export function isHeadedAsClock({ heading, values }: ListColumn): boolean {
  if (heading === '') return mostMatch(values, /:/);
  const kind = meaningOf(heading)?.kind;
  return (
    kind === 'submitted' || kind === 'clock' || CLOCK_HEADING.test(folded(heading).normalize())
  );
}

/**
 * Appends the time of day to a date. A date with a time of its own stays as it is, and so does a remark such as `not
 * submitted`.
 */
export function withClock(date = '', clock = ''): string {
  const hasClock = /\d/.test(clock);
  const isRemark = /^\D+$/.test(date);
  if (!hasClock || isRemark || hasOwnClock(date)) return date;
  return `${date.replace(MIDNIGHT, '')} ${clock}`.trim();
}
