/**
 * Decides what a grading records about the uploads of a submission, see uploads.ts. It has three sources: the export,
 * the class list, and in a regrade the earlier records.
 *
 * Unchanged code keeps its time, and changed code never takes the time of an earlier upload. A time that stays unknown
 * becomes a doubt in the gradebook.
 */

import { RAFT_FINDERS } from './intake/part-files.ts';
import { isSamePerson } from './intake/people.ts';
import type { Attempt, ClassSubmission } from './intake/submissions.ts';
import type { SubmissionRecord } from './record.ts';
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

export function uploadFactsOf(submission: ClassSubmission, graded: GradedUpload): UploadFacts {
  const { attempts, rows: allRows = [], records = [] } = submission;
  const attempt = attempts[graded.at];
  if (attempt === undefined) {
    const listed = allRows.map((row) => ({
      ...row,
      submitted: null,
      unseen: row.submitted ?? row.unseen,
    }));
    return { submitted: null, isLate: null, listed, earlier: [], later: [] };
  }
  const same = attempt.record ?? records.find((one) => codeHashOf(one) === graded.hash);
  const known = same === undefined ? newUpload(submission, graded) : sameCode(same, graded);
  // A time that cannot be read may be that of this upload, so it changes nothing in the record.
  const rows = allRows.map((row) => {
    const isUnreadable = row.unseen !== null && Number.isNaN(minuteOf(row.unseen));
    return isUnreadable ? { ...row, unseen: rowIn(known, row)?.unseen ?? null } : row;
  });
  if (submission.isEarlier) return withRowsOfKept(known, rows);

  // The uploads after the one that the code is from. A list has the time of the last one.
  const isRepeated =
    attempt !== graded.from || (same !== undefined && isAgain(submission, same, attempt));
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
  const { listed, earlier, previous, later } = record;
  const isDated = recordedTimes(record).length > 0;
  const submitted = record.submitted ?? (isDated ? null : from?.submitted) ?? null;
  // If the export has this code on time, an earlier late mark no longer counts.
  const isLate = from?.isLate === false ? false : (record.isLate ?? from?.isLate ?? null);
  return { submitted, isLate, listed, earlier, ...(previous && { previous }), later };
}

/** True if the export shows that the student has uploaded the code of a record again. */
function isAgain(
  { canvasFile }: ClassSubmission,
  record: SubmissionRecord,
  attempt: Attempt,
): boolean {
  if (attempt.record !== undefined) return false;
  // Canvas gives each upload a new number, which is in the name of its file.
  const hasNewFile =
    record.attempts === undefined && (record.canvasFile ?? canvasFile) !== canvasFile;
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
    if (kept?.submitted) return { ...row, submitted: kept.submitted, source: kept.source, unseen };
    return { ...row, submitted: isNew && !isDated ? time : null, unseen };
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
