/**
 * Refuses the download or the worksheet of another assignment. Their names do not say which one they are from, but
 * Canvas gives each file its own number, and Moodle numbers the participants of each assignment anew.
 */
import { shellWord } from '../../run/report/replay-hint.ts';
import { ClassError } from '../class-error.ts';
import type { ResultsDirectory } from '../directory.ts';
import type { Person } from '../formats/person.ts';
import type { ClassSource } from '../intake/cohort.ts';
import { moodleGroupOf } from '../intake/moodle-groups.ts';
import { hashOf, type OpeningOptions } from '../intake/open-submission.ts';
import type { ClassSubmission } from '../intake/submissions.ts';
import { shownName } from '../intake/unreadable.ts';
import type { SubmissionRecord } from '../record.ts';
import { codeHashOf } from './upload-history.ts';
import { orderInExport } from './upload-order.ts';

/** The submissions of a new export, with the export's path and its class list. */
export interface NewDownload extends Pick<ClassSource, 'folder' | 'list'> {
  readonly submissions: readonly ClassSubmission[];
}

/** @param other - Results of the term whose labs have another due date. */
export async function refuseGradedElsewhere(
  download: NewDownload,
  other: ResultsDirectory,
  opener: OpeningOptions,
): Promise<void> {
  const records = await recordsOf(other);
  const labs = `lab ${other.manifest.labs.map(({ id }) => id).join(' + ')}`;
  const refuse = (problem: string, advice: string): never => {
    throw new ClassError(
      `${problem} of ${labs} in ${other.path}, which has another due date. ${advice} If ${other.path} is the mistake, move it into a subfolder, such as old/`,
    );
  };
  const uploads = download.submissions.filter((one) => !one.isEarlier && one.attempts.length > 0);
  const participants = new Set(participantsIn(records).map(participantKey));
  const isParticipant = (person: Person): boolean => participants.has(participantKey(person));

  const [known] = [
    ...sameFiles(uploads, records),
    ...uploads.filter(({ people, exported = people }) => exported.some(isParticipant)),
    ...sameTimes(uploads, records),
    ...(await sameGroupCode(uploads, records, opener)),
  ];
  if (known !== undefined) {
    refuse(
      `${shownName(known.id)} in ${download.folder} is an upload`,
      'Download the submissions of this assignment. To count one upload for both, rename it to the login of its student, or to its group.',
    );
  }
  if (download.list?.some(isParticipant)) {
    refuse(
      'the list of --roster is the worksheet',
      'Download the worksheet of this assignment. To take only its students, add --columns moodle=none submitted=none.',
    );
  }
}

/** Refuses a download that is not from the assignment of the results that it would replace. */
export async function refuseUnrelated(
  download: NewDownload,
  from: ResultsDirectory,
): Promise<void> {
  const records = await recordsOf(from);
  const uploads = download.submissions.filter((one) => !one.isEarlier && one.attempts.length > 0);
  const ifMistake = `If ${from.path} is the mistake, move it into a subfolder, such as old/.`;
  const refuse = (problem: string): never => {
    const regrade = `npx raft-lab class regrade ${shellWord(from.path)} ${shellWord(download.folder)} --out <folder>`;
    throw new ClassError(
      `${problem} than ${from.path}, so it seems to be from another assignment. Check the file and --lab. ${ifMistake} If both are from one assignment, run ${regrade}`,
    );
  };
  const participants = participantsIn(records);
  const ofStudents = uploads.filter((one) => moodleGroupOf(one) === undefined);
  const inFolders = ofStudents.flatMap(({ people, exported = people }) => exported);
  if (areRenumbered(inFolders, participants))
    refuse(`${download.folder} has other participant numbers`);
  if (areRenumbered(download.list ?? [], participants))
    refuse('the worksheet of --roster has other participant numbers');
  if (haveAllUploadedAgain(uploads, records)) refuse(`${download.folder} has only other uploads`);
  if (areAllOlder(uploads)) {
    throw new ClassError(
      `${download.folder} has only older uploads than ${from.path}, and the term has seen none of them. ${ifMistake} If this download is old, grade a new one`,
    );
  }
}

type NamedRecord = SubmissionRecord & { readonly id: string };

async function recordsOf(directory: ResultsDirectory): Promise<readonly NamedRecord[]> {
  const records: NamedRecord[] = [];
  for (const id of await directory.ids()) records.push({ ...(await directory.readRecord(id)), id });
  return records;
}

