/** Matches a list of submission times to the students of one grading, and names each row that is not used. */
import { ClassError } from '../class-error.ts';
import type { StoredSubmission } from '../directory.ts';
import { NOTHING } from '../intake/open-submission.ts';
import { printable } from '../intake/unreadable.ts';
import { folded } from '../lists/headings.ts';
import {
  byPlatformId,
  grouped,
  hasOtherNumber,
  matchRows,
  type NamedPerson,
  type RowMatch,
} from '../lists/match-rows.ts';
import { inQuotes } from '../lists/table.ts';
import type { TimeList, TimeRow } from '../lists/time-list.ts';
import { readTime } from '../times.ts';
import type { Remarks } from './remarks.ts';
import { type GradedClass, isMissing, nameOf, type Student, type StudentWork } from './students.ts';
import { namesAnyLab, namesLab, type WantedColumn } from './targets.ts';

export interface ListedTime {
  readonly time: string;
  /** The file and the line. */
  readonly source: string;
  /** See `TimeRow`. */
  readonly dues?: readonly string[] | undefined;
}

/**
 * Returns the latest time in each student's own rows, or else that of the group or of a partner.
 *
 * @throws ClassError if a row with a time names two students.
 */
export function listedTimes(
  grading: GradedClass,
  students: readonly Student[],
  columns: readonly WantedColumn[],
  remarks: Remarks,
): ReadonlyMap<StudentWork, ListedTime> {
  if (grading.times === null) {
    remarks.print(`Without --submitted, the times of ${grading.path} are those of its uploads.`);
    return new Map();
  }
  const { file, isWorksheet = false } = grading.times;
  const rows = rowsOfLabs(grading.times, grading, columns, remarks);
  const entries = entriesOf(grading, students);
  const works = entries.flatMap(({ work }) => work ?? []);
  const partners = grouped(works, ({ submission }) => [submission]);
  // The row of a whole group is filed under a copy of one member's work.
  const groups = new Map(
    works
      .filter(({ submission }) => partners(submission).length > 1)
      .map((work) => [work.submission.id, { ...work }]),
  );
  const matchOf = matchTimes(rows, entries, groups);

  const numbered = byPlatformId(entries);
  const own = new Map<StudentWork, ListedTime>();
  const timeOf = ({ submitted }: TimeRow): number => (submitted ? readTime(submitted, 'Z') : 0);
  for (const row of [...rows].sort((one, other) => timeOf(other) - timeOf(one))) {
    const { students: named = [], isByName = false } = matchOf(row) ?? {};
    const [student] = named;
    const source = `${file}, line ${row.line}`;
    const item = [`${row.line} ("${printable(labelOf(row))}")`];
    const note = (text: string): void => remarks.note(`Lines of ${file} that ${text}`, item);
    const warn = (text: string): void => remarks.warn(`lines of ${file} that ${text}`, item);
    if (row.submitted === null) note('have no time');
    else if (named.length > 1) {
      throw new ClassError(
        `${source} names more than one student: ${named.map(({ id }) => printable(id)).join(' and ')}; correct the row, or add an id that only one of them has`,
      );
    } else if (student === undefined) warn('match nobody, and are not used');
    else if (student.work === undefined || isMissing(student.work)) {
      warn(`have a time, but ${grading.path} has no submission of their student`);
    } else if (!('results' in student.work.submission)) {
      note('are not used, because the submission is not graded yet');
    } else if (isOfLaterUpload(student.work.submission, isWorksheet)) {
      note('are not used, because an earlier upload was graded');
    } else if (own.has(student.work)) note('give way to a later time of the same student');
    else {
      own.set(student.work, { time: row.submitted, source, dues: row.dues });
      if (isByName) warn('match by name only');
      const { canvas, moodle } = row.person;
      for (const other of (canvas ?? moodle) === undefined ? numbered(labelOf(row)) : []) {
        const owner = other === student ? '' : `, but count for ${printable(student.id)}`;
        remarks.warn(`lines of ${file} whose number is a Canvas id or a participant number`, [
          `${row.line} (of ${printable(other.id)}${owner})`,
        ]);
      }
      if (hasOtherNumber(student, { id: '', ...row })) {
        warn('have another student number than the results');
      }
    }
  }
  return new Map(
    works.flatMap((work) => {
      const sources = [work, groups.get(work.submission.id) ?? work, ...partners(work.submission)];
      const time = sources.map((one) => own.get(one)).find(Boolean);
      if (time === undefined) return [];
      if (!own.has(work))
        remarks.note(`With the time of their group in ${file}`, [printable(nameOf(work))]);
      return [[work, time] as const];
    }),
  );
}

/**
 * Returns the rows that are about the graded labs, if the list has a column of assignments.
 *
 * @param columns - The course's names of its assignments.
 * @throws ClassError if it has several assignments, and their names do not decide.
 */
