/**
 * Finds the time at which each student handed in, in the list of times that the instructor gives with `--submitted`.
 *
 * The list is Moodle's grading worksheet, Canvas's report of late work, or the instructor's own table. It belongs to
 * one grading, which here means one results folder. A student's "work" is their submission in that grading. The members
 * of a group share a submission, but each has a work of their own.
 *
 * 1. `rowsOfLabs` leaves out the rows about other assignments.
 * 2. `matchTimes` finds the student or the group that each row names.
 * 3. `latestTimes` takes the latest time of each, and tells the instructor why another row is not used.
 * 4. A member of a group who has no row gets the time of the group, or of a partner.
 */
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
  /** The cells of the row that can be the student's due date on the platform. They serve only for a warning. */
  readonly dues?: readonly string[] | undefined;
}

/**
 * Returns the listed time of each work that has one.
 *
 * @param columns - The gradebook's columns in the course file. They say which labs an assignment has.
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
  const membersOf = grouped(works, ({ submission }) => [submission]);
  // A row can name a whole group, by the name of its submission. The group's time needs a key of its own in `times`,
  // so each group gets a copy of one member's work.
  const groups = new Map(
    works
      .filter(({ submission }) => membersOf(submission).length > 1)
      .map((work) => [work.submission.id, { ...work }]),
  );
  const times = latestTimes(rows, {
    file,
    isWorksheet,
    folder: grading.path,
    matchOf: matchTimes(rows, entries, groups),
    withPlatformId: byPlatformId(entries),
    remarks,
  });

  const result = new Map<StudentWork, ListedTime>();
  for (const work of works) {
    const group = groups.get(work.submission.id);
    const groupTime = group && times.get(group);
    const partnerTimes = membersOf(work.submission).flatMap((member) => times.get(member) ?? []);
    const time = times.get(work) ?? groupTime ?? partnerTimes[0];
    if (time === undefined) continue;
    if (!times.has(work))
      remarks.note(`With the time of their group in ${file}`, [printable(nameOf(work))]);
    result.set(work, time);
  }
  return result;
}

/** The facts that `latestTimes` needs besides the rows. */
interface TimeMatching {
  /** The path of the list. */
  readonly file: string;
  readonly isWorksheet: boolean;
  /** The path of the results folder. */
  readonly folder: string;
  readonly matchOf: (row: TimeRow) => RowMatch<StudentEntry> | undefined;
  /** Finds the students for whom a text is their Canvas id, or their participant number in Moodle. */
  readonly withPlatformId: (text: string) => readonly StudentEntry[];
  readonly remarks: Remarks;
}

/** Returns the latest time in the rows of each work. Every row that is not used gets a note or a warning. */
function latestTimes(
  rows: readonly TimeRow[],
  matching: TimeMatching,
): ReadonlyMap<StudentWork, ListedTime> {
  const { file, isWorksheet, folder, matchOf, remarks } = matching;
  const times = new Map<StudentWork, ListedTime>();
  const timeOf = ({ submitted }: TimeRow): number => (submitted ? readTime(submitted, 'Z') : 0);
  const latestFirst = rows.toSorted((one, other) => timeOf(other) - timeOf(one));
  for (const row of latestFirst) {
    const { students: named = [], isByName = false } = matchOf(row) ?? {};
    const [student] = named;
    const source = `${file}, line ${row.line}`;
    const item = [`${row.line} ("${printable(labelOf(row))}")`];
    const note = (text: string): void => remarks.note(`Lines of ${file} that ${text}`, item);
    const warn = (text: string): void => remarks.warn(`lines of ${file} that ${text}`, item);
    if (row.submitted === null) {
      note('have no time');
    } else if (named.length > 1) {
      throw new ClassError(
        `${source} names more than one student: ${named.map(({ id }) => printable(id)).join(' and ')}; correct the row, or add an id that only one of them has`,
      );
    } else if (student === undefined) {
      warn('match nobody, and are not used');
    } else if (student.work === undefined || isMissing(student.work)) {
      warn(`have a time, but ${folder} has no submission of their student`);
    } else if (!('results' in student.work.submission)) {
      note('are not used, because the submission is not graded yet');
    } else if (isOfLaterUpload(student.work.submission, isWorksheet)) {
      note('are not used, because an earlier upload was graded');
    } else if (times.has(student.work)) {
      note('give way to a later time of the same student');
    } else {
      times.set(student.work, { time: row.submitted, source, dues: row.dues });
      if (isByName) warn('match by name only');
      warnOfPlatformId(row, student, matching);
      if (hasOtherNumber(student, { id: '', ...row }))
        warn('have another student number than the results');
    }
  }
  return times;
}

/**
 * Warns of a row whose number is somebody's id on a platform, although its column does not say so. The same number
 * can be one student's Canvas id and another's student number, so the row may count for the wrong one.
 */
function warnOfPlatformId(
  row: TimeRow,
  student: StudentEntry,
  { file, withPlatformId, remarks }: TimeMatching,
): void {
  if (row.person.canvas !== undefined || row.person.moodle !== undefined) return;
  for (const holder of withPlatformId(labelOf(row))) {
    const countsFor = holder === student ? '' : `, but count for ${printable(student.id)}`;
    remarks.warn(`lines of ${file} whose number is a Canvas id or a participant number`, [
      `${row.line} (of ${printable(holder.id)}${countsFor})`,
    ]);
  }
}

