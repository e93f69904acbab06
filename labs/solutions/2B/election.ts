/**
 * The candidate's log must be at least as up-to-date as the voter's. The majority that elects a leader and the majority
 * that stored a committed entry have a server in common, so every leader has that entry.
 */
function canVoteFor(state: ServerState, m: RequestVoteRequest): boolean {
  if (m.term < state.currentTerm) return false;
  if (!isUpToDate({ index: m.lastLogIndex, term: m.lastLogTerm }, state)) return false;
  return state.votedFor === null || state.votedFor === m.from;
}

/**
 * `nextIndex` is a guess, which rejections correct. `matchIndex` counts toward commits, so it starts at 0 even if this
 * server has led before: another leader may since have replaced the entries that were acknowledged then.
 */
function asLeader(candidate: ServerState, env: Environment): ServerState {
  const forAllPeers = (index: number): Record<ServerId, number> =>
    Object.fromEntries(peers(candidate, env).map((peer) => [peer, index]));
  return {
    ...candidate,
    role: 'leader',
    leaderId: env.id,
    matchIndex: forAllPeers(0),
    nextIndex: forAllPeers(lastIndex(candidate) + 1),
  };
}
