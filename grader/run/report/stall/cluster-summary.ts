/**
 * The cluster at the end of a run without progress: its servers, its elections and its messages.
 *
 * Often no single step of such a run is wrong, so the diagnosis finds no line. These facts come from the trace alone,
 * and are there for every style of code and every language.
 */
import type { Message, ServerId, TimerName } from '../../../../skeleton/contract/index.ts';
import { withCommas } from '../../../base/text/with-commas.ts';
import { counted } from '../../../base/text/words.ts';
import { hasName } from '../../../checkers/extensions/bodies.ts';
import { configurationAt } from '../../../checkers/servers.ts';
import { ADMINISTRATOR } from '../../../trace/administrator.ts';
import type { StepEvent, TraceEvent } from '../../../trace/event.ts';
import { lastIndex, lastTerm, snapshotIndex } from '../../../trace/log.ts';
import { nameOf, namesOf } from '../../../trace/server-name.ts';
import { type RunBlock, sentence } from '../blocks.ts';
import { type FinalServer, serverFacts, serversAfter, voteCell } from '../server-table.ts';
import { type RunEvents, timersAfter } from '../timers.ts';
import { messageName } from '../words.ts';
import { writeIn } from '../writes.ts';
import { byName, type Transmission, trafficBlocks } from './traffic.ts';

/** Returns a heading, a table of the servers, and the messages of the last seconds. */
export function clusterSummary({ run, events }: RunEvents): RunBlock[] {
  const servers = serversAfter(events);
  if (servers.size === 0) return [];
  const end = events.at(-1)?.at ?? 0;
  const steps = events.filter((event) => event.kind === 'step');
  const changes = events.flatMap((event) => (event.kind === 'world' ? (event.change ?? []) : []));
  const nodes = run.servers.filter((id) => id !== ADMINISTRATOR).sort(byName);
  const puppets = nodes.filter((id) => run.puppets.includes(id));
  const scripted = puppets.length === 0 ? '' : ` The scenario plays ${namesOf(puppets)}.`;
  // A leader or a candidate has something to say to each server of its configuration.
  const isExpected = (from: string, to: string): boolean => {
    const state = servers.get(from)?.state;
    if (!state || state.role === 'follower') return false;
    return configurationAt(state, lastIndex(state), run.initial).servers.includes(to);
  };
  return [
    sentence(`${clusterHeading(end, describeElections(steps))}${scripted}`),
    { kind: 'table', rows: serverRows(servers, events) },
    ...serverFacts(servers, events),
    ...trafficBlocks({
      end,
      nodes,
      sent: events.flatMap(transmissionsIn),
      cut: changes.findLast((change) => change.type === 'links')?.cut ?? [],
      isExpected,
    }),
  ];
}

/** `The cluster at its last event, after 20.4 s and 67 elections (2 won).` */
export function clusterHeading(end: number, elections: string): string {
  return `The cluster at its last event, after ${(end / 1000).toFixed(1)} s and ${elections}.`;
}

/** `67 elections (2 won)`. Each candidacy counts, also if several are in one term. */
function describeElections(steps: readonly StepEvent[]): string {
  const started = steps.filter(
    ({ before, state }) =>
      before !== null && state.currentTerm > before.currentTerm && state.role !== 'follower',
  );
  const won = steps.filter(
    ({ before, state }) =>
      before !== null &&
      state.role === 'leader' &&
      (before.role !== 'leader' || before.currentTerm !== state.currentTerm),
  );
  if (started.length === 0 && won.length === 0) return 'no election';
  return `${counted(started.length, 'election')} (${withCommas(won.length)} won)`;
}

