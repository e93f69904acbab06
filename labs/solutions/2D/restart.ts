/** A snapshot covers only committed entries, so the state machine gets it without waiting for a leader. */
export function restart(disk: PersistentState | null, env: Environment): Step {
  const follower: ServerState = { ...firstState, ...disk };
  const timer = armElectionTimer(env);
  if (follower.snapshot === null) return { state: follower, effects: [timer] };

  const { state, effects } = startFrom(follower, follower.snapshot);
  return { state, effects: [...effects, timer] };
}
