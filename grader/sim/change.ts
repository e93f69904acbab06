/** Finds the first difference between two logs without comparing all entries at every event. */
import type { LogEntry } from '../../skeleton/contract/index.ts';
import { sameJson } from '../trace/json.ts';
import { emptyDisk, type Log, lastIndex, snapshotIndex } from '../trace/log.ts';
import { freezeJson } from './json.ts';

/** Logs up to this length are compared entry by entry. */
const COMPARE_WHOLE = 64;
/** In longer logs, this many entries are compared at the end of the overlap, and this many in a moving window. */
const COMPARE_SOME = 32;

/**
 * The index of the first entry that is new, changed or deleted; `null` if the logs are equal. Entries that a snapshot
 * replaced do not count.
 *
 * If the common part of two logs has more than 64 entries and ends with equal ones, only a window of the rest is
 * compared. The window moves with every append. So appending to a log of 10,000 entries is as fast as appending to a
 * short one, but a change in the middle of such a log can go unnoticed for a few hundred appends.
 */
export function changedFrom(before: Log | null, after: Log): number | null {
  const old = before ?? emptyDisk;
  const oldBase = snapshotIndex(old);
  const newBase = snapshotIndex(after);
  if (old.log === after.log && oldBase === newBase) return null;
  // Both logs are compared from the end of the newer snapshot on.
  const base = Math.max(oldBase, newBase);
  const oldLast = lastIndex(old);
  const newLast = lastIndex(after);
  // The number of indexes at which both logs have an entry. It is negative if one ends before the other begins.
  const common = Math.min(oldLast, newLast) - base;
  const equalCount = countEqual(old.log, base - oldBase, after.log, base - newBase, common);
  if (equalCount < common) return base + equalCount + 1;
  const snapshotReplacedAll = newLast === newBase && newBase >= oldLast;
  if (oldLast === newLast || snapshotReplacedAll) return null;
  // One log is longer, so the change begins after their common part.
  return Math.max(base, base + common) + 1;
}

/** The number of consecutive equal entries starting at the two offsets, at most `count`. */
function countEqual(
  left: readonly LogEntry[],
  leftFrom: number,
  right: readonly LogEntry[],
  rightFrom: number,
  count: number,
): number {
  if (count > COMPARE_WHOLE) {
    // The length of the log chooses the window, so each append moves it.
    const windows = Math.ceil(count / COMPARE_SOME);
    const windowStart = (right.length % windows) * COMPARE_SOME;
    const windowEnd = Math.min(windowStart + COMPARE_SOME, count);
    const looksEqual =
      sameInRange(left, leftFrom, right, rightFrom, count - COMPARE_SOME, count) &&
      sameInRange(left, leftFrom, right, rightFrom, windowStart, windowEnd);
    if (looksEqual) return count;
  }
  let at = 0;
  while (at < count) {
    const entry = left[leftFrom + at];
    if (entry !== right[rightFrom + at] && !sameEntry(entry, right[rightFrom + at])) break;
    at++;
  }
  return at;
}

function sameInRange(
  left: readonly LogEntry[],
  leftFrom: number,
  right: readonly LogEntry[],
  rightFrom: number,
  from: number,
  to: number,
): boolean {
  for (let at = from; at < to; at++) {
    const entry = left[leftFrom + at];
    if (entry !== right[rightFrom + at] && !sameEntry(entry, right[rightFrom + at])) return false;
  }
  return true;
}

/**
 * Compares two entries by value. If they are equal, it freezes `right`: that copy does not count as a change, so no
 * later check would freeze it.
 */
function sameEntry(left: LogEntry | undefined, right: LogEntry | undefined): boolean {
  if (typeof left !== 'object' || typeof right !== 'object' || right === null) return false;
  if (left.term !== right.term || !sameJson(left.payload, right.payload)) return false;
  return freezeJson(right);
}
