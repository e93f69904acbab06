/** The events of a run with their context. Both the report and the picture tell a run from these. */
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
  /** The changes of logs that are told as a part of this event: its proposals, or the voters of an election. */
  readonly parts: readonly LogChangeEvent[];
  /** The number of the event that sent the packet, or proposed the entry that is applied. */
  readonly origin: number | undefined;
  /** True if the packet of this event has arrived before. */
  readonly isDuplicate: boolean;
  /** True if the event is a part of another one, or changes nothing. */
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

/** A moment for each event. */
export function momentsIn(events: readonly ServiceEvent[]): readonly ServiceMoment[] {
  const states = new Map<string | null, ServiceMoment['before']>();
  const logs = new Map<string | null, ServerLog>();
  const proposers = new Map<string, number>();
  let isConnected = true;
  const arrived = new Set<string>();
  const owners = ownersOf(events);
  const parts = new Map<ServiceEvent, LogChangeEvent[]>();
  for (const [part, owner] of owners) {
    parts.set(owner, [...(parts.get(owner) ?? []), part]);
    const { cause, state } = part;
    if (cause.does === 'propose')
      proposers.set(`${lastIndexOf(state)} ${state.currentTerm}`, owner.n);
  }
  return events.map((event) => {
    const node = 'node' in event ? event.node : null;
    const [before, log = EMPTY_LOG] = [states.get(node), logs.get(node)];
    const packet = event.kind === 'lost' ? undefined : packetOf(event);
    const name = packet && JSON.stringify([senderOf(event), packet]);
    const isDuplicate = name !== undefined && arrived.has(name);
    if (name !== undefined) arrived.add(name);
    const input = event.kind === 'service' ? event.input : null;
    const origin =
      input?.type === 'apply'
        ? proposers.get(`${input.index} ${input.entry.term}`)
        : senderOf(event);
    const does = event.kind === 'world' ? event.action.does : null;
    const isNeedless =
      (event.kind === 'log' && !logs.has(node) && before === undefined) ||
      (does === 'mend' && isConnected);
    if (does === 'mend' || does === 'link' || does === 'partition') isConnected = does === 'mend';
    if (event.kind === 'log') logs.set(node, event.state);
    if (event.kind === 'crash') states.delete(node);
    if (event.kind === 'service' || event.kind === 'client') states.set(node, event.state);
    const isPart = event.kind === 'log' && owners.has(event);
    const isQuiet =
      event !== events.at(-1) && (isPart || isNeedless || changesNothing(event, before, log));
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

export function lastIndexOf({ snapshotIndex, entries }: ServerLog): number {
  return snapshotIndex + entries.length;
}

/** The event that tells each change of a log which is not told on its own. */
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

function changesNothing(
  event: ServiceEvent,
  before: ServiceMoment['before'],
  log: ServerLog,
): boolean {
  if (event.kind === 'log') {
    const shown = (one: ServerLog): unknown => ({ ...one, leaderId: null });
    return event.cause.does !== 'restart' && sameJson(shown(log), shown(event.state));
  }
  if (event.kind !== 'service' && event.kind !== 'client') return false;
  const { input, effects, state } = event;
  if (effects.some(({ type }) => type !== 'setTimer')) return false;
  if (input.type === 'start') return true;
  const isNews =
    input.type === 'proposed' ? !input.result.accepted : input.type !== 'statusChanged';
  return !isNews && sameJson(before, state);
}