/**
 * Returns the rows that are about the graded labs. One list can cover several assignments, and then has a column with
 * their names. A row without an assignment always counts.
 *
 * An assignment is "known" if its name has the id of a lab, as `Raft 2A` does, or if the course file has a column of
 * that name. If none is known, a list with one assignment is taken to be about the graded labs.
 *
 * @throws ClassError if several assignments can be the graded labs, or if times are needed and none of several is
 * known.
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
  const isOfGradedLab = (name: string): boolean =>
    labs.some((lab) => namesLab(name, lab) || labsIn(name).includes(lab));
  const hasKnown = all.some(isKnown);
  const [chosen, other] = hasKnown ? all.filter(isOfGradedLab) : all;
  const about = `lab ${labs.join(' + ')}`;
  // A report of late work has no row for a lab in which nobody is late. So missing rows need not be a mistake.
  const isNobodyLate = submissions.every(
    (one) => one.isLate === false || one.unreadable === NOTHING,
  );
  if (other !== undefined && !hasKnown) {
    const text = `${file} has no row for ${about}, only for ${all.map(inQuotes).join(', ')}`;
    if (!isNobodyLate)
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

  // At most one assignment is left. The choice is certain if that one is known, or if none is left and none is needed.
  const others = all.filter((name) => name !== chosen).map(inQuotes);
  const isCertain = chosen === undefined ? isNobodyLate : isKnown(chosen);
  if (isCertain) remarks.note(`Assignments in ${file} that are not ${about}`, others);
  else if (chosen !== undefined)
    remarks.warn(`the rows of ${inQuotes(chosen)} in ${file} count for ${about}.`);
  else remarks.warn(`${file} has no row for ${about}, only for`, others);
  const hasAssignmentColumn = Boolean(assignments);
  const unnamed = rows.filter(({ assignment }) => hasAssignmentColumn && !assignment);
  remarks.warn(
    `lines of ${file} that name no assignment, and count for ${about}`,
    unnamed.map(({ line }) => `${line}`),
  );
  return rows.filter(({ assignment }) => assignment === undefined || assignment === chosen);
}

/** A student, with all the names and ids by which a row can mean them. */
interface StudentEntry extends NamedPerson {
  /** `undefined` if the student appears only in other gradings. */
  readonly work: StudentWork | undefined;
}

function entriesOf(grading: GradedClass, students: readonly Student[]): readonly StudentEntry[] {
  const names = new Set(grading.submissions.map(({ id }) => id));
  return students.map(({ id, person, works }) => {
    const work = works.find((one) => one.grading === grading);
    const submission = work?.submission;
    // The id can be the name of a submission in an earlier grading, such as `team-1`. If somebody else's submission has
    // that name in this grading, a row with the name means them.
    const isIdTaken = names.has(id) && submission?.id !== id;
    const isAlone = submission !== undefined && submission.people.length < 2;
    return {
      id: isIdTaken ? `${id} (earlier)` : id,
      person: { ...person, ...work?.person },
      aliases: isAlone ? [submission.id] : [],
      work,
    };
  });
}

/**
 * Returns a function that finds the students whom a row names. A match by an id counts first, then the name of a
 * group's submission, and last a person's name. A student can have several rows, such as one for each attempt.
 *
 * @param groups - The work that stands for each group, by the name of its submission.
 */
function matchTimes(
  rows: readonly TimeRow[],
  entries: readonly StudentEntry[],
  groups: ReadonlyMap<string, StudentWork>,
): (row: TimeRow) => RowMatch<StudentEntry> | undefined {
  const keyOf = ({ person }: Pick<TimeRow, 'person'>): string => JSON.stringify(person);
  /** Returns the match of each of these rows, by its key. */
  const match = (some: readonly NamedPerson[]) =>
    new Map(matchRows(some, entries).map((found, at) => [keyOf(some[at] as NamedPerson), found]));
  // Rows that name a person in the same way are matched only once.
  const distinct = [...new Map(rows.map((row) => [keyOf(row), row])).values()].map((row) => ({
    id: labelOf(row),
    person: row.person,
  }));
  const first = match(distinct);
  // Once `matchRows` has found a student by one kind of id, it gives them no row with a weaker kind. But one row can
  // have their login, and another the name of their submission. So the rows without a student get a second pass.
  const second = match(distinct.filter((row) => first.get(keyOf(row))?.students.length === 0));
  return (row) => {
    const found = first.get(keyOf(row));
    const byId = [found, second.get(keyOf(row))].find(isMatchById);
    if (byId !== undefined) return byId;
    const id = labelOf(row);
    const work = groups.get(id);
    return work === undefined ? found : { students: [{ id, person: {}, work }], isByName: false };
  };
}

function isMatchById(match: RowMatch<StudentEntry> | undefined): boolean {
  return match !== undefined && match.students.length > 0 && !match.isByName;
}

/**
 * True if the listed time belongs to a later upload than the graded one, and so must not count.
 *
 * The grader takes an earlier upload if the last one has no Raft. A worksheet has only the time of the last upload.
 * Another list may have the time of the earlier one, so it counts, unless the export already says when that upload
 * came.
 */
function isOfLaterUpload(submission: StoredSubmission, isWorksheet: boolean): boolean {
  const { hasSkippedUpload = false, submitted, isLate } = submission;
  const isDatedByExport = submitted !== null || isLate === false;
  return hasSkippedUpload && (isWorksheet || isDatedByExport);
}

/** The text that names the person in a row. In a list without headings, it can be any id. */
function labelOf({ person }: TimeRow): string {
  return person.login ?? person.name ?? Object.values(person)[0] ?? '';
}
