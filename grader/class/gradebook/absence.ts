/** Decides when a student who has handed in nothing gets 0: with proof that this still held after their last day. */
import { NO_LAST_DAY } from '../../grade/course/read-late.ts';
import { type Doubt, regradeCommand, STILL_OPEN } from './doubt.ts';
import type { GradedClass } from './grading.ts';
import type { Deadline } from './late/deadline.ts';
import type { OwnDueDate } from './late/due-dates.ts';
import { type LatePolicy, MINUTE_MS } from './late/late-policy.ts';
import type { ListedUpload } from './term-lists.ts';

export interface AbsenceFacts {
  readonly policy: LatePolicy | null;
  readonly now: number;
  /** `undefined` for a student who has joined the class after all gradings. */
  readonly grading: GradedClass | undefined;
  /** The student's rows in the lists of times. None of them has an upload. */
  readonly rows: readonly ListedUpload[];
  /** True if Moodle has opened another attempt. The kit's own 0 can do that. */
  readonly isReopened: boolean;
}

/** Returns `null` if the 0 is certain. */
export function doubtAboutAbsence(
  { deadline, latest, doubt }: OwnDueDate,
  { policy, now, grading, rows, isReopened }: AbsenceFacts,
): Doubt | null {
  const { daysMax = 0, graceMinutes = 0 } = policy ?? {};
  // A due date such as 23:59 allows the whole minute.
  const endOf = (due: Deadline): number =>
    Math.max(due(daysMax === NO_LAST_DAY ? 0 : daysMax), due(0) + graceMinutes * MINUTE_MS) +
    MINUTE_MS;
  const listed = rows.flatMap(({ missingAt }) => (missingAt ? Date.parse(missingAt) : []));
  if (isReopened && !listed.some((time) => time >= endOf(latest))) return REOPENED;
  if (now < endOf(deadline)) return STILL_OPEN;
  if (grading === undefined) return doubt;
  const provenAt = Math.min(now, Math.max(grading.downloadedAt ?? -Infinity, ...listed));
  // Without a due date, any stated time will do.
  if (provenAt > -Infinity && provenAt >= endOf(latest)) return null;
  return (
    doubt ?? {
      cause:
        'These students have no upload, but nothing shows that the download was made after their last day.',
      remedy: `Download the submissions again, and run ${regradeCommand(grading, '--downloaded now')}`,
      isUnprovenZero: true,
    }
  );
}

const REOPENED: Doubt = {
  cause: "Moodle has opened another attempt, and its download has only the student's latest one.",
  remedy:
    "Look for an earlier attempt on the student's grading page. Grade it in a folder with their name, or set their points with a correction.",
};
