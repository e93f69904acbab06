/** The messages that the ring draws, and how far each has come. */

import { writeIn } from '../../run/report/writes.ts';
import { isAdminRequest } from '../../trace/administrator.ts';
import { countWhile } from '../drawing/picture.ts';
import { type ClickedMessage, isSameMessage } from './actions.ts';
import { isCut } from './cluster-at.ts';
import type { RingFrame } from './frame.ts';
import { isReply, type Journey, journeysBetween } from './journeys.ts';
import { partBeforeFence, type RingRoute, routeBetween } from './seating.ts';

/** A message whose arrival the run does not record yet. */
export interface Expected extends ClickedMessage {
  /** The virtual time of its arrival in milliseconds. */
  readonly at: number;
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
  readonly expected: Expected | undefined;
  /** The part of the route after which it is lost; `null` if it is not. */
  readonly lostAfter: number | null;
  /** The number of newer messages on the same route. */
  readonly newer: number;
  readonly isStill?: boolean;
}

/** The parts of a route at which the newest message waits for its step, and a held one for its release. */
const [WAITING, HELD] = [0.32, 0.8];
/** The parts of a route at which a request and a reply stay in a still: beside the server that is not common to all. */
const STILL = { request: 0.66, reply: 0.34 };
/** The distance between waiting messages, and their greatest number on one route. */
const [GAP, QUEUE_MAX] = [0.27, 3];
/** The number of events before and after the current one in which messages are followed. */
const SEARCHED = 100;
/** The virtual milliseconds for which a lost message fades. */
const FADING = 15;
/** A partition loses a message when it is sent. It is drawn as if its route took this many virtual milliseconds. */
const DELAY_MIN = 20;

/** The messages to draw in a frame, newest first. */
export function transitsOf(
  frame: RingFrame,
  timetable: Timetable = [],
  script?: MessageScript,
): readonly Transit[] {
  if (script !== undefined) return scriptedTransits(frame, script);
  const { picture, n, coming } = frame;
  const counts = new Map<string, number>();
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
    // A schedule does not mention the messages that never arrive.
    const isForgotten =
      end === null && expected === undefined && (newer > 0 || isStale(journey, frame));
    const isComing = coming !== null && end?.n === coming.n;
    const route = routeOf(journey, frame);
    if (route === null || isForgotten || (newer >= QUEUE_MAX && !isComing)) return [];
    counts.set(link, newer + 1);
    return [{ journey, route, expected, lostAfter: lossOf(journey, route, frame), newer }];
  });
}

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

function isPresent({ start, end }: Journey, { n, at, motion, cluster }: RingFrame): boolean {
  if (start.n > n) return false;
  if (end === null || end.n > n) return true;
  if (end.kind !== 'lost') return false;
  if (motion === 'clock') return at < Math.max(end.at, start.at + DELAY_MIN) + FADING;
  // The messages of one step are lost together.
  return end.at === at && n - end.n < cluster.servers.length;
}

/** `null` if the message is addressed to a server that does not exist, or is the notice of a write. */
export function routeOf({ message }: Journey, { seating }: RingFrame): RingRoute | null {
  if (writeIn(message) !== null) return null;
  // The administrator has no seat. Its requests come from outside, like those of the client.
  const from = isAdminRequest(message) ? seating.client : seating.seats.get(message.from);
  const to = seating.seats.get(message.to);
  return from === undefined || to === undefined ? null : routeBetween(from, to, seating.scale);
}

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
 * The part of its route that a message has covered, and whether it has been lost there.
 *
 * @param now - The virtual time in milliseconds, if the run has a clock.
 */
export function progressOf(
  { journey: { start, end, message }, expected, lostAfter, newer, isStill }: Transit,
  { n, coming, motion }: RingFrame,
  now: number | undefined,
): { readonly part: number; readonly isLost: boolean } {
  if (isStill) {
    if (isAdminRequest(message)) return { part: 0, isLost: false };
    const part = lostAfter ?? STILL[isReply(message) ? 'reply' : 'request'];
    return { part, isLost: lostAfter !== null };
  }
  const last = lostAfter ?? 1;
  const isClock = motion === 'clock' && now !== undefined;
  if (!isClock && end !== null && end.n <= (coming?.n ?? n))
    return { part: last, isLost: end.n <= n };
  const recorded = end?.kind === 'lost' ? Math.max(end.at, start.at + DELAY_MIN) : end?.at;
  const delay = (expected?.at ?? recorded ?? start.at) - start.at;
  const byTime = now === undefined || delay <= 0 ? null : (now - start.at) / delay;
  const part = isClock && byTime !== null ? byTime : Math.max(byTime ?? 0, WAITING + GAP * newer);
  if (expected?.isHeld) return { part: Math.min(part, last, HELD), isLost: false };
  return { part: Math.min(part, last), isLost: isClock && lostAfter !== null && part >= last };
}

/** One message for each route among those after event `since`: the newest, or the newest that is no heartbeat. */
export function samplesOf({ picture }: RingFrame, since: number): readonly Journey[] {
  const samples = new Map<string, Journey>();
  for (const journey of journeysBetween(picture, since + 1, Number.POSITIVE_INFINITY)) {
    const link = `${journey.message.from}\n${journey.message.to}`;
    const isDuller = journey.isIdle && samples.get(link)?.isIdle === false;
    if (journey.sentAt > since && !isDuller) samples.set(link, journey);
  }
  return [...samples.values()];
}
