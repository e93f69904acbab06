/**
 * Only the disk survives. A former leader restarts as a follower, because another server may lead by now. The end of
 * the log may be uncommitted, so the server applies its entries again only when a leader reports them as committed.
 */
export function restart(disk: PersistentState | null, env: Environment): Step {
  return { state: { ...firstState, ...disk }, effects: [armElectionTimer(env)] };
}
