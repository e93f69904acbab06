/**
 * Finds the students in one or several results folders, and the submissions of each.
 *
 * A "grading" is here one results folder, usually for one due date. A "work" is one student's submission in one
 * grading. The members of a group share a submission, but each has a work of their own. Ada's works for labs 2A and 2B
 * can have different names, so they are joined by her ids, or else by her name.
 */
import { ClassError } from '../class-error.ts';
import type { StoredSubmission } from '../directory.ts';
import type { Person, PersonField } from '../formats/person.ts';
import { identifiedBy, idKey, isSamePerson, keysOf, namesakesOf } from '../intake/people.ts';
import { shownName } from '../intake/unreadable.ts';
import { grouped, hasOtherNumber, matchRows, type NamedPerson } from '../lists/match-rows.ts';
import { hasNoUpload } from '../missing-work.ts';
import type { UngradedSubmission } from '../ungraded.ts';
import type { Doubt } from './doubt.ts';
import type { GradedClass } from './grading.ts';

/** A student's submission in one grading. */
export interface StudentWork {
  readonly grading: GradedClass;
  readonly submission: StoredSubmission | UngradedSubmission;
  /** The student as this grading knows them. Moodle's participant numbers differ between assignments. */
  readonly person: Person;
  /** Set if the submission stands for one commit of a repository, see `commits/best-commits.ts`. */
  readonly commit?: ChosenCommit;
}

interface ChosenCommit {
  /** The sentence that names it for the student. */
  readonly text?: string;
  /** True if it is the unchanged skeleton, so that the student has handed in nothing yet. */
  readonly isUntouched?: boolean;
  /** Set if another commit may count. */
  readonly doubt?: Doubt;
}

export interface Student {
  /** The name of the submission, or the student's own name if several students handed it in together. */
  readonly id: string;
  /** Empty if only the name of the submission is known. */
  readonly person: Person;
  readonly works: readonly StudentWork[];
}

interface GrowingStudent extends Student {
  person: Person;
  readonly works: StudentWork[];
}

/**
 * Joins the works of all gradings into students. A work that matches no earlier student begins a new one.
 *
 * @throws ClassError if a submission can belong to two students, or a student has two in one grading.
 */
export function studentsOf(gradings: readonly GradedClass[]): readonly Student[] {
  const students = new Map<string, GrowingStudent>();
  // Ungraded submissions come last, because less may be known about their people.
  const parts = [
    ...gradings.map((grading) => worksOf(grading, grading.submissions)),
    ...gradings.map((grading) => worksOf(grading, grading.ungraded)),
  ];
  for (const works of parts) {
    const matches = matchRows(works, [...students.values()]);
    refuseSecondSubmission(works);
    for (const [at, work] of works.entries()) {
      const { students: found = [], isByName = false } = matches[at] ?? {};
      if (found.length > 1 && !isByName) {
        throw new ClassError(
          `the submission "${shownName(work.submission.id)}" in ${work.grading.path} has the ids of ${found.map(({ id }) => shownName(id)).join(' and ')}; correct the class list, and run \`npx raft-lab class regrade\` with it`,
        );
      }
      // The work joins a student only if it matches nobody else, and no id contradicts the match.
      const known = found.length === 1 ? found.find((one) => !areTwoPeople(one, work)) : undefined;
      const student = known ?? { id: unusedId(work, students), person: {}, works: [] };
      students.set(student.id, student);
      student.person = { ...work.person, ...student.person };
      student.works.push(work);
    }
  }
  return [...students.values()];
}

/** Returns an id for a new student that nobody has yet. The name of the submission is the first choice. */
function unusedId(work: NamedWork, students: ReadonlyMap<string, Student>): string {
  let id = work.id || nameOf(work);
  if (students.has(id)) id = nameOf(work);
  while (students.has(id)) id += ` (${work.submission.id})`;
  return id;
}

/**
 * True if the ids of two records show that they are different people. The name of a submission proves nothing: `team-1`
 * can be Ada's in one lab, and Bob's in the next.
 */
