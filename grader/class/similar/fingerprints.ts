/**
 * Fingerprints of submissions, which reveal copying even if names, comments and layout were changed.
 *
 * In this file, a "run" is a short sequence of consecutive syntax nodes, or of tokens in Go. It has nothing to do
 * with a run of a scenario. Each position in the code begins a run, and each run has a hash. As a fingerprint, only the
 * smallest of every ten consecutive hashes is kept ("winnowing": Schleimer, Wilkerson, Aiken, 2003). This leaves few
 * enough to store, and two submissions that share 35 nodes in a row always share a fingerprint.
 */

import { MAIN_CODE, type MainFile } from '../../run/lab-kinds.ts';
import { SubmissionError } from '../../run/submission-error.ts';
import { type BundleOptions, bundle, scriptOf } from '../../sandbox/compile/bundle.ts';
import { type SyntaxRun, syntaxRuns } from '../../sandbox/files/code-fingerprint.ts';
import { isGo, isTest } from '../intake/code-files.ts';
import { tolerantRuns } from './broken-code.ts';
import { goRuns } from './go-runs.ts';
import type { CodeFingerprint } from './syntax-file.ts';
import { type CodeText, textsIn } from './texts.ts';

/** The number of consecutive hashes of which the smallest is kept. */
const WINDOW = 10;
/**
 * The length of a fingerprint, in hexadecimal digits. With eight, two submissions rarely share a fingerprint by chance.
 */
const DIGITS = 8;
/** Once a fingerprint has this many lines, further occurrences of its code are not recorded. */
const LINES_MAX = 500;

/** Returns all runs of syntax nodes in the skeleton. Every submission has them, so they are no sign of copying. */
export async function skeletonRuns(folder: string): Promise<ReadonlySet<string>> {
  return new Set((await runsIn(folder, await withoutTests(folder))).flat().map(({ hash }) => hash));
}

/** Returns a submission's fingerprints, sorted by hash. Ignores code from the skeleton. */
export async function fingerprintsOf(
  folder: string,
  skeleton: ReadonlySet<string>,
  options: BundleOptions = {},
): Promise<readonly CodeFingerprint[]> {
  return winnow(await runsIn(folder, await textsIn(folder), options), skeleton);
}

/**
 * Returns the fingerprints of one of the kit's Rafts in every form that students might obtain: source files, and
 * minified bundles with and without the loop guard, because lab 2T hands out a model solution in that form.
 */
export async function fingerprintsOfKnown(
  folder: string,
  skeleton: ReadonlySet<string>,
): Promise<readonly string[]> {
  const files = await withoutTests(folder);
  const bundles: CodeText[] = [];
  for (const main of mainsAmong(files)) {
    const { script } = await scriptOf(folder, { main, minify: true });
    const { code } = await bundle(folder, { main, minify: true });
    bundles.push(
      ...[script, `export default ${code}`].map((text) => ({ path: main, text, linesBefore: 0 })),
    );
  }
  return winnow(await runsOf([...files, ...bundles]), skeleton).map(({ hash }) => hash);
}

/** The code of one of the kit's Rafts. A submission needs no such filter: it holds only the files that it imports. */
async function withoutTests(folder: string): Promise<readonly CodeText[]> {
  return (await textsIn(folder)).filter(({ path }) => !isTest(path));
}

/** Winnows the runs of each file: drops those of the skeleton, and keeps the smallest hash of each window. */
function winnow(
  files: readonly (readonly SyntaxRun[])[],
  skeleton: ReadonlySet<string>,
): readonly CodeFingerprint[] {
  const chosen = new Map<string, Set<number>>();
  for (const all of files) {
    const runs = all.filter(({ hash }) => !skeleton.has(hash));
    // A file with fewer runs than a window still has one window.
    const lastStart = Math.max(0, runs.length - WINDOW);
    for (let at = 0; at <= lastStart; at += 1) {
      const [least] = runs
        .slice(at, at + WINDOW)
        .sort((one, other) => (one.hash < other.hash ? -1 : 1));
      if (least === undefined) continue;
      const hash = least.hash.slice(0, DIGITS);
      const lines = chosen.get(hash) ?? new Set();
      chosen.set(hash, lines);
      if (lines.size < LINES_MAX) for (const line of least.lines) lines.add(line);
    }
  }
  return [...chosen]
    .map(([hash, lines]) => ({ hash, lines: [...lines].sort((one, other) => one - other) }))
    .sort((one, other) => (one.hash < other.hash ? -1 : 1));
}

/**
 * Returns the runs of each file, and those of each bundle. The bundle counts too, because a student could hide copied
 * code in a file that the bundler can parse and `syntaxRuns` cannot. The runs of a bundle have no line numbers.
 *
 * @returns No runs if a bundle cannot be parsed. The report then names the submission.
 */
async function runsIn(
  folder: string,
  texts: readonly CodeText[],
  options: BundleOptions = {},
): Promise<readonly (readonly SyntaxRun[])[]> {
  const all = [...(await runsOf(texts))];
  for (const main of mainsAmong(texts)) {
    const built = await scriptOf(folder, { ...options, main }).catch((error: unknown) => {
      if (error instanceof SubmissionError) return null;
      throw error;
    });
    if (built === null) continue;
    const runs = await syntaxRuns(built.script).catch(() => null);
    if (runs === null || runs.length === 0) return [];
    all.push(runs.map(({ hash }) => ({ hash, lines: [] })));
  }
  return all;
}

function mainsAmong(texts: readonly CodeText[]): readonly MainFile[] {
  return MAIN_CODE.filter((main) => texts.some(({ path }) => path === main));
}

/** Returns the runs of each text. Code that cannot be parsed has none. */
async function runsOf(texts: readonly CodeText[]): Promise<readonly (readonly SyntaxRun[])[]> {
  const files: (readonly SyntaxRun[])[] = [];
  for (const { path, text, linesBefore } of texts) {
    const runs = isGo(path) ? goRuns(text) : await tolerantRuns(text).catch(() => []);
    files.push(
      runs.map(({ hash, lines }) => ({ hash, lines: lines.map((line) => linesBefore + line) })),
    );
  }
  return files;
}