/** A table has room for eight columns. A run with snapshots rarely stalls on a vote, so they take its column. */
function serverRows(
  servers: ReadonlyMap<ServerId, FinalServer>,
  events: readonly TraceEvent[],
): readonly (readonly string[])[] {
  const hasSnapshots = [...servers.values()].some(({ state, disk }) => (state ?? disk).snapshot);
  const [timers, paused] = [timersAfter(events), pausedAfter(events)];
  const ordered = [...servers].sort(([one], [other]) => byName(one, other));
  const rows = ordered.map(([id, { state, disk }]) => {
    const kept = state ?? disk;
    const armed = (timers.get(id)?.armed ?? []).map(
      (timer) => `${timer} ${millisecondsText(lastLengthOf(id, timer, events))}`,
    );
    return [
      nameOf(id),
      state === null ? 'crashed' : `${state.role}${paused.has(id) ? ', paused' : ''}`,
      `${kept.currentTerm}`,
      hasSnapshots ? `${snapshotIndex(kept) || 'none'}` : voteCell(kept),
      logEndText(lastIndex(kept), lastTerm(kept)),
      `${state?.commitIndex ?? '–'}`,
      `${state?.lastApplied ?? '–'}`,
      armed.join(', ') || 'none',
    ];
  });
  const fourth = hasSnapshots ? 'snapshot' : 'vote';
  return [
    ['server', 'role', 'term', fourth, 'log ends at', 'commit', 'applied', 'timers'],
    ...rows,
  ];
}

/** `3 (term 1)`. A snapshot hides the term of its last entry from a service. */
export function logEndText(index: number, term: number | undefined): string {
  return index === 0 || term === undefined ? `${index}` : `${index} (term ${term})`;
}

/** `10,240 ms` */
export function millisecondsText(ms: number): string {
  return `${withCommas(Math.round(ms))} ms`;
}

/** The length with which a server last set a timer. */
function lastLengthOf(server: ServerId, timer: TimerName, events: readonly TraceEvent[]): number {
  for (const event of events.toReversed()) {
    if (event.kind !== 'step' || event.server !== server) continue;
    const set = event.effects.findLast((one) => one.type === 'setTimer' && one.timer === timer);
    if (set?.type === 'setTimer') return set.ms;
  }
  return 0;
}

function pausedAfter(events: readonly TraceEvent[]): ReadonlySet<ServerId> {
  const paused = new Set<ServerId>();
  for (const event of events) {
    if (event.kind === 'crash') paused.delete(event.server);
    if (event.kind !== 'world') continue;
    if (event.change?.type === 'pause') paused.add(event.change.server);
    if (event.change?.type === 'resume') paused.delete(event.change.server);
  }
  return paused;
}

/** The messages that a server or a puppet sends in an event. In lab 2H, a write to the disk is none. */
function transmissionsIn(event: TraceEvent): readonly Transmission[] {
  const ofStep = event.kind === 'step' ? event.effects : [];
  const messages =
    event.kind === 'puppet' && event.direction === 'says'
      ? [event.message]
      : ofStep.flatMap((effect) => (effect.type === 'send' ? effect.message : []));
  return messages
    .filter((message) => writeIn(message) === null)
    .map((message) => ({
      at: event.at,
      from: message.from,
      to: message.to,
      kind: kindOf(message),
    }));
}

function kindOf(message: Message): Transmission['kind'] {
  const regular = (noun: string): Transmission['kind'] => [noun, `${noun}s`];
  switch (message.type) {
    case 'RequestVoteRequest':
      return regular('vote request');
    case 'RequestVoteResponse':
      return regular(message.voteGranted ? 'vote' : 'denied vote');
    case 'AppendEntriesRequest':
      return message.entries.length === 0
        ? regular('heartbeat')
        : ['request with entries', 'requests with entries'];
    case 'AppendEntriesResponse':
      return regular(message.success ? 'acknowledgement' : 'rejection');
    case 'InstallSnapshotRequest':
      return regular('snapshot');
    case 'InstallSnapshotResponse':
      return ['reply to a snapshot', 'replies to a snapshot'];
    case 'Custom':
      if (hasName(message, 'PreVoteRequest')) return regular('pre-vote request');
      if (hasName(message, 'PreVoteResponse'))
        return regular(message.body.granted ? 'pre-vote' : 'denied pre-vote');
      return regular(`${messageName(message)} message`);
  }
}
