/**
 * Any message can also change the term, the vote or the log. `persist` is the first effect, so that no reply promises
 * something that a crash can erase. A crash right after it looks like a lost reply.
 */
export function finish(before: ServerState, { state, effects }: Step, env: Environment): Step {
  const writes = needsPersist(before, state) ? [persist(state)] : [];
  const isDeposed = before.role === 'leader' && state.role !== 'leader';
  const timers = isDeposed ? [cancelTimer('heartbeat'), armElectionTimer(env)] : [];
  return { state, effects: [...writes, ...timers, ...effects] };
}

/** Returns true if the persistent state has changed. Arrays are never modified, so a changed log is another array. */
function needsPersist(before: PersistentState, after: PersistentState): boolean {
  const fields = ['currentTerm', 'votedFor', 'log'] as const;
  return fields.some((field) => before[field] !== after[field]);
}
