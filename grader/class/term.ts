/**
 * The links between the folders of a term. A results folder records its course file, the folder of its `term.json`, and the
 * results that it replaces. The paths are relative to that folder, so the term can be moved as a whole.
 */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { isAbsolute, join, relative, resolve, sep } from 'node:path';
import { ClassError } from './class-error.ts';
import { ResultsDirectory } from './directory.ts';
import type { Manifest } from './manifest.ts';

export type LinkedResults = Pick<ResultsDirectory, 'path' | 'manifest'>;

/** Returns the recorded course file, as a path from the working folder. The file may be gone. */
export function courseFileOf({ path, manifest }: LinkedResults): string | undefined {
  return manifest.courseFile === null
    ? undefined
    : relative('.', resolve(path, manifest.courseFile));
}

/**
 * Returns the absolute paths of the results that these replace. A folder that has since been graded anew under the
 * same name is not among them.
 */
export async function replacedBy({ path, manifest }: LinkedResults): Promise<readonly string[]> {
  const folders: string[] = [];
  for (const replaced of manifest.replaces) {
    const folder = resolve(path, replaced.path);
    const directory = await openOrNull(folder);
    if (directory !== null && (await hashOf(directory)) === replaced.hash) folders.push(folder);
  }
  return folders;
}

/** A folder in a term that looks like results. */
export interface ResultsPlace {
  readonly path: string;
  /** False if it lies in a subfolder. */
  readonly isDirect: boolean;
}

/**
 * Lists the subfolders of a term with results, and those of a subfolder that has only results, such as `results/2A`.
 * Nothing deeper counts, because a student's upload can imitate a results folder.
 */
export function placesIn(term: string): readonly ResultsPlace[] {
  const isResults = (path: string): boolean =>
    ['manifest.json', 'submissions'].every((name) => existsSync(join(path, name)));
  return subfolders(term).flatMap((folder) => {
    const isDirect = isResults(folder);
    const paths = isDirect ? [folder] : subfolders(folder);
    return paths.every(isResults) ? paths.map((path) => ({ path, isDirect })) : [];
  });
}

/** Leaves out hidden folders. A folder that cannot be listed has none. */
function subfolders(parent: string): readonly string[] {
  try {
    return readdirSync(parent)
      .filter((name) => !name.startsWith('.'))
      .sort()
      .map((name) => join(parent, name))
      .filter((path) => statSync(path, { throwIfNoEntry: false })?.isDirectory());
  } catch (error) {
    if (error instanceof Error && 'syscall' in error) return [];
    throw error;
  }
}

/** Opens results that the user has not named; `null` if they are missing or damaged. */
export function openOrNull(path: string): Promise<ResultsDirectory | null> {
  return ResultsDirectory.open(path).catch((error: unknown) => {
    if (error instanceof ClassError) return null;
    throw error;
  });
}

/** The files and folders that new results belong to. */
export interface TermLinks {
  readonly course: string | undefined;
  /** The folder that gets the facts of their grading. */
  readonly term?: string | undefined;
  readonly from?: ResultsDirectory | undefined;
}

/** Returns the links of a new results folder. It also replaces everything that `from` has replaced. */
export async function linksOf(
  out: string,
  { course, term, from }: TermLinks,
): Promise<Pick<Manifest, 'courseFile' | 'term' | 'replaces'>> {
  const replaced =
    from === undefined ? [] : [...from.manifest.replaces, { path: '.', hash: await hashOf(from) }];
  return {
    courseFile: course === undefined ? null : pathFrom(out, course),
    term: term === undefined ? null : pathFrom(out, term),
    replaces: replaced.flatMap(({ path, hash }) => {
      const link = pathFrom(out, resolve(from?.path ?? '', path));
      // The new folder can have the name of one that was deleted.
      return link === null || link === '' ? [] : { path: link, hash };
    }),
  };
}

/** A path with `/` on every system; `null` if it leads to another drive of Windows, and so is not relative. */
function pathFrom(folder: string, target: string): string | null {
  const path = relative(folder, target);
  return isAbsolute(path) ? null : path.replaceAll(sep, '/');
}

/** A hash of the settings and the records of a grading, which tells it from another one in the same place. */
async function hashOf(directory: ResultsDirectory): Promise<string> {
  const hash = createHash('sha256');
  for (const content of await directory.storedRecords()) hash.update(content);
  return hash.digest('hex');
}

/** The first digits of a hash tell apart the results of one term. */
const HASH_LENGTH = 12;

/** Returns the hash by which `term.json` names some results. */
export async function termHashOf(directory: ResultsDirectory): Promise<string> {
  return (await hashOf(directory)).slice(0, HASH_LENGTH);
}

/** Returns that hash, and then those of the results that these replace, the newest first. */
export async function termHashesOf(directory: ResultsDirectory): Promise<readonly string[]> {
  const replaced = directory.manifest.replaces.map(({ hash }) => hash.slice(0, HASH_LENGTH));
  return [await termHashOf(directory), ...replaced.reverse()];
}
