/**
 * Compares the due dates in a platform's list with that of the course file.
 *
 * A student's own later date counts. If the date of the whole class differs, one of the two is a mistake, and the kit
 * cannot tell which. It then computes each grade with both, and has a doubt where they differ.
 */
import { clockIn } from '../../../grade/course/zones.ts';
import { delaySpans } from '../../lists/delay.ts';
import { grouped } from '../../lists/match-rows.ts';
import type { TimeRow } from '../../lists/time-list.ts';
import { clockOf } from '../../times.ts';
import { minuteOf } from '../../uploads/uploads.ts';
import type { Doubt } from '../doubt.ts';
import { deadlineAt, NEVER } from './deadline.ts';
import {
  type DueDate,
  type Extension,
  NO_DUE_DATE,
  type OwnDueDate,
  ownDueDate,
  readOwnDue,
} from './due-dates.ts';
import { MINUTE_MS } from './late-policy.ts';

/** A due date of the whole class that is not the course's. The times are in milliseconds. */
export interface ClassDueDate {
  readonly earliest: number;
  readonly latest: number;
  /** The date as the list writes it, if the list has a column for it. */
  readonly text?: string;
}

type TimeWithStatus = Pick<TimeRow, 'submitted' | 'dues' | 'lateBy' | 'lateUnit'>;

/** Returns the due date that a worksheet or a report shows for the class; `null` if it shows no other one. */
export function otherClassDate(rows: readonly TimeRow[], due: DueDate): ClassDueDate | null {
  const written = writtenClassDate(rows, due);
  if (written !== null) return written;
  const implied = rows.flatMap((row) => dateByStatus(row, due) ?? []);
  return implied.find(({ latest }) => latest < Infinity) ?? implied[0] ?? null;
}

/** A date is the class's if no row has the course's, and if more students have it than any other. */
function writtenClassDate(rows: readonly TimeRow[], due: DueDate): ClassDueDate | null {
  const texts = [...new Set(rows.flatMap(({ dues = [] }) => dues))];
  const isCourses = (text: string): boolean =>
    Math.abs(readOwnDue(text, due) - due.time) < MINUTE_MS;
  if (rows.some(({ dues = [] }) => dues.length === 0) || texts.some(isCourses)) return null;
  const rowsWith = grouped(rows, ({ dues = [] }) => dues);
  // Partners share their upload and their extension, so they count once.
  const count = (text: string): number =>
    new Set(rowsWith(text).map(({ submitted, line }) => submitted ?? line)).size;
  const [text] = texts.sort((one, other) => count(other) - count(one));
  if (text === undefined) return null;
  const time = readOwnDue(text, due);
  const mayBeExtension = time > due.time && count(text) < 2;
  return mayBeExtension || Number.isNaN(time) ? null : { earliest: time, latest: time, text };
}

/** A list shows no seconds, and so the due date can lack them too. */
const TOLERANCE_MS = 2 * MINUTE_MS;

/** Returns the due date that follows from a time and its status, such as `3 hours late`, unless that is the course's. */
function dateByStatus(row: TimeWithStatus, due: DueDate): ClassDueDate | null {
  const { submitted, dues = [], lateBy, lateUnit } = row;
  const time = minuteOf(submitted, due.zone) * MINUTE_MS;
  // Moodle counts the delay of a student with a date of their own from that date.
  if (lateBy === undefined || dues.length > 0 || Number.isNaN(time)) return null;
  const delays = lateBy.length === 0 ? [{ from: -Infinity, to: 0 }] : delaySpans(lateBy, lateUnit);
  const delay = time - due.time;
  const agrees = delays.some(
    ({ from, to }) => from - TOLERANCE_MS <= delay && delay <= to + TOLERANCE_MS,
  );
  if (agrees || delays.length === 0) return null;
  return {
    earliest: time - Math.max(...delays.map(({ to }) => to)),
    latest: time - Math.min(...delays.map(({ from }) => from)),
  };
}

/**
 * Returns a time before which a worksheet cannot have been made, as its statuses `overdue by` prove. It is `undefined`
 * if it has none.
 */
export function worksheetTime(rows: readonly TimeRow[], due = NO_DUE_DATE): string | undefined {
  const classDue =
    due === NO_DUE_DATE
      ? clockOf(due.text)
      : Math.min(due.time, otherClassDate(rows, due)?.earliest ?? Infinity);
  const times = rows.flatMap(({ overdue, dues: [own] = [] }) =>
    overdue === undefined ? [] : (own === undefined ? classDue : readOwnDue(own, due)) + overdue,
  );
  const latest = Math.max(...times.filter(Number.isFinite));
  return latest === -Infinity ? undefined : new Date(latest).toISOString();
}

