/**
 * The smallest Raft that Figure 2 and §7 allow, for labs 2A to 2D. Read it next to the figure. The comments quote its
 * headings.
 *
 * It is not based on the reference, and uses the simplest solution wherever the paper leaves a choice:
 *
 * - A leader does not guess. It sends everything after `matchIndex`, where the logs are known to match. So a follower
 *   rejects a request only if its term is stale, and the leader never needs to go back. `nextIndex` is always the index
 *   after `matchIndex`.
 * - There is one kind of request for new entries, lost entries and heartbeats. It has all missing entries.
 * - Every handler writes the whole state to disk before it does anything else, even if nothing has changed.
 * - A leader that steps down does not cancel its heartbeat timer. The timer fires once and sends nothing.
 *
 * All this costs bytes but no safety, so no lab may deduct points for it.
 */
import type {
  AppendEntriesResponse,
  Effect,
  Envelope,
  Environment,
  InstallSnapshotResponse,
  Message,
  PersistentState,
  Raft,
  ServerId,
  ServerState,
  Step,
} from '../../../skeleton/contract/index.ts';

/** The index before the first entry of the log: 0, or the last index of the snapshot. */
function baseIndex(s: PersistentState): number {
  return s.snapshot?.lastIncludedIndex ?? 0;
}

function lastIndex(s: PersistentState): number {
  return baseIndex(s) + s.log.length;
}

/** The term at an index, or 0 if there is no entry. No entry has term 0. */
function termAt(s: PersistentState, index: number): number {
  if (index === s.snapshot?.lastIncludedIndex) return s.snapshot.lastIncludedTerm;
  return s.log[index - baseIndex(s) - 1]?.term ?? 0;
}

function isMajority(some: readonly ServerId[], env: Environment): boolean {
  return 2 * some.length > env.servers.length;
}

function others(env: Environment): readonly ServerId[] {
  return env.servers.filter((server) => server !== env.id);
}

function send(message: Message): Effect {
  return { type: 'send', message };
}

/** The common fields of all messages. */
function envelope(s: ServerState, to: ServerId, env: Environment): Envelope {
  return { from: env.id, to, term: s.currentTerm };
}

function electionTimer(env: Environment): Effect {
  return { type: 'setTimer', timer: 'election', ms: 300 + env.random() * 700 };
}

const heartbeatTimer: Effect = { type: 'setTimer', timer: 'heartbeat', ms: 100 };

/**
 * "All Servers", the second rule: a server that sees a newer term becomes a follower. Every message handler starts with
 * this rule. A leader has no election timer running, so it starts one when it steps down.
 */
function updateTerm(s: ServerState, { term }: Envelope, env: Environment): Step {
  if (term <= s.currentTerm) return { state: s, effects: [] };
  return {
    state: { ...s, currentTerm: term, votedFor: null, role: 'follower', leaderId: null },
    effects: s.role === 'leader' ? [electionTimer(env)] : [],
  };
}

/**
 * "All Servers", the first rule: apply committed entries. Every handler ends with this rule. It writes to disk before
 * it sends any message.
 */
function done(s: ServerState, ...effects: readonly Effect[]): Step {
  const { currentTerm, votedFor, log, snapshot, commitIndex, lastApplied } = s;
  const base = baseIndex(s);
  const applied = log
    .slice(lastApplied - base, commitIndex - base)
    .map((entry, place): Effect => ({ type: 'apply', index: lastApplied + 1 + place, entry }));
  return {
    state: { ...s, lastApplied: commitIndex },
    effects: [
      { type: 'persist', state: { currentTerm, votedFor, log, snapshot } },
      ...effects,
      ...applied,
    ],
  };
}

/** "Candidates": a candidate with votes from a majority becomes leader and sends heartbeats immediately. */
function countVotes(s: ServerState, env: Environment): Step {
  if (!isMajority(s.votesGranted, env)) return { state: s, effects: [] };
  const each = (index: number) => Object.fromEntries(others(env).map((to) => [to, index]));
  const state: ServerState = {
    ...s,
    role: 'leader',
    leaderId: env.id,
    nextIndex: each(1),
    matchIndex: each(0),
  };
  const effects: Effect[] = [{ type: 'cancelTimer', timer: 'election' }, heartbeatTimer];
  return { state, effects: [...effects, ...replicate(state, env)] };
}

