/** Recognizes the repositories in a class, and finds their owners by their names. */
import { existsSync, lstatSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { isIgnored } from '../../sandbox/compile/import-rules.ts';
import type { Person } from '../formats/person.ts';
import type { Part } from './attempts.ts';
import type { ClassEntry } from './class-entries.ts';
import { idKey, isSamePerson } from './people.ts';
import type { ClassSubmission } from './submissions.ts';

/** Returns the folder of an upload that is a repository on the disk; `null` for any other. */
export function clonePathOf([part, other]: readonly Part[]): string | null {
  const path = other === undefined ? part?.entry.path : undefined;
  if (path === undefined || !existsSync(join(path, '.git'))) return null;
  // A link or a file in the place of `.git` can lead to the history of another student.
  return lstatSync(join(path, '.git')).isDirectory() ? realpathSync(path) : null;
}

/** Returns the folders that have a `.git`, on the disk or in an archive. */
export async function repositoriesIn(
  entries: readonly ClassEntry[],
): Promise<readonly ClassEntry[]> {
  const repositories: ClassEntry[] = [];
  for (const entry of entries) {
    if (!entry.isFolder || isIgnored(entry.name)) continue;
    const inner = await entry.open().catch(() => null);
    if (inner?.entries.some(({ name }) => name === '.git') === true) repositories.push(entry);
  }
  return repositories;
}

/**
 * Returns the GitHub logins by repository name. Classroom 50 and GitHub Classroom name each repository with a common
 * prefix and the login, as in `lab-raft-octocat`.
 *
 * @param earlier - Earlier submissions. Their repositories have the same prefix.
 */
export function loginsOf(
  repositories: readonly ClassEntry[],
  earlier: readonly ClassSubmission[],
): ReadonlyMap<string, string> {
  const names = repositories.map(({ name }) => name);
  const known = earlier.filter(({ id, people }) => id.endsWith(`-${people[0]?.login}`));
  const all = [...names, ...known.map(({ id }) => id)];
  const start = commonStart(all, '-');
  if (start === 0 || all.length < 2) return new Map();
  return new Map(names.map((name) => [name, name.slice(start)]));
}

/** Returns the length of the longest start that all names share, and that ends with the separator. */
export function commonStart([first = '', ...others]: readonly string[], separator: string): number {
  let start = first.lastIndexOf(separator) + 1;
  while (start > 0 && !others.every((name) => name.startsWith(first.slice(0, start)))) {
    start = first.slice(0, start - 1).lastIndexOf(separator) + 1;
  }
  return start;
}

/** Compares the owners of the repositories with the class list. Sets those of the staff apart, by their ids. */
export function withListedOwners(
  submissions: readonly ClassSubmission[],
  students: readonly Person[],
  staff: readonly Person[],
): { readonly found: readonly ClassSubmission[]; readonly ofStaff: readonly string[] } {
  const everybody = [...students, ...staff];
  const found = submissions.flatMap(
    (one) => withoutStaff(withListedLogin(one, everybody), staff, students) ?? [],
  );
  const ids = new Set(found.map(({ id }) => id));
  return { found, ofStaff: submissions.map(({ id }) => id).filter((id) => !ids.has(id)) };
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
  if (guess === undefined || submission.people.length > 1 || !id.endsWith(`-${guess}`))
    return submission;
  const [login] = list
    .flatMap((person) => person.login?.toLowerCase() ?? [])
    .filter((one) => one.length >= guess.length && id.endsWith(`-${one}`))
    .sort((one, other) => one.length - other.length);
  return login === undefined || login === guess
    ? submission
    : { ...submission, people: [{ login }] };
}

/**
 * Removes the staff from the owners of a repository. Returns `null` if nobody else owns it. A tutor often accepts an
 * assignment to try it.
 *
 * @param students - Somebody who is listed in both roles is a student.
 */
function withoutStaff(
  submission: ClassSubmission,
  staff: readonly Person[],
  students: readonly Person[],
): ClassSubmission | null {
  const { id, clone, people } = submission;
  if (clone === undefined || staff.length === 0) return submission;
  const isStaff = (person: Person): boolean =>
    staff.some((one) => isSamePerson(one, person)) &&
    !students.some((one) => isSamePerson(one, person));
  // A clone without a prefix has the login as its name.
  if (people.length === 0) return isStaff({ login: idKey(id) }) ? null : submission;
  const others = people.filter((person) => !isStaff(person));
  return others.length === 0 ? null : { ...submission, people: others };
}
