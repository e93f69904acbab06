/**
 * Counts the late days of each student in each lab. `late-policy.ts` and `budget.ts` then turn the days into points.
 *
 * The count needs three facts: the lab's due date, the student's extension, and the time of the submission. That time
 * comes from the instructor's list (`listed-times.ts`), or else from the platform's export of the uploads.
 */
import type { Course } from '../../grade/course/course.ts';
import { DAY_MS, offsetIn, splitZone } from '../../grade/course/zones.ts';
import { ClassError } from '../class-error.ts';
import type { StoredSubmission } from '../directory.ts';
import { printable } from '../intake/unreadable.ts';
import { isOtherName } from '../lists/full-names.ts';
import { byPlatformId, matchRows } from '../lists/match-rows.ts';
import { hasClock, readDue, readTime, zoneOf } from '../times.ts';
import { type Deadline, deadlineOf } from './deadline.ts';
import { daysLate, type LatePolicy } from './late-policy.ts';
import { type ListedTime, listedTimes } from './listed-times.ts';
import type { Remarks } from './remarks.ts';
import { attemptsOf, fileOf, type GradedClass, isMissing, type Student } from './students.ts';

export interface LateRules {
  readonly policy: LatePolicy;
  /** The due date of all labs for which the policy has none, with a time zone. */
  readonly due: string | null;
  /** The ids of the labs that share the budget of late days, also those without results. */
  readonly labs: readonly string[];
  readonly course: Course | null;
}

/** The late days of one student in one lab. */
export interface Lateness {
  readonly student: Student;
  readonly submission: StoredSubmission;
  readonly lab: string;
  readonly due: DueDate;
  /** `null` if the submission counts as on time without a known time. */
  readonly submitted: ListedTime | null;
  /** That time, in milliseconds. */
  readonly time?: number;
  readonly extension: GrantedDays | null;
  /** The started days after the due date and the extension, free days included. */
  readonly days: number;
}

interface DueDate {
  readonly text: string;
  /** `deadline(0)` is the due date in milliseconds, and `deadline(n)` the end of the nth day after it. */
  readonly deadline: Deadline;
}

/** An extension. Its source is the file and the line that grant it. */
interface GrantedDays {
  readonly days: number;
  readonly source: string;
}

/**
 * Returns the late days in each graded lab that a student handed in, for each stored attempt.
 *
 * @throws ClassError if a due date or the time of a submission is missing or unlikely.
 */
export function latenessOf(
  { gradings, students }: { gradings: readonly GradedClass[]; students: readonly Student[] },
  rules: LateRules,
  remarks: Remarks,
): readonly Lateness[] {
  const extensions = extensionsOf(students, rules.policy, remarks);
  const withoutTime = new Set<string>();
  const all = gradings.flatMap((grading) => {
    const dates = grading.labs.map((lab) => [lab, dueDateOf(lab, rules, remarks)] as const);
    if (new Set(dates.map(([, due]) => due.deadline(0))).size > 1)
      remarks.warn(oneUploadText(grading));

    // Each attempt of each student in this grading, with the time that the list has for the student.
    const listed = listedTimes(grading, students, rules.course?.columns ?? [], remarks);
    const works = students.flatMap((student) =>
      student.works
        .filter((work) => work.grading === grading)
        .flatMap((stored) =>
          attemptsOf(stored).map((work) => ({ student, work, inList: listed.get(stored) })),
        ),
    );

    return works.flatMap(({ student, work, inList }) => {
      const { submission } = work;
      if (!('results' in submission) || isMissing(work)) return [];
      // A list has the time of the last attempt. An earlier attempt gets that time only if the export says nothing.
      const isEarlierAttempt = submission.attempt !== submission.attempts;
      const isDatedByExport = submission.submitted !== null || submission.isLate === false;
      const fromList = isEarlierAttempt && isDatedByExport ? undefined : inList;
      const fromExport = submission.submitted
        ? { time: submission.submitted, source: fileOf(work, 'submission.json') }
        : null;
      const submitted = fromList ?? fromExport;
      // A submission that the platform marks as on time needs no time.
      if (submitted === null && submission.isLate !== false) {
        // If the last upload had no Raft, an earlier one was graded. A worksheet cannot have the time of that one.
        if (submission.hasSkippedUpload && grading.times?.isWorksheet)
          remarks.warn(WITHOUT_TIME, [printable(student.id)]);
        else withoutTime.add(student.id);
      }
      return dates.map(([lab, due]): Lateness => {
        const extension = extensions.get(student)?.(lab) ?? null;
        const facts = { student, submission, lab, due, submitted, extension, days: 0 };
        if (submitted === null) return facts;
        if (fromList !== undefined) refuseFarTime(fromList, facts);
        const deadline: Deadline = (days) => due.deadline((extension?.days ?? 0) + days);
        const time = readTime(submitted.time, zoneOf(due.text));
        return { ...facts, time, days: daysLate(rules.policy, time, deadline) };
      });
    });
  });
  if (withoutTime.size > 0) {
    throw new ClassError(
      `no submission time found for ${quoted([...withoutTime])}; add --submitted with Canvas's report "Late Assignments", Moodle's grading worksheet, or your own list of times with the names from the first column of grades.csv`,
    );
  }
  return all;
}

