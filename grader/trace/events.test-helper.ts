/** Small states, messages and events for tests. */
import type {
  AppendEntriesRequest,
  Json,
  LogEntry,
  ServerId,
  ServerState,
  Snapshot,
} from '../../skeleton/contract/index.ts';
import type { StepEvent } from './event.ts';
import { sameJson } from './json.ts';
import { emptyDisk, entryAt, firstIndex, type Log, lastIndex } from './log.ts';

/** The three servers that most tests use. */
export const servers: readonly ServerId[] = ['n1', 'n2', 'n3'];

/** The state of a server that has just booted for the first time. */
export const freshState: ServerState = {
  ...emptyDisk,
  role: 'follower',
  leaderId: null,
  commitIndex: 0,
  lastApplied: 0,
  votesGranted: [],
  nextIndex: {},
  matchIndex: {},
};

export function entry(term: number, command: Json = 'x'): LogEntry {
  return { term, payload: { kind: 'command', command } };
}

export function snapshotAt(
  lastIncludedIndex: number,
  lastIncludedTerm: number,
  data: Json = 'data',
): Snapshot {
  return { lastIncludedIndex, lastIncludedTerm, servers, data };
}

/** An AppendEntriesRequest; by default a heartbeat from n1 in term 3 with prevLogIndex 0. */
export function appendEntries(
  fields: Partial<Omit<AppendEntriesRequest, 'type'>> = {},
): AppendEntriesRequest {
  return {
    type: 'AppendEntriesRequest',
    from: 'n1',
    to: 'n2',
    term: 3,
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries: [],
    leaderCommit: 0,
    ...fields,
  };
}

/** The parts of a step from one state to another. Fields that neither state has get the values of a fresh server. */
export interface StepParts extends Partial<Omit<StepEvent, 'kind' | 'state' | 'before'>> {
  readonly from?: Partial<ServerState> | null;
  readonly to?: Partial<ServerState>;
}

/** A step of n2 from one state to another. */
export function step(parts: StepParts): StepEvent {
  const { from = {}, to = {}, ...others } = parts;
  const before = from === null ? null : { ...freshState, ...from };
  const state = { ...freshState, ...from, ...to };
  return {
    kind: 'step',
    n: 1,
    at: 0,
    server: 'n2',
    input: { type: 'electionTimeout' },
    before,
    state,
    effects: [],
    changedFrom: firstDifference(before ?? freshState, state),
    crashed: false,
    ...others,
  };
}

/** The first index at which two logs differ, found entry by entry; `null` when they are equal. */
export function firstDifference(before: Log, after: Log): number | null {
  const end = Math.max(lastIndex(before), lastIndex(after));
  for (let index = Math.max(firstIndex(before), firstIndex(after)); index <= end; index += 1) {
    if (!sameJson(entryAt(before, index), entryAt(after, index))) return index;
  }
  return null;
}
