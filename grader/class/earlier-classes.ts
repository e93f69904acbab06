/**
 * The results of earlier classes. A report checks whether any submission copies their code.
 *
 * A results folder records their paths, so that a later report, regrade or merge checks them too.
 */
import { readFile } from 'node:fs/promises';
import { join, relative, resolve } from 'node:path';
import { ClassError } from './class-error.ts';
import { ResultsDirectory } from './directory.ts';

/** One path per line, relative to the results. */
const FILE = 'earlier-classes.txt';

/**
 * Opens the folders named on the command line, or else the ones recorded in `results`.
 *
 * @param results - The paths of results folders. They need not exist yet.
 */
export async function openEarlierClasses(
  named: readonly string[] | undefined,
  results: readonly string[],
): Promise<readonly ResultsDirectory[]> {
  if (named !== undefined) return Promise.all(named.map((path) => ResultsDirectory.open(path)));
  const remembered = (await Promise.all(results.map(rememberedIn))).flat();
  return Promise.all([...new Set(remembered)].map(openRemembered));
}

export async function rememberEarlierClasses(
  directory: ResultsDirectory,
  classes: readonly ResultsDirectory[],
): Promise<void> {
  if (classes.length === 0) return;
  const lines = classes.map(({ path }) => `${relative(resolve(directory.path), resolve(path))}\n`);
  await directory.writeSummary(FILE, lines.join(''));
}

async function rememberedIn(results: string): Promise<readonly string[]> {
  const text = await readFile(join(results, FILE), 'utf8').catch(() => '');
  const lines = text.split('\n').filter((line) => line !== '');
  return lines.map((line) => relative('', resolve(results, line)));
}

async function openRemembered(path: string): Promise<ResultsDirectory> {
  return ResultsDirectory.open(path).catch((error: unknown) => {
    if (!(error instanceof ClassError)) throw error;
    const advice = `Name its new folder with --earlier, or remove it from ${FILE} in the results`;
    throw new ClassError(
      `these results were compared with the earlier class ${path}, which cannot be read now. ${advice}`,
    );
  });
}
