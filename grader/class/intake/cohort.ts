/**
 * Finds the cohort, which is everybody in a class: the submissions, and the people on the class list who handed in
 * nothing.
 *
 * The submissions come from an export, the folder or archive that a course platform offers for download. In a regrade,
 * those of the earlier grading join them.
 */

import { ClassError } from '../class-error.ts';
import type { Person } from '../formats/person.ts';
import { CANVAS_GROUPS, canvasGroups } from '../lists/canvas-groups.ts';
import { allIds } from '../upgrade/former-ids.ts';
import { handedInClass } from './choose-owners.ts';
import { isKnownTime } from './folder-times.ts';
import {
  GROUP_MAX,
  idFor,
  type MatchConflict,
  tidied,
  tutorialsIn,
  withClassList,
  withoutReplaced,
} from './list-match.ts';
import { ID_FIELDS, idKey, isSamePerson, namesakesOf } from './people.ts';
import { PeopleIndex } from './people-index.ts';
import type { ClassSubmission, HandedInClass } from './submissions.ts';
import { printable } from './unreadable.ts';

/** The location of a class, and the settings for finding its submissions. */
export interface ClassSource {
  /** The folder or archive that contains all submissions. */
  readonly folder: string;
  /** The class list, or `null`. */
  readonly list: readonly Person[] | null;
  /** The attempt that counts, if an export has more than one. */
  readonly attempt: 'last' | 'best';
  /** The folder of the skeleton. */
  readonly skeleton?: string;
}

export interface Cohort {
  /** Sorted by id. */
  readonly submissions: readonly ClassSubmission[];
  /** Lines about ignored files, and about submissions from people who are not on the class list. */
  readonly remarks: readonly string[];
  /** Closes the archive with the submissions. */
  close(): void;
}

/**
 * Finds the submissions in the export, matches them to the class list, and chooses the attempts to grade.
 *
 * @param earlier - The submissions of an earlier grading. Each stays, unless its students have a new one.
 * @param begun - The submissions that a resumed grading has left ungraded. They stay in the same way.
 * @throws ClassError if there are no submissions.
 */
export async function findCohort(
  source: ClassSource,
  earlier: readonly ClassSubmission[] = [],
  begun: readonly ClassSubmission[] = [],
): Promise<Cohort> {
  const { folder, attempt } = source;
  const list = source.list === null ? null : tidied(source.list);
  const handedIn = await handedInClass(source, list, earlier);
  const { close } = handedIn;
  const found = handedIn.submissions.map((one) => withListedLogin(one, list ?? []));
  // Maps the ids of the new submissions to them, including the ids that an earlier release gave them.
  const current = new Map(found.flatMap((one) => allIds(one, earlier).map((id) => [id, one])));
  // Adds the earlier submissions whose ids the new export lacks.
  const kept = new Map([...begun, ...earlier].map((one) => [one.id, one]));
  const all = [...found, ...[...kept.values()].filter(({ id }) => !current.has(id))];
  all.sort((one, other) => (one.id < other.id ? -1 : 1));
  const matching: ListMatching =
    list === null
      ? { submissions: withoutReplaced(all), partners: [], conflicts: [], unknownGroups: [] }
      : withClassList(all, list);
  const { submissions } = matching;
  if (found.length === 0) {
    close();
    throw new ClassError(
      `no submissions found in ${folder}; it must contain a folder or archive for each`,
    );
  }
  const matchedEarlier =
    list === null || earlier.length === 0 ? earlier : withClassList(earlier, list).submissions;
  const graded = submissions.map((one) => {
    // A submission replaces the earlier one with its id, and any earlier one of its students that has no successor.
    const replaced = matchedEarlier.filter((old) => {
      const successor = current.get(old.id);
      if (successor !== undefined) return successor.id === one.id;
      return !one.isEarlier && shareStudent(old, one);
    });
    return withCountingAttempts(one, replaced, attempt);
  });
  const remarks = [
    ...layoutRemarks(handedIn),
    ...remark(
      'Times that cannot be read, so the last attempt is unknown; use --attempt best, or export in English',
      unreadableTimes(found),
    ),
    ...remark('Ignored, because it is not a submission', handedIn.ignored),
    ...remark(
      'Kept from the earlier grading; --whole-class drops them',
      submissions
        .filter(({ isEarlier, isUngraded }) => isEarlier && !isUngraded)
        .map(({ id }) => id),
    ),
    ...matchRemarks(matching, list ?? []),
    ...remark(
      'The zip has these names in an unknown encoding, so their letters may be wrong; unpack the zip on the machine that packed it, or rename each to the login of its student',
      submissions
        .filter(({ id, match }) => handedIn.garbled.includes(id) && (list === null || match))
        .map(({ id }) => id),
    ),
  ];
  return { submissions: graded, remarks, close };
}