/** A student's row in a list of times, or in the class list of a grading. */
export interface DueDateRow extends TimeWithStatus {
  readonly source: string;
  /** See `StoredRow`. */
  readonly otherDues?: readonly string[] | undefined;
  /** Set if the row's list has another due date for the class than the course. */
  readonly classDate?: ClassDueDate | null;
}

/** Returns a student's due date, from the course's, from its extension, and from the platform's lists. */
export function studentDueDate(
  due: DueDate,
  granted: Extension | null,
  rows: readonly DueDateRow[],
): OwnDueDate {
  const ownDates = (duesOf: (row: DueDateRow) => readonly string[] | undefined) =>
    rows.flatMap((row) =>
      (duesOf(row) ?? [])
        .filter((text) => text !== row.classDate?.text)
        .map((text) => ({ text, source: row.source })),
    );
  // An extension in the policy is the instructor's answer to a list that may be old.
  const listed = ownDates(({ dues, otherDues }) => (granted && otherDues ? [] : dues));
  let own = ownDueDate(due, granted, listed);

  const returned = rows.find(({ otherDues }) => otherDues !== undefined);
  if (returned !== undefined && granted === null) {
    const other = ownDueDate(
      due,
      null,
      ownDates(({ dues, otherDues }) => otherDues ?? dues),
    );
    own = eitherDate(own, other, { ...RETURNED_LIST, detail: returned.source });
  }

  const row = rows.findLast(({ classDate }) => classDate);
  const classDate = row && classDateFor(row, due);
  if (!classDate) return own;
  const doubt = { ...OTHER_CLASS_DATE, detail: `${describeDates(classDate, due)} (${row.source})` };
  for (const time of [classDate.earliest, classDate.latest]) {
    const deadline = time === Infinity ? NEVER : deadlineAt(time, due.zone);
    own = eitherDate(own, ownDueDate({ ...due, deadline }, granted, listed), doubt);
  }
  return own;
}

/** Returns the class's date as it concerns one student. Their own status is more exact than that of another. */
function classDateFor(row: DueDateRow, due: DueDate): ClassDueDate | null {
  const { classDate = null, dues = [], submitted, lateBy } = row;
  if (dues.length > 0) return dues.every((text) => text === classDate?.text) ? classDate : null;
  return submitted !== null && lateBy !== undefined ? dateByStatus(row, due) : classDate;
}

/** Joins two due dates of which either can be the student's. */
function eitherDate(one: OwnDueDate, other: OwnDueDate, doubt: Doubt): OwnDueDate {
  const deadline = other.deadline(0) < one.deadline(0) ? other.deadline : one.deadline;
  const latest = other.latest(0) > one.latest(0) ? other.latest : one.latest;
  if (deadline === one.deadline && latest === one.latest) return one;
  return { ...one, deadline, latest, doubt: one.doubt ?? doubt };
}

/** Returns a text such as `due 2026-12-02 23:59 there, 2026-11-30 23:59 Europe/Berlin here`. */
function describeDates({ earliest, latest }: ClassDueDate, due: DueDate): string {
  const format = (time: number): string => {
    const isNamed = due.zone.includes('/');
    const clock = isNamed ? clockIn(due.zone, time) : time + clockOf(due.text) - due.time;
    return new Date(clock).toISOString().slice(0, 16).replace('T', ' ');
  };
  let there = `between ${format(earliest)} and`;
  if (latest === Infinity) there = `${format(earliest)} or later`;
  else there = latest - earliest <= MINUTE_MS ? format(latest) : `${there} ${format(latest)}`;
  return `due ${there} there, ${due.text} here`;
}

const OTHER_CLASS_DATE: Doubt = {
  cause: 'The platform has another due date for the class than the course file.',
  remedy:
    'Write "due" in the course file as the platform shows it to you, with the zone of your profile. If the date on the platform is the wrong one, change it there, and name a new list. If only these students have that date, add their extra days to "extensions" in the late policy.',
};

const RETURNED_LIST: Doubt = {
  cause:
    'The list has returned to an earlier state. Either it is an old download, or a change of the due date was undone.',
  remedy:
    'If it is old, name a new one. Otherwise add the student\'s extra days to "extensions" in the late policy, or 0 if there are none.',
};
