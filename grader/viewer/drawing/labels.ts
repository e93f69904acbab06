/**
 * The short labels of events and messages in the pictures, such as `becomes leader` and `append 3–5`.
 * `run/report/story.ts` has the full descriptions of events.
 *
 * In lab 2H, a write to the disk takes time and has a number. A message from the server to itself reports that it is
 * done; `writeIn` returns the number in such a message.
 */

import type { Configuration } from '../../../skeleton/contract/extensions.ts';
import type { Effect, Message, ServerState } from '../../../skeleton/contract/index.ts';
import { shortened } from '../../base/text/shortened.ts';
import { hasName } from '../../checkers/extensions/bodies.ts';
import { worldText } from '../../run/report/world-text.ts';
import { newlyHeld, writeAfter, writeIn } from '../../run/report/writes.ts';
import { ADMINISTRATOR, isAdminRequest } from '../../trace/administrator.ts';
import type { Input, StepEvent } from '../../trace/event.ts';
import { lastIndex, snapshotIndex } from '../../trace/log.ts';
import { nameOf, namesOf } from '../../trace/server-name.ts';
import { partsOf } from '../../trace/voters.ts';
import type { RunMoment } from './picture.ts';

/** The words under an event. */
export interface Label {
  /** The event that happened to the server, if it was not a message. */
  readonly cause: string | null;
  /** The server's reactions to the event. */
  readonly did: readonly string[];
}

const LENGTH_MAX = 22;

export function labelOf({ event, previous, write }: RunMoment): Label {
  const crash = ['crashes', ...(write === null ? [] : [`loses write ${write}`])];
  switch (event.kind) {
    case 'world':
      return {
        cause:
          event.change?.type === 'weather'
            ? 'delays or losses change'
            : shortened(worldText(event), 34),
        did: [],
      };
    case 'lost':
    case 'puppet':
      return { cause: null, did: [] };
    case 'crash':
      // This is a crash between two steps. The case `step` labels a crash during a step.
      return { cause: null, did: crash };
    case 'fault':
      return { cause: causeText(event.input), did: ['fails here'] };
    case 'step': {
      const isFirstStart = event.input.type === 'restart' && previous === null;
      return {
        cause: isFirstStart ? null : causeText(event.input),
        did: [...actionLabels(event), ...(event.crashed ? crash : [])],
      };
    }
  }
}

/** Names the input of a step. Returns `null` for a message from another server, because its arrow has the label. */
function causeText(input: Input): string | null {
  switch (input.type) {
    case 'deliver':
      return writeIn(input.message) === null ? null : arrowLabel(input.message);
    case 'electionTimeout':
      return 'election timeout';
    case 'heartbeatTimeout':
      return 'heartbeat timeout';
    case 'restart':
      return 'restarts';
    case 'clientRequest':
      return shortened(`client: ${JSON.stringify(input.command)}`, LENGTH_MAX);
    case 'takeSnapshot':
      return `snapshot up to ${input.index}`;
    case 'changeServers':
      return shortened(`servers: ${input.servers.map(nameOf).join(', ')}`, 30);
  }
}

/** Lists what a server did in a step. A start has no earlier state to compare with, and gets no label. */
function actionLabels(event: StepEvent): readonly string[] {
  const { before, effects } = event;
  if (before === null) return [];
  // Given no earlier write, `writeAfter` returns only one that this step begins.
  const begun = writeAfter(event, null);
  return [
    ...roleLabels(event),
    ...voteLabels(effects),
    ...logLabels(event),
    ...commitLabels(event),
    ...(begun === null ? [] : [`begins write ${begun}`]),
    ...holdLabels(newlyHeld(event)),
  ];
}

/** The label for messages that wait for a write (lab 2H): `holds a reply` or `holds 2 messages`; none if none wait. */
export function holdLabels(held: readonly Message[]): readonly string[] {
  if (held.length === 0) return [];
  const areReplies = held.every(({ type }) => type.endsWith('Response'));
  if (held.length === 1) return [areReplies ? 'holds a reply' : 'holds a message'];
  return [`holds ${held.length} ${areReplies ? 'replies' : 'messages'}`];
}

/** The committed entries, and the applied ones if they differ. */
function commitLabels({ before, state, effects }: StepEvent): readonly string[] {
  const commitIndex = before?.commitIndex ?? 0;
  const committed =
    state.commitIndex > commitIndex ? range(commitIndex + 1, state.commitIndex) : null;
  const indexes = effects.flatMap((effect) => (effect.type === 'apply' ? [effect.index] : []));
  const applied = indexes.length === 0 ? null : range(indexes[0] ?? 0, indexes.at(-1) ?? 0);
  return [
    ...(committed === null ? [] : [`commits ${committed}`]),
    ...(applied === null || applied === committed ? [] : [`applies ${applied}`]),
  ];
}

function roleLabels({ before, state, effects }: StepEvent): readonly string[] {
  const asksForPreVotes = effects.some(
    (one) => one.type === 'send' && hasName(one.message, 'PreVoteRequest'),
  );
  if (asksForPreVotes && before?.role !== 'leader') return ['asks for pre-votes'];
  const isNewTerm = before?.currentTerm !== state.currentTerm;
  if (state.role === 'candidate') return isNewTerm ? ['starts election'] : [];
  if (state.role === before?.role) return [];
  return [state.role === 'leader' ? 'becomes leader' : 'steps down'];
}

function voteLabels(effects: readonly Effect[]): readonly string[] {
  return effects.flatMap((effect) => {
    if (effect.type !== 'send' || effect.message.type !== 'RequestVoteResponse') return [];
    const { to, voteGranted } = effect.message;
    return [`${voteGranted ? 'votes for' : 'denies'} ${nameOf(to)}`];
  });
}

