/**
 * Lab 2C: restart from the disk.
 * Lab 2D: restart with a snapshot.
 */
export function restart(_disk: PersistentState | null, env: Environment): Step {
  return { state: firstState, effects: [armElectionTimer(env)] };
}

/** The state of a server that has never run. */
const firstState: ServerState = {
  currentTerm: 0,
  votedFor: null,
  log: [],
  snapshot: null,
  role: 'follower',
  leaderId: null,
  votesGranted: [],
  commitIndex: 0,
  lastApplied: 0,
  nextIndex: {},
  matchIndex: {},
};
