/** The steps of `class gradebook` that read and change the term's facts, apart from the lists and the cells. */
import { basename } from 'node:path';
import type { ResultsDirectory } from '../../class/directory.ts';
import type { Facts } from '../../class/gradebook/facts.ts';
import type { GradedClass } from '../../class/gradebook/grading.ts';
import { termHashesOf } from '../../class/term.ts';
import type { StoredDownload, StoredList, TermFacts } from '../../class/term-file/format.ts';
import { describeStored } from '../../class/term-file/lists.ts';
import { lostFacts, withLostFacts } from '../../class/term-file/place.ts';
import { statedTime, storedDownload } from '../../class/term-file/record-grading.ts';
import { TERM_FILE } from '../../output/term-files.ts';
import { UsageError } from '../command-line.ts';
import type { GradebookOptions } from './gradebook-options.ts';

/** Returns the time of the newest download behind some results, and their hashes. */
export async function historyOf(
  directory: ResultsDirectory,
  facts: TermFacts,
): Promise<Pick<GradedClass, 'downloadedAt' | 'hashes'>> {
  const hashes = await termHashesOf(directory);
  const downloadedAt = statedTime(facts, hashes) ?? (directory.manifest.isFinal && Infinity);
  return { downloadedAt, hashes };
}

const isTermFile = (name: string): boolean => basename(name) === TERM_FILE;

/**
 * Returns the facts, in which `--forget term.json` has begun anew for the results whose facts are lost.
 *
 * @throws ClassError if some are lost, and the command lacks that option.
 */
export async function withoutLoss(
  facts: TermFacts,
  directories: readonly ResultsDirectory[],
  { forget = [] }: GradebookOptions,
): Promise<TermFacts> {
  const lost = await withLostFacts(directories, facts);
  const isForgotten = forget.some(isTermFile);
  if (lost[0] !== undefined && !isForgotten) throw lostFacts(lost[0]);
  if (lost.length === 0 && isForgotten)
    throw new UsageError(
      `--forget ${TERM_FILE} has no effect, because no facts are lost. Leave it out.`,
    );
  const begun: StoredDownload[] = [];
  for (const { path } of lost) begun.push(await storedDownload({ results: path, download: path }));
  return { ...facts, downloads: [...facts.downloads, ...begun] };
}

/**
 * Returns the term's lists without those of `--forget`. With `--lab`, only the lists about these labs are removed.
 *
 * @throws UsageError if the term has no such list.
 */
export function withoutForgotten(
  lists: readonly StoredList[],
  { forget = [], lab }: GradebookOptions,
  facts: Facts,
): readonly StoredList[] {
  const chosen = lists.filter(({ labs }) => lab?.some((id) => labs.includes(id)) ?? true);
  const forgotten = forget
    .filter((name) => !isTermFile(name))
    .flatMap((name) => {
      const named = chosen.filter(({ file }) => file === basename(name));
      if (named.length > 0) return named;
      const files = [...new Set(chosen.map(({ file }) => file))];
      const advice = files.length > 0 ? ` It has ${files.join(', ')}.` : '';
      throw new UsageError(`--forget: the term has kept no list ${name}.${advice}`);
    });
  facts.list('Forgotten', forgotten.map(describeStored));
  return lists.filter((list) => !forgotten.includes(list));
}
