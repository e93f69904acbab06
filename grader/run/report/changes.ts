/** Short descriptions of how a step changed a server's state. */

import type { Json, ServerId, ServerState } from '../../../skeleton/contract/index.ts';
import { isRecord } from '../../base/objects.ts';
import { counted } from '../../base/text/words.ts';
import type { StepEvent } from '../../trace/event.ts';
import { sameJson } from '../../trace/json.ts';
import { entriesBetween, firstIndex, lastIndex } from '../../trace/log.ts';
import { nameOf } from '../../trace/server-name.ts';
import { entriesText, jsonText, payloadText, snapshotText, spanText } from './words.ts';
import { messagesIn } from './writes.ts';

/** The order of the contract's fields in a report. A submission's own fields follow. */
const FIELDS: readonly (keyof ServerState)[] = [
  'role',
  'currentTerm',
  'votedFor',
  'leaderId',
  'votesGranted',
  'log',
  'snapshot',
  'commitIndex',
  'lastApplied',
  'nextIndex',
  'matchIndex',
];

/**
 * Returns a text for each changed field, such as `role: follower → candidate` and `nextIndex[s2]: 5 → 4`. Returns none
 * if the server has just started.
 */
export function changesOf(event: StepEvent): string[] {
  const { before, state } = event;
  if (before === null || before === state) return [];
  const names = new Set([...FIELDS, ...Object.keys(before), ...Object.keys(state)]);
  return [...names].flatMap((name) => {
    if (name === 'log') return logChange(event, before);
    if (name === 'votedFor' && isSameVoteInOtherTerm(before, state)) {
      return [
        `votedFor: still ${valueText(name, state.votedFor)}, now in term ${state.currentTerm}`,
      ];
    }
    if (name === 'snapshot') return snapshotChange(event, before);
    if (name === 'nextIndex' || name === 'matchIndex') {
      return indexChanges(name, before[name], state[name]);
    }
    if (name === 'lastApplied' && isShownByApply(event)) return [];
    const [old, now]: readonly unknown[] = [Reflect.get(before, name), Reflect.get(state, name)];
    return sameJson(old, now) ? [] : valueChanges(name, old, now);
  });
}

/** The maximum number of changes that are shown inside one field. */
const INNER_MAX = 6;

/**
 * Describes the change of one field. For an object, it lists the changes inside, such as `progress.s2.next: 4 → 5`,
 * because the object's truncated JSON could hide them.
 */
function valueChanges(name: string, old: unknown, now: unknown): string[] {
  const [was, is] = [pendingDataText(old), pendingDataText(now)];
  // `2 messages → 2 messages` would hide that something has changed.
  if (was !== null && was === is) return [`${name} changes`];
  if (!isRecord(old) || !isRecord(now)) {
    return [`${name}: ${was ?? valueText(name, old)} → ${is ?? valueText(name, now)}`];
  }
  const changes = Object.keys({ ...old, ...now })
    .filter((key) => !sameJson(old[key], now[key]))
    .flatMap((key) => valueChanges(`${name}.${key}`, old[key], now[key]));
  return changes.length > INNER_MAX ? [...changes.slice(0, INNER_MAX), '…'] : changes;
}

/**
 * In lab 2H, a state can contain a pending write or held messages, whose truncated JSON would say nothing. Returns `a
 * state to write` or `3 messages` for such a value, and `null` for any other.
 */
function pendingDataText(value: unknown): string | null {
  if (isRecord(value)) {
    const isPersistEffect = value['type'] === 'persist';
    const isPersistentState = 'log' in value && 'votedFor' in value;
    if (isPersistEffect || isPersistentState) return 'a state to write';
  }
  const messages = Array.isArray(value) ? messagesIn(value) : [];
  return messages.length === 0 ? null : counted(messages.length, 'message');
}

/**
 * True if a server votes for the same candidate again in a new term. That is a new vote, although `votedFor` keeps its
 * value.
 */
