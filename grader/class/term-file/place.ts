/** Finds the `term.json` that belongs to some results. It lies beside the course file, or without one beside the results. */
import { accessSync, constants, existsSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { foldersAround } from '../../output/places.ts';
import { TERM_FILE } from '../../output/term-files.ts';
import { ClassError } from '../class-error.ts';
import type { ResultsDirectory } from '../directory.ts';
import { type LinkedResults, termHashOf } from '../term.ts';
import type { TermFacts } from './format.ts';

/** Returns the folder with the `term.json` of some results; `undefined` if there is none. */
export function termOfResults(
  { path, manifest }: LinkedResults,
  courseFile: string | undefined,
): string | undefined {
  const ofCourse = courseFile && dirname(courseFile);
  const recorded = manifest.term && relative('.', resolve(path, manifest.term));
  // Results that were graded with a course follow it into a copy of the term.
  const first = manifest.courseFile === null ? [recorded, ofCourse] : [ofCourse, recorded];
  return [...first, courseFile === undefined ? join(path, '..') : null]
    .flatMap((folder) => (folder == null ? [] : folder || '.'))
    .find((folder) => existsSync(join(folder, TERM_FILE)));
}

/** Returns the folder for the facts of new results; `undefined` if the user cannot write to any. */
export function termFor(out: string, courseFile: string | undefined): string | undefined {
  const ofCourse = courseFile === undefined ? [] : [dirname(courseFile)];
  return [...ofCourse, join(out, '..')].find(isWritable);
}

export function isWritable(folder: string): boolean {
  try {
    accessSync(
      foldersAround(resolve(folder, TERM_FILE)).find(existsSync) ?? folder,
      constants.W_OK,
    );
    return true;
  } catch {
    return false;
  }
}

/** Returns the labs that a term has any facts about. */
export function labsOfTerm({ downloads, lists, columns }: TermFacts): ReadonlySet<string> {
  return new Set([...downloads, ...lists, ...columns].flatMap(({ labs }) => labs));
}

/** Returns the finished gradings whose facts the term lacks. A file from a backup can have only those of earlier results. */
export async function withLostFacts(
  directories: readonly ResultsDirectory[],
  facts: TermFacts,
): Promise<ResultsDirectory[]> {
  const isKnown = (hash: string): boolean =>
    facts.downloads.some(({ results }) => hash.startsWith(results));
  const lost: ResultsDirectory[] = [];
  for (const directory of directories) {
    const { term, labs, replaces } = directory.manifest;
    if (term === null || !existsSync(join(directory.path, 'grades.csv'))) continue;
    const isOutdated =
      replaces.some(({ hash }) => isKnown(hash)) && !isKnown(await termHashOf(directory));
    if (isOutdated || labsOfTerm(facts).isDisjointFrom(new Set(labs.map(({ id }) => id))))
      lost.push(directory);
  }
  return lost;
}

export function lostFacts({ path, manifest }: LinkedResults): ClassError {
  const file = relative('.', resolve(path, manifest.term ?? '..', TERM_FILE));
  return new ClassError(
    `${path} has its extensions, times and imported grades in ${file}, but ${existsSync(file) ? 'that file lacks them' : 'that file is missing'}. Restore it; git ignores it, so a clone of the term has none. If it is lost, run class gradebook once with --forget ${TERM_FILE}, and with a new worksheet or list of times`,
  );
}
