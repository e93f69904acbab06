/** The labs of each student, from one or several gradings. */

import { gradeAll, type LabGrade } from '../../run/points.ts';
import { ClassError } from '../class-error.ts';
import type { StoredSubmission } from '../directory.ts';
import type { Person } from '../formats/person.ts';
import type { Results } from '../formats/results.ts';
import { NOTHING } from '../intake/open-submission.ts';
import { findPerson, isSamePerson } from '../intake/people.ts';

/** A lab that a student handed in. */
export interface StudentLab {
  readonly grade: LabGrade;
  /** The name of the submission. */
  readonly submission: string;
  /** The student's participant number in Moodle, which differs from assignment to assignment. */
  readonly moodle?: string | undefined;
  /** See `Attempt`. */
  readonly submitted: string | null;
  readonly isLate: boolean | null;
  /** True if the student is on the class list, and handed in nothing. */
  readonly isMissing?: boolean;
}

export interface Student {
  /** The name of the submission, or the student's own name if several students handed it in together. */
  readonly id: string;
  /** Empty if only the name of the submission is known. */
  readonly person: Person;
  readonly labs: readonly StudentLab[];
}

interface GrowingStudent {
  person: Person;
  readonly labs: StudentLab[];
}

/** Combines gradings of different labs. Platforms can give a student a different number in each lab. */
export function studentsOf(gradings: readonly (readonly StoredSubmission[])[]): readonly Student[] {
  const students = new Map<string, GrowingStudent>();
  for (const grading of gradings) {
    const present = new Map<GrowingStudent, string>();
    const all = grading.flatMap(peopleBehind);
    for (const { id, person, stored } of all) {
      // Two submissions in one grading can be from students with the same name. Then only an id tells who is who.
      const { name } = person;
      const hasNamesake =
        name !== undefined && all.filter((one) => one.person.name === name).length > 1;
      const possible = [...students].filter(
        ([key, one]) =>
          isSamePerson(one.person, person) || (!present.has(one) && (!hasNamesake || key === id)),
      );
      // Do not match a group member by id: that id is only a name, and may not be unique.
      const named = stored.people.length < 2 ? new Map(possible).get(id) : undefined;
      const known =
        named ??
        findStudent(
          id,
          person,
          possible.map(([, one]) => one),
        );
      const student = known ?? { person, labs: [] };
      if (known === undefined)
        students.set(students.has(id) ? `${id} (${stored.id})` : id, student);
      refuseSecond(present.get(student), stored.id);
      present.set(student, stored.id);
      student.person = { ...person, ...student.person };
      addLabs(student, stored, id, person);
    }
  }
  return [...students].map(([id, student]) => ({ id, ...student }));
}

function refuseSecond(first: string | undefined, second: string): void {
  if (first === undefined) return;
  throw new ClassError(
    `the submissions "${first}" and "${second}" belong to the same student; remove one, and run \`npx raft-lab class regrade\``,
  );
}

function addLabs(
  { labs }: GrowingStudent,
  stored: StoredSubmission,
  id: string,
  { moodle }: Person,
): void {
  const { submitted, unreadable, results } = stored;
  const isMissing = unreadable === NOTHING;
  const isLate = isMissing ? false : stored.isLate;
  for (const grade of results.labs) {
    if (labs.some((lab) => lab.grade.id === grade.id)) {
      throw new ClassError(
        `${id} has two grades for lab ${grade.id}; name only one of the results`,
      );
    }
    labs.push({ grade, submission: stored.id, moodle, submitted, isLate, isMissing });
  }
}

function peopleBehind(
  stored: StoredSubmission,
): readonly { readonly id: string; readonly person: Person; readonly stored: StoredSubmission }[] {
  const { id, people } = stored;
  if (people.length < 2) return [{ id, person: people[0] ?? {}, stored }];
  return people.map((person) => {
    const { name, email, login, student } = person;
    return { id: name ?? email ?? login ?? student ?? id, person, stored };
  });
}

function findStudent<T extends { readonly person: Person }>(
  id: string,
  person: Person,
  all: readonly T[],
): T | undefined {
  const found = findPerson(
    id,
    person,
    all.map((one) => one.person),
  );
  return all.find((one) => one.person === found);
}

/** The labs as the results of one submission, for the formats of course platforms. */
export function resultsOf({ id, labs }: Student): Results {
  const grades = labs.map(({ grade }) => grade).sort((one, other) => (one.id < other.id ? -1 : 1));
  return gradeAll(id, null, grades);
}

/** Returns the possible points of each lab in which anybody was graded, sorted by id. */
export function gradedLabs(all: readonly Student[]): ReadonlyMap<string, number> {
  const grades = all.flatMap(({ labs }) =>
    labs.map(({ grade }) => [grade.id, grade.points] as const),
  );
  return new Map(grades.sort(([one], [other]) => one.localeCompare(other, 'en')));
}

/**
 * Returns a student's points in these labs on another scale, rounded to two decimals. A missing lab earns 0.
 *
 * @param graded - See `gradedLabs`.
 */
export function scaledPoints(
  student: Student,
  { labs, points }: { readonly labs: readonly string[]; readonly points: number },
  graded: ReadonlyMap<string, number>,
): number {
  const sum = (of: (lab: string) => number | undefined): number =>
    labs.reduce((total, lab) => total + (of(lab) ?? 0), 0);
  const earned = sum((lab) => student.labs.find(({ grade }) => grade.id === lab)?.grade.earned);
  return Math.round((100 * points * earned) / (sum((lab) => graded.get(lab)) || 1)) / 100;
}
