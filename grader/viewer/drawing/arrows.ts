/**
 * Positions the arrows in the picture of a whole run, which has a lane for each server and a column for each event.
 *
 * An arrow leads from the event that sent a message to the event that received it. In lab 2H, a write to a slow disk is
 * an arrow too: it runs below its server's lane, from the start of the write to its end. The simulator reports that end
 * with a message from the server to itself, the notice; `writeIn` returns the number of the write in such a message.
 *
 * Each arrow has several candidate positions for its label, and gets the one that overlaps other text least.
 */

import type { Message, ServerState } from '../../../skeleton/contract/index.ts';
import { isCrash, writeDoneBy, writeIn } from '../../run/report/writes.ts';
import { arrowLabel } from './labels.ts';
import {
  type Column,
  changesLog,
  columnsOf,
  FOLD_WIDTH,
  LABEL_TOP,
  type Layout,
  LINE_HEIGHT,
  rowOf,
  SPACE,
  widthOf,
  xOf,
} from './layout.ts';
import { messageOf, messagesSentIn, type RunMoment } from './picture.ts';

/** An arrow between two servers, in pixels. */
export interface Arrow {
  /** Unique among the arrows of a picture. */
  readonly id: string;
  /** The event at its end, or the last event of the picture. */
  readonly column: Column;
  readonly message: Message;
  readonly from: Point;
  readonly to: Point;
  readonly isLost: boolean;
  readonly text: string;
  /** The middle of the text's baseline. */
  readonly textAt: Point;
}

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

/** Candidate label positions along an arrow, best first: 0 is the sender, 1 the receiver. */
const TEXT_PLACES = [0.5, 0.62, 0.38, 0.68, 0.32, 0.74, 0.26, 0.8, 0.14, 0.88] as const;
/**
 * The cost of a label that overlaps a band (the coloured bar of a lane), relative to one that overlaps another label.
 */
const BAND_COST = 0.02;
/** A lost message's arrow ends this many pixels before the lane of its receiver. */
const LOST_BEFORE = 20;
/** The number of preceding events to check for label collisions when a part of the picture is drawn. */
const NEIGHBOURS = 24;
/** The arrow of a write runs this many pixels below the middle of its lane. */
const WRITE_BELOW = 14;
/** The width of an arrow whose sending event is not in the trace. */
const WITHOUT_SENDER = 40;
/** The width of an arrow that leaves the picture. */
const LEAVING = 100;
/** The maximum length of an arrow. If the sender is further away, the arrow does not start at it. */
const LENGTH_MAX = 2400;

/**
 * Returns the arrows that end in one part of the picture. A part is a few consecutive columns that are drawn together.
 * The arrows of the preceding columns are placed too, so that the labels avoid theirs.
 */
export function arrowsOf(part: number, layout: Layout): readonly Arrow[] {
  const columnsOfPart = columnsOf(layout, part);
  const arrows = arrowsAt(columnsOf(layout, part, NEIGHBOURS), layout);
  return arrows.filter(({ column }) => columnsOfPart.includes(column));
}

/**
 * The arrows that end in these columns, and those that leave the last column of the picture. Their labels avoid each
 * other and the event labels. If there is room, they also avoid the bands of the servers and the names above them.
 */
export function arrowsAt(columns: readonly Column[], layout: Layout): readonly Arrow[] {
  /** The boxes of all texts that have a position. Each arrow adds its label. */
  const taken = columns.flatMap((column) => labelBoxOf(column, layout));
  // A box across the whole picture for each band, including the text above it.
  const bands = layout.rows.map(({ y }) => ({ x: 0, y: y - 24, width: layout.width, height: 34 }));
  const last = columns.at(-1);
  const isEnd = last !== undefined && last === layout.columns.at(-1) && last.fold === undefined;
  const arrows = [
    ...columns.flatMap((column) => arrowTo(column, layout)),
    ...columns.flatMap((column) => writeTo(column, layout)),
    ...(isEnd ? [...arrowsFrom(last, layout), ...writesAfter(last, layout)] : []),
  ];
  return arrows.map(({ textPlaces, ...arrow }) => {
    const costs = textPlaces.map((at) => {
      const box = boxAround(at, arrow.text);
      return overlapArea(box, taken) + BAND_COST * overlapArea(box, bands);
    });
    const textAt = textPlaces[costs.indexOf(Math.min(...costs))] ?? textPlaces[0];
    taken.push(boxAround(textAt, arrow.text));
    return { ...arrow, textAt };
  });
}

/** An arrow whose label has no position yet. `textPlaces` has the candidates, best first. */
type UnplacedArrow = Omit<Arrow, 'textAt'> & { readonly textPlaces: readonly [Point, ...Point[]] };

/** Returns the arrow of the message that arrives or is lost in this column, or an empty list if there is none. */
function arrowTo(column: Column, layout: Layout): readonly UnplacedArrow[] {
  const { moment, x } = column;
  const message = column.fold === undefined ? messageOf(moment) : null;
  // The notice of a write gets its arrow from `writeTo`.
  if (message !== null && writeIn(message) !== null) return [];
  const sender = rowOf(layout, message?.from ?? null);
  const receiver = rowOf(layout, moment.server);
  if (message === null || sender === undefined || receiver === undefined) return [];
  const start = moment.sender === null ? x - WITHOUT_SENDER : xOf(layout, moment.sender.event.n);
  const from = { x: Math.max(start, x - LENGTH_MAX), y: sender.y };
  const isLost = moment.event.kind === 'lost';
  const end = { x, y: receiver.y };
  const to = isLost ? endOfLost(from, end) : end;
  const text = arrowLabel(message, stateBefore(moment));
  const [first, ...others] = TEXT_PLACES;
  const textPlaces = [
    between(from, to, first),
    ...others.map((place) => between(from, to, place)),
  ] as const;
  return [{ id: `${moment.event.n}`, column, message, from, to, isLost, text, textPlaces }];
}

