/** Chooses the columns of the table of logs. */
import { emptyDisk, type Log, lastIndex, snapshotIndex } from '../../trace/log.ts';
import { firstDifference } from '../drawing/log-difference.ts';
import type { RingDetail } from './details.ts';

/** The columns of the table. Widths are in pixels, and 0 leaves a column out. */
export interface LogLayout {
  readonly name: number;
  readonly indexes: readonly number[];
  readonly machine: number;
  readonly disk: number;
  /** True if entries show only their terms, as in the figures of the paper. */
  readonly isDense: boolean;
}

const WIDE = { name: 54, entry: 62, machine: 80 };
const NARROW = { name: 40, entry: 46, machine: 62 };
const DISK = 104;
/** The least widths of the table for wide columns, and for the disks. */
const [WIDE_MIN, DISK_MIN] = [400, 540];
const DENSE_ENTRY = 22;

/** @param isWhole - True if the whole logs matter more than their commands. */
export function logLayout(
  logs: readonly Log[],
  width: number,
  { shows, isWhole }: { readonly shows: readonly RingDetail[]; readonly isWhole: boolean },
): LogLayout {
  const { name, entry, ...beside } = width < WIDE_MIN ? NARROW : WIDE;
  const machine = shows.includes('state machines') ? beside.machine : 0;
  const disk = shows.includes('disks') && width >= DISK_MIN ? DISK : 0;
  const count = Math.max(2, Math.floor((width - name - machine - disk) / entry));
  const last = Math.max(0, ...logs.map(lastIndex));
  const spare = width - name - last * DENSE_ENTRY;
  if (!isWhole || !shows.includes('terms') || last <= count || spare < 0) {
    return { name, indexes: logColumns(logs, count), machine, disk, isDense: false };
  }
  const rest = spare >= machine + disk + last * 6 ? { machine, disk } : { machine: 0, disk: 0 };
  return { name, indexes: range(1, last), ...rest, isDense: true };
}

/**
 * Returns `count` indexes in order. They show the end of the longest log. If the logs start to differ before that, the
 * first few show that place.
 */
function logColumns(logs: readonly Log[], count: number): readonly number[] {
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