/** Returns the students with their numbers in Moodle. Without a class list, a number can be that of a group. */
function participantsIn(records: readonly SubmissionRecord[]): readonly Person[] {
  if (records.every(({ exported }) => exported === undefined)) return [];
  return records
    .filter(({ match }) => match !== 'none')
    .flatMap(({ people }) => people.filter(({ moodle }) => moodle !== undefined));
}

/** The name is part of the key, because a group can have the number of a participant. */
function participantKey({ moodle, name }: Person): string {
  return `${moodle} ${name}`;
}

/** True if some of the people are among the participants, but none has the same number there. */
function areRenumbered(people: readonly Person[], participants: readonly Person[]): boolean {
  const numbers = new Set(participants.map(({ moodle }) => moodle));
  const names = new Set(participants.map(({ name }) => name));
  const known = people.filter(({ moodle, name }) => moodle !== undefined && names.has(name));
  return known.length > 0 && known.every(({ moodle }) => !numbers.has(moodle));
}

/**
 * True if most students on Canvas have a new upload that is on time, and nobody has the graded one. A second upload
 * after the due date would be marked as late.
 */
function haveAllUploadedAgain(
  uploads: readonly ClassSubmission[],
  records: readonly SubmissionRecord[],
): boolean {
  const pairs = uploads.flatMap(({ attempts, records: own = [] }) => {
    const [attempt, record] = [attempts.at(-1), own.at(-1)];
    return attempt && record ? { attempt, order: orderInExport(attempt, record) } : [];
  });
  const punctual = pairs.filter(
    ({ attempt, order }) => order === 'newer' && attempt.isLate === false,
  );
  const graded = records.filter(({ canvasNumbers }) => canvasNumbers !== undefined);
  const areMost = punctual.length > Math.max(1, graded.length / 2);
  return areMost && pairs.every(({ order }) => order !== 'same');
}

/** True if several students have an older upload than their first graded one, and nobody has any other that was graded. */
function areAllOlder(uploads: readonly ClassSubmission[]): boolean {
  const areOlder = uploads.flatMap(({ attempts, records = [] }) => {
    const [attempt, record] = [attempts.at(-1), records.at(-1)];
    if (attempt === undefined || record === undefined) return [];
    return record.superseded === undefined && orderInExport(attempt, record) === 'older';
  });
  return areOlder.length > 1 && areOlder.every(Boolean);
}

function sameFiles(
  uploads: readonly ClassSubmission[],
  records: readonly SubmissionRecord[],
): readonly ClassSubmission[] {
  const numbers = new Set(records.flatMap(({ canvasNumbers = [] }) => canvasNumbers));
  return uploads.filter(({ attempts }) =>
    attempts.at(-1)?.canvasNumbers?.some((number) => numbers.has(number)),
  );
}

/** Returns the uploads with a time that the records have, if most do. One student can hand in two labs in a minute. */
function sameTimes(
  uploads: readonly ClassSubmission[],
  records: readonly NamedRecord[],
): readonly ClassSubmission[] {
  const times = new Map(records.map(({ id, submitted }) => [id, submitted]));
  const same = uploads.filter(({ id, attempts }) => {
    const { submitted = null } = attempts.at(-1) ?? {};
    return submitted !== null && times.get(id) === submitted;
  });
  return same.length > Math.max(1, uploads.length / 2) ? same : [];
}

/**
 * Returns the uploads of Moodle's groups if each has the code of its record. Their folders have the same names in each
 * assignment, so only the code tells. One group can be ahead, and hand in its code again.
 */
async function sameGroupCode(
  uploads: readonly ClassSubmission[],
  records: readonly NamedRecord[],
  opener: OpeningOptions,
): Promise<readonly ClassSubmission[]> {
  const hashes = new Map(records.map((record) => [record.id, codeHashOf(record)]));
  const groups = uploads.filter((one) => moodleGroupOf(one) !== undefined && hashes.has(one.id));
  if (new Set(groups.map(({ id }) => hashes.get(id))).size < 2) return [];
  for (const { id, attempts } of groups) {
    const hash = await hashOf({ attempts: attempts.slice(-1) }, opener);
    if (codeHashOf({ hash }) !== hashes.get(id)) return [];
  }
  return groups;
}
