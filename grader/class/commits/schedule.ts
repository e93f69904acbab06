/** Finds the calendars of the students at the time of a grading, from the course file and the class list. */
import type { Course } from '../../grade/course/course.ts';
import type { Lab } from '../../run/lab.ts';
import { type Extension, ownDueDate, parseDueDate } from '../gradebook/late/due-dates.ts';
import type { LatePolicy } from '../gradebook/late/late-policy.ts';
import { nameFinder } from '../gradebook/names.ts';
import type { Student } from '../gradebook/students.ts';
import type { ClassSubmission } from '../intake/submissions.ts';
import { type Calendar, calendarOf, WITHOUT_DUE_DATE } from './calendar.ts';
import type { DownloadTimes } from './known-commits.ts';

export interface CommitSchedule {
  /** Returns a list of calendars for each selection that the gradebook may make: one for each lab and due date. */
  calendarsOf(submission: ClassSubmission): readonly (readonly Calendar[])[];

  readonly policy: LatePolicy | null;
  readonly times: DownloadTimes;
}

/** The facts that decide which commits are graded. */
export interface ScheduleSettings extends DownloadTimes {
  readonly labs: readonly Lab[];
  /** The course file, with the due dates and the late policy. */
  readonly dates?: Pick<Course, 'file' | 'labs' | 'late'> | undefined;
}

export function scheduleOf(
  { labs, dates, downloadedAt, downloadedBefore }: ScheduleSettings,
  submissions: readonly ClassSubmission[],
): CommitSchedule {
  const policy = dates?.late ? { ...dates.late, file: dates.file } : null;
  const dueDates = labs.map(({ id }) => {
    const text = dates?.labs.find((lab) => lab.id === id)?.due;
    return { lab: id, due: text ? parseDueDate(text) : null };
  });
  const extensionsOf = extensionFinder(policy, submissions);
  const calendarsOf: CommitSchedule['calendarsOf'] = (submission) =>
    dueDates.flatMap(({ lab, due }) => {
      if (due === null) return [[WITHOUT_DUE_DATE]];
      const listed = (submission.rows ?? []).map(({ dues, source }) =>
        dues.map((text) => ({ text, source })),
      );
      const ownDates = [null, ...extensionsOf(submission, lab)]
        .flatMap((granted) => [[], ...listed].map((dues) => ownDueDate(due, granted, dues)))
        .filter(({ extension }) => extension !== null);
      const ofClass = calendarOf(due.deadline, policy);
      return [
        [ofClass],
        ...ownDates.map(({ deadline }) => [ofClass, calendarOf(deadline, policy)]),
      ];
    });
  return { calendarsOf, policy, times: { downloadedAt, downloadedBefore } };
}

/**
 * Returns a function that finds the extensions of the members of a submission.
 *
 * The gradebook can know a student under more names, from other gradings and from an export. So an extension that names
 * nobody here counts for everybody. That only adds commits to grade, and changes no grade.
 */
function extensionFinder(
  policy: LatePolicy | null,
  submissions: readonly ClassSubmission[],
): (submission: ClassSubmission, lab: string) => readonly Extension[] {
  const students = submissions.flatMap(({ id, people }) =>
    (people.length === 0 ? [{}] : people).map((person): Student => ({ id, person, works: [] })),
  );
  const find = nameFinder(students);
  const granted = Object.entries(policy?.extensions ?? {}).map(([name, byLab]) => {
    const ids = find({ id: name, person: {} }).students.map(({ id }) => id);
    return { ids, byLab };
  });
  return ({ id }, lab) =>
    granted
      .filter(({ ids }) => ids.length === 0 || ids.includes(id))
      .flatMap(({ byLab }) => (typeof byLab === 'number' ? byLab : (byLab[lab] ?? [])))
      .map((until) => ({ until, source: policy?.file ?? '' }));
}
