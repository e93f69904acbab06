/**
 * Adds a list of times to the lists that a term keeps.
 *
 * A platform's list is a snapshot. It has each student's due date, and the time of the last upload. The list that a
 * command names is the present one. It replaces the due dates of the one before, but the times of earlier uploads stay.
 */
import { basename } from 'node:path';
import { TERM_FILE } from '../../output/term-files.ts';
import { shownName } from '../intake/unreadable.ts';
import type { TimeList, TimeRow } from '../lists/time-list.ts';
import { minuteOf } from '../uploads/uploads.ts';
import { type StoredList, type StoredRow, shortHash } from './format.ts';

/** The rows of a list that are about some labs. */
export interface ListOfLabs {
  readonly rows: readonly TimeRow[];
  readonly labs: readonly string[];
  /** The time that the rows of a worksheet prove, see `worksheetTime`. */
  readonly time: string | undefined;
}

export function storedListOf(
  { file, kind, maximum, hasWorkflow }: TimeList,
  { rows: all, labs, time }: ListOfLabs,
): StoredList {
  // The hash leaves out the lines, because the rows about other assignments move them.
  const content = all.map(
    ({ person, submitted, dues = [], isDraft, isReopened, lateBy, grade }) => ({
      person,
      submitted,
      ...(dues.length > 0 && { dues: [...dues] }),
      ...(isDraft && { isDraft }),
      ...(isReopened && { isReopened }),
      ...(lateBy && { lateBy: [...lateBy] }),
      ...(grade && { grade }),
    }),
  );
  const rows = all.map(({ line, person, submitted, lateUnit, isReopened }, at) => ({
    ...{ line, person, submitted, ...content[at] },
    ...(lateUnit && { lateUnit }),
    ...(submitted === null && !isReopened && time && { missingAt: time }),
  }));
  return {
    file: basename(file),
    kind: kind ?? 'table',
    hash: shortHash(JSON.stringify([content, maximum, hasWorkflow])),
    ...(time && { overdue: all.reduce((most, row) => Math.max(most, row.overdue ?? 0), 0) }),
    labs: [...labs],
    ...(maximum && { maximum: [...maximum] }),
    ...(hasWorkflow && { hasWorkflow }),
    rows,
  };
}

/** Returns the term's lists, oldest first, after a command has read some. These do not replace each other. */
export function withLists(
  stored: readonly StoredList[],
  given: readonly StoredList[],
): StoredList[] {
  let kept = stored;
  const added: StoredList[] = [];
  for (const named of given) {
    if (added.some((one) => isSameList(one, named))) continue;
    const known = kept.find((one) => isSameList(one, named));
    // The same file proves no later time, even if the course has a later due date by now.
    const isSameFile = named.overdue !== undefined && known?.overdue === named.overdue;
    const list = isSameFile ? withoutTime(named) : named;
    const versions = kept.filter(
      (old) =>
        isSameSource(old, list) && (old === known || !given.some((one) => isSameList(one, old))),
    );
    const present = versions.at(-1);
    const isOldFile =
      isSameFile && known !== present && present && provenTime(named) < provenTime(present);
    if (present !== undefined && (isOldFile || isOlder(list, present))) {
      // Only its times are news.
      if (known === undefined) kept = [withoutReplacedRows(list, present), ...kept];
      continue;
    }
    const mayBeOld =
      present !== undefined && known !== present && (known || looksOlder(list, present));
    const newer = mayBeOld ? withDoubts(list, present) : list;
    added.push(withEarlierFacts(newer, versions));
    kept = kept
      .filter((old) => old !== known)
      .map((old) => (versions.includes(old) ? withoutReplacedRows(old, list) : old));
  }
  // A platform's list stays without any rows, so that its hash is known.
  return [...kept, ...added].filter(({ kind, rows }) => kind !== 'table' || rows.length > 0);
}

export function isSameList(one: StoredList, other: StoredList): boolean {
  return one.hash === other.hash && isSameSource(one, other);
}

/** Names a list that the term has kept, such as `late.csv in term.json`. */
export function describeStored({ file }: StoredList): string {
  return `${shownName(file)} in ${TERM_FILE}`;
}

/** True for two versions of one list. Only the name of its file identifies an instructor's table. */
function isSameSource(one: StoredList, other: StoredList): boolean {
  const isSameKind = one.kind === other.kind && (one.kind !== 'table' || one.file === other.file);
  return isSameKind && one.labs.some((lab) => other.labs.includes(lab));
}

/** Identifies a student in the versions of one list. */
function studentKey({ person }: StoredRow): string {
  return person.moodle ?? person.canvas ?? JSON.stringify(person);
}

