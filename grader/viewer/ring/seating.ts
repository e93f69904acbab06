/**
 * The geometry of the ring, in which the servers sit in a circle: the position of each server (its seat), the routes of
 * messages between them, and the curves that show a partition (fences).
 */
import type { ServerId } from '../../../skeleton/contract/index.ts';

/** A place in the drawing. The centre of the ring is at 0, 0, and y grows downwards. */
export interface RingPoint {
  readonly x: number;
  readonly y: number;
}

/** A parabola that separates some neighbours from the other servers. The centre of the ring is its control point. */
export type Fence = readonly [start: RingPoint, end: RingPoint];

export interface Seating {
  readonly seats: ReadonlyMap<ServerId, RingPoint>;
  /** The size of a server. It is 1 for five servers. */
  readonly scale: number;
  readonly fences: readonly Fence[];
  readonly client: RingPoint;
  /** The edges of the drawing. */
  readonly box: readonly [left: number, top: number, width: number, height: number];
}

/** The straight route of a message. */
export interface RingRoute {
  readonly from: RingPoint;
  readonly to: RingPoint;
}

export const RING_RADIUS = 150;
/** The distance of a fence's ends from the centre of the ring. */
const FENCE_RADIUS = 200;
/** The distance from the centre of a server to the end of a route, at scale 1. */
const ROUTE_INSET = 48;
/** The distance from the centre of a server to the far edge of the label with its role, at scale 1. */
const LABEL = 74;
/** A route lies this far to the right of the direct line, so that a request and a reply pass each other. */
const SIDE_OFFSET = 8;

/**
 * Places the servers clockwise from the top. Two servers sit left and right.
 *
 * @param groups - The sides of a partition. If the servers of a side are not neighbours, all servers are reordered by
 * side, so that one fence can enclose each side.
 */
export function seatingOf(
  servers: readonly ServerId[],
  groups: readonly (readonly ServerId[])[],
): Seating {
  const count = servers.length;
  const isTogether = groups.every((group) => stretchStarts(group, servers).length <= 1);
  const order = isTogether ? servers : groups.flat();
  /** The point at a seat's angle. `place` counts seats from the first one, and can lie between two. */
  const at = (place: number, radius: number): RingPoint => {
    const turnsBack = count === 2 ? 0.25 : 0;
    const angle = 2 * Math.PI * (place / count - turnsBack);
    return { x: radius * Math.sin(angle), y: -radius * Math.cos(angle) };
  };
  // A single server sits in the centre.
  const seatRadius = count > 1 ? RING_RADIUS : 0;
  const seats = new Map(order.map((server, place) => [server, at(place, seatRadius)]));
  // Each side but the largest gets a fence. It begins and ends half a seat beyond the side's servers.
  const smaller = groups.toSorted((one, other) => other.length - one.length).slice(1);
  const fences = smaller.map((group): Fence => {
    const [first = 0] = stretchStarts(group, order);
    return [at(first - 0.5, FENCE_RADIUS), at(first + group.length - 0.5, FENCE_RADIUS)];
  });
  // The more servers there are, the smaller each one is drawn.
  const scale = Math.min(1.2, (5 / count) ** 0.55);
  const top = -RING_RADIUS - LABEL * scale;
  const lowest = Math.max(...[...seats.values()].map(({ y }) => y + LABEL * scale));
  const bottom = Math.max(RING_RADIUS + 10, lowest);
  const client = { x: -172, y: top + 34 };
  return { seats, scale, fences, client, box: [-215, top, 430, bottom - top] };
}

/** The positions in the circle at which a stretch of neighbours from this group begins. One means they sit together. */
function stretchStarts(group: readonly ServerId[], order: readonly ServerId[]): readonly number[] {
  const isIn = order.map((server) => group.includes(server));
  // `at(-1)` is the last seat, which is the neighbour of the first.
  return isIn.flatMap((isMember, place) => (isMember && !isIn.at(place - 1) ? [place] : []));
}

/** The route from the edge of one server to the edge of another. */
export function routeBetween(from: RingPoint, to: RingPoint, scale: number): RingRoute {
  // `|| 1` avoids a division by 0 for a message that a server sends to itself.
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const [dx, dy] = [(to.x - from.x) / length, (to.y - from.y) / length];
  const at = (distance: number): RingPoint => ({
    x: from.x + dx * distance - dy * SIDE_OFFSET * scale,
    y: from.y + dy * distance + dx * SIDE_OFFSET * scale,
  });
  return { from: at(ROUTE_INSET * scale), to: at(length - ROUTE_INSET * scale) };
}

/** The point at a fraction of a route, from 0 (the sender) to 1 (the receiver). */
export function along({ from, to }: RingRoute, part: number): RingPoint {
  return { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part };
}

/** The fraction of a route at which it first crosses a fence; 0.5 if it crosses none. */
export function partBeforeFence(route: RingRoute, fences: readonly Fence[]): number {
  for (let part = 0; part < 1; part += 0.04) {
    const spot = along(route, part);
    if (fences.some((fence) => isBehind(fence, spot) !== isBehind(fence, route.from))) return part;
  }
  return 0.5;
}

/**
 * True if a point is on the outer side of a fence, with the servers that the fence encloses.
 *
 * It uses rotated coordinates: `across` runs parallel to the line between the fence's ends, and `outwards` runs from
 * the centre of the ring towards that line. In them, the ends are at (±width, height), and the fence is a parabola
 * through (0, height / 2).
 */
function isBehind([start, end]: Fence, { x, y }: RingPoint): boolean {
  const width = Math.hypot(end.x - start.x, end.y - start.y) / 2;
  const [dx, dy] = [(end.x - start.x) / (2 * width), (end.y - start.y) / (2 * width)];
  const [across, outwards] = [x * dx + y * dy, x * dy - y * dx];
  const height = start.x * dy - start.y * dx;
  return outwards > (height / 2) * (1 + (across / width) ** 2);
}

/** A CSS transform that moves to a spot. */
export function moveTo({ x, y }: RingPoint): string {
  return `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px)`;
}
