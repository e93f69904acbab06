/** Afterwards, the message is of the server's term or of an older one. */
export function updateTerm(state: ServerState, m: Envelope): ServerState {
  if (m.term <= state.currentTerm) return state;
  // A vote belongs to a term, not to a role. So no other code clears `votedFor`.
  return { ...state, role: 'follower', leaderId: null, currentTerm: m.term, votedFor: null };
}

/**
 * Completes the step of a message handler. `before` is the state that the handler got.
 *
 * Any message can depose a leader, even one that the handler rejects. A leader has no election timer, so without a new
 * one it would never start an election again.
 */
export function finish(before: ServerState, { state, effects }: Step, env: Environment): Step {
  const isDeposed = before.role === 'leader' && state.role !== 'leader';
  const timers = isDeposed ? [cancelTimer('heartbeat'), armElectionTimer(env)] : [];
  return { state, effects: [...timers, ...effects] };
}

/** Returns the fields that every message has. */
export function envelope(state: ServerState, to: ServerId, env: Environment): Envelope {
  return { from: env.id, to, term: state.currentTerm };
}
