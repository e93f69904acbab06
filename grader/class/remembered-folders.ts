/** Folders that a results folder records, so that later commands need not name them again. */
import { readFile } from 'node:fs/promises';
import { join, relative, resolve, sep } from 'node:path';
import { languageIn } from '../grade/code.ts';
import { ClassError } from './class-error.ts';
import type { ResultsDirectory } from './directory.ts';

/** The folders of `--base`. */
export const BASE_FILE = 'base.txt';

/** Writes one path per line, relative to the results. Without paths, it writes no file. */
export async function rememberFolders(
  directory: ResultsDirectory,
  file: string,
  paths: readonly string[],
): Promise<void> {
  if (paths.length === 0) return;
  const lines = paths.map(
    (path) => `${relative(resolve(directory.home), resolve(path)).replaceAll(sep, '/')}\n`,
  );
  await directory.writeSummary(file, lines.join(''));
}

/**
 * Reads the recorded paths, and returns them relative to the working directory.
 *
 * @param results - The paths of results folders. They need not exist yet.
 */
export async function rememberedFolders(
  results: readonly string[],
  file: string,
): Promise<readonly string[]> {
  const paths = new Set<string>();
  for (const folder of results) {
    const text = await readFile(join(folder, file), 'utf8').catch(() => '');
    for (const line of text.split(/\r?\n/).filter(Boolean)) {
      paths.add(relative('.', resolve(folder, line)) || '.');
    }
  }
  return [...paths];
}

/**
 * Returns the released solutions with which these results were graded.
 *
 * @throws ClassError if one of them is gone.
 */
export async function rememberedBase(results: readonly string[]): Promise<readonly string[]> {
  const folders = await rememberedFolders(results, BASE_FILE);
  const gone = folders.find((folder) => languageIn(folder) === undefined);
  if (gone === undefined) return folders;
  throw new ClassError(
    `these results were graded with the solution ${gone}, which has no Raft now. Name its new folder with --base, or remove it from ${BASE_FILE} in the results`,
  );
}
