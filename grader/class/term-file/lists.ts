/**
 * Adds a list of times to the lists that a term keeps.
 *
 * A platform's list is a snapshot. It has each student's due date, and the time of the last upload. So a newer list
 * replaces the due dates of an older one, but the times of earlier uploads stay.
 */
import { basename } from 'node:path';
import { shownName } from '../intake/unreadable.ts';
import type { TimeList, TimeRow } from '../lists/time-list.ts';
import type { StoredList, StoredRow } from './format.ts';
import { shortHash, TERM_FILE } from './store.ts';

/** Converts the rows of a list that are about these labs. */
export function storedListOf(
  { file, kind, maximum, hasWorkflow }: TimeList,
  part: { readonly rows: readonly TimeRow[]; readonly labs: readonly string[] },
  saved: string,
): StoredList {
  const rows = part.rows.map(
    ({ line, person, submitted, dues = [], isDraft, isReopened, lateBy, grade }): StoredRow => ({
      line,
      person,
      submitted,
      ...(dues.length > 0 && { dues: [...dues] }),
      ...(isDraft && { isDraft }),
      ...(isReopened && { isReopened }),
      ...(lateBy && { lateBy: [...lateBy] }),
      ...(grade && { grade }),
    }),
  );
  // The rows about other assignments move these to other lines.
  const content = rows.map(({ line: _, ...row }) => row);
  return {
    file: basename(file),
    kind: kind ?? 'table',
    saved,
    hash: shortHash(JSON.stringify([content, maximum, hasWorkflow])),
    labs: [...part.labs],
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
  for (const list of given) {
    const known = stored.find((one) => isSameList(one, list));
    // A worksheet that was read before is an old download. A table or a report can return to an earlier content.
    const isOld =
      list.kind === 'worksheet' || (list.kind === 'report' && list.saved <= (known?.saved ?? ''));
    if ((known !== undefined && isOld) || added.some((one) => isSameList(one, list))) continue;
    const isReplaced = (old: StoredList): boolean =>
      isSameSource(old, list) &&
      given.every(({ hash }) => hash !== old.hash || hash === list.hash) &&
      (list.kind === 'table' || old.saved <= list.saved);
    const newer = withOwners(list, kept.filter(isReplaced));
    kept = kept
      .filter((old) => old !== known)
      .map((old) => (isReplaced(old) ? withoutReplacedRows(old, list) : old));
    added.push(newer);
  }
  // A platform's list stays without any rows, so that its hash is known.
  const all = [...kept, ...added].filter(({ kind, rows }) => kind !== 'table' || rows.length > 0);
  return all.sort((one, other) => one.saved.localeCompare(other.saved));
}

export function isSameList(one: StoredList, other: StoredList): boolean {
  return one.hash === other.hash && isSameSource(one, other);
}

/** Names a list that the term has kept, such as `late.csv of 2026-12-02 in term.json`. */
export function describeStored({ file, saved }: StoredList): string {
  return `${shownName(file)} of ${shownName(saved.replace(/T.*/, ''))} in ${TERM_FILE}`;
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

/** Copies into a newer list which upload each known time belongs to. */
function withOwners(list: StoredList, older: readonly StoredList[]): StoredList {
  const known = new Map(older.flatMap(({ rows }) => rows.map((row) => [timeKey(row), row.timeOf])));
  const rows = list.rows.map((row) => {
    const timeOf = known.get(timeKey(row));
    return timeOf === undefined ? row : { ...row, timeOf };
  });
  return { ...list, rows };
}

/** Keeps of an older list only what the newer one cannot say. */
function withoutReplacedRows(old: StoredList, newer: StoredList): StoredList {
  const students = new Set(newer.rows.map(studentKey));
  const times = new Set(newer.rows.map(timeKey));
  const rows = old.rows.flatMap((row): StoredRow | [] => {
    // A report of late work loses a student who is no longer late. Other lists can cover only a part of the class.
    if (!students.has(studentKey(row))) return old.kind === 'report' ? [] : row;
    if (row.submitted === null || times.has(timeKey(row))) return [];
    const { line, person, submitted, lateBy, readWith, timeOf } = row;
    const time = { line, person, submitted, ...(lateBy && { lateBy }), ...(timeOf && { timeOf }) };
    if (old.kind !== 'table') return { ...time, ...(readWith !== undefined && { readWith }) };
    // The instructor may have corrected the time, so it dates no upload any more. It can still be that of an earlier one.
    return timeOf === undefined ? [] : time;
  });
  return { ...old, rows };
}
