/** Everybody in a class: the submissions, and the people on the class list who handed in nothing. */

import type { Person } from '../report/formats/person.ts';
import { ClassError } from './class-error.ts';
import { contains, defined, findPerson, isSamePerson, otherWordsIn } from './people.ts';
import { type ClassSubmission, findSubmissions, idOf } from './submissions.ts';
import { printable } from './unreadable.ts';

/** The location of a class, and the settings for finding its submissions. */
export interface ClassSource {
  /** The folder or archive that contains all submissions. */
  readonly folder: string;
  /** The class list, or `null`. */
  readonly list: readonly Person[] | null;
  /** The attempt that counts, if an export has more than one. */
  readonly attempt: 'last' | 'best';
}

export interface Everybody {
  /** Sorted by id. */
  readonly submissions: readonly ClassSubmission[];
  /** Lines about ignored files, and about submissions from people who are not on the class list. */
  readonly remarks: readonly string[];
  /** Closes the archive with the submissions. */
  close(): void;
}

/** @throws ClassError if there are no submissions. */
export async function findEverybody(source: ClassSource): Promise<Everybody> {
  const { folder, attempt } = source;
  const list = source.list === null ? null : withSameGroupNames(distinct(source.list));
  const { submissions: found, ignored, close } = await findSubmissions(folder);
  const { submissions, partners } =
    list === null ? { submissions: found, partners: [] } : compared(found, list);
  if (found.length === 0) {
    close();
    throw new ClassError(
      `no submissions found in ${folder}; it must contain a folder or archive for each`,
    );
  }
  const graded =
    attempt === 'best'
      ? submissions
      : submissions.map((one) => ({ ...one, attempts: one.attempts.slice(-1) }));
  const strangers = submissions.filter(({ match }) => match === 'none').map(({ id }) => id);
  const guesses = submissions
    .filter(({ match }) => match === 'partial')
    .map(({ id, people }) => `${id} → ${people.map((one) => one.name ?? nameOf(one)).join(' + ')}`);
  const remarks = [
    ...remark('Ignored, because it is not a submission', ignored),
    ...remark('Not on the class list', strangers),
    ...remark('Matched to the class list by a part of the name; check these', guesses),
    ...remark("Group members who get the points of a partner's submission", partners),
    ...remark(
      `Groups with more than ${GROUP_MAX} members share no points`,
      tutorialsIn(list ?? []),
    ),
    ...remark('Several submissions from the same student; keep only one', doublesIn(submissions)),
  ];
  return { submissions: graded, remarks, close };
}

/** Removes duplicate rows, such as those for a student in two sections. Rows with different names are never merged. */
function distinct(list: readonly Person[]): readonly Person[] {
  return list.filter(
    (person, at) =>
      !list.slice(0, at).some((one) => one.name === person.name && isSamePerson(one, person)),
  );
}

/** Gives each group its first spelling in the list, so that `Team 1` and `team1` are one group. */
function withSameGroupNames(list: readonly Person[]): readonly Person[] {
  const spellings = new Map<string, string>();
  return list.map((person) => {
    if (person.group === undefined) return person;
    const key = person.group
      .normalize('NFKC')
      .toLowerCase()
      .replace(/\s+/g, ' ')
      .replace(/(?<!\d)\s|\s(?!\d)|\.$/g, '');
    const group = spellings.get(key) ?? person.group;
    spellings.set(key, group);
    return { ...person, group };
  });
}

const NAMES_SHOWN = 50;

/** One line about the names, or no line if there are none. */
function remark(text: string, names: readonly string[]): readonly string[] {
  if (names.length === 0) return [];
  const rest = names.length - NAMES_SHOWN;
  const shown = names.slice(0, NAMES_SHOWN).map(printable).join(', ');
  return [`${text}: ${shown}${rest > 0 ? ` and ${rest} more` : ''}.`];
}

/** Returns a text such as `bob + bob (1)` for each person with several submissions. */
function doublesIn(all: readonly ClassSubmission[]): readonly string[] {
  const doubles = all
    .flatMap(({ people }) => people)
    .map((person) => all.filter(({ people }) => people.some((one) => isSamePerson(person, one))))
    .filter((own) => own.length > 1);
  return [...new Set(doubles.map((own) => own.map(({ id }) => id).join(' + ')))];
}

/** The maximum size of a group that shares a submission. Platforms also call tutorial sections "groups". */
const GROUP_MAX = 5;

/** The groups that are too large to share a submission. */
function tutorialsIn(list: readonly Person[]): readonly string[] {
  const groups = new Set(list.flatMap(({ group }) => group ?? []));
  return [...groups].filter(
    (name) => list.filter(({ group }) => group === name).length > GROUP_MAX,
  );
}

