/**
 * Finds where two logs diverge.
 *
 * The page compares all logs whenever the user moves, and a log can have thousands of entries. To save time, this
 * module checks only the few indexes at which the term changes or a log ends.
 */
import type { LogEntry } from '../../../skeleton/contract/index.ts';
import {
  emptyDisk,
  firstIndex,
  type Log,
  lastIndex,
  snapshotIndex,
  termAt,
} from '../../trace/log.ts';

/** The array positions at which an entry's term differs from the previous entry's. */
const termChanges = new WeakMap<readonly LogEntry[], number[]>();

/**
 * Returns the first index at which the logs differ, or only one of them has an entry; infinite if there is none. Entries in
 * the snapshot of `log` do not count.
 */
export function firstDifference(log: Log, other: Log): number {
  if (log.log === other.log && log.snapshot === other.snapshot) return Number.POSITIVE_INFINITY;
  const first = firstIndex(log);
  const ends = [snapshotIndex(other), lastIndex(log) + 1, lastIndex(other) + 1];
  const places = [first, ...ends, ...termStarts(log), ...termStarts(other)];
  const different = places.filter(
    (index) => index >= first && termAt(log, index) !== termAt(other, index),
  );
  return Math.min(...different);
}

/**
 * Returns the first index at which any of the logs differ. Each log is compared with the one that has the shortest
 * snapshot, because that one still has the most old entries.
 */
export function firstDifferenceAmong(logs: readonly Log[]): number {
  const [whole = emptyDisk] = logs.toSorted((a, b) => snapshotIndex(a) - snapshotIndex(b));
  return Math.min(...logs.map((log) => firstDifference(log, whole)));
}

/** The log indexes at which a new term begins. They are computed once for each array of entries. */
function termStarts(log: Log): readonly number[] {
  const places = termChanges.get(log.log) ?? [];
  if (!termChanges.has(log.log)) {
    let last: number | null = null;
    for (const [at, { term }] of log.log.entries()) {
      if (term !== last) places.push(at);
      last = term;
    }
    termChanges.set(log.log, places);
  }
  return places.map((place) => firstIndex(log) + place);
}
