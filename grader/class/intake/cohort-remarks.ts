/** The lines in which a grading says how it found and matched the submissions. */
import type { Person } from '../formats/person.ts';
import { grouped } from '../lists/match-rows.ts';
import type { Contest } from '../record.ts';
import { idFor, type ListMatching, type MatchConflict } from './list-match.ts';
import { GROUP_MAX, tutorialsIn } from './partners.ts';
import { ID_FIELDS, idKey, namesakesOf } from './people.ts';
import { PeopleIndex } from './people-index.ts';
import type { ClassSubmission, HandedInClass } from './submissions.ts';
import { shownName } from './unreadable.ts';

/** The lines about the places of the submissions in the export, and about their owners. */
export function layoutRemarks(handedIn: HandedInClass): readonly string[] {
  const { guessedPlace, nested, ownerList, repeaters, submissions, ignored } = handedIn;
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
    ...remark(
      'Only the last state of these repositories counts, because they are in an archive, or their .git is no folder; unpack or clone them',
      handedIn.withoutHistory,
    ),
    ...remark('Ignored, because it is not a submission', ignored),
  ];
}

/** The lines about submissions whose students are unknown or doubtful, and about groups. */
export function matchRemarks(
  { submissions, partners, conflicts }: ListMatching,
  list: readonly Person[] | null,
  { garbled }: HandedInClass,
): readonly string[] {
  const idsOf = (isWanted: (submission: ClassSubmission) => unknown): readonly string[] =>
    submissions.filter(isWanted).map(({ id }) => id);
  const contestedBy = (kind: Contest['kind']): readonly string[] =>
    submissions.flatMap(({ id, contest }) =>
      contest?.kind === kind ? `${id} (${contest.upload})` : [],
    );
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
      'The zip has these names in an unknown encoding, so their letters may be wrong; unpack the zip on the machine that packed it, or rename each to the login of its student',
      idsOf(({ id, match }) => (list === null || match) && garbled.includes(id)),
    ),
    ...remark(
      "These may be groups with unknown members, so students without a submission get no grade; use Moodle's grading worksheet or Canvas's list of groups as --roster",
      idsOf(({ hasUnknownMembers }) => hasAbsent && hasUnknownMembers),
    ),
    ...remark(
      'Several students have the name of these; rename each submission to the login of its student',
      namesakesAmong(submissions, list ?? []),
    ),
    ...remark(
      'Matched by a part of the name, so these get no grade; rename each to the login of its student, or remove it',
      guesses,
    ),
    ...remark("Group members who get the points of a partner's submission", partners),
    ...remark(
      "These get no grade, because a partner's upload may be theirs; add --columns group=<heading> if each group hands in one upload, or else --columns group=none",
      contestedBy('partner'),
    ),
    ...remark(
      'These get no grade, because an ignored file has their name; pack it as a zip, or remove it',
      contestedBy('ignored'),
    ),
    ...remark(
      `Groups with more than ${GROUP_MAX} members do not share one member's points`,
      tutorialsIn(list ?? []),
    ),
    ...remark('Several submissions from the same student; keep only one', doublesIn(undisputed)),
  ];
}

function describeConflict({ id, record, people }: MatchConflict): string {
  const fieldsOf = ({ group: _, ...person }: Person): string =>
    shownName(Object.values(person).join(' | '));
  return `${shownName(id)} (${fieldsOf(record)}) names several students on the class list: ${people.map(fieldsOf).join(' and ')}. It counts for none of them. Correct the list or the export.`;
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

/** Returns a text such as `bob + bob (1)` for each person with several submissions. */
function doublesIn(all: readonly ClassSubmission[]): readonly string[] {
  const keysIn = ({ people }: ClassSubmission): readonly string[] => people.flatMap(keysOf);
  const doubles = all
    .flatMap(keysIn)
    .map(grouped(all, keysIn))
    .filter(({ length }) => length > 1);
  return [...new Set(doubles.map((same) => same.map(({ id }) => id).join(' + ')))];
}

/** Returns the fields that identify a person, as `isSamePerson` compares them. */
function keysOf(person: Person): readonly string[] {
  return ID_FIELDS.flatMap((field) =>
    person[field] === undefined ? [] : `${field} ${idKey(person[field])}`,
  );
}

const NAMES_SHOWN = 50;

/** One line about the names, or no line if there are none. */
export function remark(text: string, names: readonly string[]): readonly string[] {
  if (names.length === 0) return [];
  const rest = names.length - NAMES_SHOWN;
  const shown = names.slice(0, NAMES_SHOWN).map(shownName).join(', ');
  return [`${text}: ${shown}${rest > 0 ? ` and ${rest} more` : ''}.`];
}
