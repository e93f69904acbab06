export function electionTimeout(state: ServerState, env: Environment): Step {
  if (state.role === 'leader') return { state, effects: [] };
  const candidate = asCandidate(state, env);
  // In a cluster of one, the server's own vote is a majority, and no reply will arrive.
  const counted = countVotes(candidate, env);
  // Persist first: a candidate that forgot its own vote could vote for a rival in the same term.
  const effects = [persist(candidate), ...askForVotes(candidate, env), ...counted.effects];
  return { state: counted.state, effects };
}
