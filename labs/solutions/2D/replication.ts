/** A follower that needs a discarded entry gets the snapshot instead, with every heartbeat until it replies. */
function requestFor(leader: ServerState, follower: ServerId, env: Environment): Message {
  const { next } = progressOf(leader, follower);
  const { snapshot } = leader;
  if (snapshot !== null && next <= snapshot.lastIncludedIndex) {
    return { type: 'InstallSnapshotRequest', ...envelope(leader, follower, env), snapshot };
  }

  const prevLogTerm = termAt(leader, next - 1);
  assert(prevLogTerm !== undefined, 'the leader knows the term before nextIndex');
  return {
    type: 'AppendEntriesRequest',
    ...envelope(leader, follower, env),
    prevLogIndex: next - 1,
    prevLogTerm,
    entries: entriesFrom(leader, next, batchSize),
    leaderCommit: leader.commitIndex,
  };
}
