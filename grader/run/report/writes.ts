/**
 * Follows the writes of a slow disk (lab 2H), and the messages that wait for them.
 *
 * In that lab, `persist` only begins a write, which is then "in flight". Writes are numbered. The trace shows the start
 * of one as a message that the server sends to itself: the notice `Stored`. The write is done when the notice arrives.
 * Until then, the server "holds" the messages that depend on the write: it keeps them somewhere in its state.
 */

import type { Message, ServerId, ServerState } from '../../../skeleton/contract/index.ts';
import { isRecord } from '../../base/objects.ts';
import { isStored } from '../../trace/disks.ts';
import type { Input, StepEvent, TraceEvent } from '../../trace/event.ts';
import { sameJson } from '../../trace/json.ts';
import type { Blame } from '../verdict.ts';

/** The number of the write in a notice; `null` for any other message. */
export function writeIn(message: Message): number | null {
  // In other labs, a Raft may use this name for a message of its own.
  const write = isStored(message) && isRecord(message.body) ? message.body.write : null;
  return typeof write === 'number' ? write : null;
}

/** The write whose notice an input delivers. */
export function writeDoneBy(input: Input): number | null {
  return input.type === 'deliver' ? writeIn(input.message) : null;
}

/**
 * Returns the number of a server's newest write in flight after one of its events; `null` if there is none. After a
 * crash, this is the write that is lost.
 *
 * @param earlierWrite - The result for the server's previous event.
 */
export function writeAfter(event: TraceEvent, earlierWrite: number | null): number | null {
  if (event.kind !== 'step') return earlierWrite;
  // A restart ends all writes, and a notice ends those up to its number.
  const isRestart = event.before === null;
  const doneUpTo = writeDoneBy(event.input) ?? 0;
  const isDone = earlierWrite !== null && earlierWrite <= doneUpTo;
  let write = isRestart || isDone ? null : earlierWrite;
  // Each notice that the step sends begins a newer write.
  for (const effect of event.effects) {
    if (effect.type === 'send') write = writeIn(effect.message) ?? write;
  }
  return write;
}

/** {@link writeAfter} for a server, at the end of these events. */
export function lastWriteOf(server: ServerId, events: readonly TraceEvent[]): number | null {
  return events
    .filter((event) => event.kind === 'step' && event.server === server)
    .reduce<number | null>((write, event) => writeAfter(event, write), null);
}

/** No write of a working disk takes this long. */
const STALL_MS = 500;

/** For each disk that has stalled until the end of a run, the step that began its write. */
export function stalledWrites(events: readonly TraceEvent[]): readonly StepEvent[] {
  const begun = new Map<ServerId, StepEvent>();
  for (const event of events) {
    if (event.kind === 'crash') begun.delete(event.server);
    if (event.kind !== 'step') continue;
    const { server, input, crashed } = event;
    if (crashed || writeDoneBy(input) !== null) begun.delete(server);
    if (crashed || begun.has(server)) continue;
    const beginsWrite = writeAfter(event, null) !== null;
    if (beginsWrite) begun.set(server, event);
  }
  const end = events.at(-1)?.at ?? 0;
  return [...begun.values()].filter(({ at }) => at + STALL_MS < end);
}

export function isCrash(event: TraceEvent): boolean {
  return event.kind === 'crash' || (event.kind === 'step' && event.crashed);
}

/** The number of the write that a crash loses; `null` if none was in flight, or if the event is no crash. */
export function writeLostIn(event: TraceEvent, events: readonly TraceEvent[]): number | null {
  if (!isCrash(event) || !('server' in event)) return null;
  return lastWriteOf(
    event.server,
    events.filter(({ n }) => n <= event.n),
  );
}

/** The depth up to which a value is searched for messages. */
const DEPTH_MAX = 5;

/**
 * Finds the messages in a value of the state. The contract has no field for held messages, so they are recognized by
 * their shape.
 */
export function messagesIn(value: unknown, depth = DEPTH_MAX): readonly Message[] {
  if (isMessage(value)) return [value];
  if (typeof value !== 'object' || value === null || depth === 0) return [];
  return Object.entries(value).flatMap(([name, part]) =>
    name === 'log' || name === 'snapshot' ? [] : messagesIn(part, depth - 1),
  );
}

function isMessage(value: unknown): value is Message {
  if (!isRecord(value)) return false;
  const { type, from, to, term } = value;
  const isRpc = typeof type === 'string' && /^\w+(Request|Response)$/.test(type);
  return isRpc && typeof from === 'string' && typeof to === 'string' && typeof term === 'number';
}

/** The messages to other servers that a server keeps in its state. */
export function heldBy(server: ServerId, state: ServerState | null): readonly Message[] {
  return messagesIn(state).filter(({ from, to }) => from === server && to !== server);
}

/** The messages that a step adds to its state instead of sending them. */
export function newlyHeld({ server, before, state, effects }: StepEvent): readonly Message[] {
  const known = heldBy(server, before);
  const sent = effects.flatMap((one) => (one.type === 'send' ? [one.message] : []));
  const held = heldBy(server, state);
  const isIn = (some: readonly Message[], message: Message): boolean =>
    some.some((one) => sameJson(one, message));
  // If the step has only appended messages, all of those are new, even one that equals an older one.
  const hasOnlyAppended =
    sent.length === 0 && known.length > 0 && sameJson(known, held.slice(0, known.length));
  if (hasOnlyAppended) return held.slice(known.length);
  return held.filter((one) => !isIn(known, one) && !isIn(sent, one));
}

function copiesIn(state: ServerState | null, message: Message): number {
  return heldBy(message.from, state).filter((one) => sameJson(one, message)).length;
}

/** Returns the step that put a held message into the state. It searches backwards from `last`. */
export function holderOf(
  message: Message,
  last: StepEvent,
  events: readonly TraceEvent[],
): StepEvent | undefined {
  return events
    .filter((event) => event.kind === 'step')
    .findLast(
      ({ server, n, before }) =>
        server === last.server && n <= last.n && copiesIn(before, message) === 0,
    );
}

/** True if a step takes a held message out of the state. It counts copies, because equal messages can be held. */
export function isReleased(message: Message, { before, state }: StepEvent): boolean {
  return copiesIn(before, message) > copiesIn(state, message);
}

/** The field of a state that holds a message; empty if there is none. */
export function fieldWith(message: Message, state: ServerState): string {
  const has = (value: unknown): boolean => messagesIn(value).some((one) => sameJson(one, message));
  const [field = ''] = Object.entries(state).find(([, value]) => has(value)) ?? [];
  return field;
}

/**
 * Returns the number of the earlier event that a report compares with the last step. Usually the violation names it. If
 * a held message was sent before its write was done, it is the step that held the message.
 */
export function earlierStepOf(events: readonly TraceEvent[], blame: Blame): number | undefined {
  const [last, message] = [events.at(-1), blame.wrong?.message];
  const isEarly = blame.rule?.id === 'durability' && last?.kind === 'step' && message !== undefined;
  return isEarly && isReleased(message, last) ? holderOf(message, last, events)?.n : blame.since;
}
