/** Matches a list of submission times to the students of one grading, and names each row that is not used. */
import { ClassError } from '../class-error.ts';
import { readTime } from '../intake/times.ts';
import { printable } from '../intake/unreadable.ts';
import {
  grouped,
  hasOtherNumber,
  matchRows,
  type NamedPerson,
  type RowMatch,
} from '../lists/match-rows.ts';
import type { TimeRow } from '../lists/time-list.ts';
import { type GradedClass, isMissing, type Student, type StudentWork } from './students.ts';

export interface ListedTime {
  readonly time: string;
  /** The file and the line. */
  readonly source: string;
}

/**
 * Returns the latest time in each student's own rows, or else that of the group or of a partner.
 *
 * @throws ClassError if a row with a time names two students.
 */
export function listedTimes(
  grading: GradedClass,
  students: readonly Student[],
  warn: (line: string) => void,
): ReadonlyMap<StudentWork, ListedTime> {
  if (grading.times === null) return new Map();
  const { file, rows } = grading.times;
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

  const own = new Map<StudentWork, ListedTime>();
  const remarks: (readonly [remark: string, row: TimeRow])[] = [];
  const timeOf = ({ submitted }: TimeRow): number => (submitted ? readTime(submitted, 'Z') : 0);
  for (const row of [...rows].sort((one, other) => timeOf(other) - timeOf(one))) {
    const { students: named = [], isByName = false } = matchOf(row) ?? {};
    const [student] = named;
    const source = `${file}, line ${row.line}`;
    const remark = (text: string): void => void remarks.push([text, row]);
    if (row.submitted === null) remark('have no time');
    else if (named.length > 1) {
      throw new ClassError(
        `${source} names more than one student: ${named.map(({ id }) => printable(id)).join(' and ')}; correct the row, or add an id that only one of them has`,
      );
    } else if (student === undefined) remark('match nobody, and are not used');
    else if (student.work === undefined || isMissing(student.work)) {
      remark(`have a time, but ${grading.path} has no submission of their student`);
    } else if (!('results' in student.work.submission)) {
      remark('are not used, because the submission is not graded yet');
    } else if (hasSkippedUpload(student.work)) {
      remark('are not used, because an earlier upload was graded');
    } else if (own.has(student.work)) remark('give way to a later time of the same student');
    else {
      own.set(student.work, { time: row.submitted, source });
      if (isByName) remark('match by name only; check them');
      if (hasOtherNumber(student, { id: '', ...row })) {
        remark('have another student number than the results; check them');
      }
    }
  }
  for (const text of new Set(remarks.map(([one]) => one))) {
    const some = remarks.flatMap(([one, row]) => (one === text ? row : []));
    const lines = some
      .sort((one, other) => one.line - other.line)
      .map((row) => `${row.line} ("${printable(labelOf(row))}")`);
    warn(`Lines of ${file} that ${text}: ${lines.join(', ')}.`);
  }
  return new Map(
    works.flatMap((work) => {
      const sources = [work, groups.get(work.submission.id) ?? work, ...partners(work.submission)];
      const time = sources.map((one) => own.get(one)).find(Boolean);
      return time === undefined ? [] : [[work, time] as const];
    }),
  );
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

/** A list has the time of the last upload, which says nothing about an earlier one. */
function hasSkippedUpload({ submission }: StudentWork): boolean {
  return 'results' in submission && !!submission.hasSkippedUpload && submission.submitted !== null;
}

/** The text that names the person in a row. In a list without headings, it can be any id. */
function labelOf({ person }: TimeRow): string {
  return person.login ?? person.name ?? Object.values(person)[0] ?? '';
}
