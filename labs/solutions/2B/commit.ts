/**
 * In Figure 8 (c), a majority has an entry of an older term, and a later leader still replaces it. So a leader counts
 * replicas only for entries of its own term. Committing one of those commits all entries before it.
 */
export function commitIndexOfLeader(state: ServerState, env: Environment): number {
  const reachedBy = (server: ServerId): number =>
    server === env.id ? lastIndex(state) : (state.matchIndex[server] ?? 0);
  const index = indexOfMajority(configuration(state, env).map(reachedBy));
  // Terms never decrease along the log. If this entry is of an older term, so are all before it.
  if (termAt(state, index) !== state.currentTerm) return state.commitIndex;
  return Math.max(index, state.commitIndex);
}

/** A lower index changes nothing: a late request, or a new leader, can know of fewer commits than this server. */
export function commitTo(state: ServerState, commitIndex: number): Step {
  if (commitIndex <= state.commitIndex) return { state, effects: [] };
  const first = state.lastApplied + 1;
  const entries = entriesFrom(state, first, commitIndex - state.lastApplied);
  return {
    state: { ...state, commitIndex, lastApplied: commitIndex },
    effects: entries.map((entry, at) => apply(first + at, entry)),
  };
}
