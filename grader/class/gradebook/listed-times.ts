/** Matches a list of submission times to the students of one grading, and names each row that is not used. */
import { ClassError } from '../class-error.ts';
import { readTime } from '../intake/times.ts';
import { printable } from '../intake/unreadable.ts';
import { grouped, hasOtherNumber, matchRows } from '../lists/match-rows.ts';
import type { TimeRow } from '../lists/time-list.ts';
import { type GradedClass, isMissing, type Student, type StudentWork } from './students.ts';

export interface ListedTime {
  readonly time: string;
  /** The file and the line. */
  readonly source: string;
}

/**
 * Returns the latest time in each student's own rows, or else that of a partner.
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
  const workOf = ({ works }: Student): StudentWork | undefined =>
    works.find((work) => work.grading === grading);
  const works = students.flatMap((student) => workOf(student) ?? []);
  const partners = grouped(works, ({ submission }) => [submission]);
  const entries = students.map((student) => {
    const work = workOf(student);
    // The first member of a group answers to the name of its submission.
    const aliases = work && partners(work.submission)[0] === work ? [work.submission.id] : [];
    return { id: student.id, person: { ...student.person, ...work?.person }, aliases, work };
  });

  // Some platforms write a row for each attempt.
  const keyOf = ({ person }: TimeRow): string => JSON.stringify(person);
  const distinct = [...new Map(rows.map((row) => [keyOf(row), row])).values()];
  const found = matchRows(
    distinct.map((row) => ({ id: labelOf(row), person: row.person })),
    entries,
  );
  const matches = new Map(distinct.map((row, at) => [keyOf(row), found[at]]));

  const own = new Map<StudentWork, ListedTime>();
  const remarks: (readonly [remark: string, row: TimeRow])[] = [];
  const timeOf = ({ submitted }: TimeRow): number => (submitted ? readTime(submitted, 'Z') : 0);
  for (const row of [...rows].sort((one, other) => timeOf(other) - timeOf(one))) {
    const { students: named = [], isByName = false } = matches.get(keyOf(row)) ?? {};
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
      const time = [work, ...partners(work.submission)].map((one) => own.get(one)).find(Boolean);
      return time === undefined ? [] : [[work, time] as const];
    }),
  );
}

/** A list has the time of the last upload, which says nothing about an earlier one. */
function hasSkippedUpload({ submission }: StudentWork): boolean {
  return 'results' in submission && !!submission.hasSkippedUpload && submission.submitted !== null;
}

/** The text that names the person in a row. In a list without headings, it can be any id. */
function labelOf({ person }: TimeRow): string {
  return person.login ?? person.name ?? Object.values(person)[0] ?? '';
}