function logLabels({ before, state, changedFrom }: StepEvent): readonly string[] {
  if (before === null) return [];
  const snapshot = snapshotIndex(state);
  const snapshots = snapshot > snapshotIndex(before) ? [`snapshot 1–${snapshot}`] : [];
  if (changedFrom === null) return snapshots;
  const [oldLast, newLast] = [lastIndex(before), lastIndex(state)];
  return [
    ...snapshots,
    ...(changedFrom <= oldLast ? [`removes ${range(changedFrom, oldLast)}`] : []),
    ...(changedFrom <= newLast ? [`appends ${range(changedFrom, newLast)}`] : []),
  ];
}

/**
 * The label of a message's arrow. It includes the term if that differs from the receiver's, and `prevLogIndex` if the
 * receiver's log extends past the end of an AppendEntries request.
 */
export function arrowLabel(message: Message, receiver: ServerState | null = null): string {
  const omitsTerm =
    receiver === null || receiver.currentTerm === message.term || isAdminRequest(message);
  const endsBeforeLog =
    message.type === 'AppendEntriesRequest' &&
    receiver !== null &&
    message.prevLogIndex + message.entries.length < lastIndex(receiver);
  // These labels end in a question mark, which takes no comma: `vote? term 2`.
  const isQuestion = message.type === 'RequestVoteRequest' || hasName(message, 'PreVoteRequest');
  return [
    messageLabel(message),
    ...(endsBeforeLog ? [`prev ${message.prevLogIndex}`] : []),
    ...(omitsTerm ? [] : [`term ${message.term}`]),
  ].join(isQuestion ? ' ' : ', ');
}

function messageLabel(message: Message): string {
  switch (message.type) {
    case 'RequestVoteRequest':
      return 'vote?';
    case 'RequestVoteResponse':
      return message.voteGranted ? 'vote' : 'no vote';
    case 'AppendEntriesRequest': {
      const { prevLogIndex, entries } = message;
      return entries.length === 0
        ? 'heartbeat'
        : `append ${range(prevLogIndex + 1, prevLogIndex + entries.length)}`;
    }
    case 'AppendEntriesResponse':
      return message.success ? `match ${message.matchIndex}` : 'rejects';
    case 'InstallSnapshotRequest':
      return `snapshot ${message.snapshot.lastIncludedIndex}`;
    case 'InstallSnapshotResponse':
      return `match ${message.matchIndex}`;
    case 'Custom':
      return shortened(extensionLabel(message) ?? message.name, LENGTH_MAX);
  }
}

/** The label of a message of labs 2F to 2H; `null` for a message that the student has invented. */
function extensionLabel(message: Message): string | null {
  if (writeIn(message) !== null) return `write ${writeIn(message)} is done`;
  if (hasName(message, 'PreVoteRequest')) return 'pre-vote?';
  if (hasName(message, 'PreVoteResponse')) return message.body.granted ? 'pre-vote' : 'no pre-vote';
  if (hasName(message, 'TimeoutNow')) return 'time out now';
  if (hasName(message, 'TransferLeadership')) return `transfer to ${nameOf(message.body.to)}`;
  return hasName(message, 'Reconfigure') ? 'reconfigure' : null;
}

/**
 * Describes a configuration in the cell of a log, with a line for each group of servers: `old {s1, s2}`, `new {s1,
 * s3}`, `learner {s4}`. A plain configuration is only the list of its servers.
 *
 * @param listed - Formats a list of servers.
 */
export function configurationLabel(
  configuration: Configuration,
  listed: (servers: readonly string[]) => string,
): string {
  // The word "voters" is left out: `old voters` becomes `old`.
  const lines = partsOf(configuration).map(([name, servers]) =>
    `${name.replace(/ ?voters/, '')} ${listed(servers)}`.trim(),
  );
  return lines.join('\n') || listed(configuration.servers);
}

/** The colour of an arrow, as a CSS class. */
export function arrowClass(message: Message): 'vote' | 'yes' | 'no' | 'entries' | 'idle' | 'write' {
  if (writeIn(message) !== null) return 'write';
  if (hasName(message, 'PreVoteResponse')) return message.body.granted ? 'yes' : 'no';
  if (hasName(message, 'PreVoteRequest') || hasName(message, 'TimeoutNow')) return 'vote';
  switch (message.type) {
    case 'RequestVoteRequest':
      return 'vote';
    case 'RequestVoteResponse':
      return message.voteGranted ? 'yes' : 'no';
    case 'AppendEntriesRequest':
      return message.entries.length === 0 ? 'idle' : 'entries';
    case 'AppendEntriesResponse':
      return message.success ? 'idle' : 'no';
    default:
      return 'entries';
  }
}

/** `s1 │ s2, s3`: the groups of servers that can talk to each other, or `null` if all can. */
export function partitionText(
  servers: readonly string[],
  cut: readonly (readonly [string, string])[],
): string | null {
  if (cut.length === 0) return null;
  const isCut = new Set(cut.map((link) => link.join('\n')));
  const talks = (one: string, other: string): boolean =>
    !isCut.has(`${one}\n${other}`) && !isCut.has(`${other}\n${one}`);
  const groups: string[][] = [];
  for (const server of servers.filter((id) => id !== ADMINISTRATOR)) {
    const group = groups.find((members) => members.every((member) => talks(member, server)));
    if (group === undefined) groups.push([server]);
    else group.push(server);
  }
  return groups.length === 1 ? null : groups.map((group) => namesOf(group)).join(' │ ');
}

function range(from: number, to: number): string {
  return from === to ? `${from}` : `${from}–${to}`;
}
