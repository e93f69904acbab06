/**
 * The layout of the picture of a whole run: a column for each event, and a row for each server.
 *
 * Columns are as wide as their labels, so that these never overlap. Distances say nothing about time. A stretch of
 * repeated events can be hidden in a fold, which takes one wide column. Each row has a horizontal bar, the band, which
 * shows the server's role and term. The labels of its events are below the band.
 */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import type { StepEvent, TraceEvent } from '../../trace/event.ts';
import type { Fold } from './folds.ts';
import { type Label, labelOf } from './labels.ts';
import { countWhile, type Lane, type Picture, type RunMoment } from './picture.ts';

/** An event in the picture. Positions and sizes are in pixels. */
export interface Column {
  readonly moment: RunMoment;
  readonly label: Label;
  /** The middle of the column. */
  readonly x: number;
  /** The closed fold that ends with this event. It is drawn instead of the event. */
  readonly fold?: Fold | undefined;
}

/** A server in the picture. */
export interface Row {
  readonly lane: Lane;
  /** The middle of its band. */
  readonly y: number;
  readonly top: number;
  readonly height: number;
  /** False if nothing happens to the server in this view. Its row is thin. */
  readonly isBusy: boolean;
}

export interface Layout {
  readonly columns: readonly Column[];
  readonly rows: readonly Row[];
  readonly width: number;
  readonly height: number;
}

/** The height of the row above the servers, which shows network changes. */
export const NETWORK_HEIGHT = 30;
export const LINE_HEIGHT = 14;
/** From the middle of a band to the first line of a label. */
export const LABEL_TOP = 28;
export const FOLD_WIDTH = 164;
const NO_LABEL: Label = { cause: null, did: [] };
/** From the top of a row to the middle of its band. */
const BAND_TOP = 32;
const THIN_ROW = 30;
/** The average width of a character. */
const CHARACTER = 6.4;
/** The space before the first event. */
const MARGIN = 44;
/** The space after the last event, for its messages and the names of the bands. */
const END = 200;
/** The space between two texts. */
export const SPACE = 8;
/** The least distance between the middles of two columns. */
const GAP_MIN = 34;
/** Columns are spread out until their average distance is at most this. */
const GAP_MAX = 250;
/** The picture is drawn in parts of this many columns, when they come into view. */
const PART_LENGTH = 4;

/** Returns the narrowest layout in which no label touches another. */
export function layoutOf(
  { lanes }: Picture,
  moments: readonly RunMoment[],
  folds: readonly Fold[] = [],
): Layout {
  const foldAt = new Map(folds.map((fold) => [fold.moments.at(-1), fold]));
  const unplaced = moments.map((moment) => {
    const fold = foldAt.get(moment);
    return { moment, fold, label: fold === undefined ? labelOf(moment) : NO_LABEL };
  });
  const places = placesOf(unplaced.map(halfWidthOf));
  const columns = unplaced.map((column, at): Column => ({ ...column, x: places[at] ?? 0 }));
  const rows = rowsOf(lanes, columns);
  const last = rows.at(-1);
  return {
    columns,
    rows,
    width: (places.at(-1) ?? 0) + END,
    height: last === undefined ? NETWORK_HEIGHT : last.top + last.height,
  };
}

/** Places columns from left to right, given half the width of each. Returns the x position of each middle. */
function placesOf(halves: readonly number[]): readonly number[] {
  const places: number[] = [];
  let x = MARGIN;
  for (const [at, half] of halves.entries()) {
    const previousHalf = halves[at - 1];
    x += previousHalf === undefined ? half : Math.max(GAP_MIN, previousHalf + half + 10);
    places.push(x);
  }
  return places;
}

/** Half of the width of a column. */
function halfWidthOf({ label: { cause, did }, fold }: Omit<Column, 'x'>): number {
  if (fold !== undefined) return FOLD_WIDTH / 2 + 2 * SPACE;
  return Math.max(...[cause ?? '', ...did].map(widthOf)) / 2;
}

/** Spreads the columns out if they do not fill the screen, which is `room` pixels wide. */
export function filling(layout: Layout, room: number): Layout {
  const { columns, width } = layout;
  const gaps = columns.length - 1;
  const averageGap = (width - END - (columns[0]?.x ?? 0)) / gaps;
  /** The pixels that each gap gains. */
  const extra = Math.min((room - width) / gaps, GAP_MAX - averageGap);
  if (gaps < 1 || extra <= 0) return layout;
  return {
    ...layout,
    columns: columns.map((column, at) => ({ ...column, x: column.x + extra * at })),
    width: width + extra * gaps,
  };
}

