/**
 * Finds each student's rows in the lists of times: those of the command, and those that the term has kept.
 *
 * A list has the time of the last upload, but does not say which upload that is. So a kept time dates only the upload
 * that was graded when the list was read. After a new upload, the term knows that time as one of an earlier upload.
 */
import { ClassError } from '../class-error.ts';
import type { StoredSubmission } from '../directory.ts';
import { shownName } from '../intake/unreadable.ts';
import { grouped } from '../lists/match-rows.ts';
import { inQuotes } from '../lists/table.ts';
import type { TimeRow } from '../lists/time-list.ts';
import type { StoredList, StoredRow, StoredUpload } from '../term-file/format.ts';
import { codeHashOf } from '../uploads/upload-history.ts';
import { minuteOf, recordedTimes } from '../uploads/uploads.ts';
import type { Facts } from './facts.ts';
import type { GradedClass } from './grading.ts';
import { type NameFinder, nameFinder } from './names.ts';
import { type Student, type StudentWork, uploadOf } from './students.ts';

/** A list of the term, as one command sees it. */
export interface TermList {
  readonly stored: StoredList;
  /** Its name in messages. */
  readonly name: string;
  /** True if the command names its file. */
  readonly isGiven: boolean;
  readonly gradings: readonly GradedClass[];
}

/** A row about a student. Its `submitted` is `null` if the time may be that of another upload than the graded one. */
export interface ListedUpload extends TimeRow, Pick<StoredRow, 'missingAt' | 'otherDues'> {
  readonly list: StoredList;
  /** The file and the line. */
  readonly source: string;
  /** The time in the row, whichever upload it belongs to. */
  readonly stated: string | null;
  /** True if the times of the student's other uploads are known, and this is none of them. */
  readonly isOfGraded: boolean;
  readonly isOfPartner?: boolean;
}

export interface ListedUploads {
  /** A member of a group who has no row with a time gets those of the partners. */
  rowsOf(student: Student, grading: GradedClass): readonly ListedUpload[];
  /** The lists for the term to keep. */
  readonly lists: readonly TermList[];
}

/** @throws ClassError if a given row with a time can mean several students. */
export function listedUploads(
  lists: readonly TermList[],
  students: readonly Student[],
  facts: Facts,
): ListedUploads {
  const changed = new Map<StoredRow, StoredRow>();
  const gradings = new Set(lists.flatMap((list) => list.gradings));
  const byGrading = new Map(
    [...gradings].map((grading) => {
      const own = lists.filter((list) => list.gradings.includes(grading));
      const matched = matchRowsOf(own, { students, grading }, facts);
      const ofOwner = grouped(matched, ({ owners }) => owners.slice(0, 1));
      const dated = students.flatMap((one) => dateUpload(ofOwner(one), workIn(one, grading)));
      for (const { row, kept } of dated) if (kept !== row) changed.set(row, kept);
      return [grading, indexRows(dated, grading)];
    }),
  );
  return {
    rowsOf: (student, grading) => byGrading.get(grading)?.(student) ?? [],
    lists: lists.map((list) => {
      const rows = list.stored.rows.map((row) => changed.get(row) ?? row);
      return { ...list, stored: { ...list.stored, rows } };
    }),
  };
}

interface MatchedRow {
  readonly row: StoredRow;
  readonly list: TermList;
  /** One student, or the members of a group. */
  readonly owners: readonly Student[];
}

interface DatedRow extends MatchedRow {
  readonly upload: ListedUpload;
  /** The row as the term keeps it from now on. */
  readonly kept: StoredRow;
}

function workIn({ works }: Student, grading: GradedClass): StudentWork | null {
  return works.find((work) => work.grading === grading) ?? null;
}

function sourceOf({ row, list }: Omit<MatchedRow, 'owners'>): string {
  return `${list.name}, line ${row.line}`;
}

function matchRowsOf(
  lists: readonly TermList[],
  { students, grading }: { readonly students: readonly Student[]; readonly grading: GradedClass },
  facts: Facts,
): readonly MatchedRow[] {
  // Most rows are from the worksheet that the grading took its people from. They need no search.
  const keyOf = ({ moodle, name }: StoredRow['person'] = {}): string =>
    moodle === undefined ? '' : `${moodle} ${name}`;
  const participants = grouped(students, (one) => [keyOf(workIn(one, grading)?.person)]);
  let find: NameFinder | undefined;
  return lists.flatMap((list) =>
    list.stored.rows.map((row): MatchedRow => {
      const { person, line, submitted } = row;
      const owners = participants(keyOf(person));
      if (owners.length === 1) return { row, list, owners };
      // In a list without headings, the text that names the person can be any id.
      const id = person.login ?? person.name ?? Object.values(person)[0] ?? '';
      find ??= nameFinder(students, [grading]);
      const { students: named, isAmbiguous } = find({ id, person });
      const mustMatch = list.isGiven && submitted !== null;
      if (mustMatch && isAmbiguous) {
        throw new ClassError(
          `${sourceOf({ row, list })} names more than one student: ${named.map((one) => shownName(one.id)).join(' and ')}; correct the row, or add an id that only one of them has`,
        );
      }
      if (mustMatch && named.length === 0)
        facts.list(`Lines of ${list.name} that name nobody in the results`, [
          `${line} (${inQuotes(id)})`,
        ]);
      return { row, list, owners: isAmbiguous ? [] : named };
    }),
  );
}

