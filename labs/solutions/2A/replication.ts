/** Lab 2B: also resend lost entries. */
export function heartbeatTimeout(state: ServerState, env: Environment): Step {
  // A former leader must stay silent, even if its timer still fires.
  if (state.role !== 'leader') return { state, effects: [] };
  return { state, effects: [...sendToAll(state, env), armHeartbeatTimer()] };
}

/** Sends a request to every follower. */
export function sendToAll(leader: ServerState, env: Environment): readonly Send[] {
  return peers(leader, env).map((follower) => send(requestFor(leader, follower, env)));
}

/**
 * Returns the leader's next request for a follower.
 *
 * Lab 2D: send the snapshot to a follower that needs a discarded entry.
 */
function requestFor(leader: ServerState, follower: ServerId, env: Environment): Message {
  // These four fields describe the log, which is empty until lab 2B.
  const log = { prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 };
  return { type: 'AppendEntriesRequest', ...envelope(leader, follower, env), ...log };
}

/**
 * Lab 2B: rules 2 to 5. Return an `apply` effect for every entry that is now committed.
 * Lab 2C: persist before you reply.
 * Lab 2D: accept a request whose `prevLogIndex` your snapshot covers.
 */
export function handleAppendEntriesRequest(
  before: ServerState,
  m: AppendEntriesRequest,
  env: Environment,
): Step {
  const state = updateTerm(before, m);
  // Rule 1. The reply's term deposes the sender. The timer keeps running, or an old leader could prevent elections.
  if (m.term < state.currentTerm) return { state, effects: [send(rejection(state, m, env))] };

  const follower = asFollowerOf(state, m.from);
  const result = { success: true, matchIndex: 0 };
  const reply = send({ type: 'AppendEntriesResponse', ...envelope(state, m.from, env), ...result });
  return finish(before, { state: follower, effects: [armElectionTimer(env), reply] }, env);
}

/** Returns the state of a server that hears the leader of its term. A candidate gives up, but keeps its vote. */
export function asFollowerOf(state: ServerState, leaderId: ServerId): ServerState {
  return { ...state, role: 'follower', leaderId };
}

/** Returns the reply that rejects a request. */
function rejection(state: ServerState, m: Envelope, env: Environment): AppendEntriesResponse {
  const result = { success: false, matchIndex: 0 };
  return { type: 'AppendEntriesResponse', ...envelope(state, m.from, env), ...result };
}

/**
 * A partitioned leader often learns from a reply that its term is over.
 *
 * Lab 2B: the rest. Replies can arrive late, twice, and out of order.
 */
export function handleAppendEntriesResponse(
  before: ServerState,
  m: AppendEntriesResponse,
  env: Environment,
): Step {
  return finish(before, { state: updateTerm(before, m), effects: [] }, env);
}
