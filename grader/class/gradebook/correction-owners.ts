/**
 * Finds the students for whom each correction counts: one student, or all members of a group.
 *
 * A correction is a row of the instructor's list, such as `ada,2A,5,regrade`. Its first cell names a student, or a
 * submission such as `team-1`, which stands for all its authors. A row must have a whole id or name, and any doubt is
 * an error, because a wrong match changes a grade.
 */
import { ClassError } from '../class-error.ts';
import { idKey } from '../intake/people.ts';
import { printable } from '../intake/unreadable.ts';
import type { Correction } from '../lists/correction-list.ts';
import { indexByFullNames, namesInFull } from '../lists/full-names.ts';
import { grouped, matchRows, type NamedPerson } from '../lists/match-rows.ts';
import { inQuotes } from '../lists/table.ts';
import type { Account } from './account.ts';
import type { Remarks } from './remarks.ts';

type Owners = ReadonlyMap<Correction, readonly Account[]>;

/**
 * Returns the owners of each row.
 *
 * @throws ClassError if a row names nobody in full, or can mean several students who are no group.
 */
export function assignCorrections(
  rows: readonly Correction[],
  all: readonly Account[],
  remarks: Remarks,
): Owners {
  if (rows.length === 0) return new Map();
  const namedBy = indexByFullNames(all.map(withAliases));
  const authors = grouped(all, ({ labs }) =>
    labs.flatMap(({ id, work }) => (work === null ? [] : submissionKey(id, work.submission.id))),
  );
  const owners = new Map(
    rows.map((row) => {
      // Only a row with a single text can name a submission. A row with several fields describes a person.
      const isOneText = Object.keys(row.person).length < 2;
      const members = isOneText ? authors(submissionKey(row.lab, row.id)) : [];
      return [row, ownersOf(row, { named: namedBy(row), members }, remarks)];
    }),
  );
  warnOfPartners(owners, authors, remarks);
  return owners;
}

function submissionKey(lab: string, submission: string): string {
  return `${lab} ${idKey(submission)}`;
}

interface NamedAccount extends NamedPerson {
  readonly account: Account;
}

/** Adds the names of the submissions that a student handed in alone, because a row can use them for the student. */
function withAliases(account: Account): NamedAccount {
  const submissions = account.labs.flatMap(({ work }) => work?.submission ?? []);
  const aliases = submissions.filter(({ people }) => people.length < 2).map(({ id }) => id);
  return { id: account.id, person: account.person, aliases, account };
}

/** The students whom a row can mean. */
interface Candidates {
  /** Those whom the row names in full, by an id, by their name, or by a submission of their own. */
  readonly named: readonly NamedAccount[];
  /** The authors of the submission that has the row's text as its name, in the row's lab. */
  readonly members: readonly Account[];
}

/**
 * Chooses the owners of a row among its candidates. Refuses a text that names both a student and somebody else's
 * submission.
 */
function ownersOf(
  row: Correction,
  { named, members }: Candidates,
  remarks: Remarks,
): readonly Account[] {
  const matched = members.length > 0 ? members : [matchOne(row, named, remarks)];
  // The students whom the row names by their own id or name, and not through a submission.
  const namedDirectly = named.flatMap(({ person, account }) =>
    namesInFull(row, person) ? account : [],
  );
  if (namedDirectly.length === 0) return matched;
  // A submission can be named after one of its members. The row then means that member.
  const both = matched.filter((one) => namedDirectly.includes(one));
  return both.length > 0 ? [onlyOne(row, both)] : refuse(row, [...namedDirectly, ...matched]);
}

/**
 * Returns the one student whom a row names. `matchRows` gets this row alone, because a student can have several rows,
 * under different ids.
 */
function matchOne(row: Correction, named: readonly NamedAccount[], remarks: Remarks): Account {
  const { students = [], isByName = false } = matchRows([row], named)[0] ?? {};
  const owner = onlyOne(
    row,
    students.map(({ account }) => account),
  );
  if (isByName) {
    const item = `${printable(row.id)} = ${printable(owner.id)}`;
    remarks.warn('these corrections match by name only', [item]);
  }
  return owner;
}

function onlyOne(row: Correction, students: readonly Account[]): Account {
  const [owner, other] = students;
  return owner !== undefined && other === undefined ? owner : refuse(row, students);
}

function refuse(row: Correction, students: readonly Account[]): never {
  const names = students.map(({ id }) => printable(id)).join(' and ');
  throw new ClassError(
    `${row.source}: ${inQuotes(row.id)} matches ${names || 'no student'}; use a login, a student number, or the name from the first column of grades.csv for lab ${row.lab}`,
  );
}

/** Warns of a row for one member of a group, unless each partner has a row of their own. */
function warnOfPartners(
  owners: Owners,
  authors: (key: string) => readonly Account[],
  remarks: Remarks,
): void {
  const personal = [...owners].flatMap(([{ lab }, [student, other]]) =>
    student !== undefined && other === undefined ? { lab, student } : [],
  );
  const rowsOf = grouped(personal, ({ student }) => [student]);
  for (const { lab, student } of personal) {
    const submission = student.labs.find(({ id }) => id === lab)?.work?.submission;
    if (submission === undefined) continue;
    const members = authors(submissionKey(lab, submission.id));
    const unchanged = members.filter((one) => rowsOf(one).every((row) => row.lab !== lab));
    if (unchanged.length === 0) continue;
    remarks.warn(
      'these corrections count for one member of a group, and the others stay unchanged. To correct all members, name the submission',
      [`${printable(student.id)} (lab ${lab}, submission ${inQuotes(submission.id)})`],
    );
  }
}
