/** Lab 2C: add `persist` at the right place in the list of effects. */
export function electionTimeout(state: ServerState, env: Environment): Step {
  if (state.role === 'leader') return { state, effects: [] };
  const candidate = asCandidate(state, env);
  // In a cluster of one, the server's own vote is a majority, and no reply will arrive.
  const counted = countVotes(candidate, env);
  return { state: counted.state, effects: [...askForVotes(candidate, env), ...counted.effects] };
}

/** Returns the state of a candidate in the next term, which has voted for itself. */
function asCandidate(state: ServerState, env: Environment): ServerState {
  return {
    ...state,
    role: 'candidate',
    leaderId: null,
    currentTerm: state.currentTerm + 1,
    votesGranted: [env.id],
    votedFor: env.id,
  };
}

/** Asks every peer for its vote. If nobody wins, the timer starts the next election. */
function askForVotes(candidate: ServerState, env: Environment): readonly Effect[] {
  const last = { lastLogIndex: lastIndex(candidate), lastLogTerm: lastTerm(candidate) };
  const requests = peers(candidate, env).map((peer) =>
    send({ type: 'RequestVoteRequest', ...envelope(candidate, peer, env), ...last }),
  );
  return [armElectionTimer(env), ...requests];
}

/**
 * Lab 2B: add the comparison of the logs.
 * Lab 2C: persist before you reply.
 */
export function handleRequestVoteRequest(
  before: ServerState,
  m: RequestVoteRequest,
  env: Environment,
): Step {
  const state = updateTerm(before, m);
  const voteGranted = canVoteFor(state, m);
  const reply = send({ type: 'RequestVoteResponse', ...envelope(state, m.from, env), voteGranted });
  // A denied vote leaves the timer running. Otherwise a candidate that cannot win could delay all others forever.
  if (!voteGranted) return finish(before, { state, effects: [reply] }, env);

  const voter: ServerState = { ...state, votedFor: m.from };
  return finish(before, { state: voter, effects: [armElectionTimer(env), reply] }, env);
}

/** A server has one vote per term. The same candidate gets it again, because the first reply may have been lost. */
function canVoteFor(state: ServerState, m: RequestVoteRequest): boolean {
  if (m.term < state.currentTerm) return false;
  return state.votedFor === null || state.votedFor === m.from;
}

export function handleRequestVoteResponse(
  before: ServerState,
  m: RequestVoteResponse,
  env: Environment,
): Step {
  const state = updateTerm(before, m);
  // A vote of an older term promises nothing for this one.
  const isForThisElection = state.role === 'candidate' && m.term === state.currentTerm;
  // The network can deliver a vote twice.
  const isNewVote = m.voteGranted && !state.votesGranted.includes(m.from);
  if (!isForThisElection || !isNewVote) return finish(before, { state, effects: [] }, env);

  return countVotes({ ...state, votesGranted: [...state.votesGranted, m.from] }, env);
}

/** Makes a candidate the leader if it has a majority. Its first heartbeats keep the others from starting elections. */
function countVotes(candidate: ServerState, env: Environment): Step {
  const hasWon = isQuorum(candidate.votesGranted, configuration(candidate, env));
  if (!hasWon) return { state: candidate, effects: [] };

  const leader = asLeader(candidate, env);
  const timers = [cancelTimer('election'), armHeartbeatTimer()];
  return { state: leader, effects: [...timers, ...sendToAll(leader, env)] };
}

/**
 * Returns the state of a new leader. It keeps its vote, so that it cannot help a rival of the same term.
 *
 * Lab 2B: set `nextIndex` and `matchIndex`.
 */
function asLeader(candidate: ServerState, env: Environment): ServerState {
  return { ...candidate, role: 'leader', leaderId: env.id };
}
