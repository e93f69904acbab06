/** Matches a list of submission times to the students of one grading. */

import type { StoredSubmission } from '../directory.ts';
import { findPerson } from '../intake/people.ts';
import type { ListedPerson } from '../lists/class-list.ts';
import type { Student, StudentLab } from './students.ts';

export interface ListedTimes {
  /** Returns the time in the student's own row, or in a partner's. `null` for a lab of another grading. */
  timeOf(student: Student, lab: StudentLab): string | null;
  /** The first cells of the rows that have a time, but match no student. */
  readonly unknown: readonly string[];
}

export function listedTimes(
  rows: readonly ListedPerson[],
  grading: readonly StoredSubmission[],
  students: readonly Student[],
): ListedTimes {
  const people = rows.map(({ person }) => person);
  const rowOf = new Map(
    students.map((student) => {
      const found = findPerson(student.id, student.person, people);
      const row = rows.find(({ person }) => person === found);
      return [student, row ?? rows.find((one) => isOnlyFor(student, labelOf(one), students))];
    }),
  );
  const used = new Set(rowOf.values());
  return {
    unknown: rows.filter((row) => row.submitted !== null && !used.has(row)).map(labelOf),
    timeOf(student, { submission, grade }) {
      const stored = grading.find(({ id }) => id === submission);
      if (stored?.results.labs.some(({ id }) => id === grade.id) !== true) return null;
      // A list has the time of the last upload, and an earlier one was graded.
      if (stored.hasSkippedUpload && stored.submitted !== null) return null;
      const partners = students.filter(({ labs }) =>
        labs.some((lab) => lab.submission === submission && lab.grade.id === grade.id),
      );
      const times = [student, ...partners].map((one) => rowOf.get(one)?.submitted ?? null);
      return times.find((time) => time !== null) ?? null;
    },
  };
}

/** The text that names the person in a row. In a list without headings, it can be any id. */
function labelOf({ person }: ListedPerson): string {
  return person.login ?? person.name ?? Object.values(person)[0] ?? '';
}

/** True if a text is the name of the student's submission, or a field that no other student shares. */
function isOnlyFor(student: Student, text: string, all: readonly Student[]): boolean {
  if (student.id === text || student.labs.some(({ submission }) => submission === text))
    return true;
  const isNamed = ({ person }: Student): boolean => Object.values(person).includes(text);
  return isNamed(student) && all.filter(isNamed).length === 1;
}
