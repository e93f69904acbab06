/** Lab 2E: the snapshot needs the configuration at `index`, which may not be the latest one. */
export function takeSnapshot(
  before: ServerState,
  index: number,
  data: Json,
  env: Environment,
): Step {
  // The state machine works at its own pace, so its snapshot can arrive after a newer one.
  const isValid = index > baseOf(before).index && index <= before.lastApplied;
  if (!isValid) return { state: before, effects: [] };

  const lastIncludedTerm = termAt(before, index);
  assert(lastIncludedTerm !== undefined, 'an applied entry after the snapshot is in the log');
  const servers = configuration(before, env);
  const snapshot: Snapshot = { lastIncludedIndex: index, lastIncludedTerm, servers, data };
  const state: ServerState = { ...before, snapshot, log: entriesAfter(before, index) };
  // One write has the snapshot and the shorter log, so no crash can separate them.
  return { state, effects: [persist(state)] };
}

export function handleInstallSnapshotRequest(
  before: ServerState,
  m: InstallSnapshotRequest,
  env: Environment,
): Step {
  const state = updateTerm(before, m);
  const reply = (matchIndex: number): Send =>
    send({ type: 'InstallSnapshotResponse', ...envelope(state, m.from, env), matchIndex });
  if (m.term < state.currentTerm) return { state, effects: [reply(0)] };

  const step = install(asFollowerOf(state, m.from), m.snapshot);
  // Reply even to a snapshot that changes nothing, or the leader would send it forever.
  const effects = [armElectionTimer(env), ...step.effects, reply(m.snapshot.lastIncludedIndex)];
  return finish(before, { state: step.state, effects }, env);
}

/** Follows steps 6 to 8 of Figure 13 for a snapshot of the current leader. */
function install(follower: ServerState, snapshot: Snapshot): Step {
  const last = { index: snapshot.lastIncludedIndex, term: snapshot.lastIncludedTerm };
  // A late snapshot would undo commands that the state machine has applied since.
  if (last.index <= follower.lastApplied) return { state: follower, effects: [] };

  // The leader may have counted the entries after a matching one. The entries after a conflict are an old leader's.
  const log = matches(follower, last) ? entriesAfter(follower, last.index) : [];
  return startFrom({ ...follower, snapshot, log }, snapshot);
}

/** Loads a snapshot into the state machine. All entries that it covers are committed, and now count as applied. */
export function startFrom(state: ServerState, snapshot: Snapshot): Step {
  const index = snapshot.lastIncludedIndex;
  return {
    state: { ...state, commitIndex: index, lastApplied: index },
    effects: [restore(snapshot)],
  };
}

/** The leader may have a newer snapshot by now. So only the reply's `matchIndex` says how far the follower is. */
export function handleInstallSnapshotResponse(
  before: ServerState,
  m: InstallSnapshotResponse,
  env: Environment,
): Step {
  const state = updateTerm(before, m);
  if (!isReplyToLeader(state, m)) return finish(before, { state, effects: [] }, env);
  return acknowledged(state, m, env);
}