/** The place of the cross of a lost message: on its way, just before the lane of its receiver. */
export function endOfLost(from: Point, to: Point): Point {
  const height = Math.abs(to.y - from.y);
  // The cross is at least halfway. This matters for a message to oneself, whose height is 0.
  return between(from, to, Math.max(0.5, 1 - LOST_BEFORE / height));
}

/** Returns the arrow of the write that ends in this column, because it is done or because a crash loses it. */
function writeTo(column: Column, layout: Layout): readonly UnplacedArrow[] {
  if (column.fold !== undefined) return [];
  const { moment } = column;
  const { event, write } = moment;
  if (isCrash(event)) return writeLine(write, moment, column, layout);
  const isDone = event.kind === 'step' && event.effects[0]?.type === 'persist';
  return isDone ? writeLine(writeDoneBy(event.input), moment, column, layout) : [];
}

/** Returns the arrows of the writes that are still in flight in the last column. They leave the picture. */
function writesAfter(column: Column, layout: Layout): readonly UnplacedArrow[] {
  return layout.rows.flatMap(({ lane }) => {
    const last = lane.moments.findLast(({ event }) => event.n <= column.moment.event.n);
    if (last === undefined || isCrash(last.event)) return [];
    return writeLine(last.write, last, { ...column, x: column.x + LEAVING }, layout);
  });
}

/**
 * Returns the arrow of a write, from the event that began it to `column`. It has no label, because the labels of the
 * events explain it.
 *
 * @param write - The number of the write; `null` gives no arrow.
 * @param last - An event of the writing server. The start of the write is searched backwards from here.
 */
function writeLine(
  write: number | null,
  last: RunMoment,
  column: Column,
  layout: Layout,
): readonly UnplacedArrow[] {
  const row = rowOf(layout, last.server);
  if (write === null || row === undefined) return [];
  for (let start: RunMoment | null = last; start !== null; start = start.previous) {
    const message = messagesSentIn(start.event).find((one) => writeIn(one) === write);
    if (message === undefined) continue;
    const to = { x: column.x, y: row.y + WRITE_BELOW };
    const from = { ...to, x: Math.max(xOf(layout, start.event.n), to.x - LENGTH_MAX) };
    const id = `write ${last.event.n} ${write}`;
    const isLost = isCrash(last.event);
    return [{ id, column, message, from, to, isLost, text: '', textPlaces: [to] }];
  }
  return [];
}

/** Arrows for the messages that the last event sends. They never arrive, but one of them may be the mistake. */
function arrowsFrom(column: Column, layout: Layout): readonly UnplacedArrow[] {
  const { moment, x } = column;
  const { event, server } = moment;
  const sender = rowOf(layout, server);
  if (event.kind !== 'step' || sender === undefined) return [];
  return event.effects.flatMap((effect, at) => {
    if (effect.type !== 'send') return [];
    const { message } = effect;
    const receiver = rowOf(layout, message.to);
    if (receiver === undefined || writeIn(message) !== null) return [];
    const from = { x, y: sender.y };
    // The arrow ends halfway to the receiver's lane. Its label is beside the tip, or a line higher or lower.
    const to = between(from, { x: x + 2 * LEAVING, y: receiver.y }, 0.5);
    const text = arrowLabel(message);
    const beside = { x: to.x + 6 + widthOf(text) / 2, y: to.y + 4 };
    const textPlaces = [
      beside,
      { ...beside, y: beside.y - 14 },
      { ...beside, y: beside.y + 14 },
    ] as const;
    return [{ id: `sent ${at}`, column, message, from, to, isLost: false, text, textPlaces }];
  });
}

/** Returns the receiver's state before the event. For a failed handler call, it comes from the previous step. */
function stateBefore({ event, previous }: RunMoment): ServerState | null {
  if (event.kind === 'step') return event.before;
  return event.kind === 'fault' && previous?.event.kind === 'step' ? previous.event.state : null;
}

/** The point on a line at the fraction `place` of its length. */
export function between(from: Point, to: Point, place: number): Point {
  return { x: from.x + (to.x - from.x) * place, y: from.y + (to.y - from.y) * place };
}

/** The bounding box of a label, given the middle of its baseline. */
export function boxAround({ x, y }: Point, text: string): Box {
  const width = widthOf(text) + SPACE;
  return { x: x - width / 2, y: y - 11, width, height: 13 };
}

/** The bounding box of the label under an event, or of a fold. */
function labelBoxOf({ moment, label, x, fold }: Column, layout: Layout): readonly Box[] {
  if (fold !== undefined)
    return [{ x: x - FOLD_WIDTH / 2, y: 0, width: FOLD_WIDTH, height: layout.height }];
  const row = rowOf(layout, moment.server);
  const lines = [...(label.cause === null ? [] : [label.cause]), ...label.did];
  if (row === undefined || lines.length === 0) return [];
  const width = Math.max(...lines.map(widthOf));
  const logHeight = changesLog(moment.event) ? 18 : 0;
  const height = lines.length * LINE_HEIGHT + logHeight;
  return [{ x: x - width / 2, y: row.y + LABEL_TOP - 11, width, height }];
}

/** The area of a box that others cover, rounded so that equal areas compare as equal. */
export function overlapArea(box: Box, others: readonly Box[]): number {
  let area = 0;
  for (const { x, y, width, height } of others) {
    const across = Math.min(box.x + box.width, x + width) - Math.max(box.x, x);
    const down = Math.min(box.y + box.height, y + height) - Math.max(box.y, y);
    if (across > 0 && down > 0) area += across * down;
  }
  return Math.round(area);
}
