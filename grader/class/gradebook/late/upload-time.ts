/**
 * Finds the time of a graded upload, from the grading's record and from the lists of the command.
 *
 * The sources can disagree, or say too little. So the answer is a span: the earliest and the latest time that the upload
 * can have. `late.ts` has a doubt only if the two give different points.
 */
import { DAY_MS } from '../../../grade/course/zones.ts';
import { ClassError } from '../../class-error.ts';
import type { StoredSubmission } from '../../directory.ts';
import { shownName } from '../../intake/unreadable.ts';
import { clockOf, readTime, zoneOf } from '../../times.ts';
import { listedFor, minuteOf, uploadAt } from '../../uploads/uploads.ts';
import { type Doubt, regradeCommand } from '../doubt.ts';
import { fileOf, type StudentWork } from '../students.ts';
import type { ListedUpload } from '../term-lists.ts';
import { type DueDate, readOwnDue } from './due-dates.ts';
import { MINUTE_MS } from './late-policy.ts';

/** A time of an upload, as one source states it. */
interface WrittenTime {
  readonly text: string;
  /** The file and the line. */
  readonly source: string;
}

export interface StatedTime extends WrittenTime {
  /** In milliseconds. */
  readonly time: number;
}

export interface TimeSpan {
  /** In milliseconds. An open end is infinite. */
  readonly earliest: number;
  readonly latest: number;
  /** The statement behind `earliest`, if there is one. */
  readonly stated?: StatedTime | undefined;
  /** The doubt if the two ends give different points. */
  readonly doubt: Doubt;
}

export interface UploadSources {
  readonly work: StudentWork;
  readonly record: StoredSubmission;
  readonly rows: readonly ListedUpload[];
}

/** @param ownDue - The student's due date after any extension, in milliseconds. */
export function timeSpanOf(sources: UploadSources, due: DueDate, ownDue: number): TimeSpan {
  const { work, record } = sources;
  const recorded = recordedUploads(sources).map(({ text, source }) =>
    readStated(text, source, due),
  );
  const { graded, unclear } = listedTimes(sources, due, ownDue);
  const all = [...recorded, ...graded].sort((one, other) => one.time - other.time);
  const [first, last] = [all[0], all.at(-1)];
  const regrade = regradeCommand(work.grading);
  const doubt = (cause: string, remedy: string, times: readonly StatedTime[]): Doubt => ({
    cause,
    remedy,
    detail: times.map(({ text, source }) => `${text} (${source})`).join(' or '),
  });

  if (first === undefined || last === undefined) {
    const [bound] = unclear;
    // A later upload has that time, or else an earlier one.
    const isUpperBound = bound !== undefined && record.previous?.submitted !== null;
    const latest = record.isLate === false ? -Infinity : isUpperBound ? bound.time : Infinity;
    const byHand = record.previous ? ` ${CHANGED_BY_HAND}` : '';
    const remedy = `Name a list with the time of the graded upload: --submitted <list>.${byHand} Moodle's worksheet is recorded with ${regrade}`;
    return {
      earliest: -Infinity,
      latest,
      doubt: bound
        ? doubt(OTHER_UPLOAD, otherUploadRemedy(isUpperBound, regrade), unclear)
        : doubt(NO_TIME, remedy, []),
    };
  }
  const earliest = record.isLate === false ? -Infinity : first.time;
  const span = { earliest, latest: last.time, stated: first };
  const newer = newerUpload(sources, due.zone);
  if (newer !== undefined) {
    const latest = Math.max(last.time, readStated(newer.text, newer.source, due).time);
    return { ...span, latest, doubt: outdatedGrading(work, newer) };
  }
  const correct = `Correct the list of times. If the student has handed in again, run ${regrade}`;
  if (record.isLate === false) return { ...span, doubt: doubt(MARKED_PUNCTUAL, correct, [last]) };
  // The platform has marked the upload by its own due date. The course can allow more time.
  const firstDue = Math.min(due.time, ...listedDues(sources.rows, due));
  if (record.isLate && last.time < firstDue)
    return { ...span, latest: Infinity, doubt: doubt(MARKED_LATE, correct, [last]) };
  const remedy = `Leave out the list that is wrong, and add --forget <list> if the term has kept it. If the student has handed in again, run ${regrade}`;
  return { ...span, doubt: doubt(TWO_TIMES, remedy, [first, last]) };
}

const NO_TIME = 'The time of the upload is unknown.';
const OTHER_UPLOAD = 'The student has several uploads, and the listed time may be that of another.';
const MARKED_PUNCTUAL = 'The platform marks the upload as on time, but its listed time is late.';
const MARKED_LATE = 'The platform marks the upload as late, but its listed time is not.';
const TWO_TIMES = 'The upload has two different times.';

function listedDues(rows: readonly ListedUpload[], due: DueDate): readonly number[] {
  const texts = rows.flatMap(({ dues = [] }) => dues);
  return texts.map((text) => readOwnDue(text, due)).filter(Number.isFinite);
}

/** On Moodle, a repair looks like a new upload with an old worksheet. */
const CHANGED_BY_HAND =
  'If you have changed the upload yourself, repeat its grading with --repaired <student>.';

function otherUploadRemedy(isOfLaterUpload: boolean, regrade: string): string {
  return isOfLaterUpload
    ? 'Add a list with the time of the graded upload to --submitted, beside this one.'
    : `Give --submitted both lists: from before and from after the new upload. ${CHANGED_BY_HAND} On Moodle, record the new worksheet with ${regrade}`;
}

/**
 * Returns the times in the record that can be read. A member of a group whom the class list gave none gets those of
 * the partners.
 */
