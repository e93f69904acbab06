/** The geometry of the ring: the places of the servers, the routes between them, and the lines of a partition. */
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
const FENCE_RADIUS = 200;
/** The distance from the centre of a server to the end of a route, and to the far edge of its role, at scale 1. */
const DOOR = 48;
const LABEL = 74;
/** Messages keep to the right, so that a request and a reply pass each other. */
const KERB = 8;

/**
 * Places servers clockwise from the top.
 *
 * @param groups - The sides of a partition. If a side's servers are not neighbours, they move together.
 */
export function seatingOf(
  servers: readonly ServerId[],
  groups: readonly (readonly ServerId[])[],
): Seating {
  const count = servers.length;
  const isTogether = groups.every((group) => firstsOf(group, servers).length <= 1);
  const order = isTogether ? servers : groups.flat();
  const at = (place: number, radius: number): RingPoint => {
    const angle = 2 * Math.PI * (place / count - (count === 2 ? 0.25 : 0));
    return { x: radius * Math.sin(angle), y: -radius * Math.cos(angle) };
  };
  const seats = new Map(order.map((one, place) => [one, at(place, count > 1 ? RING_RADIUS : 0)]));
  const smaller = groups.toSorted((one, other) => other.length - one.length).slice(1);
  const fences = smaller.map((group): Fence => {
    const [first = 0] = firstsOf(group, order);
    return [at(first - 0.5, FENCE_RADIUS), at(first + group.length - 0.5, FENCE_RADIUS)];
  });
  const scale = Math.min(1.2, (5 / count) ** 0.55);
  const top = -RING_RADIUS - LABEL * scale;
  const lowest = Math.max(...[...seats.values()].map(({ y }) => y + LABEL * scale));
  const bottom = Math.max(RING_RADIUS + 10, lowest);
  const client = { x: -172, y: top + 34 };
  return { seats, scale, fences, client, box: [-215, top, 430, bottom - top] };
}

/** The places at which a run of neighbours from a group begins. */
function firstsOf(group: readonly ServerId[], order: readonly ServerId[]): readonly number[] {
  const isIn = order.map((server) => group.includes(server));
  return isIn.flatMap((is, place) => (is && !isIn.at(place - 1) ? [place] : []));
}

/** The route from the edge of one server to the edge of another. */
export function routeBetween(from: RingPoint, to: RingPoint, scale: number): RingRoute {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const [dx, dy] = [(to.x - from.x) / length, (to.y - from.y) / length];
  const at = (distance: number): RingPoint => ({
    x: from.x + dx * distance - dy * KERB * scale,
    y: from.y + dy * distance + dx * KERB * scale,
  });
  return { from: at(DOOR * scale), to: at(length - DOOR * scale) };
}

/** The place after a part of a route, from 0 to 1. */
export function along({ from, to }: RingRoute, part: number): RingPoint {
  return { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part };
}

/** The part of a route before its first fence; half of it if there is none. */
export function partBeforeFence(route: RingRoute, fences: readonly Fence[]): number {
  for (let part = 0; part < 1; part += 0.04) {
    const spot = along(route, part);
    if (fences.some((fence) => isBehind(fence, spot) !== isBehind(fence, route.from))) return part;
  }
  return 0.5;
}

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
