/**
 * Positions the arrows in the picture of a run of lab 3, and their labels. An arrow shows a packet between a client and
 * a service, or log entries that a follower gets from its leader.
 */
import { packetOf, type ServiceMoment, senderOf } from '../../service/report/moments.ts';
import {
  type Box,
  between,
  boxAround,
  endOfLost,
  overlapArea,
  type Point,
} from '../drawing/arrows.ts';
import { packetLabel } from './marks.ts';
import { markY, positionOf, type ServiceLayout } from './service-layout.ts';

/** The distance in pixels between a lane and the labels of the packets that leave it. */
const LABEL_AT = 36;
/** The candidate positions of a label, as multiples of its usual distance from the sender. The best is first. */
const LABEL_PLACES = [1, 0.6, 1.3, 0.35] as const;

interface PacketArrow {
  /** The step at its end. */
  readonly moment: ServiceMoment;
  readonly start: Point;
  readonly end: Point;
  readonly text: string;
  /** The middle of the text's baseline. */
  readonly textAt: Point;
}

/** The arrows that cross the part of a picture between two x coordinates. A label avoids the earlier ones. */
export function packetArrows(
  layout: ServiceLayout,
  from: number,
  to: number,
): readonly PacketArrow[] {
  const taken: Box[] = [];
  return layout.columns.flatMap(({ moment, x }) => {
    const line = x < from ? null : lineOf(moment, x, layout);
    if (line === null || line.start.x > to) return [];
    const { start, end } = line;
    const text = packetLabel(moment);
    // The label lies in the free strip next to the sender's lane. This is its distance as a fraction of the arrow.
    const usual = Math.min(0.7, LABEL_AT / Math.abs(end.y - start.y));
    const placeAt = (factor: number): Point => {
      const { x, y } = between(start, end, factor * usual);
      return { x, y: y + 4 };
    };
    const isFree = (place: Point): boolean => overlapArea(boxAround(place, text), taken) === 0;
    const textAt = LABEL_PLACES.map(placeAt).find(isFree) ?? placeAt(1);
    if (text !== '') taken.push(boxAround(textAt, text));
    return [{ moment, start, end, text, textAt }];
  });
}

/**
 * Returns both ends of the arrow that leads to an event, or `null` if the event receives nothing. The arrow ends beside
 * the event's dot. If its packet is lost, it ends just before the receiver's lane.
 */
function lineOf(
  moment: ServiceMoment,
  x: number,
  layout: ServiceLayout,
): Pick<PacketArrow, 'start' | 'end'> | null {
  const { event, node } = moment;
  const startY = markY(layout, sourceOf(moment) ?? null);
  const y = markY(layout, packetOf(event)?.to ?? node);
  if (startY === undefined || y === undefined) return null;
  const sentAt = senderOf(event);
  const start = { x: sentAt === undefined ? x - 14 : positionOf(layout, sentAt), y: startY };
  if (event.kind === 'lost') return { start, end: { x, y: endOfLost(start, { x, y }).y } };
  // The arrow stops 7 pixels short, so that its head does not cover the dot.
  const share = 1 - 7 / Math.hypot(x - start.x, y - start.y);
  return { start, end: between(start, { x, y }, share) };
}

/** The node from which a step gets a packet, or entries of the log. */
function sourceOf({ event }: ServiceMoment): string | undefined {
  if (event.kind !== 'log') return packetOf(event)?.from;
  return 'follower' in event.cause ? event.cause.leader : undefined;
}