/**
 * "Leaders": send each follower all entries that it may lack, or the snapshot if they are no longer in the log (§7).
 */
function replicate(s: ServerState, env: Environment): readonly Effect[] {
  return others(env).map((to) => {
    const head = envelope(s, to, env);
    const prevLogIndex = s.matchIndex[to] ?? 0;
    if (s.snapshot !== null && prevLogIndex < baseIndex(s)) {
      return send({ type: 'InstallSnapshotRequest', ...head, snapshot: s.snapshot });
    }
    return send({
      type: 'AppendEntriesRequest',
      ...head,
      prevLogIndex,
      prevLogTerm: termAt(s, prevLogIndex),
      entries: s.log.slice(prevLogIndex - baseIndex(s)),
      leaderCommit: s.commitIndex,
    });
  });
}

/** "Leaders", the last rule: `commitIndex` is the highest N of this term that a majority has (§5.3, §5.4). */
function commit(s: ServerState, env: Environment): ServerState {
  for (let N = lastIndex(s); N > s.commitIndex && termAt(s, N) === s.currentTerm; N -= 1) {
    const holders = others(env).filter((server) => (s.matchIndex[server] ?? 0) >= N);
    if (isMajority([env.id, ...holders], env)) return { ...s, commitIndex: N };
  }
  return s;
}

/**
 * Handles a response to entries or to a snapshot. Late responses, duplicates and rejections do not raise `matchIndex`.
 */
function handleMatchIndex(
  old: ServerState,
  m: AppendEntriesResponse | InstallSnapshotResponse,
  env: Environment,
): Step {
  const { state: s, effects } = updateTerm(old, m, env);
  const isNew = m.matchIndex > (s.matchIndex[m.from] ?? 0);
  if (s.role !== 'leader' || m.term < s.currentTerm || !isNew) return done(s, ...effects);
  const matchIndex = { ...s.matchIndex, [m.from]: m.matchIndex };
  const nextIndex = { ...s.nextIndex, [m.from]: m.matchIndex + 1 };
  return done(commit({ ...s, matchIndex, nextIndex }, env));
}

