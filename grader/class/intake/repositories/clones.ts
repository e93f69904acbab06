/** Recognizes the repositories in a class, and reads the logins in their names. */
import {
  type Dirent,
  existsSync,
  lstatSync,
  readdirSync,
  readFileSync,
  realpathSync,
} from 'node:fs';
import { join } from 'node:path';
import { isIgnored } from '../../../sandbox/compile/import-rules.ts';
import { isSystemFile } from '../../../sandbox/files/system-files.ts';
import type { Person } from '../../formats/person.ts';
import type { Part } from '../attempts.ts';
import type { ClassEntry } from '../class-entries.ts';

export interface Clone {
  /** The real path of the folder that has `.git`. */
  readonly path: string;
  /** The tags of the commits that Classroom 50 has recorded as submissions. */
  readonly tags: readonly string[];
}

/** The maximum size of a clone's `config` that is read, in bytes. Git writes a few lines. */
const CONFIG_MAX = 100_000;

/** Returns the folder of an upload that is a repository on the disk; `null` for any other. */
export function clonePathOf([part, other]: readonly Part[]): string | null {
  const path = other === undefined ? part?.entry.path : undefined;
  if (path === undefined || !existsSync(join(path, '.git'))) return null;
  // A link or a file in the place of `.git` can lead to the history of another student.
  return lstatSync(join(path, '.git')).isDirectory() ? realpathSync(path) : null;
}

/** True for the clone of a repository to which nobody has pushed: it has no file, and no commit on any branch. */
export function isEmptyClone({ path, tags }: Clone): boolean {
  // Classroom 50 has recorded a submission, so the clone has lost it.
  if (tags.length > 0) return false;
  const objects = join(path, '.git', 'objects');
  const isEmptyFolder = (entry: Dirent): boolean =>
    entry.isDirectory() && readdirSync(join(objects, entry.name)).length === 0;
  try {
    const hasFiles = readdirSync(path).some((name) => name !== '.git' && !isSystemFile(name));
    const hasObjects = !readdirSync(objects, { withFileTypes: true }).every(isEmptyFolder);
    return !hasFiles && !hasObjects && hasAllBranches(path);
  } catch {
    // The grading reports a clone that is damaged or denied.
    return false;
  }
}

/** False for a clone with `--depth` or `--single-branch`, which is empty if only another branch than the default one exists. */
function hasAllBranches(path: string): boolean {
  const file = join(path, '.git', 'config');
  const stats = lstatSync(file);
  if (!stats.isFile() || stats.size > CONFIG_MAX) return false;
  const config = readFileSync(file, 'utf8');
  return !config.includes('[remote ') || config.includes('refs/heads/*:');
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
  earlier: readonly { readonly id: string; readonly people: readonly Person[] }[],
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