type ListMatching = ReturnType<typeof withClassList>;

/** The lines about submissions whose students are unknown or doubtful, and about groups. */
function matchRemarks(
  { submissions, partners, conflicts, unknownGroups }: ListMatching,
  list: readonly Person[],
): readonly string[] {
  const undisputed = submissions.filter(({ id }) => !conflicts.some((one) => one.id === id));
  const strangers = undisputed.filter(({ match }) => match === 'none').map(({ id }) => id);
  const guesses = submissions
    .filter(({ match }) => match === 'partial')
    .map(({ id, people }) => `${id} → ${people.map((one) => one.name ?? idFor(one)).join(' + ')}`);
  const hasAbsent = submissions.some(({ attempts }) => attempts.length === 0);
  return [
    ...conflicts.map(describeConflict),
    ...remark('Not on the class list', strangers),
    ...remark(
      "These may be groups, so students without a submission get no grade; use Moodle's grading worksheet as --roster, or remove them",
      unknownGroups,
    ),
    ...remark(`These ${CANVAS_GROUPS}`, hasAbsent ? canvasGroups(submissions) : []),
    ...remark(
      'Several students have the name of these; rename each submission to the login of its student',
      namesakesAmong(submissions, list),
    ),
    ...remark('Matched to the class list by a part of the name; check these', guesses),
    ...remark("Group members who get the points of a partner's submission", partners),
    ...remark(`Groups with more than ${GROUP_MAX} members share no points`, tutorialsIn(list)),
    ...remark('Several submissions from the same student; keep only one', doublesIn(undisputed)),
  ];
}

/** Returns the id and the time of each submission with a time that could not be read. */
function unreadableTimes(all: readonly ClassSubmission[]): readonly string[] {
  return all.flatMap(({ id, attempts }) => {
    const time = attempts.find(({ submitted }) => submitted !== null && !isKnownTime(submitted));
    return time === undefined ? [] : `${id} (${time.submitted})`;
  });
}

function describeConflict({ id, record, people }: MatchConflict): string {
  const fieldsOf = ({ group: _, ...person }: Person): string =>
    printable(Object.values(person).join(' | '));
  return `${printable(id)} (${fieldsOf(record)}) names several students on the class list: ${people.map(fieldsOf).join(' and ')}. It counts for none of them, so they may appear to have handed in nothing. Correct the list or the export.`;
}

/** The lines about the places of the submissions in the export, and about their owners. */
function layoutRemarks({
  guessedPlace,
  nested,
  ownerList,
  repeaters,
  submissions,
}: HandedInClass): readonly string[] {
  // If the owner list has only names and no ids, several uploads may be from different students with one name.
  const repeated = submissions.filter(({ people, attempts }) => {
    const hasOnlyNames = ownerList !== '' && people.flatMap(keysOf).length === 0;
    if (!hasOnlyNames) return false;
    return attempts.length > 1 || repeaters.some(({ name }) => name === people[0]?.name);
  });
  return [
    ...remark('Found the submissions in this folder', [guessedPlace].filter(Boolean)),
    ...remark('Took the owners of the files from this list', [ownerList].filter(Boolean)),
    ...remark(
      'Several uploads count as attempts of one student; if they are from namesakes, rename each file to the login of its student',
      repeated.map(({ id }) => id),
    ),
    ...remark(
      'Counted as one submission, but may hold several students; if so, move them up',
      nested,
    ),
  ];
}

