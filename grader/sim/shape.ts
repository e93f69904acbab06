/**
 * Checks the shape of states, effects and messages, and freezes them. An error names the wrong field.
 *
 * Only changes are checked: a field that is the same object as before was checked when it was new.
 */
import type {
  AppendEntriesRequest,
  Effect,
  LogEntry,
  Message,
  PersistentState,
  ServerState,
  Snapshot,
} from '../../skeleton/contract/index.ts';
import { entryAt, firstIndex, type Log, snapshotIndex } from '../trace/log.ts';
import { changedFrom } from './change.ts';
import {
  flag,
  given,
  hasOnly,
  id,
  idOrNull,
  ids,
  integer,
  json,
  list,
  otherFields,
  WrongShape,
  wrong,
} from './field.ts';
import { freezeChanges } from './freeze.ts';
import { isPlain } from './json.ts';

const DISK_FIELDS = ['currentTerm', 'votedFor', 'log', 'snapshot'];

export const STATE_FIELDS = [
  ...DISK_FIELDS,
  'role',
  'leaderId',
  'commitIndex',
  'lastApplied',
  'votesGranted',
  'nextIndex',
  'matchIndex',
];

const EFFECT_FIELDS: Readonly<Record<Effect['type'], readonly string[]>> = {
  persist: ['type', 'state'],
  send: ['type', 'message'],
  setTimer: ['type', 'timer', 'ms'],
  cancelTimer: ['type', 'timer'],
  apply: ['type', 'index', 'entry'],
  restore: ['type', 'snapshot'],
  accepted: ['type', 'index', 'term'],
  rejected: ['type', 'leaderId'],
  note: ['type', 'text'],
};

const HEAD = ['type', 'from', 'to', 'term'];

const MESSAGE_FIELDS: Readonly<Record<Message['type'], readonly string[]>> = {
  RequestVoteRequest: [...HEAD, 'lastLogIndex', 'lastLogTerm'],
  RequestVoteResponse: [...HEAD, 'voteGranted'],
  AppendEntriesRequest: [...HEAD, 'prevLogIndex', 'prevLogTerm', 'entries', 'leaderCommit'],
  AppendEntriesResponse: [...HEAD, 'success', 'matchIndex', 'conflictIndex', 'conflictTerm'],
  InstallSnapshotRequest: [...HEAD, 'snapshot'],
  InstallSnapshotResponse: [...HEAD, 'matchIndex'],
  Custom: [...HEAD, 'name', 'body'],
};

const ANY_MESSAGE = Object.values(MESSAGE_FIELDS).flat();

/**
 * Checks the state that a handler returned, and freezes its fields. `guard.ts` protects the object itself.
 *
 * @param before - The checked and frozen state before the step; `null` after a restart.
 * @returns The first log index at which the two states differ, see {@link changedFrom}.
 * @throws WrongShape for a wrong field and for data that is not JSON.
 */
export function checkState(before: ServerState | null, state: ServerState): number | null {
  if (state === before && before !== null) return null;
  if (!isPlain(state)) wrong('state', state, 'a plain object');
  integer('state.currentTerm', state.currentTerm);
  idOrNull('state.votedFor', state.votedFor);
  idOrNull('state.leaderId', state.leaderId);
  const { role } = state;
  if (role !== 'follower' && role !== 'candidate' && role !== 'leader') {
    wrong('state.role', role, "'follower', 'candidate' or 'leader'");
  }
  integer('state.commitIndex', state.commitIndex);
  integer('state.lastApplied', state.lastApplied);
  if (before === null || state.votesGranted !== before.votesGranted) {
    ids('state.votesGranted', state.votesGranted);
    Object.freeze(state.votesGranted);
  }
  if (before === null || state.nextIndex !== before.nextIndex) {
    checkIndexes('state.nextIndex', state.nextIndex);
  }
  if (before === null || state.matchIndex !== before.matchIndex) {
    checkIndexes('state.matchIndex', state.matchIndex);
  }
  if (state.snapshot !== (before?.snapshot ?? null))
    checkSnapshot('state.snapshot', state.snapshot);
  const changed = checkLog('state.log', before, state);
  if (hasOwnFields(state)) checkOwnFields(before, state);
  return changed;
}

/** True if a submission added fields to the state. */
export function hasOwnFields(state: ServerState): boolean {
  let fields = 0;
  for (const _ in state) fields++;
  return fields > STATE_FIELDS.length;
}

/** Checks and freezes the fields that a submission added. */
function checkOwnFields(before: ServerState | null, state: ServerState): void {
  const old = before as Record<string, unknown> | null;
  for (const key of Object.keys(state)) {
    if (STATE_FIELDS.includes(key)) continue;
    freezeChanges(`state.${key}`, Reflect.get(state, key), old?.[key]);
  }
}

