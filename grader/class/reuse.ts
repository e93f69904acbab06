/** Copies the grades of an earlier grading that still hold into the results of a regrade. */
import { posix } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import {
  type ClassOpening,
  hasNoCommits,
  listedWithoutTimes,
  unchangedCommits,
} from './commits/grade-repository.ts';
import { attemptFolder, type ResultsDirectory, recordText } from './directory.ts';
import { ownersOf } from './grade-one.ts';
import { hashOf } from './intake/open-submission.ts';
import { type ClassSubmission, isRepository } from './intake/submissions.ts';
import type { Only } from './manifest.ts';
import type { RecordFields } from './record.ts';
import { codeHashOf, uploadFactsOf } from './uploads/upload-history.ts';

export interface EarlierGrading {
  readonly from: ResultsDirectory;
  readonly only: Only;
  /** Drops the earlier submissions that the new export lacks. By default, they keep their grades. */
  readonly isWholeClass?: boolean;
  /** Refuses an export that seems to be from another assignment than the earlier grading. */
  readonly isSameAssignment?: boolean;
  /** Tests everybody again, because the scenarios, the seeds or the kit have changed. Repairs and times stay. */
  readonly isRetested?: boolean;
}

/** Copies the grades that can be reused. Returns the other submissions. */
export async function reuseGrades(
  earlier: EarlierGrading,
  directory: ResultsDirectory,
  submissions: readonly ClassSubmission[],
  opening: ClassOpening,
): Promise<readonly ClassSubmission[]> {
  const { from } = earlier;
  const known = new Set(await from.ids());
  const waiting: ClassSubmission[] = [];
  for (const submission of submissions) {
    const { id } = submission;
    const records = known.has(id) ? await reusedRecords(earlier, submission, opening) : null;
    if (records === null) waiting.push(submission);
    else await directory.store(id, new Map([...(await from.filesOf(id)), ...records]));
  }
  return waiting;
}

/** True if a regrade would only copy the earlier results. The names of the class lists do not count. */
export async function isUnchanged(
  earlier: EarlierGrading,
  submissions: readonly ClassSubmission[],
  opening: ClassOpening,
): Promise<boolean> {
  const { from } = earlier;
  const ids = submissions.map(({ id }) => id).sort();
  if (!isDeepStrictEqual(ids, await from.ids())) return false;
  for (const one of submissions.filter((submission) => !isRepository(submission))) {
    if (!(await areStored(from, one.id, await newRecords(from, one)))) return false;
  }
  // This comes last, because it opens each submission.
  for (const one of submissions) {
    const records = await reusedRecords(earlier, one, opening);
    if (records === null || !(await areStored(from, one.id, records))) return false;
  }
  return true;
}

/** True if a submission has the code of its stored grades. */
export async function hasStoredCode(
  directory: ResultsDirectory,
  submission: ClassSubmission,
  opening: ClassOpening,
): Promise<boolean> {
  const { hash, commit } = await directory.readRecord(submission.id);
  if (commit === undefined) return hash === (await hashOf(submission, opening.opener));
  return (await unchangedCommits(submission, directory, opening)) !== null;
}

/** The text of each attempt's `submission.json`, by its path in the submission's folder. */
type RecordTexts = ReadonlyMap<string, string>;

async function areStored(from: ResultsDirectory, id: string, texts: RecordTexts): Promise<boolean> {
  for (const [path, text] of texts) {
    const stored = recordText(id, await from.readRecord(posix.join(id, posix.dirname(path))));
    if (!isDeepStrictEqual(factsIn(text), factsIn(stored))) return false;
  }
  return true;
}

function factsIn(record: string): unknown {
  const isSource = (key: string): boolean => key === 'source' || key === 'unseenSource';
  return JSON.parse(record, (key, value: unknown) => (isSource(key) ? undefined : value));
}

/**
 * Returns the new records of a submission whose earlier grade still holds, and `null` for any other. With `--only
 * failed`, it must also have all points.
 */
async function reusedRecords(
  { from, only }: EarlierGrading,
  submission: ClassSubmission,
  opening: ClassOpening,
): Promise<RecordTexts | null> {
  const { id, isEarlier = false } = submission;
  const stored = await from.withAttempts(await from.read(id));
  const attempts = [stored, ...(stored.otherAttempts ?? [])];
  const isFull = attempts.every(({ results }) => results.earned === results.points);
  // Without new files and without stored code, there is nothing to grade again.
  if (only === 'failed' && !isFull && !(isEarlier && !from.hasCode(id))) return null;
  if (isEarlier) return newRecords(from, submission);
  if (submission.clone !== undefined && stored.commit !== undefined) {
    const commits = await unchangedCommits(submission, from, opening);
    return commits === null ? null : newRecords(from, submission, commits);
  }
  // Only a repository without commits is graded like any folder.
  if (submission.clone !== undefined && !(await hasNoCommits(submission, opening))) return null;
  // A submission from the new export must have the same code as the graded one.
  if (stored.hasLostAttempts || stored.coversAllFiles || stored.history) return null;
  const isSame = (await hashOf(submission, opening.opener)) === stored.hash;
  return isSame ? newRecords(from, submission) : null;
}

/**
 * Returns the records of a reused grade. The class list and the export may say more now.
 *
 * @param commits - For a clone, the new fields of each attempt.
 */
async function newRecords(
  from: ResultsDirectory,
  submission: ClassSubmission,
  commits: readonly RecordFields[] = [],
): Promise<RecordTexts> {
  const { id, attempts, isEarlier } = submission;
  const main = await from.readRecord(id);
  const texts = new Map<string, string>();
  for (let number = 1; number <= (main.attempts ?? 1); number += 1) {
    const folder = number === (main.attempt ?? 1) ? '' : attemptFolder(number);
    const stored = folder === '' ? main : await from.readRecord(`${id}/${folder}`);
    const at = isEarlier
      ? attempts.findIndex(({ record }) => record?.attempt === stored.attempt)
      : number - 1;
    // A submission that the export lacks has no attempt for an upload without code.
    if (at === -1) continue;
    const upload = {
      at,
      hash: codeHashOf(stored),
      from: stored.hasSkippedUpload ? null : (attempts[at] ?? null),
    };
    const facts =
      stored.commit === undefined
        ? uploadFactsOf({ ...submission, records: [stored] }, upload)
        : (commits[number - 1] ?? { listed: listedWithoutTimes(submission) });
    const owners = folder === '' && ownersOf(submission);
    texts.set(
      posix.join(folder, 'submission.json'),
      recordText(id, { ...stored, previous: undefined, ...facts, ...owners }),
    );
  }
  return texts;
}