/** Stacks the rows of the servers. Each row is as high as its tallest label needs. */
function rowsOf(lanes: readonly Lane[], columns: readonly Column[]): readonly Row[] {
  /** For each server, the height of its tallest label in lines. */
  const lines = new Map<ServerId, number>();
  for (const { moment, label } of columns) {
    const { server, event } = moment;
    if (server === null) continue;
    const causeLines = label.cause === null ? 0 : 1;
    const logLines = changesLog(event) ? 1.5 : 0;
    const height = label.did.length + causeLines + logLines;
    lines.set(server, Math.max(lines.get(server) ?? 0, height));
  }
  let top = NETWORK_HEIGHT;
  return lanes.map((lane) => {
    const most = lines.get(lane.server);
    const isBusy = most !== undefined;
    const height = isBusy ? BAND_TOP + LABEL_TOP + most * LINE_HEIGHT : THIN_ROW;
    const row: Row = { lane, top, height, isBusy, y: top + (isBusy ? BAND_TOP : THIN_ROW / 2) };
    top += height;
    return row;
  });
}

/** The row of a server. */
export function rowOf({ rows }: Layout, server: ServerId | null): Row | undefined {
  return rows.find(({ lane }) => lane.server === server);
}

/** The width of a text in the picture. */
export function widthOf({ length }: string): number {
  return length * CHARACTER;
}

/** True if an event shows the end of the log under its label. */
export function changesLog(event: TraceEvent): event is StepEvent {
  return event.kind === 'step' && event.changedFrom !== null && event.before !== null;
}

/**
 * The x position of event `n`. An event in a closed fold is at the fold's right edge. Any other event without a column
 * is midway between its neighbours. Infinity means the end of the picture.
 */
export function xOf({ columns, width }: Layout, n: number): number {
  if (n === Number.POSITIVE_INFINITY) return width;
  const at = countWhile(columns, ({ moment }) => moment.event.n <= n);
  const before = columns[at - 1];
  const after = columns[at];
  // A fold has the column of its last event. So if `n` is in a fold, that is the first column at or after `n`.
  const next = before?.moment.event.n === n ? before : after;
  const isInFold = next?.fold !== undefined && (next.fold.moments[0]?.event.n ?? 0) <= n;
  if (isInFold) return next.x + FOLD_WIDTH / 2;
  if (before === undefined) return 0;
  if (before.moment.event.n === n) return before.x;
  // The event has no column. It goes into the middle of the free space between its neighbours.
  const left = before.x + (before.fold === undefined ? 0 : FOLD_WIDTH / 2);
  if (after === undefined) return left;
  const foldHalf = after.fold === undefined ? 0 : FOLD_WIDTH / 2;
  return (left + after.x - foldHalf) / 2;
}

/**
 * Finds the last gap between a server's labels that fits `text`. Returns its right edge, or `null` if there is none.
 *
 * @param stretch - The numbers of the events between which the text may be.
 */
export function spaceFor(
  text: string,
  server: ServerId,
  stretch: { readonly from: number; readonly to: number },
  layout: Layout,
): number | null {
  const width = widthOf(text);
  let right = xOf(layout, stretch.to) - SPACE;
  const columns = layout.columns.filter(({ moment, fold }) => {
    // A fold covers the lanes of all servers.
    const isInLane = moment.server === server || fold !== undefined;
    return isInLane && moment.event.n >= stretch.from && moment.event.n <= stretch.to;
  });
  // Moves `right` to the left, past one label after another, until the text fits between it and the next label.
  for (const column of columns.reverse()) {
    const { x } = column;
    const half = halfWidthOf(column);
    if (half === 0) continue;
    if (right - width - SPACE > x + half) return right;
    right = Math.min(right, x - half - SPACE);
  }
  return right - width > xOf(layout, stretch.from) ? right : null;
}

/** The numbers of the parts that have columns between two x positions. A part is {@link PART_LENGTH} columns. */
export function partsBetween({ columns }: Layout, from: number, to: number): readonly number[] {
  const first = Math.floor(countWhile(columns, ({ x }) => x < from) / PART_LENGTH);
  const end = Math.ceil(countWhile(columns, ({ x }) => x <= to) / PART_LENGTH);
  return Array.from({ length: Math.max(0, end - first) }, (_, at) => first + at);
}

/**
 * Returns the columns of one part.
 *
 * @param before - The number of columns before the part that are also returned.
 */
export function columnsOf({ columns }: Layout, part: number, before = 0): readonly Column[] {
  const first = part * PART_LENGTH;
  return columns.slice(Math.max(0, first - before), first + PART_LENGTH);
}
