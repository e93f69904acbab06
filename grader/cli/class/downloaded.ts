/** Reads `--downloaded`, the instructor's statement about the time of a download. */
import { readTime, zoneOf } from '../../class/times.ts';
import type { Course } from '../../grade/course/course.ts';
import type { Lab } from '../../run/lab.ts';
import { UsageError } from '../command-line.ts';

export interface DownloadTime {
  /** In milliseconds. */
  readonly time: number;
  readonly isNow?: boolean;
}

/**
 * A time without a zone is in that of the labs' due date.
 *
 * @throws UsageError if it lies in the future.
 */
export function readDownloaded(
  text: string | undefined,
  labs: readonly Lab[],
  course: Course | undefined,
): DownloadTime | undefined {
  if (text === undefined) return undefined;
  if (text.toLowerCase() === 'now') return { time: Date.now(), isNow: true };
  const due = course?.labs.find((lab) => lab.due && labs.some(({ id }) => id === lab.id))?.due;
  const time = readTime(text, due ? zoneOf(due) : undefined);
  if (time <= Date.now()) return { time };
  throw new UsageError(
    `--downloaded ${text} lies in the future. State the time at which you downloaded the submissions, or write: --downloaded now`,
  );
}
