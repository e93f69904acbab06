/**
 * Decides what a grading records about the uploads of a submission, see uploads.ts. It has three sources: the export,
 * the class list, and in a regrade the earlier records.
 *
 * Unchanged code keeps its time, and so does an instructor's repair. Other changed code never takes the time of an
 * earlier upload. A time that stays unknown becomes a doubt in the gradebook.
 */

import { RAFT_FINDERS } from '../intake/part-files.ts';
import { isSamePerson } from '../intake/people.ts';
import type { Attempt, ClassSubmission } from '../intake/submissions.ts';
import type { SubmissionRecord } from '../record.ts';
import { orderInExport } from './upload-order.ts';
import {
  type ListedFacts,
  lastTimeBefore,
  minuteOf,
  recordedTimes,
  type UploadFacts,
  type UploadTime,
  uploadAt,
} from './uploads.ts';

/** One graded attempt of a submission. */
export interface GradedUpload {
  /** Its index among the submission's attempts. */
  readonly at: number;
  /** The hash of its code, see `codeHashOf`. */
  readonly hash: string;
  /**
   * The upload that the code is from. It is an earlier one than the attempt if that has no Raft, or repeats the code.
   * `null` if only an earlier record knows it.
   */
  readonly from: Attempt | null;
}

/** Returns the hash of the graded code alone. A record's hash also covers the other attempts, and a skipped upload. */
export function codeHashOf({
  hash,
  attempt = 1,
}: Pick<SubmissionRecord, 'hash' | 'attempt'>): string {
  const hashes = hash.split('-');
  return (hashes[attempt - 1] ?? hashes[0] ?? '').replace(/\+.*/, '');
}

/** Returns the hash of each upload that a record covers. */
export function hashesIn({ hash }: Pick<SubmissionRecord, 'hash'>): readonly string[] {
  return hash.split(/[-+]/);
}

export function uploadFactsOf(submission: ClassSubmission, graded: GradedUpload): UploadFacts {
  return { ...timesOf(submission, graded), ...identityOf(submission, graded) };
}

/** The facts by which a later grading knows an old download. */
function identityOf(
  submission: ClassSubmission,
  { at, hash }: GradedUpload,
): Pick<UploadFacts, 'canvasNumbers' | 'superseded'> {
  const attempt = submission.attempts[at];
  const records = attempt?.record ? [attempt.record] : (submission.records ?? []);
  const last = records.at(-1);
  // A fix that came by email has no number, and a repair can lack a file.
  const isNew = attempt && (!last?.canvasNumbers || orderInExport(attempt, last) === 'newer');
  const canvasNumbers = (isNew ? attempt.canvasNumbers : undefined) ?? last?.canvasNumbers;
  const isUnchanged = records.some((one) => codeHashOf(one) === hash);
  const hashes = records.flatMap((one) => [
    ...(one.superseded ?? []),
    ...(isUnchanged ? [] : hashesIn(one)),
  ]);
  const superseded = [...new Set(hashes)].filter((one) => one !== hash);
  return { ...(canvasNumbers && { canvasNumbers }), ...(superseded.length > 0 && { superseded }) };
}