function isSameVoteInOtherTerm(before: ServerState, after: ServerState): boolean {
  const isSameVote = after.votedFor !== null && after.votedFor === before.votedFor;
  return isSameVote && before.currentTerm !== after.currentTerm;
}

/** True if an `apply` effect already shows the new `lastApplied`. */
function isShownByApply({ state, effects }: StepEvent): boolean {
  return effects.some((effect) => effect.type === 'apply' && effect.index === state.lastApplied);
}

function valueText(name: string, value: unknown): string {
  if (value === undefined) return 'none';
  if (name === 'role') return `${value}`;
  if ((name === 'votedFor' || name === 'leaderId') && value !== null) return nameOf(`${value}`);
  if (name === 'votesGranted') return `[${(value as readonly ServerId[]).map(nameOf).join(', ')}]`;
  return jsonText(value as Json);
}

/** `log now 1–6 (entry 5 of term 2: "a" replaced by entry 5 of term 3: "b", new: entry 6 of term 3: "c")`. */
function logChange({ state, changedFrom }: StepEvent, before: ServerState): string[] {
  if (changedFrom === null) return [];
  const lastBefore = lastIndex(before);
  const last = lastIndex(state);
  const start = Math.max(changedFrom, firstIndex(state));
  const end = Math.min(lastBefore, last);
  const parts: string[] = [];
  if (start <= end) parts.push(replacementText(before, state, start, end));
  const firstNew = Math.max(start, lastBefore + 1);
  if (firstNew <= last) parts.push(`new: ${partText(state, firstNew, last)}`);
  const firstGone = Math.max(last + 1, firstIndex(before));
  if (firstGone <= lastBefore) parts.push(`removed: ${partText(before, firstGone, lastBefore)}`);
  return [`log now ${spanText(state)}${parts.length === 0 ? '' : ` (${parts.join(', ')})`}`];
}

/** Describes the old and the new entries between two indexes. If their terms are equal, it shows the first commands. */
function replacementText(
  before: ServerState,
  after: ServerState,
  from: number,
  to: number,
): string {
  const [was, is] = [partText(before, from, to), partText(after, from, to)];
  if (was !== is) return `${was} replaced by ${is}`;
  const [old, now] = [before, after].flatMap((state) =>
    entriesBetween(state, from, from).map(payloadText),
  );
  return `${was} changed, first entry ${from}: ${old} → ${now}`;
}

/** Describes the entries that a log has between two indexes. */
function partText(state: ServerState, from: number, to: number): string {
  return entriesText(Math.max(from, firstIndex(state)), entriesBetween(state, from, to));
}

/** `snapshot up to 5 of term 2, log now 6–8`. The log is left out if {@link logChange} shows it. */
function snapshotChange({ state, changedFrom }: StepEvent, before: ServerState): string[] {
  if (sameJson(before.snapshot, state.snapshot)) return [];
  if (state.snapshot === null) return ['snapshot gone'];
  const log = changedFrom === null ? `, log now ${spanText(state)}` : '';
  return [`${snapshotText(state.snapshot)}${log}`];
}

type Indexes = Readonly<Record<ServerId, number>>;

/** `nextIndex[s2]: 5 → 4` */
function indexChanges(name: string, before: Indexes, after: Indexes): string[] {
  const servers = [...new Set([...Object.keys(before), ...Object.keys(after)])];
  const changed = servers.filter((server) => before[server] !== after[server]);
  return indexTexts(name, changed, (server) => {
    return `${before[server] ?? 'none'} → ${after[server] ?? 'none'}`;
  });
}

/** Returns one text for all servers with the same index: `nextIndex[s2,s3]: 5`. */
export function indexTexts(
  name: string,
  servers: readonly ServerId[],
  formatIndex: (server: ServerId) => string,
): string[] {
  const groups = new Map<string, ServerId[]>();
  for (const server of servers) {
    const text = formatIndex(server);
    groups.set(text, [...(groups.get(text) ?? []), server]);
  }
  return [...groups].map(([text, ids]) => `${name}[${ids.map(nameOf).join(',')}]: ${text}`);
}