/** Checks the new entries and freezes the log. */
function checkLog(path: string, before: Log | null, after: Log): number | null {
  const { log } = after;
  if (before !== null && log === before.log && after.snapshot === before.snapshot) return null;
  list(path, log);
  const changed = changedFrom(before, after);
  if (changed !== null) {
    for (let at = changed - firstIndex(after); at < log.length; at++)
      checkEntryAt(path, at, log[at]);
  }
  Object.freeze(log);
  return changed;
}

/**
 * Checks and freezes one effect. Paths in errors start at the effect.
 *
 * @param state - The state after the step. It was checked, so objects that an effect shares with it are not checked
 *   again.
 * @param disk - The state on disk before the effect.
 */
export function checkEffect(
  effect: Effect,
  state: ServerState,
  disk: PersistentState | null,
): void {
  if (typeof effect !== 'object' || effect === null) wrong('', effect, 'an effect');
  switch (effect.type) {
    case 'send':
      checkMessage(effect.message, state);
      break;
    case 'persist':
      checkPersist(effect.state, state, disk);
      break;
    case 'setTimer':
      checkTimerName(effect.timer);
      if (typeof effect.ms !== 'number' || !(effect.ms >= 0 && effect.ms < Infinity)) {
        wrong('ms', effect.ms, 'a number of milliseconds ≥ 0');
      }
      break;
    case 'cancelTimer':
      checkTimerName(effect.timer);
      break;
    case 'apply':
      integer('index', effect.index);
      if (effect.entry === undefined)
        wrong('entry', undefined, `the entry at index ${effect.index}`);
      if (effect.entry !== entryAt(state, effect.index)) checkEntryAt('entry', null, effect.entry);
      break;
    case 'restore':
      checkSnapshot('snapshot', effect.snapshot);
      if (effect.snapshot === null) wrong('snapshot', null, 'a snapshot');
      break;
    case 'accepted':
      integer('index', effect.index);
      integer('term', effect.term);
      break;
    case 'rejected':
      idOrNull('leaderId', effect.leaderId);
      break;
    case 'note':
      if (typeof effect.text !== 'string') wrong('text', effect.text, 'a string');
      break;
    default:
      wrong('type', (effect as { type: unknown }).type, oneOf(EFFECT_FIELDS));
  }
  const fields = EFFECT_FIELDS[effect.type];
  if (!hasOnly(effect, fields)) rejectUnknownFields('', effect, fields);
  Object.freeze(effect);
}

function checkPersist(
  saved: PersistentState,
  state: ServerState,
  disk: PersistentState | null,
): void {
  // A handler may persist its whole state, which is already checked.
  if ((saved as unknown) === state) {
    Object.freeze(saved);
    return;
  }
  if (!isPlain(saved)) wrong('state', saved, 'a plain object');
  integer('state.currentTerm', saved.currentTerm);
  idOrNull('state.votedFor', saved.votedFor);
  if (saved.snapshot !== state.snapshot) checkSnapshot('state.snapshot', saved.snapshot);
  if (saved.log !== state.log) checkLog('state.log', disk, saved);
  if (!hasOnly(saved, DISK_FIELDS)) otherFields('state', saved, DISK_FIELDS);
  Object.freeze(saved);
}

/** Checks and freezes a message. Entries that are in the sender's log were checked there. */
export function checkMessage(message: Message, state: ServerState | null): void {
  if (typeof message !== 'object' || message === null) wrong('message', message, 'a message');
  id('message.from', message.from);
  id('message.to', message.to);
  integer('message.term', message.term);
  switch (message.type) {
    case 'RequestVoteRequest':
      integer('message.lastLogIndex', message.lastLogIndex);
      integer('message.lastLogTerm', message.lastLogTerm);
      break;
    case 'RequestVoteResponse':
      flag('message.voteGranted', message.voteGranted);
      break;
    case 'AppendEntriesRequest':
      integer('message.prevLogIndex', message.prevLogIndex);
      integer('message.prevLogTerm', message.prevLogTerm);
      integer('message.leaderCommit', message.leaderCommit);
      checkSentEntries(message, state);
      break;
    case 'AppendEntriesResponse':
      flag('message.success', message.success);
      integer('message.matchIndex', message.matchIndex);
      if (message.conflictIndex !== undefined) {
        integer('message.conflictIndex', message.conflictIndex);
      }
      if (message.conflictTerm !== undefined) integer('message.conflictTerm', message.conflictTerm);
      break;
    case 'InstallSnapshotRequest':
      if (state === null || message.snapshot !== state.snapshot) {
        checkSnapshot('message.snapshot', message.snapshot);
      }
      if (message.snapshot === null) wrong('message.snapshot', null, 'a snapshot');
      break;
    case 'InstallSnapshotResponse':
      integer('message.matchIndex', message.matchIndex);
      break;
    case 'Custom':
      if (typeof message.name !== 'string') wrong('message.name', message.name, 'a string');
      json('message.body', message.body);
      break;
    default:
      wrong('message.type', (message as { type: unknown }).type, oneOf(MESSAGE_FIELDS));
  }
  const fields = MESSAGE_FIELDS[message.type];
  if (!hasOnly(message, fields)) {
    otherFields('message', message, fields);
    // A handler may build a response as `{ ...request, type }`, so the fields of other messages are allowed.
    rejectUnknownFields('message', message, fields, ANY_MESSAGE);
  }
  Object.freeze(message);
}

