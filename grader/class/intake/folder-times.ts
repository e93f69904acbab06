/** Reads the times in the names of an export. Brightspace writes them in the language of the instructor. */
import { ClassError } from '../class-error.ts';
import { type DateOrder, dateOrdersOf, plainTime, readTime } from '../times.ts';

/** A date with its year, and a clock time such as `912 PM`, `2215` or `22 h 15`. A file name cannot have a colon. */
const DATE_AND_CLOCK = /^(.*20\d\d.*?)(?<!\d)(\d{1,2})(?: ?[h._:] ?)?(\d\d)(\D*)$/su;

/**
 * Returns `2026-11-30T22:15:00` for `2026-11-30-22-15-00`, `Nov 30, 2026 1015 PM` and `30 novembre 2026 2215`. Returns
 * the text itself if it is unknown or ambiguous.
 */
export function folderTime(text: string, order?: DateOrder): string {
  // Blackboard's notation has only digits and hyphens.
  const [, day, ...clock] = /^(\d{4}-\d\d-\d\d)-(\d\d)-(\d\d)-(\d\d)$/.exec(text) ?? [];
  if (day !== undefined) return `${day}T${clock.join(':')}`;
  try {
    // The time is read and written as UTC, so that it stays the same.
    const time = readTime(plainTime(withColon(text), order), 'Z');
    return new Date(time).toISOString().slice(0, 19);
  } catch (error) {
    if (error instanceof ClassError) return text;
    throw error;
  }
}

/** Returns the order of day and month, if the unambiguous times of an export agree on one. */
export function folderDateOrder(texts: readonly string[]): DateOrder | undefined {
  const certain = texts
    .map((text) => dateOrdersOf(withColon(text)))
    .filter(({ length }) => length === 1);
  const [order, other] = new Set(certain.flat());
  return other === undefined ? order : undefined;
}

/** Turns the `1015 PM` after a date into `10:15 PM`. */
function withColon(text: string): string {
  return text.replace(DATE_AND_CLOCK, '$1 $2:$3$4');
}

/** False for a time that could not be read. */
export function isKnownTime(time: string): boolean {
  return /^\d{4}-\d\d-\d\dT/.test(time);
}