function timesOf(submission: ClassSubmission, graded: GradedUpload): UploadFacts {
  const { attempts, rows: allRows = [], records = [], isRepair } = submission;
  const attempt = attempts[graded.at];
  if (attempt === undefined) {
    const listed = allRows.map((row) => ({
      ...row,
      submitted: null,
      unseen: row.submitted ?? row.unseen,
    }));
    return { submitted: null, isLate: null, listed, earlier: [], later: [] };
  }
  // A hash that covers all files cannot be compared, so the identity of the upload decides.
  const hasSameCode = (record: SubmissionRecord): boolean =>
    codeHashOf(record) === graded.hash ||
    (record.coversAllFiles === true && !isRepair && orderInExport(attempt, record) === 'same');
  const same = attempt.record ?? records.find(hasSameCode);
  const repair = repairOf(submission, graded, same);
  const known =
    repair ?? (same === undefined ? newUpload(submission, graded) : sameCode(same, graded));
  // A time that cannot be read may be that of this upload, so it changes nothing in the record.
  const rows = allRows.map((row) => {
    const isUnreadable = row.unseen !== null && Number.isNaN(minuteOf(row.unseen));
    return isUnreadable ? { ...row, unseen: rowIn(known, row)?.unseen ?? null } : row;
  });
  if (submission.isEarlier || repair !== undefined) return withRowsOfKept(known, rows);

  // The uploads after the one that the code is from. A list has the time of the last one.
  const isRepeated = attempt !== graded.from || (same !== undefined && isAgain(same, attempt));
  const after = attempts.slice(isRepeated ? graded.at : graded.at + 1);
  const listed = rows.map((row): ListedFacts => {
    const kept = rowIn(known, row);
    const current = same === undefined ? { ...row, unseen: null } : row;
    if (kept?.submitted) return { ...current, submitted: kept.submitted, source: kept.source };
    const isOwn = after.length === 0 && isOfGraded(known, row.submitted, same !== undefined);
    return { ...current, submitted: isOwn ? row.submitted : null };
  });
  const facts = { ...known, listed };
  const listedTimes = rows
    .flatMap(({ submitted }) => submitted ?? [])
    .filter((time) => isLater(facts, time));
  const times = after.map(({ submitted }) => submitted);
  const all = [...known.later, ...times, ...listedTimes];
  // The list has dated the upload whose time was unknown.
  const later = listedTimes.length > 0 ? all.filter((time) => time !== null) : all;
  return { ...facts, later: [...new Set(later)] };
}

/**
 * Returns the facts of the student's upload if the graded code is the instructor's repair of it. It is one if the
 * instructor says so, or if the export has other code under the identity of a graded upload.
 *
 * @param same - The earlier record with this code.
 */
function repairOf(
  { attempts, records = [], isRepair }: ClassSubmission,
  graded: GradedUpload,
  same: SubmissionRecord | undefined,
): UploadFacts | undefined {
  const attempt = attempts[graded.at];
  const isDeclared = isRepair === true && attempt === attempts.at(-1);
  if (same !== undefined) {
    // The instructor can declare a repair that was graded as an upload of unknown time.
    const { previous, ...facts } = sameCode(same, graded);
    if (!isDeclared || previous === undefined || recordedTimes(same).length > 0) return undefined;
    const { submitted, isLate } = previous;
    return { ...facts, submitted, isLate, earlier: facts.earlier.slice(1), isRepaired: true };
  }
  const original = records.findLast(
    (record) => isDeclared || (attempt && orderInExport(attempt, record) === 'same'),
  );
  // The times of such a record are those of an upload before the repaired one.
  if (original === undefined || original.hasSkippedUpload) return undefined;
  return { ...sameCode(original, graded), isRepaired: true };
}

/** The facts about code that no earlier grading has seen. */
function newUpload(
  { attempts, records = [], rows = [] }: ClassSubmission,
  { at, from }: GradedUpload,
): UploadFacts {
  const before = attempts.length > 1 ? [] : (attempts[at]?.before ?? []);
  const earlier = before.slice(from === null ? 0 : before.indexOf(from) + 1).map(timeOf);
  // An instructor settles an upload with two Rafts by removing one. The platform has no new time for that.
  const isRepair = ({ unreadable }: SubmissionRecord): boolean =>
    RAFT_FINDERS.some(({ several }) => several === unreadable) &&
    rows.some(({ submitted }) => submitted !== null);
  const replaced = records.filter((record) => !isRepair(record));
  const times = replaced.flatMap((record) => [...recordedTimes(record), ...record.later]);
  const last = replaced.at(-1);
  const submitted = latestOf(times);
  const after = submitted === null ? latestOf(replaced.map(lastTimeBefore)) : null;
  return {
    submitted: from?.submitted ?? null,
    isLate: from?.isLate ?? null,
    listed: [],
    earlier,
    ...(last && { previous: { submitted, isLate: last.isLate, ...(after && { after }) } }),
    later: [],
  };
}

