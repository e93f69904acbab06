/**
 * The texts of the ring, the picture of a cluster at one moment. Where a function takes `shows`, that lists the details
 * which the view draws; a story hides those that it has not explained yet.
 */

import type {
  Json,
  LogEntry,
  PersistentState,
  ServerId,
} from '../../../skeleton/contract/index.ts';
import { shortened } from '../../base/text/shortened.ts';
import { majority } from '../../checkers/servers.ts';
import { logText } from '../../run/report/words.ts';
import { heldBy, writeIn } from '../../run/report/writes.ts';
import { nameOf, namesOf } from '../../trace/server-name.ts';
import { partsOf, unconvinced } from '../../trace/voters.ts';
import { arrowLabel, configurationLabel, holdLabels } from '../drawing/labels.ts';
import { leaderOf, type Picture } from '../drawing/picture.ts';
import { valueAfter } from '../primer/calculator.ts';
import type { ClickedMessage } from './actions.ts';
import { type ClusterAtEvent, groupsOf, type RingServer } from './cluster-at.ts';
import { RING_DETAILS, type RingDetail } from './details.ts';

/**
 * The words for an entry's status. They say what the entry's server knows, because an entry can be committed before any
 * server knows it.
 */
export const COMMIT_WORDS = { committed: 'known to be committed', uncommitted: 'not known yet' };

/** The role of a server, or the reason why it has none. Empty if roles are hidden. */
export function roleText(one: RingServer, shows: readonly RingDetail[]): string {
  if (one.isPuppet) return 'by test';
  if (one.state === null) return 'down';
  if (one.isPaused) return 'paused';
  return shows.includes('roles') ? one.state.role : '';
}

/** `s1: leader, term 2`. */
export function serverTitle(one: RingServer, shows: readonly RingDetail[]): string {
  const hasTerm = shows.includes('terms') && !one.isPuppet;
  const term = hasTerm ? `term ${(one.state ?? one.disk).currentTerm}` : '';
  const facts = [roleText(one, shows), term].filter((text) => text !== '').join(', ');
  return facts === '' ? nameOf(one.server) : `${nameOf(one.server)}: ${facts}`;
}

/** Labels for lab 2H: whether a write is under way or lost, and how many messages wait for it. */
export function writeTexts({ server, state, write }: RingServer): readonly string[] {
  const status = state === null ? 'write lost' : 'writing…';
  const texts = write === null ? [] : [status];
  return [...texts, ...holdLabels(heldBy(server, state))];
}

/** The variables of a server that the picture does not show. */
export function serverFacts({ server, state, disk }: RingServer): readonly string[] {
  const onDisk = `disk: ${diskText(disk)}`;
  if (state === null) return [onDisk];
  const followers = Object.entries(state.role === 'leader' ? state.nextIndex : {})
    .filter(([other]) => other !== server)
    .map(
      ([other, next]) =>
        `${nameOf(other)}: nextIndex ${next}, matchIndex ${state.matchIndex[other] ?? '–'}`,
    );
  return [
    `commitIndex ${state.commitIndex}, lastApplied ${state.lastApplied}`,
    onDisk,
    ...followers,
  ];
}

export function diskText(disk: PersistentState): string {
  return `term ${disk.currentTerm}, ${voteText(disk)}, ${logText(disk)}`;
}

export function voteText({ votedFor }: PersistentState): string {
  return votedFor === null ? 'no vote' : `vote ${nameOf(votedFor)}`;
}

/** `s1 → s2 vote?`. */
export function messageTitle(
  { message }: Pick<ClickedMessage, 'message'>,
  shows: readonly RingDetail[] = RING_DETAILS,
): string {
  if (writeIn(message) !== null) return `${nameOf(message.to)}: ${arrowLabel(message)}`;
  const route = `${nameOf(message.from)} → ${nameOf(message.to)}`;
  return shows.includes('message kinds') ? `${route} ${arrowLabel(message)}` : route;
}

/** A command without the quotes of a string. */
export function commandText(command: Json): string {
  return typeof command === 'string' ? command : JSON.stringify(command);
}

