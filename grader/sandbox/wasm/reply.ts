/**
 * Turns the reply of a WebAssembly module into a step. The simulator then checks its fields, as it does for every Raft.
 *
 * To keep replies short, a module may refer to the log that the kit already knows. This file expands these short forms:
 *
 * - A state without `log` or `snapshot` has the known one.
 * - `log: { drop: 2, keep: 5, add: [...] }` drops the first 2 known entries, keeps the next 5, and appends the others.
 * - `entries: 3` in a message means the 3 entries after `prevLogIndex`.
 */

import type {
  LogEntry,
  PersistentState,
  ServerState,
  Step,
} from '../../../skeleton/contract/index.ts';
import { isRecord } from '../../base/objects.ts';
import { sameJson } from '../../trace/json.ts';
import { emptyDisk, type Log } from '../../trace/log.ts';
import { Abort, protocolViolation } from './abort.ts';

type ReplyFields = Record<string, unknown>;

/** The objects of these fields are kept while they are equal, because the checkers compare by identity first. */
const KEPT = ['votesGranted', 'nextIndex', 'matchIndex'] as const;

/** @throws {@link Abort} for an error of the module, and for a reply that is no object of JSON. */
export function parseReply(text: string): ReplyFields {
  let reply: unknown;
  try {
    reply = JSON.parse(text);
  } catch {
    // The message below is the same in every version of Node.js.
  }
  if (!isRecord(reply)) {
    const advice = 'In Go, each value of the type JSON must be valid JSON';
    throw protocolViolation(
      `its reply is not an object of JSON. ${advice}: ${JSON.stringify(text.slice(0, 300))}`,
    );
  }
  const { error, where } = reply;
  if (error === undefined) return reply;
  const message = typeof error === 'string' ? error : 'an error without a text';
  throw new Abort('panics', message, typeof where === 'string' ? where : null);
}

/** @throws {@link Abort} unless the reply has the two parts of a step. */
export function checkedStep({ state, effects }: ReplyFields): {
  state: ReplyFields;
  effects: unknown[];
} {
  if (!isRecord(state) || !Array.isArray(effects)) {
    throw protocolViolation('its reply needs an object `state` and a list `effects`');
  }
  return { state, effects };
}

/**
 * Returns the step in a reply, with all short forms expanded.
 *
 * @param before - The state before the call, or the disk at a restart.
 */
export function stepOf(reply: ReplyFields, before: ServerState | PersistentState | null): Step {
  const { state, effects } = checkedStep(reply);
  // Each `persist` changes the known log for the effects after it, and for the state.
  let known: Log = before ?? emptyDisk;
  for (const effect of effects) {
    const { type, state: disk, message } = isRecord(effect) ? effect : ({} as ReplyFields);
    if (type === 'persist' && isRecord(disk)) known = expandState(disk, known);
    if (type === 'send' && isRecord(message)) expandEntries(message, known);
  }
  const whole = expandState(state, known) as ServerState;
  // Only a state has a role; a disk has none of these fields. `whole` and `state` are the same object.
  if (before !== null && 'role' in before) {
    for (const name of KEPT) {
      if (sameJson(before[name], whole[name])) state[name] = before[name];
    }
  }
  return { state: whole, effects } as Step;
}

/** Gives a state its whole log and its snapshot. */
function expandState(state: ReplyFields, known: Log): Log {
  const { log = known.log, snapshot = known.snapshot } = state;
  state['log'] = Array.isArray(log) ? log : applyLogChange(known.log, log);
  state['snapshot'] = snapshot;
  return state as unknown as Log;
}

/** If `entries` of a message is a number, replaces it with that many entries of the known log. */
function expandEntries(message: ReplyFields, known: Log): void {
  const { entries: count, prevLogIndex } = message;
  if (!isCount(count) || !isCount(prevLogIndex)) return;
  const from = prevLogIndex - (known.snapshot?.lastIncludedIndex ?? 0);
  if (!isCount(from) || from + count > known.log.length) {
    throw protocolViolation(
      `it sends ${count} entries after index ${prevLogIndex}, which its log does not have`,
    );
  }
  const entries: unknown[] = [];
  for (let at = from; at < from + count; at++) entries.push(known.log[at]);
  message['entries'] = entries;
}

function applyLogChange(log: readonly LogEntry[], change: unknown): readonly LogEntry[] {
  const { drop, keep, add } = isRecord(change) ? change : ({} as ReplyFields);
  if (!isCount(drop) || !isCount(keep) || !Array.isArray(add) || drop + keep > log.length) {
    throw protocolViolation(
      `\`log\` is neither a list nor a change of the last ${log.length} entries`,
    );
  }
  // V8 spreads a frozen array much faster than it slices one.
  const kept = [...log];
  return (keep === log.length ? kept : kept.slice(drop, drop + keep)).concat(add);
}

function isCount(value: unknown): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= 0;
}
