/**
 * The index up to which a follower's log is known to match the leader's: the highest index covered by a request that
 * passed the consistency check in the current term.
 *
 * Paper §5.3, Figure 2 "AppendEntries RPC, receiver 5" ("index of last new entry"). Later entries in the follower's log
 * may come from an older leader.
 */
import type {
  AppendEntriesRequest,
  InstallSnapshotRequest,
  ServerState,
} from '../../../skeleton/contract/index.ts';
import type { StepEvent } from '../../trace/event.ts';
import { entryAt, matches, snapshotIndex } from '../../trace/log.ts';
import { sameEntry } from '../entry.ts';

/** The confirmed part of one follower's log. */
export interface Confirmed {
  /** The term in which `index` was confirmed. */
  term: number;
  index: number;
  /** The highest leaderCommit that any leader has sent to the follower. The last index of a snapshot counts too. */
  told: number;
}

/** The value before the first request. */
export function nothingConfirmed(): Confirmed {
  return { term: -1, index: 0, told: 0 };
}

/** The index up to which the log is known to match that of the leader of a term. */
export function confirmedIndexIn(known: Confirmed, term: number): number {
  return known.term === term ? known.index : 0;
}

/** Updates `known` if the step delivers an AppendEntriesRequest or an InstallSnapshotRequest. */
export function confirmRequest(known: Confirmed, { input, state }: StepEvent): void {
  if (input.type !== 'deliver') return;
  const { message } = input;
  if (message.type === 'AppendEntriesRequest') confirmAppend(known, message, state);
  else if (message.type === 'InstallSnapshotRequest') confirmSnapshot(known, message, state);
}

/** Adds a delivered AppendEntriesRequest. `state` is the follower's state after it. */
export function confirmAppend(
  known: Confirmed,
  request: AppendEntriesRequest,
  state: ServerState,
): void {
  if (request.leaderCommit > known.told) known.told = request.leaderCommit;
  if (request.term !== state.currentTerm) return;
  startTerm(known, request.term);
  const { prevLogIndex, prevLogTerm, entries } = request;
  if (prevLogIndex + entries.length <= known.index) return;
  if (!matches(state, prevLogIndex, prevLogTerm)) return;
  const base = snapshotIndex(state);
  // The request confirms its entries as far as the follower really has them.
  let index = prevLogIndex;
  for (let at = 0; at < entries.length; at += 1) {
    const sent = entries[at];
    const inLog = entryAt(state, index + 1);
    const isInSnapshot = index < base;
    const isStored =
      isInSnapshot || (sent !== undefined && inLog !== undefined && sameEntry(sent, inLog));
    if (!isStored) break;
    index += 1;
  }
  if (index > known.index) known.index = index;
}

/** Adds a delivered snapshot: once the follower has its last entry, the log matches up to there. */
function confirmSnapshot(
  known: Confirmed,
  request: InstallSnapshotRequest,
  state: ServerState,
): void {
  const { lastIncludedIndex, lastIncludedTerm } = request.snapshot;
  if (lastIncludedIndex > known.told) known.told = lastIncludedIndex;
  if (request.term !== state.currentTerm) return;
  startTerm(known, request.term);
  if (lastIncludedIndex > known.index && matches(state, lastIncludedIndex, lastIncludedTerm)) {
    known.index = lastIncludedIndex;
  }
}

/** A new leader has another log, so nothing is confirmed for it yet. */
function startTerm(known: Confirmed, term: number): void {
  if (known.term === term) return;
  known.term = term;
  known.index = 0;
}