function timeKey(row: StoredRow): string {
  return `${studentKey(row)}\n${row.submitted}`;
}

function rowsByStudent({ rows }: StoredList): ReadonlyMap<string, StoredRow> {
  return new Map(rows.map((row) => [studentKey(row), row]));
}

/**
 * True if a platform's list has an earlier upload of a student than another version, which proves that it is older. If
 * all its times differ, it may only have another time zone.
 */
function isOlder(list: StoredList, other: StoredList): boolean {
  const otherRows = rowsByStudent(other);
  const shifts = list.rows.map(
    (row) => minuteOf(row.submitted) - minuteOf(otherRows.get(studentKey(row))?.submitted ?? null),
  );
  return list.kind !== 'table' && shifts.includes(0) && shifts.some((shift) => shift < 0);
}

/** Returns the time that the rows of a worksheet prove. Without one, it is `NaN`, with which every comparison is false. */
function provenTime({ rows }: StoredList): number {
  const times = rows.flatMap(({ missingAt }) => missingAt ?? []);
  return Date.parse(times.sort().at(-1) ?? '');
}

function withoutTime(list: StoredList): StoredList {
  return { ...list, rows: list.rows.map(({ missingAt: _, ...row }) => row) };
}

/** `overdue by` drops the minutes. */
const PRECISION_MS = 3_600_000;

/** True if a worksheet lacks an upload of another version, or states an earlier time. A change can explain both. */
function looksOlder(list: StoredList, other: StoredList): boolean {
  const otherRows = rowsByStudent(other);
  const lacksUpload = (row: StoredRow): boolean =>
    row.submitted === null && !row.isReopened && Boolean(otherRows.get(studentKey(row))?.submitted);
  return list.rows.some(lacksUpload) || provenTime(list) + PRECISION_MS < provenTime(other);
}

/** Marks the due dates in doubt, for a list that is an old download, or in which recent changes were undone. */
function withDoubts(list: StoredList, present: StoredList): StoredList {
  const isNewer = provenTime(list) > provenTime(present);
  // The instructor follows the doubt's advice, and names the version that the old download has displaced.
  if (list.kind === 'table' || isNewer || present.displaced === list.hash) return list;
  const presentRows = rowsByStudent(present);
  const rows = list.rows.map((row) => {
    const other = presentRows.get(studentKey(row));
    // A report lacks a student who is no longer late, and so does not show their new date.
    const unknown = list.kind === 'report' ? [''] : row.dues;
    const otherDues = (other === undefined ? unknown : other.dues) ?? [];
    return JSON.stringify(otherDues) === JSON.stringify(row.dues ?? [])
      ? row
      : { ...row, otherDues };
  });
  return { ...list, displaced: present.hash, rows };
}

/** Copies into a list the facts that the term has added to its earlier versions. */
function withEarlierFacts(list: StoredList, versions: readonly StoredList[]): StoredList {
  const known = new Map(versions.flatMap(({ rows }) => rows.map((row) => [timeKey(row), row])));
  const present = versions.at(-1);
  const isSame = present?.hash === list.hash;
  const rows = list.rows.map((row) => {
    const { timeOf, readWith, missingAt = '', otherDues } = known.get(timeKey(row)) ?? {};
    return {
      ...row,
      ...(missingAt > (row.missingAt ?? '') && { missingAt }),
      ...(isSame && otherDues && { otherDues }),
      ...(isSame && readWith !== undefined && { readWith }),
      ...(timeOf && { timeOf }),
    };
  });
  return { ...list, ...(isSame && present.displaced && { displaced: present.displaced }), rows };
}

/** Keeps of an older list only what the newer one cannot say. */
function withoutReplacedRows(old: StoredList, newer: StoredList): StoredList {
  const students = new Set(newer.rows.map(studentKey));
  const times = new Set(newer.rows.map(timeKey));
  const rows = old.rows.flatMap((row): StoredRow | [] => {
    // A report of late work loses a student who is no longer late. Other lists can cover only a part of the class.
    if (!students.has(studentKey(row))) return old.kind === 'report' ? [] : row;
    if (row.submitted === null || times.has(timeKey(row))) return [];
    const { line, person, submitted, readWith, timeOf } = row;
    const time = { line, person, submitted, ...(timeOf && { timeOf }) };
    if (old.kind !== 'table') return { ...time, ...(readWith !== undefined && { readWith }) };
    // The instructor may have corrected the time, so it dates no upload any more. It can still be that of an earlier one.
    return timeOf === undefined ? [] : time;
  });
  return { ...old, rows };
}
