/**
 * Opens the facts of a term for a command on stored results.
 *
 * Results without a common course file can lie in several folders, each with a `term.json`. They then count as one term,
 * and each file keeps the facts about its own labs.
 */
import { realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ResultsDirectory } from '../../class/directory.ts';
import { NO_FACTS, type TermFacts } from '../../class/term-file/format.ts';
import {
  labsOfTerm,
  lostFacts,
  termOfResults,
  withLostFacts,
} from '../../class/term-file/place.ts';
import { type OwnedTerm, ownTerm, readTermFacts } from '../../class/term-file/store.ts';
import { TERM_FILE } from '../../output/term-files.ts';
import { UsageError } from '../command-line.ts';

/** Returns the folders with the facts of some results. The first one also gets the facts about new labs. */
export function termFolders(
  directories: readonly ResultsDirectory[],
  courseFile: string | undefined,
): readonly string[] {
  const found = directories.flatMap((one) => termOfResults(one, courseFile) ?? []);
  const usual =
    courseFile === undefined ? join(directories[0]?.path ?? '.', '..') : dirname(courseFile);
  const byPlace = new Map(
    (found.length > 0 ? found : [usual]).map((one) => [realpathSync(one), one]),
  );
  // Commands lock the folders in one order, so that none waits for another forever.
  return [...byPlace.keys()].sort().flatMap((place) => byPlace.get(place) ?? []);
}

export async function readTerms(folders: readonly string[]): Promise<TermFacts> {
  return joinFacts(await Promise.all(folders.map(readTermFacts)));
}

/** @throws UsageError if two of the folders have facts about one lab. */
export async function ownTerms(folders: readonly string[]): Promise<OwnedTerm> {
  using stack = new DisposableStack();
  const terms: OwnedTerm[] = [];
  for (const folder of folders) terms.push(stack.use(await ownTerm(folder)));
  const homes = new Map<string, number>();
  for (const [at, { facts }] of terms.entries()) {
    for (const lab of labsOfTerm(facts)) {
      const files = [homes.get(lab) ?? at, at].map((one) => join(folders[one] ?? '', TERM_FILE));
      if (homes.has(lab)) {
        throw new UsageError(
          `Both ${files.join(' and ')} have facts about lab ${lab}. Run the command for the results of each folder by themselves.`,
        );
      }
      homes.set(lab, at);
    }
  }
  const owned = stack.move();
  return {
    facts: joinFacts(terms.map(({ facts }) => facts)),
    save({ downloads, lists, columns, ...rest }) {
      for (const [at, term] of terms.entries()) {
        const isOwn = ({ labs: [lab = ''] }: { readonly labs: readonly string[] }): boolean =>
          (homes.get(lab) ?? 0) === at;
        const own = { downloads: downloads.filter(isOwn), lists: lists.filter(isOwn) };
        term.save({
          version: rest.version,
          ...own,
          columns: columns.filter(isOwn),
          outputs: rest.outputs,
        });
      }
    },
    [Symbol.dispose]: () => owned.dispose(),
  };
}

function joinFacts(all: readonly TermFacts[]): TermFacts {
  return {
    ...NO_FACTS,
    downloads: all.flatMap(({ downloads }) => downloads),
    lists: all.flatMap(({ lists }) => lists),
    columns: all.flatMap(({ columns }) => columns),
    outputs: all.flatMap(({ outputs }) => outputs),
  };
}

/**
 * Refuses to grade beside results whose facts are lost. The grading would begin a new `term.json`, and so hide the loss.
 *
 * @throws ClassError
 */
export async function requireFacts(
  directories: readonly ResultsDirectory[],
  courseFile: string | undefined,
): Promise<void> {
  if (directories.length === 0) return;
  const facts = await readTerms(termFolders(directories, courseFile));
  const [lost] = await withLostFacts(directories, facts);
  if (lost !== undefined) throw lostFacts(lost);
}
