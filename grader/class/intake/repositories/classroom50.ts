/**
 * Reads the `scores.csv` that Classroom 50 puts beside the clones of a download. It has a line for each submission of
 * each student, and one line for a student without any. The members of a group repeat the group's lines.
 *
 * A repository is named `<classroom>-<assignment>-<owner>`. The owner is a student's login, or `group-<n>` for a team.
 * The file's times are the dates of the submitted commits, so they are read from the commits.
 */
import papa from 'papaparse';
import { decodeText } from '../../../base/decode.ts';
import type { Person } from '../../formats/person.ts';
import type { ClassEntry } from '../class-entries.ts';
import { openClass } from '../find-class.ts';
import { defined } from '../people.ts';

export const SCORES_FILE = 'scores.csv';

interface ScoreRow {
  readonly person: Person;
  /** The end of the name of the student's repository, in lower case. */
  readonly owner: string;
  readonly isShared: boolean;
  /** The tag of the submitted commit; empty if Classroom 50 has collected none. */
  readonly tag: string;
}

/** The students of one repository. */
interface RepositoryOwners {
  readonly people: readonly Person[];
  readonly tags: readonly string[];
  /** Set for a repository of a group whose members Classroom 50 has not collected. */
  readonly hasUnknownMembers?: true;
}

/** Returns `null` unless the entries are a download of Classroom 50. */
export async function readScores(
  entries: readonly ClassEntry[],
): Promise<readonly ScoreRow[] | null> {
  const entry = entries.find(({ name, isFolder }) => name === SCORES_FILE && !isFolder);
  const [file] = (await entry?.files()) ?? [];
  if (file === undefined) return null;
  const { data, meta } = papa.parse<Readonly<Record<string, string | undefined>>>(
    decodeText(await file.read()),
    { header: true, skipEmptyLines: 'greedy' },
  );
  if (!['username', 'submission_tag'].every((name) => meta.fields?.includes(name))) return null;
  return data.flatMap((row) => {
    // Classroom 50 puts `'` before a text that looks like a formula.
    const cell = (name: string): string => (row[name] ?? '').trim().replace(/^'(?=[=+@-])/, '');
    const [login, group] = [cell('username'), cell('group')];
    const name = `${cell('first_name')} ${cell('last_name')}`.trim();
    const person = defined({ name: name || undefined, login, email: cell('email') || undefined });
    const owner = (group || login).toLowerCase();
    return login === ''
      ? []
      : { person, owner, isShared: group !== '', tag: cell('submission_tag') };
  });
}

/** Returns the students of a download of Classroom 50; `null` for any other export. */
export async function studentsInDownload(path: string): Promise<readonly Person[] | null> {
  const readsOwners = false;
  const { entries, close } = await openClass(path, readsOwners);
  const rows = await readScores(entries).finally(close);
  return rows === null || rows.length === 0 ? null : studentsIn(rows);
}

/** Returns each student once. */
function studentsIn(rows: readonly ScoreRow[]): readonly Person[] {
  return [...new Map(rows.map(({ person }) => [person.login?.toLowerCase(), person])).values()];
}

/** Returns the owners by the names of the repositories. It is empty if no name fits a row. */
export async function ownersOfRepositories(
  repositories: readonly ClassEntry[],
  rows: readonly ScoreRow[],
): Promise<ReadonlyMap<string, RepositoryOwners>> {
  const byOwner = Map.groupBy(rows, ({ owner }) => owner);
  const names = repositories.map(({ name }) => name.toLowerCase());
  const prefix = commonPrefix(names, (owner) => byOwner.has(owner) || TEAM.test(owner));
  const owners = new Map<string, RepositoryOwners>();
  const hasGroups = rows.some(({ isShared }) => isShared);
  for (const repository of repositories) {
    if (prefix === null || !repository.name.toLowerCase().startsWith(prefix)) continue;
    const owner = repository.name.slice(prefix.length).toLowerCase();
    const own = byOwner.get(owner) ?? [];
    const isCollected = own.some(({ isShared, tag }) => isShared || tag !== '');
    const isTeam = own.length === 0 && TEAM.test(owner);
    const isUnknown = !isCollected && (isTeam || hasGroups || (await isOfGroup(repository)));
    const founder = isTeam ? [] : [{ login: owner }];
    owners.set(repository.name, {
      people: own.length > 0 ? studentsIn(own) : founder,
      tags: [...new Set(own.map(({ tag }) => tag).filter(Boolean))],
      ...(isUnknown && { hasUnknownMembers: true }),
    });
  }
  return owners;
}

const TEAM = /^group-[1-9]\d*$/;

/** Returns the start after which the most names have a known owner. In a tie, the shorter one leaves the whole login. */
function commonPrefix(names: readonly string[], isOwner: (end: string) => boolean): string | null {
  const prefixes = names.flatMap((name) =>
    [...name.matchAll(/-/g)]
      .map(({ index }) => name.slice(0, index + 1))
      .filter((prefix) => isOwner(name.slice(prefix.length))),
  );
  const [[best] = [null]] = [...Map.groupBy(prefixes, (prefix) => prefix)].sort(
    ([one, uses], [other, otherUses]) =>
      otherUses.length - uses.length || one.length - other.length,
  );
  return best;
}

/** Classroom 50 accepts no larger result. */
const RESULT_MAX = 10 * 1024 * 1024;

/** Reads the kind of assignment from the newest result. The download adds that to a clone, even before it is collected. */
async function isOfGroup(repository: ClassEntry): Promise<boolean> {
  const { entries } = await repository.open();
  const entry = entries.find(({ name, isFolder }) => name === 'result.json' && !isFolder);
  const [file] = (await entry?.files()) ?? [];
  // A device has the size 0, and may never end.
  if (file === undefined || file.size === 0 || file.size > RESULT_MAX) return false;
  return /"assignment_type":\s*"(group|team)"/.test(`${await file.read()}`);
}