/** Returns the submissions without an id that match nobody, although their name is on the class list. */
function namesakesAmong(
  all: readonly ClassSubmission[],
  list: readonly Person[],
): readonly string[] {
  const index = new PeopleIndex(list);
  const isListed = (name: string): boolean => namesakesOf(name, index.near({ name })).length > 0;
  return all
    .filter(({ match, people }) => match === 'none' && people.flatMap(keysOf).length === 0)
    .filter(({ id, people }) => isListed(people[0]?.name ?? id))
    .map(({ id }) => id);
}

/**
 * Corrects the login that was guessed from the name of a repository, with the help of the class list.
 *
 * The guess removes the start that all names share. For `lab-cs-ada` and `lab-cs-bob`, it gives `ada`, although the
 * login may be `cs-ada`. So the shortest listed login that ends the name, and covers the guess, replaces it.
 */
function withListedLogin(submission: ClassSubmission, list: readonly Person[]): ClassSubmission {
  const id = submission.id.toLowerCase();
  const guess = submission.people[0]?.login?.toLowerCase();
  if (guess === undefined || !id.endsWith(`-${guess}`)) return submission;
  const [login] = list
    .flatMap((person) => person.login?.toLowerCase() ?? [])
    .filter((one) => one.length >= guess.length && id.endsWith(`-${one}`))
    .sort((one, other) => one.length - other.length);
  return login === undefined || login === guess
    ? submission
    : { ...submission, people: [{ login }] };
}

/** True if a student surely has a part in both submissions. */
function shareStudent(one: ClassSubmission, other: ClassSubmission): boolean {
  if (one.match === 'partial' || other.match === 'partial') return false;
  return one.people.some((person) => other.people.some((known) => isSamePerson(person, known)));
}

/**
 * Keeps the attempts to grade: only the last one, or all of them for the choice `best`.
 *
 * The last attempt also gets the field `before`, with the attempts to try if it has no Raft. These are the other
 * attempts of the export, and then those of an earlier grading.
 *
 * @param replaced - The submissions of the same students in an earlier grading.
 */
function withCountingAttempts(
  submission: ClassSubmission,
  replaced: readonly ClassSubmission[],
  choice: ClassSource['attempt'],
): ClassSubmission {
  const last = submission.attempts.at(-1);
  if (last === undefined) return submission;
  const others = submission.attempts.slice(0, -1);
  const before = [...replaced.flatMap(({ attempts }) => attempts), ...others].reverse();
  // A fix that came by email has no file on Canvas, so its feedback returns under the name of the earlier upload.
  const { canvasFile = replaced[0]?.canvasFile } = submission;
  if (choice === 'last') return { ...submission, canvasFile, attempts: [{ ...last, before }] };
  // A new export may lack attempts that were graded before. Those that are older than its first attempt are added.
  // Without times, an attempt that was on time is older than a late one.
  const first = others[0] ?? last;
  const older = replaced
    .flatMap(({ attempts }) => attempts)
    .filter(({ submitted, isLate }) =>
      submitted !== null && first.submitted !== null
        ? submitted < first.submitted
        : isLate === false && first.isLate,
    );
  return { ...submission, canvasFile, attempts: [...older, ...others, { ...last, before }] };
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
  const owners = new Map<string, Set<string>>();
  for (const { id, people } of all) {
    for (const key of people.flatMap(keysOf))
      owners.set(key, (owners.get(key) ?? new Set()).add(id));
  }
  const doubles = [...owners.values()].filter(({ size }) => size > 1);
  return [...new Set(doubles.map((ids) => [...ids].join(' + ')))];
}

/** Returns the fields that identify a person, as `isSamePerson` compares them. */
function keysOf(person: Person): readonly string[] {
  return ID_FIELDS.flatMap((field) =>
    person[field] === undefined ? [] : `${field} ${idKey(person[field])}`,
  );
}