/**
 * Describes a server's state machine. The stories use a calculator with commands such as `x + 2`, and for them this is
 * its value, such as `x = 8`. For other commands, it is the last one that was applied.
 */
export function machineText({ state, applied }: RingServer, { moments }: Picture): string {
  if (state === null) return '–';
  const last = applied.at(-1) ?? null;
  if (last !== null) return valueAfter(applied) ?? shortened(commandText(last), 80);
  // Nothing is applied yet. If the run's first command is one for the calculator, this shows its initial value.
  for (const { event } of moments) {
    if (event.kind !== 'step' || event.input.type !== 'clientRequest') continue;
    const isCalculator = valueAfter([event.input.command]) !== null;
    const initialValue = isCalculator ? valueAfter([]) : null;
    return initialValue ?? '–';
  }
  return '–';
}

/** The command of an entry, or the members of a configuration. */
export function entryText({ payload }: LogEntry): string {
  if (payload.kind === 'command') return commandText(payload.command);
  if (payload.kind === 'noop') return 'no-op';
  // A cell has room for two short lines. The legend names the halves of a joint configuration.
  const parts = new Map(partsOf(payload));
  const [oldVoters, newVoters] = [parts.get('old voters'), parts.get('new voters')];
  if (oldVoters === undefined || newVoters === undefined)
    return configurationLabel(payload, membersText);
  return `${membersText(oldVoters)} and\n${membersText(newVoters)}`;
}

/** The members of a configuration, with three or more consecutive names as a range: `s1–s3 s5`. */
export function membersText(servers: readonly ServerId[]): string {
  const sorted = servers.toSorted((one, other) =>
    one.localeCompare(other, 'en', { numeric: true }),
  );
  const ranges: ServerId[][] = [];
  for (const server of sorted) {
    const range = ranges.at(-1) ?? [];
    const previous = range.at(-1);
    if (previous !== undefined && nextName(previous) === server) range.push(server);
    else ranges.push([server]);
  }
  return ranges
    .map((range) => range.map(nameOf))
    .map((names) => (names.length < 3 ? names.join(' ') : `${names[0]}–${names.at(-1)}`))
    .join(' ');
}

/** Adds 1 to the number at the end of a name: `s2` gives `s3`. */
function nextName(server: ServerId): ServerId {
  return server.replace(/\d+$/, (digits) => `${Number(digits) + 1}`);
}

/** The state of the cluster in one or two sentences. */
export function situationText(cluster: ClusterAtEvent): string {
  const { servers, members, voters } = cluster;
  const active = servers.filter(({ state, isPaused }) => state !== null && !isPaused);
  const isActive = (name: string): boolean => active.some(({ server }) => server === name);
  const parts = partsOf({ servers: members, voters });
  // For example `2 of 3 servers`, or `2 of 3 old voters and 3 of 4 new voters`.
  const majorities = voters
    .map((list, at) => `${majority(list)} of ${list.length} ${parts[at]?.[0] ?? 'servers'}`)
    .join(' and ');
  const needed = parts.length === 0 ? majority(members) : majorities;
  // The side of the partition whose active servers are a majority of every list of voters.
  const majoritySide = groupsOf(cluster).find(
    (group) => !unconvinced(voters, group.filter(isActive)),
  );
  if (majoritySide === undefined) {
    return `No majority: without ${majorities}, nothing can be committed.`;
  }
  const inMajority = active.filter(({ server }) => majoritySide.includes(server));
  const leader = leaderOf(inMajority);
  if (leader !== null) {
    return `${nameOf(leader.server)} is the leader of term ${leader.state.currentTerm}.`;
  }
  const candidates = inMajority.filter(({ state }) => state?.role === 'candidate');
  if (candidates.length > 0) {
    const names = namesOf(candidates.map(({ server }) => server));
    return `${names} ${candidates.length === 1 ? 'asks' : 'ask'} for votes. A leader needs ${needed}.`;
  }
  const stranded = leaderOf(active);
  const lack = stranded === null ? 'No leader' : `${nameOf(stranded.server)} has lost its majority`;
  return `${lack}. The first timer to run out starts an election.`;
}
