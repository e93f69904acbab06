/** The due date of each lab, and that of each student after an extension. */

import { counted } from '../../../base/text/words.ts';
import type { Course, WrittenExtension } from '../../../grade/course/course.ts';
import { DAY_MS, offsetIn } from '../../../grade/course/zones.ts';
import { ClassError } from '../../class-error.ts';
import { shownName } from '../../intake/unreadable.ts';
import { clockOf, hasClock, readDue, zoneOf } from '../../times.ts';
import { minuteOf } from '../../uploads/uploads.ts';
import type { AccountStep } from '../account.ts';
import type { Doubt } from '../doubt.ts';
import type { Facts } from '../facts.ts';
import type { GradedClass } from '../grading.ts';
import { nameFinder, requireNamed } from '../names.ts';
import type { Student } from '../students.ts';
import { type Deadline, deadlineAt, NEVER } from './deadline.ts';
import { type LatePolicy, MINUTE_MS } from './late-policy.ts';

export interface DueDate {
  readonly text: string;
  /** In milliseconds. */
  readonly time: number;
  /** The time zone of the times that state none. */
  readonly zone: string;
  readonly deadline: Deadline;
}

export type DueDates = ReadonlyMap<string, DueDate>;

/** The sources of due dates. Each wins over those after it. */
export interface DueDateSources {
  readonly policy: LatePolicy | null;
  /** The text of `--due`. */
  readonly due: string | undefined;
  readonly course: Course | null;
}

/**
 * Returns the due date of each lab that has one.
 *
 * @throws ClassError if a late policy cannot be applied with these dates.
 */
export function readDueDates(
  gradings: readonly GradedClass[],
  { policy, due, course }: DueDateSources,
  facts: Facts,
): DueDates {
  const graded = gradings.flatMap(({ labs }) => labs);
  const inCourse = (lab: string) => course?.labs.find(({ id }) => id === lab)?.due ?? undefined;
  const replaced = graded.filter((lab) => policy?.due?.[lab] === undefined);
  if (due !== undefined && new Set(replaced.map(inCourse)).size > 1) {
    throw new ClassError(
      `--due gives one date to labs that have different ones in ${course?.file}; write each date there, and leave out --due`,
    );
  }
  const dates = new Map<string, DueDate>();
  const others = [...(course?.labs ?? []).map(({ id }) => id), ...Object.keys(policy?.due ?? {})];
  for (const lab of [...graded, ...others]) {
    const text = policy?.due?.[lab] ?? (graded.includes(lab) ? due : undefined) ?? inCourse(lab);
    if (text !== undefined) dates.set(lab, parseDueDate(text));
  }
  if (policy !== null && policy.by === undefined)
    for (const grading of gradings) checkDueDates(grading, dates, facts);
  return dates;
}

export function parseDueDate(text: string): DueDate {
  const [time, zone = 'Z'] = [readDue(text), zoneOf(text)];
  if (hasClock(text)) return { text, time, zone, deadline: deadlineAt(time, zone) };
  throw new ClassError(
    `the due date "${shownName(text)}" has no time of day; write it like "2026-11-30 23:59 Europe/Berlin"`,
  );
}

/** Requires one due date for all labs of a grading, because an upload has only one time. */
function checkDueDates({ path, labs }: GradedClass, dates: DueDates, facts: Facts): void {
  for (const lab of labs) {
    const date = dates.get(lab);
    if (date === undefined) {
      throw new ClassError(
        `lab ${lab} has no due date; add it to the course file or the late policy, or add --due <time>`,
      );
    }
    // An old Node.js can have outdated rules for a zone, so the instructor sees the offset.
    const offset = date.zone.includes('/')
      ? `, at the offset ${offsetIn(date.zone, date.time)}`
      : '';
    facts.state(`Lab ${lab} is due ${date.text}${offset}.`);
  }
  if (new Set(labs.map((lab) => dates.get(lab)?.time)).size === 1) return;
  throw new ClassError(
    `${path} has one upload of each student for labs ${labs.join(' and ')}, which have different due dates; replace it with a grading for each date, such as \`npx raft-lab class grade <submissions> --lab ${labs[0]} --out results-${labs[0]}\``,
  );
}

/** An extension in the late policy. */
export interface Extension {
  readonly until: WrittenExtension;
  /** The file and the line. */
  readonly source: string;
}