/** Adds the people who handed in nothing, and fills in everybody else's details from the class list. */
function compared(
  submissions: readonly ClassSubmission[],
  list: readonly Person[],
): {
  readonly submissions: readonly ClassSubmission[];
  readonly partners: readonly string[];
} {
  const tutorials = tutorialsIn(list);
  const inTeams = list.filter(({ group }) => group !== undefined && !tutorials.includes(group));
  const present = new Set<Person>();
  const listFor = possibleMatches(submissions, list);
  const known = submissions.map((submission): ClassSubmission => {
    const { id, people } = submission;
    // Names that somebody typed, such as `ada+bob`.
    const typed = id
      .split(/[+&]|(?<![\p{L}\p{N}])and(?![\p{L}\p{N}])/u)
      .map((name) => ({ name, person: defined({}) }));
    const named = people.length === 0 ? typed : people.map((person) => ({ name: id, person }));
    const matches = named.map(({ name, person }) => ({
      person,
      listed: findPerson(name, person, listFor(person)),
    }));
    const found = matches.flatMap(({ listed }) => listed ?? []);
    for (const person of found) present.add(person);
    if (found.length === 0) {
      const members = inTeams.filter(({ group = '' }) => isNamed(submission, group));
      for (const member of members) present.add(member);
      return { ...submission, ...(members.length > 0 ? { people: members } : { match: 'none' }) };
    }
    const all = matches.map(({ person, listed }) => ({
      ...person,
      ...listed,
      // The list may be the worksheet for another assignment, which has different participant numbers.
      ...defined({ moodle: person.moodle }),
    }));
    const matched = {
      ...submission,
      people: all.filter((person) => Object.keys(person).length > 0),
    };
    return people.length === 0 && hasStrangeWord(matched, submissions)
      ? { ...matched, match: 'partial' }
      : matched;
  });
  const missing = list.filter(
    (person) => ![...present].some((one) => one === person || isSamePerson(one, person)),
  );
  const candidates = missing.filter((person) => inTeams.includes(person));
  const shared = known.map((submission) =>
    withPartners(submission, { known, missing: candidates }),
  );
  const people = new Set(shared.flatMap((submission) => submission.people));
  const partners = missing.filter((person) => people.has(person));
  const ids = new Set(known.map(({ id }) => id));
  const absent: ClassSubmission[] = [];
  for (const person of missing) {
    const id = idOf(nameOf(person));
    if (people.has(person) || ids.has(id)) continue;
    ids.add(id);
    absent.push({ id, people: [person], attempts: [] });
  }
  const all = [...shared, ...absent].sort((one, other) => (one.id < other.id ? -1 : 1));
  return { submissions: all, partners: partners.map(nameOf) };
}

/**
 * Returns a function that lists the people who can be a given person. Moodle numbers the participants of each
 * assignment anew. If the list has the numbers of this assignment, a different number means a different person.
 */
function possibleMatches(
  submissions: readonly ClassSubmission[],
  list: readonly Person[],
): (person: Person) => readonly Person[] {
  const numbers = new Set(list.flatMap(({ moodle }) => moodle ?? []));
  const isSameAssignment = submissions.some(({ people }) =>
    people.some(({ moodle = '' }) => numbers.has(moodle)),
  );
  return ({ moodle }) =>
    isSameAssignment && moodle !== undefined
      ? list.filter((one) => (one.moodle ?? moodle) === moodle)
      : list;
}

/** Words that students add to their names in the name of a file. */
const USUAL_WORD =
  /\d|^(.|and|raft|labs?|final|main|master|skeleton|submission|solution|copy|late)$/u;

/** True if the name of a submission has a word that may be another person's name, as `Jones` in `Bob Jones`. */
function hasStrangeWord({ id, people }: ClassSubmission, all: readonly ClassSubmission[]): boolean {
  const isCommon = (word: string): boolean =>
    all.filter((one) => contains(one.id, word)).length > 2;
  const isInName = (word: string): boolean => findPerson(word, {}, people) !== undefined;
  return otherWordsIn(id, people).some(
    (word) => !USUAL_WORD.test(word) && !isInName(word) && !isCommon(word),
  );
}

/** True for the names `lab-raft-red`, `Red` and, from Canvas, `red`, if the group is called `Red`. */
function isNamed({ id, people }: ClassSubmission, group: string): boolean {
  const letters = (text: string): string => text.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');
  const [person] = people;
  if (letters(person?.name ?? id) === letters(group)) return true;
  // `Anna Red` from a platform is not in the group `Red`. A group called `2` would also match `lab-2-ada`.
  return person === undefined && /\p{L}/u.test(group) && contains(id, group);
}

/** If this is a group's only submission, adds the members who handed in nothing. */
function withPartners(
  submission: ClassSubmission,
  {
    known,
    missing,
  }: { readonly known: readonly ClassSubmission[]; readonly missing: readonly Person[] },
): ClassSubmission {
  const partners = missing.filter(({ group }) => {
    const ofGroup = known.filter(({ people }) => people.some((one) => one.group === group));
    return ofGroup.length === 1 && ofGroup[0] === submission;
  });
  return { ...submission, people: [...submission.people, ...partners] };
}

/** Returns the name that this person's submission would have, so that a late submission keeps the same id. */
function nameOf(person: Person): string {
  const { name = '', canvas, moodle, student, login, email } = person;
  // Canvas writes `Lovelace, Ada` as `lovelaceada`.
  if (canvas !== undefined) return `${name.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '')}_${canvas}`;
  if (name !== '' && (moodle ?? student) !== undefined) return `${name}_${moodle ?? student}`;
  return login ?? email ?? student ?? name;
}
