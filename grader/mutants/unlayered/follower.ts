/** Storing entries and snapshots. */
import type {
  AppendEntriesRequest,
  Envelope,
  InstallSnapshotRequest,
  Json,
  Snapshot,
} from '../../../skeleton/contract/index.ts';
import { type Draft, SHORTEST_TIMEOUT_MS } from './server.ts';

function follows(s: Draft, m: Envelope): boolean {
  if (!s.sees(m.term)) return false;
  s.stepDown();
  s.state.leaderId = m.from;
  s.armElection();
  s.arm('heartbeat', SHORTEST_TIMEOUT_MS);
  return true;
}

export function endLease(s: Draft): void {
  s.state.leaderId = null;
}

export function onAppend(s: Draft, m: AppendEntriesRequest): void {
  const type = 'AppendEntriesResponse';
  const term = s.termAt(m.prevLogIndex);
  if (!follows(s, m) || (m.prevLogIndex > s.base && term !== m.prevLogTerm)) {
    const first = s.state.log.findIndex((entry) => entry.term === term);
    const conflictIndex = (first < 0 ? s.last : s.base + first) + 1;
    s.send(m.from, { type, success: false, matchIndex: 0, conflictIndex });
    return;
  }
  const { log } = s.state;
  const at = m.prevLogIndex - s.base;
  const fresh = m.entries.findIndex((entry, i) => at + i >= 0 && log[at + i]?.term !== entry.term);
  if (fresh >= 0) s.state.log = [...log.slice(0, at + fresh), ...m.entries.slice(fresh)];
  const matchIndex = m.prevLogIndex + m.entries.length;
  s.commit(Math.min(m.leaderCommit, matchIndex));
  s.send(m.from, { type, success: true, matchIndex });
}

export function restore(s: Draft, snapshot: Snapshot): void {
  s.set({ commitIndex: snapshot.lastIncludedIndex, lastApplied: snapshot.lastIncludedIndex });
  s.effects.push({ type: 'restore', snapshot });
}

function compact(s: Draft, snapshot: Snapshot): void {
  const { lastIncludedIndex: index, lastIncludedTerm: term } = snapshot;
  s.set({ snapshot, log: s.termAt(index) === term ? s.state.log.slice(index - s.base) : [] });
}

export function onSnapshot(s: Draft, m: InstallSnapshotRequest): void {
  const matchIndex = follows(s, m) ? m.snapshot.lastIncludedIndex : 0;
  if (matchIndex > s.state.commitIndex) {
    compact(s, m.snapshot);
    restore(s, m.snapshot);
  }
  s.send(m.from, { type: 'InstallSnapshotResponse', matchIndex });
}

export function takeSnapshot(s: Draft, index: number, data: Json): void {
  if (index <= s.base || index > s.state.lastApplied) return;
  const { servers, voters } = s.config(index);
  const end = { lastIncludedIndex: index, lastIncludedTerm: s.termAt(index) };
  const snapshot = { ...end, servers, voters, data };
  if (servers.length > 0) compact(s, snapshot);
}