/**
 * Returns a function that finds the policy's extension for a student and a lab.
 *
 * @throws ClassError unless each extension names one student, who has no other.
 */
export function readExtensions(
  students: readonly Student[],
  policy: LatePolicy | null,
): (student: Student, lab: string) => Extension | null {
  const entries = Object.entries(policy?.extensions ?? {});
  if (policy === null || entries.length === 0) return () => null;
  const find = nameFinder(students);
  const granted = new Map<Student, (typeof entries)[number]>();
  const sourceOf = (name: string): string => policy.places.get(name) ?? policy.file;
  for (const [name, days] of entries) {
    for (const student of requireNamed(find, { id: name, person: {} }, sourceOf(name))) {
      if (granted.has(student))
        throw new ClassError(`${sourceOf(name)}: ${shownName(name)} has two extensions; keep one`);
      granted.set(student, [name, days]);
    }
  }
  return (student, lab) => {
    const [name = '', byLab] = granted.get(student) ?? [];
    const until = typeof byLab === 'number' ? byLab : byLab?.[lab];
    return until === undefined ? null : { until, source: sourceOf(name) };
  };
}

/** A due date that a platform's list shows for a student. */
export interface ListedDue {
  readonly text: string;
  readonly source: string;
}

/** The due date of one student in one lab. If it is uncertain, `deadline` is the earliest that it can be. */
export interface OwnDueDate {
  readonly deadline: Deadline;
  readonly latest: Deadline;
  /** The doubt if these two give different points; `null` if they are equal. */
  readonly doubt: Doubt | null;
  /** The step that explains a later date than the lab's; `null` without one. */
  readonly extension: AccountStep | null;
}

/**
 * Reads a student's due date, in milliseconds; `NaN` if that fails. A date alone has the lab's time of day, because
 * Canvas's report leaves that out.
 */
export function readOwnDue(text: string, due: Pick<DueDate, 'text' | 'zone'>): number {
  const time = minuteOf(text, due.zone) * MINUTE_MS;
  if (Number.isNaN(time) || hasClock(text)) return time;
  const clock = new Date(clockOf(text) + (clockOf(due.text) % DAY_MS));
  return minuteOf(clock.toISOString().slice(0, 'YYYY-MM-DDThh:mm'.length), due.zone) * MINUTE_MS;
}

/** Returns the latest of three dates: the lab's, that of the policy's extension, and that on the platform. */
export function ownDueDate(
  due: Omit<DueDate, 'time'>,
  granted: Extension | null,
  listed: readonly ListedDue[],
): OwnDueDate {
  let { deadline } = due;
  let extension: AccountStep | null = null;
  let unreadable: ListedDue | undefined;
  const extend = ({ text, source }: ListedDue, sentence: string): void => {
    const time = readOwnDue(text, due);
    if (Number.isNaN(time)) unreadable = { text, source };
    if (Number.isNaN(time) || time <= deadline(0)) return;
    deadline = deadlineAt(time, due.zone);
    extension = { kind: 'extension', text: `${sentence} ${text}.`, source };
  };
  if (granted !== null) {
    const { until, source } = granted;
    if (typeof until === 'string')
      extend({ text: until, source }, 'An extension moves the due date to');
    else {
      deadline = (days) => due.deadline(until + days);
      const text = `An extension moves the due date by ${counted(until, 'day')}.`;
      extension = { kind: 'extension', text, source };
    }
  }
  for (const one of listed) extend(one, 'The due date on the platform is');
  // An extension in the policy is the instructor's answer to a date that cannot be read.
  if (unreadable === undefined || granted !== null)
    return { deadline, latest: deadline, doubt: null, extension };
  const doubt = {
    cause: 'The platform shows a due date that the kit cannot read.',
    remedy:
      'Add the student\'s extra days to "extensions" in the late policy, or 0 if there are none.',
    detail: `${unreadable.text} (${unreadable.source})`,
  };
  return { deadline, latest: NEVER, doubt, extension };
}

/** A lab without a due date can still have an extension on the platform. Its zone is the last one to end a day. */
export const NO_DUE_DATE: DueDate = {
  text: '2000-01-01 23:59',
  zone: '-12:00',
  time: -Infinity,
  deadline: (): number => -Infinity,
};
