/**
 * The duties of a server that gets entries and snapshots (Figures 2 and 13).
 *
 * Each duty judges one step. It returns a description if the step neglects it, `met` if it is fulfilled or no longer
 * applies, and `null` if the step says nothing about it. See `duty.ts`.
 */

import { configurationAt } from '../../../checkers/servers.ts';
import { matches, snapshotIndex } from '../../../trace/log.ts';
import { nameOf } from '../../../trace/server-name.ts';
import { fieldWith, heldBy, writeDoneBy } from '../writes.ts';
import {
  DELAY_MAX_MS,
  type Duty,
  type DutyOutcome,
  type DutyStep,
  sentIn,
  setOrLeft,
} from './duty.ts';

export const followerDuties: readonly Duty[] = [
  sendsHeldMessages,
  acceptsEntries,
  rejectsEntries,
  acknowledgesAll,
  hintsAtEarlierIndex,
  acceptsSnapshot,
  followsCommit,
  appliesCommitted,
  takesSnapshot,
];

/** A follower must answer its leader's request, and must accept it if it matches the log. */
function acceptsEntries(step: DutyStep): DutyOutcome {
  const { got, before, hearsLeader } = step;
  const response = sentIn(step, 'AppendEntriesResponse');
  if (response?.success === true) return 'met';
  if (got?.type !== 'AppendEntriesRequest' || !hearsLeader) return null;
  if (response === null) return { text: "did not respond to its leader's AppendEntriesRequest" };
  if (!matches(before, got.prevLogIndex, got.prevLogTerm)) return null;
  const text = `rejected a request that matches its log at index ${got.prevLogIndex}`;
  return { text, effect: response.effect, field: 'success' };
}

/** A follower must reject a request that does not match its log, so that the leader tries an earlier index. */
function rejectsEntries(step: DutyStep): DutyOutcome {
  const { got, before, hearsLeader } = step;
  const response = sentIn(step, 'AppendEntriesResponse');
  if (response !== null) return response.success ? null : 'met';
  if (got?.type !== 'AppendEntriesRequest' || !hearsLeader) return null;
  const text = 'sent no rejection for a request that does not match its log';
  return matches(before, got.prevLogIndex, got.prevLogTerm) ? null : { text, isPartial: true };
}

/** A follower that accepts a request must acknowledge all its entries. */
function acknowledgesAll(step: DutyStep): DutyOutcome {
  const { got } = step;
  const response = sentIn(step, 'AppendEntriesResponse');
  if (response?.success !== true) return null;
  const { matchIndex, effect } = response;
  const end = got?.type === 'AppendEntriesRequest' ? got.prevLogIndex + got.entries.length : 0;
  if (matchIndex >= end) return 'met';
  const text = `accepted entries up to index ${end}, but acknowledged only index ${matchIndex}`;
  return { text, effect, field: 'matchIndex', waitMs: DELAY_MAX_MS, kind: matchIndex };
}

/** The `conflictIndex` of a rejection must not lie beyond `prevLogIndex`. Otherwise the leader never backs up. */
function hintsAtEarlierIndex(step: DutyStep): DutyOutcome {
  const { got, hearsLeader } = step;
  const response = sentIn(step, 'AppendEntriesResponse');
  if (got?.type !== 'AppendEntriesRequest' || !hearsLeader || response === null) return null;
  const { success, conflictIndex = 0, effect } = response;
  if (success || conflictIndex <= got.prevLogIndex) return 'met';
  const text = `rejected prevLogIndex ${got.prevLogIndex} with the higher conflictIndex ${conflictIndex}`;
  return { text, effect, field: 'conflictIndex', waitMs: DELAY_MAX_MS };
}

function acceptsSnapshot(step: DutyStep): DutyOutcome {
  const { got, hearsLeader } = step;
  if (sentIn(step, 'AppendEntriesResponse')?.success === true) return 'met';
  if (got?.type !== 'InstallSnapshotRequest' || !hearsLeader) return null;
  const response = sentIn(step, 'InstallSnapshotResponse');
  if (response === null) return { text: "did not respond to its leader's InstallSnapshotRequest" };
  const { matchIndex, effect } = response;
  const index = got.snapshot.lastIncludedIndex;
  if (matchIndex >= index) return 'met';
  const text = `acknowledged only index ${matchIndex} for a snapshot up to index ${index}`;
  return { text, effect, field: 'matchIndex' };
}

/** A follower must raise `commitIndex` as far as an accepted request allows. */
function followsCommit(step: DutyStep): DutyOutcome {
  const { got, state } = step;
  if (state.role === 'leader') return 'met';
  if (got?.type !== 'AppendEntriesRequest') return null;
  if (sentIn(step, 'AppendEntriesResponse')?.success !== true) return null;
  const due = Math.min(got.leaderCommit, got.prevLogIndex + got.entries.length);
  if (state.commitIndex >= due) return 'met';
  const text = `learned that index ${due} is committed, but ${setOrLeft('commitIndex', step.before.commitIndex, state.commitIndex)}`;
  return { text, field: 'commitIndex', waitMs: DELAY_MAX_MS, kind: state.commitIndex };
}

function appliesCommitted({ before, state: { commitIndex, lastApplied } }: DutyStep): DutyOutcome {
  if (lastApplied >= commitIndex) return 'met';
  const text = `${setOrLeft('lastApplied', before.lastApplied, lastApplied)}, below commitIndex ${commitIndex}`;
  return { text, field: 'lastApplied', waitMs: DELAY_MAX_MS, kind: lastApplied };
}

/**
 * In lab 2H, a server keeps messages in its state until a write is done, and must then send them. The caller ignores
 * this shortfall while a write is in flight.
 */
function sendsHeldMessages({ server, input, state, run }: DutyStep): DutyOutcome {
  const held = heldBy(server, state).find(({ term }) => term === state.currentTerm);
  if (held === undefined || !run.slowDisks) return 'met';
  const text = `held its ${held.type} to ${nameOf(held.to)}, although no write was in flight`;
  // A server may wait before it begins a write. But once a write is done, it must send at once.
  const waitMs = writeDoneBy(input) === null ? DELAY_MAX_MS : 0;
  const [field, kind] = [fieldWith(held, state), JSON.stringify(held)];
  return { text, held, field, kind, waitMs, hasNoDecision: true };
}

/** A server must take a snapshot that its state machine offers, if the index is applied and newer than its snapshot. */
function takesSnapshot({ server, input, before, state, run: { initial } }: DutyStep): DutyOutcome {
  if (snapshotIndex(state) > snapshotIndex(before)) return 'met';
  if (input.type !== 'takeSnapshot') return null;
  const { index } = input;
  if (index <= snapshotIndex(before) || index > before.lastApplied) return null;
  // A server that joins cannot know the first configuration, which a snapshot would need.
  const knownInitial = initial.includes(server) ? initial : [];
  const { servers } = configurationAt(before, index, knownInitial);
  if (servers.length === 0) return null;
  return { text: `took no snapshot at the applied index ${index}` };
}