/** Rejects unknown fields in an effect or a message, because they would be silently ignored. */
function rejectUnknownFields(
  path: string,
  value: { readonly type: string },
  fields: readonly string[],
  known = fields,
): void {
  for (const name in value) {
    if (known.includes(name)) continue;
    const problem = `has a field \`${name}\`, which \`${value.type}\` does not have`;
    throw new WrongShape(path, `${problem}. ${adviceFor(name, fields)}`);
  }
}

/** Suggests where a misplaced field belongs, or else lists the valid fields. */
function adviceFor(name: string, fields: readonly string[]): string {
  if (fields.includes('message') && ANY_MESSAGE.includes(name))
    return `Did you mean \`message.${name}\`?`;
  if (fields.includes('state') && DISK_FIELDS.includes(name))
    return `Did you mean \`state.${name}\`?`;
  return `Its fields are ${fields.join(', ')}.`;
}

function checkSentEntries(message: AppendEntriesRequest, state: ServerState | null): void {
  const { entries } = message;
  list('message.entries', entries);
  const offset = message.prevLogIndex - (state === null ? 0 : snapshotIndex(state));
  for (let at = 0; at < entries.length; at++) {
    // Past the end of the log, an `undefined` entry would equal `inLog`, so it must still be checked.
    const inLog = state?.log[offset + at];
    const isChecked = inLog !== undefined && entries[at] === inLog;
    if (!isChecked) checkEntryAt('message.entries', at, entries[at]);
  }
  Object.freeze(entries);
}

/** Checks an entry. An error names it as `path[at]`, or as `path` if `at` is `null`. */
function checkEntryAt(path: string, at: number | null, value: LogEntry | undefined): void {
  try {
    checkEntry(value);
  } catch (error) {
    if (error instanceof WrongShape) throw error.within(at === null ? path : `${path}[${at}]`);
    throw error;
  }
}

function checkEntry(value: LogEntry | undefined): void {
  if (typeof value !== 'object' || value === null) wrong('', value, 'a log entry');
  integer('term', value.term);
  const { payload } = value;
  if (typeof payload !== 'object' || payload === null) wrong('payload', payload, 'a payload');
  if (payload.kind !== 'command' && payload.kind !== 'config' && payload.kind !== 'noop') {
    wrong('payload.kind', (payload as { kind: unknown }).kind, "'command', 'config' or 'noop'");
  }
  if (payload.kind === 'config') ids('payload.servers', payload.servers);
  if (payload.kind === 'command') given('payload.command', payload.command);
  // This also freezes the entry. The path is empty, because `checkEntryAt` adds it.
  json('', value);
}

function checkSnapshot(path: string, value: Snapshot | null): void {
  if (value === null) return;
  if (typeof value !== 'object') wrong(path, value, 'a snapshot or null');
  if (value.lastIncludedIndex === 0) wrong(`${path}.lastIncludedIndex`, 0, 'an integer ≥ 1');
  integer(`${path}.lastIncludedIndex`, value.lastIncludedIndex);
  integer(`${path}.lastIncludedTerm`, value.lastIncludedTerm);
  ids(`${path}.servers`, value.servers);
  given(`${path}.data`, value.data);
  json(path, value);
}

function checkIndexes(path: string, value: Readonly<Record<string, number>>): void {
  if (!isPlain(value)) wrong(path, value, 'an object with an index for each server');
  for (const key in value) {
    const index = value[key];
    if (typeof index !== 'number' || !Number.isInteger(index)) {
      wrong(`${path}.${key}`, index, 'an integer');
    }
  }
  Object.freeze(value);
}

/** `one of persist, send, setTimer`. */
function oneOf(types: object): string {
  return `one of ${Object.keys(types).join(', ')}`;
}

function checkTimerName(value: unknown): void {
  if (value !== 'election' && value !== 'heartbeat') {
    wrong('timer', value, "'election' or 'heartbeat'");
  }
}