export function areTwoPeople(one: NamedPerson, other: NamedPerson): boolean {
  const differs = (field: PersonField): boolean => {
    const [first, second] = [one.person[field], other.person[field]];
    return first !== undefined && second !== undefined && idKey(first) !== idKey(second);
  };
  // Moodle numbers the participants of each assignment anew, so equal numbers prove nothing.
  const { moodle: _, ...ids } = one.person;
  if (isSamePerson(ids, other.person)) return false;
  if (hasOtherNumber(one, other) || differs('canvas')) return true;
  // One student can have another login or address on another platform. So these decide only if the names differ too.
  const isNamesake = namesakesOf(one.person.name ?? '', [other.person]).length > 0;
  return (differs('login') || differs('email')) && !isNamesake;
}

/**
 * Returns a function that finds the students who may be the same person as a given one: they have the same name, and no
 * id tells them apart.
 */
export function possibleDoubles(all: readonly Student[]): (student: Student) => readonly Student[] {
  const named = grouped(all, ({ person }) => keysOf(person).names);
  return (student) =>
    keysOf(student.person)
      .names.flatMap(named)
      .filter((one) => !areTwoPeople(one, student));
}

/** True if the student handed in nothing: they are only on the class list, or their repository is empty. */
export function isMissing({ submission }: StudentWork): boolean {
  return 'results' in submission && hasNoUpload(submission);
}

/** Returns the stored results of a work; `null` if it waits for its grade, or if nothing was handed in. */
export function uploadOf(work: StudentWork | null): StoredSubmission | null {
  return work !== null && 'results' in work.submission && !isMissing(work) ? work.submission : null;
}

/** Returns a work, and a copy of it for each other attempt that was graded. */
export function attemptsOf(work: StudentWork): readonly StudentWork[] {
  if (!('results' in work.submission)) return [work];
  const others = work.submission.otherAttempts ?? [];
  return [work, ...others.map((submission) => ({ ...work, submission }))];
}

/** The path of a file in the folder of a graded submission. */
export function fileOf({ grading, submission }: StudentWork, name: string): string {
  const folder = ('folder' in submission && submission.folder) || submission.id;
  return `${grading.path.replace(/[\\/]$/, '')}/submissions/${folder}/${name}`;
}

type NamedWork = StudentWork & NamedPerson;

/** Returns a work for each author of each submission. A submission without known authors gives one work. */
function worksOf(
  grading: GradedClass,
  submissions: readonly StudentWork['submission'][],
): readonly NamedWork[] {
  const listed = submissions.flatMap(({ match, people }) => (match === 'none' ? [] : people));
  return submissions.flatMap((submission) => {
    const { id, match } = submission;
    // `match` is `none` if the class list gave the submission no owner. If its ids then point to two listed students,
    // it belongs to neither.
    const people = submission.people.filter(
      (one) => match !== 'none' || identifiedBy(one, listed).length < 2,
    );
    // The name of a group's submission is not the name of each member.
    if (people.length > 1) return people.map((person) => ({ id: '', person, grading, submission }));
    return { id, person: people[0] ?? {}, grading, submission };
  });
}

function nameOf({ person, submission }: StudentWork): string {
  return person.name ?? person.email ?? person.login ?? person.student ?? submission.id;
}

/** Refuses two works of one grading whose authors share an id. */
function refuseSecondSubmission(works: readonly NamedWork[]): void {
  const withId = grouped(works, ({ person }) => idKeysOf(person));
  for (const { person } of works) {
    const worksPerId = idKeysOf(person).map(withId);
    const [first, second] = worksPerId.find((sharing) => sharing.length > 1) ?? [];
    if (first === undefined || second === undefined) continue;
    throw new ClassError(
      `the submissions "${shownName(first.submission.id)}" and "${shownName(second.submission.id)}" belong to the same student; remove one, and run \`npx raft-lab class regrade\``,
    );
  }
}

/**
 * Returns a key for each id of a person. It begins with the number of the field, so that a login never equals a student
 * number.
 */
function idKeysOf(person: Person): readonly string[] {
  return keysOf(person).ids.flatMap((id, field) => (id ? `${field} ${id}` : []));
}