function recordedUploads({ work, record }: UploadSources): readonly WrittenTime[] {
  const own = listedFor(record, work.person);
  const exported = { submitted: record.submitted, source: fileOf(work, 'submission.json') };
  return [exported, ...(own?.submitted ? [own] : record.listed)].flatMap(
    ({ submitted: text, source }) =>
      text === null || Number.isNaN(minuteOf(text)) ? [] : { text, source },
  );
}

/**
 * Returns an upload on the platform that is newer than the graded one, and that no grading has seen.
 *
 * @param zone - The time zone of the times that state none.
 */
function newerUpload(sources: UploadSources, zone?: string): WrittenTime | undefined {
  const { work, record, rows } = sources;
  const own = listedFor(record, work.person);
  const [unseen, source] = [own?.unseen ?? null, own?.unseenSource ?? own?.source ?? ''];
  if (unseen === null && rows.length === 0) return undefined;
  const minute = (text: string | null): number => minuteOf(text, zone);
  const recorded = recordedUploads(sources).map(({ text }) => minute(text));
  const isAfterRecorded = (text: string | null): boolean =>
    recorded.some((one) => minute(text) > one + 1);
  const isNewer = ({ submitted, dues = [], list }: ListedUpload): boolean => {
    if (recorded.length > 0) return list.kind === 'worksheet' && isAfterRecorded(submitted);
    // Canvas's download has no times. But an upload that was on time is not the one in its report of late work.
    if (record.isLate !== false || dues.length === 0) return false;
    return dues.every((due) => minute(submitted) > minute(due));
  };
  const listed = rows.flatMap((row) => {
    const { submitted: text } = row;
    const isUnseen = text !== null && isNewer(row) && uploadAt(record, text, zone) === 'graded';
    return isUnseen ? { text, source: row.source } : [];
  });
  const all =
    unseen !== null && isAfterRecorded(unseen) ? [...listed, { text: unseen, source }] : listed;
  return all.sort((one, other) => minute(one.text) - minute(other.text)).at(-1);
}

/** Doubts an upload if the platform has a newer one. */
export function doubtAboutNewer(sources: UploadSources, zone?: string): Doubt | null {
  const newer = newerUpload(sources, zone);
  return newer === undefined ? null : outdatedGrading(sources.work, newer);
}

function outdatedGrading({ grading }: StudentWork, { text, source }: WrittenTime): Doubt {
  return {
    cause: 'The platform has a newer upload than the graded one.',
    remedy: `Download the submissions and their list again, and run ${regradeCommand(grading)}`,
    detail: `${text} (${source})`,
  };
}

/** Sorts the listed times by the upload that they belong to. In each list, the student's latest time counts. */
function listedTimes(
  { record, rows }: UploadSources,
  due: DueDate,
  ownDue: number,
): Readonly<Record<'graded' | 'unclear', readonly StatedTime[]>> {
  const latestFirst = rows
    .flatMap(({ submitted: text, source, list, isOfGraded }) => {
      if (text === null) return [];
      const stated = readStated(text, source, due);
      refuseFarTime(stated, due, ownDue);
      const upload = uploadAt(record, text, due.zone);
      return { ...stated, list, upload: upload === 'unclear' && isOfGraded ? 'graded' : upload };
    })
    .filter(({ upload }) => upload === 'graded' || upload === 'unclear')
    .sort((one, other) => other.time - one.time);
  const times = latestFirst.filter(
    (one) => latestFirst.find(({ list }) => list === one.list) === one,
  );
  const graded = times.filter(({ upload }) => upload === 'graded');
  const unclear = times.filter(({ upload }) => upload === 'unclear');
  // If two lists have the times of both uploads, their order tells which is which.
  const [later, earlier] = [unclear[0], unclear.at(-1)];
  const hasOneOther = record.later.length + (record.previous === undefined ? 0 : 1) === 1;
  if (!hasOneOther || !later || !earlier || later.time - earlier.time < MINUTE_MS)
    return { graded, unclear };
  return { graded: [record.previous === undefined ? earlier : later], unclear: [] };
}

/** Reads a time. An unclear second or hour counts for the student. */
export function readStated(text: string, source: string, due: DueDate): StatedTime {
  let time = readTime(text, due.zone);
  // Without a named zone, an offset that differs by an hour shows that the clocks have gone back since the due date.
  const isUtc = /^(Z|UTC|GMT)$/.test(zoneOf(text) ?? '');
  if (!due.zone.includes('/') && !isUtc) {
    const byClock = due.time + clockOf(text) - clockOf(due.text);
    const isAfterFirstDay = time > due.time + DAY_MS;
    if (time - byClock === 60 * MINUTE_MS && isAfterFirstDay) time = byClock;
  }
  // A due date without seconds, such as 23:59, allows the whole minute.
  if (due.time % MINUTE_MS === 0) time -= time % MINUTE_MS;
  return { text, source, time };
}

/** The most days between a listed time and its due date: longer than a course, but less than a year. */
const DISTANCE_DAYS_MAX = 300;

/** Refuses a listed time so far from the due date that one of the two probably has the wrong year. */
function refuseFarTime({ text, source, time }: StatedTime, due: DueDate, ownDue: number): void {
  const distanceMax = DISTANCE_DAYS_MAX * DAY_MS;
  if (due.time - distanceMax <= time && time <= ownDue + distanceMax) return;
  const days = Math.round((time - due.time) / DAY_MS);
  throw new ClassError(
    `${source}: the time "${shownName(text)}" is ${Math.abs(days)} days ${days < 0 ? 'before' : 'after'} the due date ${due.text}; correct the list of times or the due date`,
  );
}