/** The facts of an earlier record with the same code. The new export fills its gaps. */
function sameCode(record: SubmissionRecord, { from }: GradedUpload): UploadFacts {
  const { listed, earlier, previous, later, isRepaired } = record;
  const isDated = recordedTimes(record).length > 0;
  const submitted = record.submitted ?? (isDated ? null : from?.submitted) ?? null;
  // If the export has this code on time, an earlier late mark no longer counts.
  const isLate = from?.isLate === false ? false : (record.isLate ?? from?.isLate ?? null);
  const optional = { ...(previous && { previous }), ...(isRepaired && { isRepaired }) };
  return { submitted, isLate, listed, earlier, ...optional, later };
}

/** True if the export shows that the student has uploaded the code of a record again. */
function isAgain(record: SubmissionRecord, attempt: Attempt): boolean {
  if (attempt.record !== undefined) return false;
  const hasNewFile = record.attempts === undefined && orderInExport(attempt, record) === 'newer';
  const isNowLate = record.isLate === false && attempt.isLate === true;
  return (
    hasNewFile ||
    isNowLate ||
    minuteOf(attempt.submitted) > minuteOf(latestOf(recordedTimes(record)))
  );
}

/** True if a time in the list that came with the export is that of the graded upload. */
function isOfGraded(facts: UploadFacts, time: string | null, isUnchanged: boolean): boolean {
  if (time === null) return false;
  if (isUnchanged && recordedTimes(facts).length > 0)
    return !isLater(facts, time) && uploadAt(facts, time) === 'graded';
  // The list is as new as the export, unless its time is known to be that of another upload.
  const upload = uploadAt(facts, time);
  return upload === 'graded' || (upload === 'unclear' && facts.later.length === 0);
}

/** True unless a time is known to be that of the graded upload, or of an earlier one. */
function isLater(facts: UploadFacts, time: string): boolean {
  const bound = latestOf([...recordedTimes(facts), lastTimeBefore(facts)]);
  return !(minuteOf(time) <= minuteOf(bound));
}

/** Applies a new list to a submission that the new export lacks. A later time there is an upload that nobody graded. */
function withRowsOfKept(facts: UploadFacts, rows: readonly ListedFacts[]): UploadFacts {
  const isDated = recordedTimes(facts).length > 0;
  const listed = rows.map((row): ListedFacts => {
    const { submitted: time } = row;
    const kept = rowIn(facts, row);
    const isNew = time !== null && uploadAt(facts, time) === 'graded';
    const unseen = isNew && isDated && isLater(facts, time) ? time : row.unseen;
    if (!kept?.submitted) return { ...row, submitted: isNew && !isDated ? time : null, unseen };
    const cited = unseen === null ? {} : { unseenSource: row.unseenSource ?? row.source };
    return { ...row, submitted: kept.submitted, source: kept.source, unseen, ...cited };
  });
  return { ...facts, listed };
}

/** Returns the recorded facts about the student of a row. Another class list can have other fields for them. */
function rowIn({ listed }: UploadFacts, { person }: ListedFacts): ListedFacts | undefined {
  return (
    listed.find((one) => isSamePerson(one.person, person)) ??
    listed.find((one) => one.person.name === person.name)
  );
}

function timeOf({ submitted, isLate, record }: Attempt): UploadTime {
  return { submitted: submitted ?? latestOf(record ? recordedTimes(record) : []), isLate };
}

function latestOf(times: readonly (string | null)[]): string | null {
  const known = times.filter((time) => !Number.isNaN(minuteOf(time)));
  return known.toSorted((one, other) => minuteOf(one) - minuteOf(other)).at(-1) ?? null;
}
