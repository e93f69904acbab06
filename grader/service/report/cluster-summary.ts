/** The servers, the clients and the packets at the end of a run of lab 3 without progress. They are facts of the trace. */
import { isRecord } from '../../base/objects.ts';
import { counted } from '../../base/text/words.ts';
import { type RunBlock, sentence } from '../../run/report/blocks.ts';
import {
  clusterHeading,
  logEndText,
  millisecondsText,
} from '../../run/report/stall/cluster-summary.ts';
import { byName, type Transmission, trafficBlocks } from '../../run/report/stall/traffic.ts';
import { nameOf } from '../../trace/server-name.ts';
import type { ServiceEvent } from '../event.ts';
import { armedTimers } from './armed-timers.ts';
import { operationText } from './call-words.ts';
import { isOpen, type RecordedCall } from './calls.ts';
import { isElection, lastIndexOf, type ServiceMoment } from './moments.ts';
import { serversAt } from './servers.ts';

/** A scenario can have hundreds of clients. Those that wait come first, the longest wait at the top. */
const CLIENTS_SHOWN = 4;

/** The `type` or `kind` of a packet's body is shown if it is one word. */
const PACKET_TAG = /^\w{1,24}$/;

/** Returns a heading, a table each for the servers and the clients, and the packets of the last seconds. */
export function serviceSummary(
  moments: readonly ServiceMoment[],
  calls: readonly RecordedCall[],
): RunBlock[] {
  const events = moments.map(({ event }) => event);
  const servers = serversAt(moments, moments.length).toSorted((one, other) =>
    byName(one.id, other.id),
  );
  if (servers.length === 0) return [];
  const end = events.at(-1)?.at ?? 0;
  const timers = armedTimers(events);
  const timerCell = (node: string): string => {
    const armed = timers.get(node);
    return armed === undefined ? 'none' : millisecondsText(armed.ms);
  };
  const paused = pausedAfter(events);
  const serverRows = servers.map(({ id, log, state }) => [
    nameOf(id),
    state === null ? 'crashed' : `${log.role}${paused.has(id) ? ', paused' : ''}`,
    `${log.currentTerm}`,
    logEndText(lastIndexOf(log), log.entries.at(-1)?.term),
    `${state === null ? '–' : log.commitIndex}`,
    `${state?.lastApplied ?? '–'}`,
    timerCell(id),
  ]);
  const lastCalls = [...new Map(calls.map((call) => [call.client, call])).values()].sort(
    (one, other) => Number(isOpen(other)) - Number(isOpen(one)) || one.calledAt - other.calledAt,
  );
  const shown = lastCalls.slice(0, CLIENTS_SHOWN);
  const clientRows = shown.map((call) => [
    nameOf(call.client),
    operationText(call.input),
    describeProgress(call, events, end),
    timerCell(call.client),
  ]);
  const hidden = lastCalls.length - shown.length;
  const nodes = [...shown.map(({ client }) => client), ...servers.map(({ id }) => id)];
  const leaders = servers.filter(({ log, state }) => state !== null && log.role === 'leader');
  const waits = (node: string): boolean => shown.some((one) => one.client === node && isOpen(one));
  const leads = (node: string): boolean => leaders.some(({ id }) => id === node);
  const elections = moments.filter(isElection).length;
  return [
    sentence(clusterHeading(end, elections === 0 ? 'no election' : counted(elections, 'election'))),
    {
      kind: 'table',
      rows: [
        ['server', 'role', 'term', 'log ends at', 'commit', 'applied', 'timer'],
        ...serverRows,
      ],
    },
    ...(shown.length === 0
      ? []
      : [
          {
            kind: 'table',
            rows: [['client', 'last call', 'state', 'timer'], ...clientRows],
          } as const,
        ]),
    ...(hidden === 0
      ? []
      : [
          {
            kind: 'facts',
            text: `… and ${counted(hidden, 'more client')}, left out below`,
          } as const,
        ]),
    ...trafficBlocks({
      end,
      nodes,
      sent: events.flatMap(transmissionsIn).filter(({ to }) => nodes.includes(to)),
      cut: events.findLast((event) => event.kind === 'world')?.cut ?? [],
      isExpected: (from, to) => (waits(from) && leads(to)) || (leads(from) && waits(to)),
    }),
  ];
}

/** `open for 9.8 s`, `returned` or `abandoned`. */
function describeProgress(
  call: RecordedCall,
  events: readonly ServiceEvent[],
  end: number,
): string {
  if (!isOpen(call)) return call.answer ? 'returned' : 'abandoned';
  const began = events.find(({ n }) => n === call.calledAt)?.at ?? end;
  return `open for ${((end - began) / 1000).toFixed(1)} s`;
}

function pausedAfter(events: readonly ServiceEvent[]): ReadonlySet<string> {
  const paused = new Set<string>();
  for (const event of events) {
    if (event.kind === 'crash') paused.delete(event.node);
    if (event.kind !== 'world') continue;
    if (event.action.does === 'pause') paused.add(event.action.server);
    if (event.action.does === 'resume') paused.delete(event.action.server);
    if (event.action.does === 'heal') paused.clear();
  }
  return paused;
}

function transmissionsIn(event: ServiceEvent): readonly Transmission[] {
  if (event.kind !== 'service' && event.kind !== 'client') return [];
  return event.effects.flatMap((effect) => {
    if (effect.type !== 'send') return [];
    const { to, body } = effect.packet;
    const tag = isRecord(body) ? (body['type'] ?? body['kind']) : undefined;
    const noun = typeof tag === 'string' && PACKET_TAG.test(tag) ? `"${tag}" packet` : 'packet';
    return { at: event.at, from: event.node, to, kind: [noun, `${noun}s`] };
  });
}
