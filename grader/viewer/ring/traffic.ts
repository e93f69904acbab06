/**
 * Decides which messages the ring draws, and where on its route each one is. A position is a fraction of the route
 * (`part`), from 0 at the sender to 1 at the receiver.
 *
 * The position depends on how the ring is animated:
 *
 * - While the clock runs, a message moves evenly from its time of sending to its time of arrival.
 * - When the user steps through a run, a message waits on its route until the event that delivers it.
 * - At the end of a story's scene, the picture is frozen (`isStill`), and each message has a fixed position.
 *
 * A `Journey` is a message with the events that send it (`start`) and that deliver or lose it (`end`). In a frame, `n`
 * is the last event that has taken effect, and `coming` is the next event while it is animated.
 */

import { writeIn } from '../../run/report/writes.ts';
import { isAdminRequest } from '../../trace/administrator.ts';
import { countWhile } from '../drawing/picture.ts';
import { type ClickedMessage, isSameMessage } from './actions.ts';
import { isCut } from './cluster-at.ts';
import type { RingFrame } from './frame.ts';
import { isReply, type Journey, journeysBetween } from './journeys.ts';
import { partBeforeFence, type RingRoute, routeBetween } from './seating.ts';

/** A message in flight in the playground. The run has no event for its arrival yet, but the time is planned. */
export interface Expected extends ClickedMessage {
  /** The virtual time of its arrival in milliseconds. */
  readonly at: number;
  /** True if the user holds it back. */
  readonly isHeld: boolean;
}

export type Timetable = readonly Expected[];

/** The messages that a story draws. */
export interface MessageScript {
  readonly journeys: readonly Journey[];
  /** True at the end of a scene. Its messages then stay in the picture, even if they have arrived. */
  readonly isStill: boolean;
}

/** A message on its way. */
export interface Transit {
  readonly journey: Journey;
  readonly route: RingRoute;
  /** Its planned arrival, in the playground. */
  readonly expected: Expected | undefined;
  /** The part of the route after which it is lost; `null` if it is not. */
  readonly lostAfter: number | null;
  /** The number of newer messages on the same route. */
  readonly newer: number;
  /** True while the scene is frozen. */
  readonly isStill?: boolean;
}

/** The position at which the newest message waits for its event, and the one at which a held message stops. */
const [WAITING, HELD] = [0.32, 0.8];
/**
 * The positions of a request and a reply in a frozen scene. One server usually sends all requests and gets all replies,
 * so both are drawn nearer to the other servers, where there is room.
 */
const STILL = { request: 0.66, reply: 0.34 };
/** The distance between waiting messages, and their greatest number on one route. */
const [GAP, QUEUE_MAX] = [0.27, 3];
/** Messages are searched this many events before and after the current one. */
const SEARCHED = 100;
/** The virtual milliseconds for which a lost message fades. */
const FADING = 15;
/**
 * In the trace, a partition loses a message at the time of sending. To be visible, the message is drawn as if it flew
 * for this many virtual milliseconds.
 */
const DELAY_MIN = 20;

/** The messages to draw in a frame, newest first. */
export function transitsOf(
  frame: RingFrame,
  timetable: Timetable = [],
  script?: MessageScript,
): readonly Transit[] {
  if (script !== undefined) return scriptedTransits(frame, script);
  const { picture, n, coming } = frame;
  /** For each link, the number of its messages that are drawn so far. */
  const counts = new Map<string, number>();
  // The search goes back far enough to find every message of the timetable.
  const from = timetable.reduce((least, { sentAt }) => Math.min(least, sentAt), n - SEARCHED);
  const present = journeysBetween(picture, from, n + SEARCHED).filter((journey) =>
    isPresent(journey, frame),
  );
  return present.toReversed().flatMap((journey) => {
    const { message, end } = journey;
    const link = `${message.from}\n${message.to}`;
    const newer = counts.get(link) ?? 0;
    const expected =
      end === null ? timetable.find((one) => isSameMessage(one, journey)) : undefined;
    // A run may have no event for a message that never arrives. Such a message would stay forever, so it is dropped
    // when a newer one takes its route, or when it is old.
    const isForgotten =
      end === null && expected === undefined && (newer > 0 || isStale(journey, frame));
    const isComing = coming !== null && end?.n === coming.n;
    const isCrowdedOut = newer >= QUEUE_MAX && !isComing;
    const route = routeOf(journey, frame);
    if (route === null || isForgotten || isCrowdedOut) return [];
    counts.set(link, newer + 1);
    return [{ journey, route, expected, lostAfter: lossOf(journey, route, frame), newer }];
  });
}

/** Returns exactly the messages that a story has chosen. */
function scriptedTransits(
  frame: RingFrame,
  { journeys, isStill }: MessageScript,
): readonly Transit[] {
  return journeys.flatMap((journey) => {
    const route = routeOf(journey, frame);
    if (route === null) return [];
    return {
      journey,
      route,
      expected: undefined,
      lostAfter: lossOf(journey, route, frame),
      newer: 0,
      isStill,
    };
  });
}

