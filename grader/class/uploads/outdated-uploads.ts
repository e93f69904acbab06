/**
 * Finds the uploads of a new export that must not replace the graded code: those that the student has replaced since,
 * and the originals of the instructor's repairs. A platform keeps offering such an original in each download.
 */
import { shellWord } from '../../run/report/replay-hint.ts';
import { ClassError } from '../class-error.ts';
import { ResultsDirectory } from '../directory.ts';
import { isListedAs } from '../intake/list-match.ts';
import { hashOf, type OpeningOptions } from '../intake/open-submission.ts';
import type { ClassSubmission } from '../intake/submissions.ts';
import { shownName } from '../intake/unreadable.ts';
import type { SubmissionRecord } from '../record.ts';
import { replacedBy } from '../term.ts';
import { hashesIn } from './upload-history.ts';
import { orderInExport, orderOnList } from './upload-order.ts';
import { type ListedFacts, lastTimeBefore, minuteOf } from './uploads.ts';

/** @throws ClassError if nothing tells whether an upload is older than the graded one. */
export async function findOutdated(
  submissions: readonly ClassSubmission[],
  from: ResultsDirectory,
  opener: OpeningOptions,
): Promise<readonly ClassSubmission[]> {
  const gradedIds = new Set(await from.ids());
  const formerHashes = await hashesInReplaced(from);
  const outdated: ClassSubmission[] = [];
  for (const submission of submissions) {
    const { id, isEarlier, records = [] } = submission;
    // If the groups have changed, the earlier upload of a member is no version of this one.
    const isSuccessor =
      gradedIds.has(id) || records.every((one) => haveSameOwners(one, submission));
    if (isEarlier || !isSuccessor) continue;
    if (await isOutdated(submission, formerHashes.get(id) ?? [], opener)) outdated.push(submission);
  }
  return outdated;
}

/** @param formerHashes - The hashes of the student's code in the results that were replaced. */
async function isOutdated(
  { id, attempts, records = [], rows = [], isRepair, isReverted }: ClassSubmission,
  formerHashes: readonly string[],
  opener: OpeningOptions,
): Promise<boolean> {
  const [attempt, record] = [attempts.at(-1), records.at(-1)];
  if (attempt === undefined || record === undefined || isReverted) return false;
  const inExport = orderInExport(attempt, record);
  if (inExport === 'older' || inExport === 'newer') return inExport === 'older';
  const onList = inExport === 'unknown' ? orderOnList(rows, record) : 'unknown';
  // A student can hand in earlier code again.
  if (onList === 'newer') return false;

  const graded = new Set(records.flatMap(hashesIn));
  const replaced = new Set([...formerHashes, ...(record.superseded ?? [])]).difference(graded);
  if (replaced.size === 0 && onList !== 'older') return false;
  const hash = await hashOf({ attempts: [{ ...attempt, before: [] }] }, opener);
  if (replaced.has(hash)) {
    const isDated = inExport !== 'unknown' || onList !== 'unknown' || isOfReplaced(rows, record);
    if (isDated || isRepair || record.isRepaired) return true;
    const name = shellWord(shownName(id));
    throw new ClassError(
      `${name} has code that other code has replaced before. If this download is old, grade a new one. If the graded code is your repair, add --repaired ${name}. If the student has gone back to this code, add --reverted ${name}`,
    );
  }
  if (graded.has(hash) || onList !== 'older') return false;
  throw new ClassError(
    `${rows[0]?.source} has an earlier upload of ${shownName(id)} than the graded one, so their other code may be older too. Download the submissions and the list again`,
  );
}

/** True if the last upload on a list is one that the graded code has replaced. */
function isOfReplaced(rows: readonly ListedFacts[], record: SubmissionRecord): boolean {
  return rows.some(({ submitted }) => minuteOf(submitted) <= minuteOf(lastTimeBefore(record)));
}

/** Returns the hashes of each submission's code in the results that a folder has replaced, if these still exist. */
async function hashesInReplaced(
  from: ResultsDirectory,
): Promise<ReadonlyMap<string, readonly string[]>> {
  const hashes = new Map<string, readonly string[]>();
  for (const path of await replacedBy(from)) {
    const directory = await ResultsDirectory.open(path);
    for (const id of await directory.ids())
      hashes.set(id, [...(hashes.get(id) ?? []), ...hashesIn(await directory.readRecord(id))]);
  }
  return hashes;
}

function haveSameOwners(record: SubmissionRecord, { people }: ClassSubmission): boolean {
  return (
    record.people.length === people.length &&
    people.every((person) => record.people.some((one) => isListedAs(one, person)))
  );
}