const WITHOUT_TIME =
  'an earlier upload was graded, and the worksheet has only the time of the last one. Unless your own list of times says otherwise, these students are on time';

/**
 * Returns the due date of a lab: that of the policy, or else that of `--due`. Warns if the sources disagree.
 *
 * For a named zone, it also prints the offset, because an old Node.js can have outdated rules for the zone.
 */
function dueDateOf(lab: string, { policy, due, course }: LateRules, remarks: Remarks): DueDate {
  const text = policy.due?.[lab] ?? due;
  if (text === null) {
    throw new ClassError(
      `lab ${lab} has no due date; add it to the late policy or the course file, or add --due <time>`,
    );
  }
  const deadline = deadlineOf(text);
  const { name } = splitZone(text);
  if (name !== undefined) {
    remarks.print(
      `Lab ${lab} is due ${text}, at the offset ${offsetIn(name, readDue(text))} (zone data ${process.versions['tz']} of Node.js).`,
    );
  }
  if (due !== null && due !== text) {
    remarks.warn(`lab ${lab} is due ${text}, as ${policy.file} says. --due does not apply to it.`);
  }
  const announced = course?.labs.find(({ id }) => id === lab)?.due ?? text;
  if (deadlineOf(announced)(0) !== deadline(0))
    remarks.warn(`lab ${lab} is due ${text}, although ${course?.file} says ${announced}.`);
  if (!hasClock(text)) {
    remarks.warn('a due date without a time of day counts as 00:00; add the time for', [
      `lab ${lab}`,
    ]);
  }
  return { text, deadline };
}

/** The warning for a results folder whose labs have different due dates. */
function oneUploadText({ path, labs }: GradedClass): string {
  const folders = labs.map((lab) => `results-${lab}`);
  return `${path} has one upload of each student for labs ${labs.join(' and ')}, which have different due dates. An upload for the later date counts as late for the earlier one. Grade the uploads of each date by themselves, as with \`class grade <uploads> --lab ${labs[0]} --out ${folders[0]}\`, and then run \`class gradebook ${folders.join(' ')}\`.`;
}

/** The most days between a listed time and its due date: longer than a course, but less than a year. */
const DISTANCE_DAYS_MAX = 300;

/** Refuses a listed time so far from the due date that one of the two probably has the wrong year. */
function refuseFarTime({ time, source }: ListedTime, { student, due, extension }: Lateness): void {
  const days = Math.round((readTime(time, zoneOf(due.text)) - due.deadline(0)) / DAY_MS);
  if (-DISTANCE_DAYS_MAX <= days && days <= DISTANCE_DAYS_MAX + (extension?.days ?? 0)) return;
  throw new ClassError(
    `${source}: the time "${printable(time)}" of ${printable(student.id)} is ${Math.abs(days)} days ${days < 0 ? 'before' : 'after'} the due date ${due.text}; correct the list of times or the due date`,
  );
}

/** Lists names. A name such as `Lovelace, Ada` gets quotes. */
function quoted(names: readonly string[]): string {
  return names.map((name) => printable(name.includes(',') ? `"${name}"` : name)).join(', ');
}

/** Returns, for each student who has an extension, its days by lab. */
function extensionsOf(
  students: readonly Student[],
  { extensions = {}, places, file }: LatePolicy,
  remarks: Remarks,
): ReadonlyMap<Student, (lab: string) => GrantedDays | null> {
  const found = new Map<Student, (lab: string) => GrantedDays | null>();
  const entries = Object.entries(extensions);
  const withPlatformId = byPlatformId(students);
  const matches = matchRows(
    entries.map(([id]) => ({ id, person: {} })),
    students,
  );
  for (const [at, [name, granted]] of entries.entries()) {
    const source = places.get(name) ?? file;
    const [student, other] = matches[at]?.students ?? [];
    const isCertain = student !== undefined && other === undefined && !isOtherName(name, student);
    if (!isCertain || found.has(student)) {
      throw new ClassError(
        `${source}: the late policy has an extension for ${printable(name)}, but this name matches no student, more than one, or one who has another extension; use the name from the first column of grades.csv, once`,
      );
    }
    if (matches[at]?.isByName) {
      remarks.warn('these extensions match by name only', [
        `${printable(name)} = ${printable(student.id)} (${source})`,
      ]);
    }
    if (withPlatformId(name).includes(student)) {
      remarks.warn('these extensions match by a Canvas id or a participant number', [
        `${printable(name)} = ${printable(student.id)} (${source})`,
      ]);
    }
    found.set(student, (lab) => {
      const days = typeof granted === 'number' ? granted : granted[lab];
      return days === undefined ? null : { days, source };
    });
  }
  return found;
}
