/** The states of all servers at the end of a run, as a table. */

import type {
  LogEntry,
  PersistentState,
  ServerId,
  ServerState,
} from '../../../skeleton/contract/index.ts';
import { showVoters } from '../../checkers/entry.ts';
import { configurationAt } from '../../checkers/servers.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { diskAfter, emptyDisk, snapshotIndex } from '../../trace/log.ts';
import { nameOf, namesOf } from '../../trace/server-name.ts';
import { type ItemBlock, type RunBlock, sentence } from './blocks.ts';
import { indexTexts } from './changes.ts';
import { byName } from './stall/traffic.ts';
import { diskText } from './story.ts';
import { timersAfter } from './timers.ts';
import { heldText, spanText } from './words.ts';
import { heldBy, lastWriteOf } from './writes.ts';

export const SERVERS_HEADING = 'The servers at the end of this run:';
const HEADINGS = ['server', 'role', 'term', 'vote', 'commitIndex', 'timers', 'log'];
const TERMS_SHOWN = 6;
const HELD_SHOWN = 2;

/** A heading, a row for each server that runs the submission, and the indexes that each leader keeps. */
export function serverTable(events: readonly TraceEvent[]): RunBlock[] {
  const servers = serversAfter(events);
  if (servers.size === 0) return [];
  const timers = timersAfter(events);
  const rows = [...servers].map(([server, { disk, state }]) => [
    nameOf(server),
    state?.role ?? 'crashed',
    `${(state ?? disk).currentTerm}`,
    voteCell(state ?? disk),
    `${state?.commitIndex ?? '–'}`,
    (timers.get(server)?.armed ?? []).join(', ') || 'none',
    logCell(state ?? disk),
  ]);
  return [
    sentence(SERVERS_HEADING),
    { kind: 'table', rows: [HEADINGS, ...rows] },
    ...serverFacts(servers, events),
  ];
}

/** The facts that have no column: the indexes of each leader, writes in flight, and unusual configurations. */
export function serverFacts(
  servers: ReadonlyMap<ServerId, FinalServer>,
  events: readonly TraceEvent[],
): ItemBlock[] {
  const leaders = [...servers].flatMap(([server, { state }]) =>
    state?.role === 'leader' && Object.keys(state.nextIndex).length > 0
      ? [indexLine(server, state)]
      : [],
  );
  const writes = [...servers].flatMap(([id, server]) => writeLines(id, server, events));
  const facts = [...leaders, ...writes, ...configurationLines(servers)];
  return facts.map((text) => ({ kind: 'facts', text }));
}

/** The terms in the logs, for a full report whose table has only their ends. Servers with equal logs share a row. */
export function logFacts(events: readonly TraceEvent[]): RunBlock[] {
  const byLog = Map.groupBy(serversAfter(events), ([, { state, disk }]) => logCell(state ?? disk));
  const rows = [...byLog].map(
    ([log, owners]): ItemBlock => ({
      kind: 'facts',
      text: `${namesOf(owners.map(([server]) => server).sort(byName))}: ${log}`,
    }),
  );
  return rows.length === 0 ? [] : [sentence('The logs:'), ...rows];
}

/** In lab 2H, the write that a server has in flight, and the first messages that it holds until a write is done. */
function writeLines(
  server: ServerId,
  { disk, state }: FinalServer,
  events: readonly TraceEvent[],
): string[] {
  const write = state && lastWriteOf(server, events);
  const held = heldBy(server, state).slice(0, HELD_SHOWN);
  const facts = [
    ...(write ? [`write ${write} is in flight; its disk has ${diskText(disk)}`] : []),
    ...held.map((message) => `holds ${heldText(message)}`),
  ];
  return facts.length === 0 ? [] : [`${nameOf(server)}: ${facts.join('; ')}`];
}

/** The newest configurations that are joint or have learners, each with the servers that use it. */
function configurationLines(servers: ReadonlyMap<ServerId, FinalServer>): string[] {
  const users = new Map<string, readonly ServerId[]>();
  for (const [server, { state, disk }] of servers) {
    const text = showVoters(configurationAt(state ?? disk, Number.POSITIVE_INFINITY, []));
    if (text !== null) users.set(text, [...(users.get(text) ?? []), server]);
  }
  return [...users].map(([text, ids]) => `configuration of ${namesOf(ids)}: ${text}`);
}

export interface FinalServer {
  readonly disk: PersistentState;
  /** `null` after a crash. */
  readonly state: ServerState | null;
}

export function serversAfter(events: readonly TraceEvent[]): ReadonlyMap<ServerId, FinalServer> {
  const servers = new Map<ServerId, FinalServer>();
  for (const event of events) {
    if (event.kind !== 'step' && event.kind !== 'crash') continue;
    const { disk = emptyDisk } = servers.get(event.server) ?? {};
    if (event.kind === 'crash') {
      servers.set(event.server, { disk, state: null });
    } else {
      const state = event.crashed ? null : event.state;
      servers.set(event.server, { disk: diskAfter(disk, event.effects), state });
    }
  }
  return servers;
}

export function voteCell({ votedFor }: PersistentState): string {
  return votedFor === null ? 'none' : nameOf(votedFor);
}

/** The indexes of a log and the terms of its entries: `1–3 (terms 1, 1, 2)`. */
function logCell(state: PersistentState): string {
  // A wrong Raft can leave a gap in its log.
  const terms = Array.from(state.log, (entry: LogEntry | undefined) => entry?.term ?? 'missing');
  const isLong = terms.length > TERMS_SHOWN;
  const shown = isLong
    ? `last term ${terms.at(-1)}`
    : `${terms.length === 1 ? 'term' : 'terms'} ${terms.join(', ')}`;
  const after = state.snapshot === null ? '' : `, snapshot up to ${snapshotIndex(state)}`;
  return `${spanText(state)}${terms.length === 0 ? '' : ` (${shown})`}${after}`;
}

/** `s1: nextIndex[s2,s3]: 1; matchIndex[s2,s3]: 0` */
export function indexLine(server: ServerId, state: ServerState): string {
  const parts = (['nextIndex', 'matchIndex'] as const).flatMap((name) => {
    const indexes = state[name];
    return indexTexts(name, Object.keys(indexes), (other) => `${indexes[other]}`);
  });
  return `${nameOf(server)}: ${parts.join('; ')}`;
}
