/** The messages of a run, each from the event that sent it to the one in which it arrived or was lost. */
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
  /** Its position among that event's messages with the same type and receiver, from 1. */
  readonly nth: number;
  /** The event at which it sets out. For the copy of a message that has arrived, this is the one before it arrives. */
  readonly start: TraceEvent;
  /** `null` if it is not among the events that were searched. */
  readonly end: TraceEvent | null;
  /** True for a heartbeat, and for the reply that accepts one. */
  readonly isIdle: boolean;
}

type OpenJourney = Omit<Journey, 'end'> & { end: TraceEvent | null };

/** The messages that set out or end between two events, in the order of their starts. */
export function journeysBetween(
  { moments }: Picture,
  from: number,
  to: number,
): readonly Journey[] {
  const journeys: Journey[] = [];
  const bySender = new Map<RunMoment | null, readonly OpenJourney[]>();
  const follow = (moment: RunMoment): void => {
    const sent = sentIn(moment.event, messageOf(moment));
    bySender.set(moment, sent);
    for (const journey of sent) journeys.push(journey);
  };
  const first = countWhile(moments, ({ event }) => event.n < from);
  const part = moments.slice(
    first,
    countWhile(moments, ({ event }) => event.n <= to),
  );
  for (const [place, moment] of part.entries()) {
    const { event, sender } = moment;
    const message = messageOf(moment);
    if (sender !== null && !bySender.has(sender)) follow(sender);
    const same = (bySender.get(sender) ?? []).filter((one) => isLike(one.message, message));
    const open = same.find(({ end }) => end === null);
    const [original] = same;
    if (open !== undefined) open.end = event;
    else if (original !== undefined) {
      const start = part[place - 1]?.event ?? event;
      journeys.push({ ...original, key: `copy ${event.n}`, start, end: event });
    }
    follow(moment);
  }
  return journeys.sort((one, other) => one.start.n - other.start.n);
}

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

function isLike(message: Message, other: Message | null): boolean {
  return message.type === other?.type && message.to === other.to;
}

function isHeartbeat(message: Message | null): boolean {
  return message?.type === 'AppendEntriesRequest' && message.entries.length === 0;
}

export function isReply(message: Message): boolean {
  return messageName(message).endsWith('Response');
}