function rowsOfLabs(
  { file, rows, assignments }: TimeList,
  { labs, submissions }: GradedClass,
  columns: readonly WantedColumn[],
  remarks: Remarks,
): readonly TimeRow[] {
  const all = [...new Set(rows.flatMap(({ assignment }) => assignment ?? []))];
  const labsIn = (name: string): readonly string[] =>
    columns.flatMap((one) => (folded(one.column) === folded(name) ? one.labs : []));
  const isKnown = (name: string): boolean => namesAnyLab(name) || labsIn(name).length > 0;
  const [chosen, other] = all.some(isKnown)
    ? all.filter((name) => labs.some((lab) => namesLab(name, lab) || labsIn(name).includes(lab)))
    : all;
  const about = `lab ${labs.join(' + ')}`;
  // A report of late work has no row for a lab in which nobody is late.
  const needsNone = submissions.every((one) => one.isLate === false || one.unreadable === NOTHING);
  if (other !== undefined && !all.some(isKnown)) {
    const text = `${file} has no row for ${about}, only for ${all.map(inQuotes).join(', ')}`;
    if (!needsNone)
      throw new ClassError(
        `${text}; download it again, or write the lab into the name of its assignment`,
      );
    remarks.print(`${text}.`);
    return [];
  }
  if (other !== undefined) {
    throw new ClassError(
      `${file}: the column ${assignments} has several assignments that can be ${about}, such as ${inQuotes(chosen ?? '')} and ${inQuotes(other)}; keep only the rows of one`,
    );
  }
  const others = all.filter((name) => name !== chosen).map(inQuotes);
  if (chosen === undefined ? needsNone : isKnown(chosen))
    remarks.note(`Assignments in ${file} that are not ${about}`, others);
  else if (chosen !== undefined)
    remarks.warn(`the rows of ${inQuotes(chosen)} in ${file} count for ${about}.`);
  else remarks.warn(`${file} has no row for ${about}, only for`, others);
  const unnamed = rows.filter(({ assignment }) => assignments && !assignment);
  remarks.warn(
    `lines of ${file} that name no assignment, and count for ${about}`,
    unnamed.map(({ line }) => `${line}`),
  );
  return rows.filter(({ assignment = chosen }) => assignment === chosen);
}

interface StudentEntry extends NamedPerson {
  readonly work: StudentWork | undefined;
}

function entriesOf(grading: GradedClass, students: readonly Student[]): readonly StudentEntry[] {
  const names = new Set(grading.submissions.map(({ id }) => id));
  return students.map(({ id, person, works }) => {
    const work = works.find((one) => one.grading === grading);
    const own = work?.submission;
    return {
      // The name of the student's earlier submission can be somebody else's in this grading.
      id: names.has(id) && own?.id !== id ? `${id} (earlier)` : id,
      person: { ...person, ...work?.person },
      aliases: own !== undefined && own.people.length < 2 ? [own.id] : [],
      work,
    };
  });
}

/** Returns a function that finds the students of a row. A student can have several rows, as for several attempts. */
function matchTimes(
  rows: readonly TimeRow[],
  entries: readonly StudentEntry[],
  groups: ReadonlyMap<string, StudentWork>,
): (row: TimeRow) => RowMatch<StudentEntry> | undefined {
  const keyOf = ({ person }: Pick<TimeRow, 'person'>): string => JSON.stringify(person);
  const match = (some: readonly NamedPerson[]) =>
    new Map(matchRows(some, entries).map((found, at) => [keyOf(some[at] as NamedPerson), found]));
  const distinct = [...new Map(rows.map((row) => [keyOf(row), row])).values()].map((row) => ({
    id: labelOf(row),
    person: row.person,
  }));
  const first = match(distinct);
  // A further row can name a student by another id.
  const second = match(distinct.filter((row) => first.get(keyOf(row))?.students.length === 0));
  return (row) => {
    const id = labelOf(row);
    const [found, work] = [first.get(keyOf(row)), groups.get(id)];
    const byId = [found, second.get(keyOf(row))].find((one) => one?.students[0] && !one.isByName);
    return byId ?? (work ? { students: [{ id, person: {}, work }], isByName: false } : found);
  };
}

/** A list has the time of the last upload. Only the instructor's own list can date an earlier one that has no time. */
function isOfLaterUpload(submission: StoredSubmission, isWorksheet: boolean): boolean {
  const { hasSkippedUpload = false, submitted, isLate } = submission;
  return hasSkippedUpload && (isWorksheet || submitted !== null || isLate === false);
}

/** The text that names the person in a row. In a list without headings, it can be any id. */
function labelOf({ person }: TimeRow): string {
  return person.login ?? person.name ?? Object.values(person)[0] ?? '';
}
