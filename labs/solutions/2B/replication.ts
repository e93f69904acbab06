/** The most entries in one request. A follower that is far behind gets them in several batches. */
const batchSize = 100;

/** `accepted` promises nothing yet: a partitioned leader accepts commands, too, and its entries may be replaced. */
export function clientRequest(state: ServerState, command: Json, env: Environment): Step {
  if (state.role !== 'leader') return { state, effects: [rejected(state.leaderId)] };
  return append(state, { kind: 'command', command }, env);
}

/** A leader appends an entry of its term, and sends it to the followers. */
function append(before: ServerState, payload: Payload, env: Environment): Step {
  const term = before.currentTerm;
  const leader: ServerState = { ...before, log: [...before.log, { term, payload }] };
  // In a cluster of one, the leader's own copy is a majority, and no reply will arrive.
  const { state, effects } = commitTo(leader, commitIndexOfLeader(leader, env));
  const answer = accepted(lastIndex(state), term);
  return { state, effects: [answer, ...effects, ...sendToAll(state, env)] };
}

/** Only a reply moves `nextIndex`. So each heartbeat repeats the entries that are not acknowledged, and repairs losses. */
function requestFor(leader: ServerState, follower: ServerId, env: Environment): Message {
  const { next } = progressOf(leader, follower);
  const prevLogTerm = termAt(leader, next - 1);
  assert(prevLogTerm !== undefined, 'the leader has the entry before nextIndex');
  return {
    type: 'AppendEntriesRequest',
    ...envelope(leader, follower, env),
    prevLogIndex: next - 1,
    prevLogTerm,
    entries: entriesFrom(leader, next, batchSize),
    leaderCommit: leader.commitIndex,
  };
}

/** Returns the `nextIndex` and the `matchIndex` of a follower. */
function progressOf(leader: ServerState, follower: ServerId): { next: number; match: number } {
  const next = leader.nextIndex[follower] ?? lastIndex(leader) + 1;
  return { next, match: leader.matchIndex[follower] ?? 0 };
}

export function handleAppendEntriesRequest(
  before: ServerState,
  m: AppendEntriesRequest,
  env: Environment,
): Step {
  const state = updateTerm(before, m);
  // Rule 1. The reply's term deposes the sender. The timer keeps running, or an old leader could prevent elections.
  if (m.term < state.currentTerm) return { state, effects: [send(rejection(state, m, env))] };

  const step = receiveEntries(asFollowerOf(state, m.from), m, env);
  // Even a request that fails the consistency check shows that the leader is alive.
  return finish(before, { ...step, effects: [armElectionTimer(env), ...step.effects] }, env);
}

/** Follows rules 2 to 5 for a request of the current leader, and replies. */
function receiveEntries(follower: ServerState, m: AppendEntriesRequest, env: Environment): Step {
  if (!matches(follower, { index: m.prevLogIndex, term: m.prevLogTerm })) {
    return { state: follower, effects: [send(rejection(follower, m, env))] };
  }
  return acceptEntries(follower, m, env);
}

/** Stores, commits and acknowledges the entries of a request that has passed the consistency check. */
function acceptEntries(follower: ServerState, m: AppendEntriesRequest, env: Environment): Step {
  // The log may be longer, but its later entries may be those of an old leader. Neither commit nor acknowledge them.
  const matchIndex = m.prevLogIndex + m.entries.length;
  const stored: ServerState = { ...follower, log: merged(follower, m) };
  const { state, effects } = commitTo(stored, Math.min(m.leaderCommit, matchIndex));
  const result = { success: true, matchIndex };
  const reply = send({ type: 'AppendEntriesResponse', ...envelope(state, m.from, env), ...result });
  return { state, effects: [...effects, reply] };
}

/**
 * Returns the log with the entries of a request (rules 3 and 4).
 *
 * Only a conflict deletes entries. A late request can end before the log does, and the leader may already have counted
 * the entries after it.
 */
function merged(follower: ServerState, m: AppendEntriesRequest): readonly LogEntry[] {
  const first = m.prevLogIndex + 1;
  const known = m.entries.findIndex(
    ({ term }, at) => !matches(follower, { index: first + at, term }),
  );
  if (known === -1) return follower.log;
  return [...entriesBefore(follower, first + known), ...m.entries.slice(known)];
}

export function handleAppendEntriesResponse(
  before: ServerState,
  m: AppendEntriesResponse,
  env: Environment,
): Step {
  const state = updateTerm(before, m);
  if (!isReplyToLeader(state, m)) return finish(before, { state, effects: [] }, env);
  return m.success ? acknowledged(state, m, env) : backUp(state, m, env);
}

/** Returns true if the server leads the term of a reply. An older reply may describe entries that are gone. */
export function isReplyToLeader(state: ServerState, m: Envelope): boolean {
  return state.role === 'leader' && m.term === state.currentTerm;
}

/** Records that a follower's log matches up to `m.matchIndex`, and commits the entries that a majority now has. */
export function acknowledged(
  before: ServerState,
  m: Envelope & { readonly matchIndex: number },
  env: Environment,
): Step {
  const { next, match } = progressOf(before, m.from);
  // A late or repeated reply tells nothing new. If it caused a request, duplicates would multiply.
  if (m.matchIndex <= match) return { state: before, effects: [] };

  const leader: ServerState = {
    ...before,
    matchIndex: { ...before.matchIndex, [m.from]: m.matchIndex },
    nextIndex: { ...before.nextIndex, [m.from]: Math.max(next, m.matchIndex + 1) },
  };
  const { state, effects } = commitTo(leader, commitIndexOfLeader(leader, env));
  // Only a backlog of more than one batch is sent at once. The next heartbeat brings anything else that is missing.
  const hasUnsent = lastIndex(state) >= next + batchSize;
  const nextBatch = hasUnsent ? [send(requestFor(state, m.from, env))] : [];
  return { state, effects: [...effects, ...nextBatch] };
}

/**
 * Lowers `nextIndex` after a rejection, and tries again.
 *
 * Lab 2C: one index per rejection is too slow.
 */
function backUp(before: ServerState, m: AppendEntriesResponse, env: Environment): Step {
  const { next, match } = progressOf(before, m.from);
  const lower = next - 1;
  // The logs are known to match up to `match`, so this is a late rejection.
  if (lower <= match) return { state: before, effects: [] };

  const state: ServerState = { ...before, nextIndex: { ...before.nextIndex, [m.from]: lower } };
  return { state, effects: [send(requestFor(state, m.from, env))] };
}