/** True if many events have happened since the message was sent, or its sender has restarted. */
function isStale({ sentAt, message }: Journey, { picture, n }: RingFrame): boolean {
  if (n - sentAt > 2 * picture.lanes.length) return true;
  const first = countWhile(picture.moments, ({ event }) => event.n <= sentAt);
  return picture.moments
    .slice(first, first + n - sentAt)
    .some(
      ({ event, server }) =>
        server === message.from && 'input' in event && event.input.type === 'restart',
    );
}

/** True if a message is on the screen: it has been sent and has not ended yet, or it was lost a moment ago. */
function isPresent({ start, end }: Journey, { n, at, motion, cluster }: RingFrame): boolean {
  if (start.n > n) return false;
  if (end === null || end.n > n) return true;
  if (end.kind !== 'lost') return false;
  if (motion === 'clock') return at < Math.max(end.at, start.at + DELAY_MIN) + FADING;
  // A step can lose a message to each server, in one event each. They stay until all those events are over.
  return end.at === at && n - end.n < cluster.servers.length;
}

/**
 * Returns the route of a message. There is none if its sender or receiver is not in the ring, or if it only tells a
 * server that its write is done (lab 2H).
 */
export function routeOf({ message }: Journey, { seating }: RingFrame): RingRoute | null {
  if (writeIn(message) !== null) return null;
  // The administrator has no seat. Its requests come from outside, like those of the client.
  const from = isAdminRequest(message) ? seating.client : seating.seats.get(message.from);
  const to = seating.seats.get(message.to);
  return from === undefined || to === undefined ? null : routeBetween(from, to, seating.scale);
}

/**
 * Returns the position at which a message is lost, or `null` if it is not. A partition stops it at the line between the
 * sides, a server that is down at the end of its route, and a random loss near the middle.
 */
export function lossOf(
  { message, end }: Journey,
  route: RingRoute,
  frame: RingFrame,
): number | null {
  const isBlocked = end === null && isCut(frame.cluster.cut, message.from, message.to);
  const why = end?.kind === 'lost' ? end.why : null;
  if (isBlocked || why === 'partition') return partBeforeFence(route, frame.seating.fences);
  if (why === null) return null;
  return why === 'down' ? 1 : 0.55;
}

/**
 * Returns the position of a message on its route, and whether it has been lost there.
 *
 * @param now - The virtual time in milliseconds, if the run has a clock.
 */
export function progressOf(
  { journey, expected, lostAfter, newer, isStill }: Transit,
  { n, coming, motion }: RingFrame,
  now: number | undefined,
): { readonly part: number; readonly isLost: boolean } {
  const { end, message } = journey;
  if (isStill) {
    if (isAdminRequest(message)) return { part: 0, isLost: false };
    const part = lostAfter ?? STILL[isReply(message) ? 'reply' : 'request'];
    return { part, isLost: lostAfter !== null };
  }
  /** The position at which the message ends. */
  const last = lostAfter ?? 1;
  const isClock = motion === 'clock' && now !== undefined;
  const isEnding = end !== null && end.n <= (coming?.n ?? n);
  // Only a lost message is still drawn after its last event has taken effect.
  if (!isClock && isEnding) return { part: last, isLost: end.n <= n };
  const byTime = partByTime(journey, expected, now);
  // Without a running clock, the messages of a route queue up, the oldest in front.
  const inQueue = WAITING + GAP * newer;
  const part = isClock && byTime !== null ? byTime : Math.max(byTime ?? 0, inQueue);
  if (expected?.isHeld) return { part: Math.min(part, last, HELD), isLost: false };
  return { part: Math.min(part, last), isLost: isClock && lostAfter !== null && part >= last };
}

/** The part of its time of flight that a message has spent; `null` if there is no clock, or that time is unknown. */
function partByTime(
  { start, end }: Journey,
  expected: Expected | undefined,
  now: number | undefined,
): number | null {
  const recordedEnd = end?.kind === 'lost' ? Math.max(end.at, start.at + DELAY_MIN) : end?.at;
  const endsAt = expected?.at ?? recordedEnd;
  if (now === undefined || endsAt === undefined || endsAt <= start.at) return null;
  return (now - start.at) / (endsAt - start.at);
}

/**
 * Samples the messages that were sent after event `since`, for a cluster that is too fast to watch. Each route gets its
 * newest message, but a heartbeat never replaces another kind of message.
 */
export function samplesOf({ picture }: RingFrame, since: number): readonly Journey[] {
  const samples = new Map<string, Journey>();
  for (const journey of journeysBetween(picture, since + 1, Number.POSITIVE_INFINITY)) {
    const link = `${journey.message.from}\n${journey.message.to}`;
    const isDuller = journey.isIdle && samples.get(link)?.isIdle === false;
    if (journey.sentAt > since && !isDuller) samples.set(link, journey);
  }
  return [...samples.values()];
}
