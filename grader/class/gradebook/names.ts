/**
 * Finds the students whom the instructor names: in a correction, an extension, a list of times or an option.
 *
 * A name must be whole, because a wrong match changes a grade. It is an id or the name of a student, or the name of a
 * submission, such as `team-1`, which stands for all its authors.
 */
import { ClassError } from '../class-error.ts';
import type { Person } from '../formats/person.ts';
import { defined, idKey } from '../intake/people.ts';
import { shownName } from '../intake/unreadable.ts';
import { indexByFullNames, namesInFull } from '../lists/full-names.ts';
import { grouped, matchRows, type NamedPerson } from '../lists/match-rows.ts';
import { inQuotes } from '../lists/table.ts';
import type { GradedClass } from './grading.ts';
import { areTwoPeople, type Student } from './students.ts';

export interface NameMatch<Named> {
  readonly students: readonly Named[];
  /** True if the row can mean several students who are no group. */
  readonly isAmbiguous: boolean;
}

export type NameFinder<Named = Student> = (row: NamedPerson) => NameMatch<Named>;

/** @param gradings - The gradings that the rows are about. They have the groups and Moodle's participant numbers. */
export function nameFinder<Named extends Student>(
  all: readonly Named[],
  gradings: readonly GradedClass[] = [],
): NameFinder<Named> {
  const worksOf = ({ works }: Named) => works.filter(({ grading }) => gradings.includes(grading));
  const namedBy = indexByFullNames(
    all.map((student) => ({
      student,
      id: student.id,
      person: defined({
        ...student.person,
        moodle: (worksOf(student)[0] ?? student).person.moodle,
      }),
      // A submission that a student handed in alone is another name for them.
      aliases: student.works.flatMap(({ submission: { id, people } }) =>
        people.length < 2 ? id : [],
      ),
    })),
  );
  const authorsOf = grouped(all, (student) =>
    worksOf(student).map(({ submission }) => idKey(submission.id)),
  );
  return (row) => {
    const named = namedBy(row);
    // Only a row with a single text can name a submission. A row with several fields describes a person.
    const isOneText = Object.keys(row.person).length < 2;
    const authors = isOneText ? authorsOf(idKey(row.id)) : [];
    // `matchRows` compares each field of the row only with ids of its own kind.
    const matched = matchRows([row], named)[0]?.students ?? [];
    // It does not know that an address can begin with a login.
    const isAddress = isOneText && row.id.includes('@');
    const fitting = (matched.length === 0 && isAddress ? named : matched)
      .filter((one) => isOneText || named.length > 1 || !areTwoPeople(one, row))
      .map(({ student }) => student);
    if (authors.length === 0) return { students: fitting, isAmbiguous: fitting.length > 1 };
    const inPerson = named.flatMap(({ person, student }) =>
      namesInFull(row, person) ? student : [],
    );
    if (inPerson.length === 0) return { students: authors, isAmbiguous: false };
    // A submission can be named after one of its members. The row then means that member.
    const members = authors.filter((one) => inPerson.includes(one));
    const students = members.length > 0 ? members : [...inPerson, ...authors];
    return { students, isAmbiguous: students.length > 1 };
  };
}

/**
 * Returns the student or the group that a row names.
 *
 * @param source - The file and line, or the option, for the error message.
 * @throws ClassError if it names nobody, or is ambiguous.
 */
export function requireNamed<Named extends Student>(
  find: NameFinder<Named>,
  row: NamedPerson,
  source: string,
): readonly Named[] {
  const { students, isAmbiguous } = find(row);
  if (students.length > 0 && !isAmbiguous) return students;
  const names = students.map(({ id }) => shownName(id)).join(' and ');
  throw new ClassError(
    `${source}: ${inQuotes(row.id)} matches ${names || 'no student'}; use a login, an email address, a student number, or the name from the first column of grades.csv`,
  );
}

/**
 * Adds the students who have no results, but are in an export and are named in a row, such as an extension. They have
 * joined the class after the gradings.
 */
export function withJoiners(
  graded: readonly Student[],
  { people, rows }: { readonly people: readonly Person[]; readonly rows: readonly NamedPerson[] },
): readonly Student[] {
  if (people.length === 0 || rows.length === 0) return graded;
  // The name of a submission is known only within its grading.
  const gradings = [...new Set(graded.flatMap(({ works }) => works.map(({ grading }) => grading)))];
  const find = nameFinder(graded, gradings);
  const unknown = rows.filter((row) => find(row).students.length === 0);
  if (unknown.length === 0) return graded;
  const findListed = nameFinder(
    people.map((person) => ({ id: person.login ?? person.name ?? '', person, works: [] })),
  );
  const joiners: Student[] = [];
  for (const listed of unknown.flatMap((row) => findListed(row).students)) {
    // Several exports have the same student. One who has results under other ids is no joiner.
    const [match] = matchRows([{ id: '', person: listed.person }], [...graded, ...joiners]);
    if (match?.students.every((one) => areTwoPeople(one, listed))) joiners.push(listed);
  }
  return [...graded, ...joiners];
}

/** Returns a text that names this student and nobody else, for a command that the instructor can copy. */
export function uniqueName(find: NameFinder, { id, person }: Student): string {
  const { login, email, student, canvas, moodle } = person;
  const isUnique = (text: string): boolean => {
    const [found, other] = find({ id: text, person: {} }).students;
    return found?.id === id && other === undefined;
  };
  const texts = [login, email, student, id, canvas, moodle].filter((text) => text !== undefined);
  return texts.find((text) => !text.startsWith('-') && isUnique(text)) ?? id;
}