export const raft: Raft = {
  /** "State". */
  restart(disk, env) {
    const stored = disk ?? { currentTerm: 0, votedFor: null, log: [], snapshot: null };
    const { snapshot } = stored;
    const s: ServerState = {
      ...stored,
      role: 'follower',
      leaderId: null,
      commitIndex: baseIndex(stored),
      lastApplied: baseIndex(stored),
      votesGranted: [],
      nextIndex: {},
      matchIndex: {},
    };
    const restored: Effect[] = snapshot === null ? [] : [{ type: 'restore', snapshot }];
    return done(s, ...restored, electionTimer(env));
  },

  /** "Candidates": on conversion to candidate, start election. */
  electionTimeout(old, env) {
    const candidate: ServerState = {
      ...old,
      currentTerm: old.currentTerm + 1,
      votedFor: env.id,
      role: 'candidate',
      leaderId: null,
      votesGranted: [env.id],
    };
    const { state: s, effects } = countVotes(candidate, env);
    const lastLogIndex = lastIndex(s);
    const lastLogTerm = termAt(s, lastLogIndex);
    const requests = others(env).map((to) =>
      send({ type: 'RequestVoteRequest', ...envelope(s, to, env), lastLogIndex, lastLogTerm }),
    );
    return done(s, electionTimer(env), ...requests, ...effects);
  },

  /** "Leaders": repeat during idle periods. */
  heartbeatTimeout(s, env) {
    return s.role === 'leader' ? done(s, heartbeatTimer, ...replicate(s, env)) : done(s);
  },

  /** "RequestVote RPC", receiver. */
  handleRequestVoteRequest(old, m, env) {
    const { state: s, effects } = updateTerm(old, m, env);
    const lastLogTerm = termAt(s, lastIndex(s));
    const isFree = s.votedFor === null || s.votedFor === m.from;
    const isUpToDate =
      m.lastLogTerm > lastLogTerm ||
      (m.lastLogTerm === lastLogTerm && m.lastLogIndex >= lastIndex(s));
    const voteGranted = m.term === s.currentTerm && isFree && isUpToDate;
    const reply = send({ type: 'RequestVoteResponse', ...envelope(s, m.from, env), voteGranted });
    if (!voteGranted) return done(s, reply, ...effects);
    return done({ ...s, votedFor: m.from }, reply, electionTimer(env));
  },

  /** "Candidates": a vote counts once, and only in its own term. */
  handleRequestVoteResponse(old, m, env) {
    const { state: s, effects } = updateTerm(old, m, env);
    const counts = m.voteGranted && m.term === s.currentTerm && !s.votesGranted.includes(m.from);
    if (s.role !== 'candidate' || !counts) return done(s, ...effects);
    const elected = countVotes({ ...s, votesGranted: [...s.votesGranted, m.from] }, env);
    return done(elected.state, ...elected.effects);
  },

  /** "AppendEntries RPC", receiver. */
  handleAppendEntriesRequest(old, m, env) {
    const { state } = updateTerm(old, m, env);
    const reply = (success: boolean, matchIndex: number): Effect => {
      const head = envelope(state, m.from, env);
      return send({ type: 'AppendEntriesResponse', ...head, success, matchIndex });
    };
    if (m.term < state.currentTerm) return done(state, reply(false, 0));

    const s: ServerState = { ...state, role: 'follower', leaderId: m.from };
    const { prevLogIndex, prevLogTerm, entries } = m;
    const base = baseIndex(s);
    // The entries in the snapshot are committed, so every leader has the same ones.
    const agrees = prevLogIndex < base || termAt(s, prevLogIndex) === prevLogTerm;
    if (!agrees) return done(s, reply(false, 0), electionTimer(env));

    const firstNew = entries.findIndex((entry, place) => {
      const index = prevLogIndex + 1 + place;
      return index > base && termAt(s, index) !== entry.term;
    });
    const log =
      firstNew === -1
        ? s.log
        : [...s.log.slice(0, prevLogIndex + firstNew - base), ...entries.slice(firstNew)];
    const lastNewIndex = prevLogIndex + entries.length;
    const commitIndex = Math.max(s.commitIndex, Math.min(m.leaderCommit, lastNewIndex));
    return done({ ...s, log, commitIndex }, reply(true, lastNewIndex), electionTimer(env));
  },

  handleAppendEntriesResponse: handleMatchIndex,

  /** "Leaders": append the entry, and respond after it is applied. */
  clientRequest(old, command, env) {
    if (old.role !== 'leader') return done(old, { type: 'rejected', leaderId: old.leaderId });
    const term = old.currentTerm;
    const log = [...old.log, { term, payload: { kind: 'command', command } } as const];
    const s = commit({ ...old, log }, env);
    return done(s, { type: 'accepted', index: lastIndex(s), term }, ...replicate(s, env));
  },

  /** Figure 13, receiver. */
  handleInstallSnapshotRequest(old, m, env) {
    const { state } = updateTerm(old, m, env);
    const reply = (matchIndex: number): Effect =>
      send({ type: 'InstallSnapshotResponse', ...envelope(state, m.from, env), matchIndex });
    if (m.term < state.currentTerm) return done(state, reply(0));

    const s: ServerState = { ...state, role: 'follower', leaderId: m.from };
    const { snapshot } = m;
    const index = snapshot.lastIncludedIndex;
    if (index <= s.commitIndex) return done(s, reply(index), electionTimer(env));

    const isInLog = termAt(s, index) === snapshot.lastIncludedTerm;
    const log = isInLog ? s.log.slice(index - baseIndex(s)) : [];
    const installed = { ...s, snapshot, log, commitIndex: index, lastApplied: index };
    return done(installed, { type: 'restore', snapshot }, reply(index), electionTimer(env));
  },

  handleInstallSnapshotResponse: handleMatchIndex,

  /** §7: the snapshot replaces all entries up to an applied index. */
  takeSnapshot(s, index, data, env) {
    if (index > s.lastApplied || index <= baseIndex(s)) return done(s);
    const lastIncludedTerm = termAt(s, index);
    const snapshot = { lastIncludedIndex: index, lastIncludedTerm, servers: env.servers, data };
    return done({ ...s, snapshot, log: s.log.slice(index - baseIndex(s)) });
  },

  /** Lab 2E is not supported. */
  changeServers(s) {
    return done(s, { type: 'rejected', leaderId: s.leaderId });
  },
};
