/**
 * Turns the events of a run into moments, from which the report and the picture tell the run.
 *
 * A moment is an event with the context that a reader needs: the state before it, the earlier event that caused it, and
 * whether it is worth showing.
 */
import type { Json } from '../../../skeleton/contract/index.ts';
import type { Packet, ServiceState } from '../../../skeleton/contract/service.ts';
import { sameJson } from '../../trace/json.ts';
import type { LogChangeEvent, ServerLog, ServiceEvent } from '../event.ts';

export interface ServiceMoment {
  readonly event: ServiceEvent;
  /** The server or the client; `null` for an event of the network. */
  readonly node: string | null;
  /** The state of the node's handlers before the event; `undefined` if it was not running. */
  readonly before: ServiceState | Json | undefined;
  /** The log of a server before the event. */
  readonly log: ServerLog;
  /** The log events that are told together with this one: a step's proposals and snapshots, or an election's votes. */
  readonly parts: readonly LogChangeEvent[];
  /** The number of the event that sent the packet, or proposed the entry that is applied. */
  readonly origin: number | undefined;
  /** True if the packet of this event has arrived before. */
  readonly isDuplicate: boolean;
  /** True if a report can leave the event out: it is in the `parts` of another one, or changes nothing. */
  readonly isQuiet: boolean;
}

export const EMPTY_LOG: ServerLog = {
  role: 'follower',
  currentTerm: 0,
  leaderId: null,
  commitIndex: 0,
  snapshotIndex: 0,
  entries: [],
};

/** Returns a moment for each event. */
export function momentsIn(events: readonly ServiceEvent[]): readonly ServiceMoment[] {
  const owners = ownersOf(events);
  const parts = new Map<ServiceEvent, LogChangeEvent[]>();
  for (const [part, owner] of owners) parts.set(owner, [...(parts.get(owner) ?? []), part]);
  /** For the index and the term of each entry, the number of the event that proposed it. */
  const proposers = new Map<string, number>();
  for (const [{ cause, state }, owner] of owners) {
    if (cause.does === 'propose')
      proposers.set(`${lastIndexOf(state)} ${state.currentTerm}`, owner.n);
  }

  // These four describe the run just before the event at hand.
  const states = new Map<string | null, ServiceMoment['before']>();
  const logs = new Map<string | null, ServerLog>();
  const arrived = new Set<string>();
  let isConnected = true;
  return events.map((event) => {
    const node = 'node' in event ? event.node : null;
    const before = states.get(node);
    const log = logs.get(node) ?? EMPTY_LOG;

    // A packet is a duplicate if an equal one from the same step has arrived before.
    const packet = event.kind === 'lost' ? undefined : packetOf(event);
    const packetKey = packet && JSON.stringify([senderOf(event), packet]);
    const isDuplicate = packetKey !== undefined && arrived.has(packetKey);

    const input = event.kind === 'service' ? event.input : null;
    const origin =
      input?.type === 'apply'
        ? proposers.get(`${input.index} ${input.entry.term}`)
        : senderOf(event);

    const does = event.kind === 'world' ? event.action.does : null;
    const isPart = event.kind === 'log' && owners.has(event);
    const isFirstStart = event.kind === 'log' && !logs.has(node) && before === undefined;
    const mendsNothing = does === 'mend' && isConnected;
    // The last event is where the run failed, so it is always shown.
    const isQuiet =
      event !== events.at(-1) &&
      (isPart || isFirstStart || mendsNothing || changesNothing(event, before, log));

    // Update the four variables for the next event.
    if (packetKey !== undefined) arrived.add(packetKey);
    if (does === 'mend' || does === 'link' || does === 'partition') isConnected = does === 'mend';
    if (event.kind === 'log') logs.set(node, event.state);
    if (event.kind === 'crash') states.delete(node);
    if (event.kind === 'service' || event.kind === 'client') states.set(node, event.state);
    return {
      event,
      node,
      before,
      log,
      parts: parts.get(event) ?? [],
      origin,
      isDuplicate,
      isQuiet,
    };
  });
}

/** The packet that arrives or is lost in an event. */
export function packetOf(event: ServiceEvent): Packet | undefined {
  if (event.kind === 'lost') return event.packet;
  return 'input' in event && event.input.type === 'receive' ? event.input.packet : undefined;
}

/** The number of the event that sent the packet of this one. */
export function senderOf(event: ServiceEvent): number | undefined {
  return 'sentAt' in event ? event.sentAt : undefined;
}

/** True if a server becomes leader. */
export function isElection({ event, log }: ServiceMoment): boolean {
  if (event.kind !== 'log' || event.state.role !== 'leader') return false;
  return log.role !== 'leader' || log.currentTerm !== event.state.currentTerm;
}

export function lastIndexOf({ snapshotIndex, entries }: ServerLog): number {
  return snapshotIndex + entries.length;
}

/**
 * Maps each log event that is told as a part of another event to that event, its owner. A proposal or a snapshot
 * belongs to the service's step that asked for it. A vote belongs to the event in which the winner becomes leader.
 */
function ownersOf(events: readonly ServiceEvent[]): ReadonlyMap<LogChangeEvent, ServiceEvent> {
  const owners = new Map<LogChangeEvent, ServiceEvent>();
  const elections = new Map<number, ServiceEvent>();
  for (const event of events) {
    const isElected = event.kind === 'log' && event.state.role === 'leader';
    if (isElected && event.cause.does === 'elect') elections.set(event.state.currentTerm, event);
  }
  const lastSteps = new Map<string, ServiceEvent>();
  for (const event of events) {
    if (event.kind === 'service') lastSteps.set(event.node, event);
    if (event.kind !== 'log') continue;
    const { does } = event.cause;
    const isEffect = does === 'propose' || does === 'snapshot';
    const election = does === 'elect' ? elections.get(event.state.currentTerm) : undefined;
    const owner = isEffect ? lastSteps.get(event.node) : election;
    if (owner !== undefined && owner !== event) owners.set(event, owner);
  }
  return owners;
}

/**
 * True if a reader learns nothing from an event: a log only hears who leads, a node merely starts, or a service ignores
 * a new status or an accepted proposal. Setting a timer does not count as a change.
 */
function changesNothing(
  event: ServiceEvent,
  before: ServiceMoment['before'],
  log: ServerLog,
): boolean {
  if (event.kind === 'log') {
    const withoutLeader = (state: ServerLog): unknown => ({ ...state, leaderId: null });
    return (
      event.cause.does !== 'restart' && sameJson(withoutLeader(log), withoutLeader(event.state))
    );
  }
  if (event.kind !== 'service' && event.kind !== 'client') return false;
  const { input, effects, state } = event;
  if (effects.some(({ type }) => type !== 'setTimer')) return false;
  if (input.type === 'start') return true;
  const isNews =
    input.type === 'proposed' ? !input.result.accepted : input.type !== 'statusChanged';
  return !isNews && sameJson(before, state);
}
