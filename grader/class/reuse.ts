/** Copies the grades of an earlier grading that still hold into the results of a regrade. */
import { posix } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { attemptFolder, type ResultsDirectory, recordText } from './directory.ts';
import { ownersOf } from './grade-one.ts';
import { hashOf, type OpeningOptions } from './intake/open-submission.ts';
import type { ClassSubmission } from './intake/submissions.ts';
import type { Only } from './manifest.ts';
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
  opener: OpeningOptions,
): Promise<readonly ClassSubmission[]> {
  const { from } = earlier;
  const known = new Set(await from.ids());
  const waiting: ClassSubmission[] = [];
  for (const submission of submissions) {
    const { id } = submission;
    const isReusable = known.has(id) && (await canReuse(earlier, submission, opener));
    if (!isReusable) {
      waiting.push(submission);
      continue;
    }
    await directory.store(
      id,
      new Map([...(await from.filesOf(id)), ...(await newRecords(from, submission))]),
    );
  }
  return waiting;
}

/** True if a regrade would only copy the earlier results. The names of the class lists do not count. */
export async function isUnchanged(
  earlier: EarlierGrading,
  submissions: readonly ClassSubmission[],
  opener: OpeningOptions,
): Promise<boolean> {
  const { from } = earlier;
  const ids = submissions.map(({ id }) => id).sort();
  if (!isDeepStrictEqual(ids, await from.ids())) return false;
  for (const submission of submissions) {
    for (const [path, text] of await newRecords(from, submission)) {
      const folder = posix.join(submission.id, posix.dirname(path));
      const stored = recordText(submission.id, await from.readRecord(folder));
      if (!isDeepStrictEqual(factsIn(text), factsIn(stored))) return false;
    }
  }
  // This comes last, because it opens each submission.
  for (const one of submissions) if (!(await canReuse(earlier, one, opener))) return false;
  return true;
}

function factsIn(record: string): unknown {
  const isSource = (key: string): boolean => key === 'source' || key === 'unseenSource';
  return JSON.parse(record, (key, value: unknown) => (isSource(key) ? undefined : value));
}

/** True if the earlier grade of a submission still holds. With `--only failed`, it must also have all points. */
async function canReuse(
  { from, only }: EarlierGrading,
  submission: ClassSubmission,
  opener: OpeningOptions,
): Promise<boolean> {
  const { id, isEarlier = false } = submission;
  const stored = await from.withAttempts(await from.read(id));
  // A submission from the new export must have the same code as the graded one.
  if (!isEarlier) {
    if (stored.hasLostAttempts || stored.coversAllFiles) return false;
    if ((await hashOf(submission, opener)) !== stored.hash) return false;
  }
  if (only === 'latest') return true;
  const attempts = [stored, ...(stored.otherAttempts ?? [])];
  if (attempts.every(({ results }) => results.earned === results.points)) return true;
  // Without new files and without stored code, there is nothing to grade again.
  return isEarlier && !from.hasCode(id);
}

/** Returns the `submission.json` of each attempt by its path. The class list and the export may say more now. */
async function newRecords(
  from: ResultsDirectory,
  submission: ClassSubmission,
): Promise<ReadonlyMap<string, string>> {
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
    const facts = uploadFactsOf({ ...submission, records: [stored] }, upload);
    const owners = folder === '' && ownersOf(submission);
    texts.set(
      posix.join(folder, 'submission.json'),
      recordText(id, { ...stored, previous: undefined, ...facts, ...owners }),
    );
  }
  return texts;
}
