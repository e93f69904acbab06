/**
 * Decides whether a student who handed in nothing gets the points of a partner.
 *
 * A class list can have the groups of another assignment. So a group shares an upload only if something shows that it
 * handed in together. Otherwise its other members get neither the points nor a 0, but a doubt in the gradebook.
 */
import type { Person } from '../formats/person.ts';
import { grouped } from '../lists/match-rows.ts';
import { wordsOf } from './people.ts';
import type { ClassSubmission } from './submissions.ts';

/** The maximum size of a group that shares one member's upload. Platforms also call tutorial sections "groups". */
export const GROUP_MAX = 5;

/** Returns the groups that are so large that they are taken for tutorial sections. */
export function tutorialsIn(list: readonly Person[]): readonly string[] {
  const membersOf = grouped(list, ({ group = '' }) => [group]);
  const groups = new Set(list.flatMap(({ group }) => group ?? []));
  return [...groups].filter((group) => membersOf(group).length > GROUP_MAX);
}

export interface Partnership {
  /** An upload of the student's group. */
  readonly upload: ClassSubmission;
  /** False if the upload may be that of one student alone. */
  readonly isShared: boolean;
}

/**
 * Returns a function that finds the upload of a missing student's group.
 *
 * @param hasTeams - True if the instructor has said that the groups hand in together.
 */
export function partnershipsIn(
  uploads: readonly ClassSubmission[],
  list: readonly Person[],
  hasTeams: boolean,
): (missing: Person) => Partnership | undefined {
  const tutorials = new Set(tutorialsIn(list));
  const uploadsOf = grouped(uploads, ({ people }) => people.flatMap(({ group }) => group ?? []));
  const teams = [...new Set(list.flatMap(({ group }) => group ?? []))].filter(
    (group) => !tutorials.has(group),
  );
  const counts = teams.map((group) => uploadsOf(group).length);
  const looksIndividual =
    counts.filter((count) => count > 1).length > counts.filter((count) => count === 1).length;
  // A platform takes the uploads of groups or of students, but never both.
  const isForGroups = hasTeams || uploads.some(hasNameOfGroup);
  return ({ group = '' }) => {
    const [upload, other] = uploadsOf(group);
    if (upload === undefined || (tutorials.has(group) && !hasNameOfGroup(upload))) return undefined;
    const isTogether = isForGroups || !(looksIndividual || isNamedByPlatform(upload));
    return { upload, isShared: other === undefined && isTogether };
  };
}

/** True for Canvas's `teamred_4101_9001_raft.zip`, and for Moodle's `Team Red_1` or `Team Red-Ada Lovelace_101`. */
function hasNameOfGroup({
  people: [member = {}],
  exported: [record = {}] = [],
}: ClassSubmission): boolean {
  const [name, group] = [record.name ?? '', member.group ?? ''].map((text) =>
    wordsOf(text).join(''),
  );
  return Boolean(group && name?.startsWith(group)) && !hasSameLetters(record, member);
}

/** False for a name that was typed by hand, and for a repository such as `lab-raft-ada`, which a group can share. */
function isNamedByPlatform({ id, exported: [record] = [] }: ClassSubmission): boolean {
  return record !== undefined && !id.toLowerCase().endsWith(`-${record.login?.toLowerCase()}`);
}

/**
 * True if a download from Canvas seems to be from a group that the class list lacks. Canvas names it after the group,
 * with the id of one member. So the sign is a student's id beside another name.
 */
export function isOfUnknownGroup({
  people: [author = {}, partner],
  exported: [download = {}] = [],
}: Pick<ClassSubmission, 'people' | 'exported'>): boolean {
  if (partner !== undefined || download.canvas === undefined || author.group !== undefined)
    return false;
  return (
    download.name !== undefined && author.name !== undefined && !hasSameLetters(download, author)
  );
}

/** Compares two names, whose parts can stand in any order. */
function hasSameLetters(one: Person, other: Person): boolean {
  const letters = ({ name = '' }: Person): string => [...wordsOf(name).join('')].sort().join('');
  return letters(one) === letters(other);
}
