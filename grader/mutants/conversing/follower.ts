/** A follower: storing entries (§5.3) and installing snapshots (§7). */
import type {
  AppendEntriesRequest,
  Effect,
  Environment,
  InstallSnapshotRequest,
  Step,
} from '../../../skeleton/contract/index.ts';
import { applyCommitted, firstIndex, lastIndex, persist, termAt } from './log.ts';
import { armElectionTimer, type Server, stepDown, updateTerm } from './server.ts';

/** Stores a leader's entries and applies committed ones. A heartbeat is a request that matches every log. */
export function handleAppendEntriesRequest(
  s: Server,
  m: AppendEntriesRequest,
  env: Environment,
): Step<Server> {
  const head = { type: 'AppendEntriesResponse', from: env.id, to: m.from } as const;
  const refusal = { ...head, success: false, matchIndex: 0 };
  if (m.term < s.currentTerm) {
    const message = { ...refusal, term: s.currentTerm };
    return { state: s, effects: [{ type: 'send', message }] };
  }
  const { state, effects } = follow(s, m, env);
  const { term, prevLogIndex } = m;
  const agrees =
    prevLogIndex < firstIndex(state) - 1 || termAt(state, prevLogIndex) === m.prevLogTerm;
  if (!agrees) {
    const message = { ...refusal, term, conflictIndex: conflictIndex(state, prevLogIndex) };
    return { state, effects: [...effects, { type: 'send', message }] };
  }
  const stored = store(state, m);
  const matchIndex = prevLogIndex + m.entries.length;
  const commitIndex = Math.max(s.commitIndex, Math.min(m.leaderCommit, matchIndex));
  const applied = applyCommitted({ ...stored.state, commitIndex });
  const message = { ...head, term, success: true, matchIndex };
  return {
    state: applied.state,
    effects: [...effects, ...stored.effects, ...applied.effects, { type: 'send', message }],
  };
}

/** Replaces the log with a snapshot. Later entries stay if the log contains the snapshot's last entry. */
export function handleInstallSnapshotRequest(
  s: Server,
  m: InstallSnapshotRequest,
  env: Environment,
): Step<Server> {
  const reply = (term: number, matchIndex: number): Effect => {
    const head = { from: env.id, to: m.from, term };
    return { type: 'send', message: { type: 'InstallSnapshotResponse', ...head, matchIndex } };
  };
  if (m.term < s.currentTerm) return { state: s, effects: [reply(s.currentTerm, 0)] };
  const { state, effects } = follow(s, m, env);
  const { snapshot } = m;
  const index = snapshot.lastIncludedIndex;
  const done = reply(m.term, index);
  if (index <= state.lastApplied) return { state, effects: [...effects, done] };

  const isInLog = termAt(state, index) === snapshot.lastIncludedTerm;
  const log = isInLog ? state.log.slice(index + 1 - firstIndex(state)) : [];
  const installed = { ...state, snapshot, log, commitIndex: index, lastApplied: index };
  return {
    state: installed,
    effects: [...effects, persist(installed), { type: 'restore', snapshot }, done],
  };
}

/** The first part of both handlers. */
function follow(
  s: Server,
  m: AppendEntriesRequest | InstallSnapshotRequest,
  env: Environment,
): Step<Server> {
  const current = updateTerm(s, m.term, env);
  const follower = stepDown(current.state, env);
  return {
    state: { ...follower.state, leaderId: m.from },
    effects: [...current.effects, ...follower.effects, armElectionTimer(env)],
  };
}

/** The index to try next: the end of a log that is too short, or the first entry of the conflicting term. */
function conflictIndex(s: Server, prevLogIndex: number): number {
  const term = termAt(s, prevLogIndex);
  let index = Math.min(prevLogIndex, lastIndex(s) + 1);
  while (index > firstIndex(s) && termAt(s, index - 1) === term) index -= 1;
  return index;
}

/** Adds new entries. A separate write deletes conflicting entries first. */
function store(s: Server, { prevLogIndex, entries }: AppendEntriesRequest): Step<Server> {
  const first = firstIndex(s);
  const firstNew = entries.findIndex((entry, place) => {
    const index = prevLogIndex + 1 + place;
    return index >= first && termAt(s, index) !== entry.term;
  });
  if (firstNew === -1) return { state: s, effects: [] };
  const kept = s.log.slice(0, prevLogIndex + 1 + firstNew - first);
  const state = { ...s, log: [...kept, ...entries.slice(firstNew)] };
  const isCut = kept.length < s.log.length;
  return { state, effects: [...(isCut ? [persist({ ...s, log: kept })] : []), persist(state)] };
}