function identify(record: StoredSubmission): StoredUpload {
  const { canvasFile: file, isLate } = record;
  return { code: codeHashOf(record), ...(file && { file }), ...(isLate !== null && { isLate }) };
}

/** True if a stored upload is the graded one. The same code keeps its time in a new file, and so does a repair. */
function isGraded(upload: StoredUpload | null, record: StoredSubmission | null): boolean {
  if (upload === null || record === null) return upload === null && record === null;
  const { code, file } = upload;
  const isOriginal = record.isRepaired === true && code === record.superseded?.at(-1);
  return (
    code === codeHashOf(record) || isOriginal || (file !== undefined && file === record.canvasFile)
  );
}

/** Decides which times in the rows of one student can be that of the graded upload. */
function dateUpload(rows: readonly MatchedRow[], work: StudentWork | null): readonly DatedRow[] {
  if (rows.length === 0) return [];
  const record = uploadOf(work);
  const graded = record && identify(record);
  const earlierTimes = rows.flatMap(({ row: { timeOf, submitted } }) =>
    record?.previous && timeOf && !isGraded(timeOf, record) ? minuteOf(submitted) : [],
  );
  const canDate = ({ row: { submitted, readWith }, list }: MatchedRow): boolean => {
    if (submitted === null || earlierTimes.some((time) => minuteOf(submitted) <= time))
      return false;
    if (list.isGiven) return true;
    // Canvas removes its late mark after an extension.
    const isExcused = readWith?.isLate === true && graded?.isLate === false;
    return readWith !== undefined && isGraded(readWith, record) && !isExcused;
  };
  const dating = rows.filter(canDate);
  // A later time than the first is that of an upload that nobody has graded yet.
  const [first] = dating.toSorted((a, b) => minuteOf(a.row.submitted) - minuteOf(b.row.submitted));
  const needsTime = record?.isLate !== false && record && recordedTimes(record).length === 0;
  return rows.map((matched): DatedRow => {
    const { row, list } = matched;
    const isDating = dating.includes(matched);
    const isRead = list.isGiven && row.submitted !== null;
    const timeOf = row.timeOf ?? (matched === first && needsTime ? graded : null);
    const kept = isRead ? { ...row, readWith: graded, ...(timeOf && { timeOf }) } : row;
    // The student has since handed in the same code again.
    const isOfFirstFile = timeOf?.code === graded?.code && timeOf?.file !== graded?.file;
    const followsEarlier = earlierTimes.length > 0 && !record?.later.includes(null);
    const upload = {
      ...row,
      submitted: isDating ? row.submitted : null,
      stated: row.submitted,
      list: list.stored,
      source: sourceOf(matched),
      isOfGraded: isOfFirstFile || followsEarlier,
    };
    return { ...matched, upload, kept };
  });
}

function indexRows(
  rows: readonly DatedRow[],
  grading: GradedClass,
): (student: Student) => readonly ListedUpload[] {
  const submissionOf = (student: Student) => workIn(student, grading)?.submission;
  const hasTime = ({ submitted }: ListedUpload): boolean => submitted !== null;
  const ofStudent = grouped(rows, ({ owners }) => (owners.length === 1 ? owners : []));
  const ofGroup = grouped(rows, ({ owners }) => owners.flatMap((one) => submissionOf(one) ?? []));
  return (student) => {
    const submission = submissionOf(student);
    const own = ofStudent(student).map(({ upload }) => upload);
    if (own.some(hasTime) || submission === undefined) return own;
    // A row for the whole group comes before those of single partners. Only a partner's time is shared.
    const shared = ofGroup(submission).filter(({ upload }) => hasTime(upload));
    const forGroup = shared.filter(({ owners }) => owners.length > 1).map(({ upload }) => upload);
    const ofPartners = shared.map(({ upload: { otherDues: _, ...upload } }) => ({
      ...upload,
      dues: [],
      lateBy: undefined,
      isOfPartner: true,
    }));
    return [...own, ...(forGroup.length > 0 ? forGroup : ofPartners)];
  };
}
