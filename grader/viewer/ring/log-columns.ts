/** Chooses the indexes at which the cluster view shows the logs. */
import { emptyDisk, type Log, lastIndex, snapshotIndex } from '../../trace/log.ts';
import { firstDifference } from '../drawing/log-difference.ts';

/**
 * Returns `count` indexes in order. They show the end of the longest log. If the logs start to differ before that, the
 * first few show that place.
 */
export function logColumns(logs: readonly Log[], count: number): readonly number[] {
  const last = Math.max(count, ...logs.map(lastIndex));
  const tail = range(last - count + 1, count);
  // The least compacted log hides none of the others' entries in its snapshot.
  const [whole = emptyDisk] = logs.toSorted(
    (one, other) => snapshotIndex(one) - snapshotIndex(other),
  );
  const differs = Math.min(...logs.map((log) => firstDifference(log, whole)));
  const from = Math.max(1, differs - 1);
  if (from > last - count) return tail;
  const early = Math.floor(count / 2);
  return [...range(from, early), ...tail.slice(early)];
}

function range(from: number, count: number): readonly number[] {
  return Array.from({ length: count }, (_, place) => from + place);
}
