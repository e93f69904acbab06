/**
 * Chooses the columns of the table of logs beside the ring. The table has a row for each server: its name, some indexes
 * of its log, its state machine and its disk.
 *
 * If the logs are too long for the table, it usually shows only some indexes. A story that is about whole logs gets a
 * dense table instead, with all indexes in narrow cells.
 */
import { type Log, lastIndex } from '../../trace/log.ts';
import { firstDifferenceAmong } from '../drawing/log-difference.ts';
import type { Picture } from '../drawing/picture.ts';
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

/** The widths of the columns in pixels, in a wide table and in a narrow one. */
const WIDE = { name: 54, entry: 62, machine: 80 };
const NARROW = { name: 40, entry: 46, machine: 62 };
const DISK = 104;
/** The table needs this width to use the `WIDE` columns, and this width to show the disks. */
const [WIDE_MIN, DISK_MIN] = [400, 540];
/** The width that the legend below the table needs. */
const LEGEND_WIDTH = 410;
const DENSE_ENTRY = 22;
/**
 * For a prepared run, whose longest log is known in advance: the least number of columns, and the least and the
 * greatest width of an entry.
 */
const [COLUMNS_MIN, ENTRY_MIN, ENTRY_MAX] = [3, 40, 76];

export interface LogNeeds {
  readonly shows: readonly RingDetail[];
  /** True to prefer the dense table, which shows every index but no commands. */
  readonly isWhole: boolean;
  /** The length of the longest log, if the whole run is known. */
  readonly longest?: number | undefined;
}

/** The length of the longest log in a run. */
export function longestLog({ moments }: Picture): number {
  return Math.max(
    0,
    ...moments.map(({ event }) => (event.kind === 'step' ? lastIndex(event.state) : 0)),
  );
}

/** The greatest width that the table can use, if the longest log has this length. */
export function logsWidth(longest: number, shows: readonly RingDetail[]): number {
  const machine = shows.includes('state machines') ? WIDE.machine : 0;
  const disk = shows.includes('disks') ? DISK : 0;
  return Math.max(
    LEGEND_WIDTH,
    WIDE.name + Math.max(COLUMNS_MIN, longest) * ENTRY_MAX + machine + disk,
  );
}

/** Chooses the columns for a table of this width. */
export function logLayout(
  logs: readonly Log[],
  width: number,
  { shows, isWhole, longest }: LogNeeds,
): LogLayout {
  const widths = width < WIDE_MIN ? NARROW : WIDE;
  const { name, entry } = widths;
  const machine = shows.includes('state machines') ? widths.machine : 0;
  // A narrow table leaves out the disks, except in a prepared run.
  const hasDisks = shows.includes('disks') && (width >= DISK_MIN || longest !== undefined);
  const disk = hasDisks ? DISK : 0;
  /** The number of entries that fit if each has this width. */
  const fitting = (each: number): number =>
    Math.max(2, Math.floor((width - name - machine - disk) / each));
  const last = Math.max(longest ?? 0, ...logs.map(lastIndex));
  /** The width that a dense table would have left beside its entries. */
  const spare = width - name - last * DENSE_ENTRY;
  const wantsDense = isWhole && shows.includes('terms');
  const fitsAnyway = last <= fitting(entry);
  const isTooLongForDense = spare < 0;
  if (!wantsDense || fitsAnyway || isTooLongForDense) {
    const count =
      longest === undefined
        ? fitting(entry)
        : Math.min(fitting(ENTRY_MIN), Math.max(COLUMNS_MIN, longest));
    return { name, indexes: logColumns(logs, count), machine, disk, isDense: false };
  }
  // The dense table keeps the state machines and the disks only if each entry still gets 6 pixels more than it needs.
  const hasRoomForRest = spare >= machine + disk + last * 6;
  const rest = hasRoomForRest ? { machine, disk } : { machine: 0, disk: 0 };
  return { name, indexes: range(1, last), ...rest, isDense: true };
}

/**
 * Returns `count` indexes in order. They show the end of the longest log. If the logs start to differ before that, the
 * first half shows that place. With 6 columns and logs of 20 entries that differ from index 5: 4, 5, 6, 18, 19, 20.
 */
function logColumns(logs: readonly Log[], count: number): readonly number[] {
  const last = Math.max(count, ...logs.map(lastIndex));
  const tail = range(last - count + 1, count);
  const from = Math.max(1, firstDifferenceAmong(logs) - 1);
  if (from > last - count) return tail;
  const early = Math.floor(count / 2);
  return [...range(from, early), ...tail.slice(early)];
}

function range(from: number, count: number): readonly number[] {
  return Array.from({ length: count }, (_, place) => from + place);
}
