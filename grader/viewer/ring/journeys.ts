/**
 * Matches the sending of each message with its arrival or loss, so that the ring can draw it on its way. The result for
 * one message is a journey.
 *
 * The network can deliver a message twice. The second delivery gets a journey of its own, a copy.
 */
import type { Message } from '../../../skeleton/contract/index.ts';
import { messageName } from '../../run/report/words.ts';
import type { TraceEvent } from '../../trace/event.ts';
import {
  countWhile,
  messageOf,
  messagesSentIn,
  type Picture,
  type RunMoment,
} from '../drawing/picture.ts';

export interface Journey {
  /** Unique in its run. */
  readonly key: string;
  readonly message: Message;
  /** The number of the event that sent it. */
  readonly sentAt: number;
  /** Its position among that event's messages with the matching type and receiver, from 1. */
  readonly nth: number;
  /** The event at which it is first drawn: the one that sent it. A copy starts at the event just before its arrival. */
  readonly start: TraceEvent;
  /** The event in which it arrives or is lost; `null` if that is not among the events that were searched. */
  readonly end: TraceEvent | null;
  /** True for a heartbeat, and for the reply that accepts one. */
  readonly isIdle: boolean;
}

type OpenJourney = Omit<Journey, 'end'> & { end: TraceEvent | null };

/**
 * Returns the journeys that start or end between the events `from` and `to`, in the order of their starts. If one was
 * sent before `from`, the other messages of its sending event are included too.
 */
export function journeysBetween(
  { moments }: Picture,
  from: number,
  to: number,
): readonly Journey[] {
  const journeys: Journey[] = [];
  /** The journeys by the event that sent them. */
  const bySender = new Map<RunMoment | null, readonly OpenJourney[]>();
  const startJourneys = (moment: RunMoment): void => {
    const sent = sentIn(moment.event, messageOf(moment));
    bySender.set(moment, sent);
    for (const journey of sent) journeys.push(journey);
  };
  const first = countWhile(moments, ({ event }) => event.n < from);
  const afterLast = countWhile(moments, ({ event }) => event.n <= to);
  const part = moments.slice(first, afterLast);
  for (const [place, moment] of part.entries()) {
    const { event, sender } = moment;
    const message = messageOf(moment);
    if (sender !== null && !bySender.has(sender)) startJourneys(sender);
    const matching = (bySender.get(sender) ?? []).filter((one) =>
      hasSameTypeAndReceiver(one.message, message),
    );
    const unfinished = matching.find(({ end }) => end === null);
    const [original] = matching;
    if (unfinished !== undefined) unfinished.end = event;
    else if (original !== undefined) {
      // All matching messages have already ended, so this one is a copy.
      const start = part[place - 1]?.event ?? event;
      journeys.push({ ...original, key: `copy ${event.n}`, start, end: event });
    }
    startJourneys(moment);
  }
  return journeys.sort((one, other) => one.start.n - other.start.n);
}

/**
 * Starts a journey for each message that an event sends.
 *
 * @param received - The message that the event handles. It tells whether a reply answers a heartbeat.
 */
function sentIn(start: TraceEvent, received: Message | null): readonly OpenJourney[] {
  const messages = messagesSentIn(start);
  const counts = new Map<string, number>();
  return messages.map((message) => {
    const kind = `${message.type} ${message.to}`;
    const nth = (counts.get(kind) ?? 0) + 1;
    counts.set(kind, nth);
    const isAccepted = message.type === 'AppendEntriesResponse' && message.success;
    const isIdle = isHeartbeat(isAccepted ? received : message);
    return {
      key: `${start.n} ${kind} ${nth}`,
      message,
      sentAt: start.n,
      nth,
      start,
      end: null,
      isIdle,
    };
  });
}

function hasSameTypeAndReceiver(message: Message, other: Message | null): boolean {
  return message.type === other?.type && message.to === other.to;
}

function isHeartbeat(message: Message | null): boolean {
  return message?.type === 'AppendEntriesRequest' && message.entries.length === 0;
}

export function isReply(message: Message): boolean {
  return messageName(message).endsWith('Response');
}
