function append(before: ServerState, payload: Payload, env: Environment): Step {
  const term = before.currentTerm;
  const leader: ServerState = { ...before, log: [...before.log, { term, payload }] };
  // In a cluster of one, the leader's own copy is a majority, and no reply will arrive.
  const { state, effects } = commitTo(leader, commitIndexOfLeader(leader, env));
  const answer = accepted(lastIndex(state), term);
  // Persist first: the leader's own copy counts toward the majority, so it must survive a crash.
  return { state, effects: [persist(state), answer, ...effects, ...sendToAll(state, env)] };
}

function receiveEntries(follower: ServerState, m: AppendEntriesRequest, env: Environment): Step {
  if (!matches(follower, { index: m.prevLogIndex, term: m.prevLogTerm })) {
    const reply = send({ ...rejection(follower, m, env), ...hintFor(follower, m.prevLogIndex) });
    return { state: follower, effects: [reply] };
  }
  return acceptEntries(follower, m, env);
}

/** Tells the leader where to continue after a failed consistency check (§5.3), so that it can skip a whole term. */
function hintFor(
  follower: ServerState,
  prevLogIndex: number,
): Pick<AppendEntriesResponse, 'conflictIndex' | 'conflictTerm'> {
  const conflictTerm = termAt(follower, prevLogIndex);
  // The log is too short.
  if (conflictTerm === undefined) return { conflictIndex: lastIndex(follower) + 1 };
  return { conflictTerm, conflictIndex: firstIndexOfTerm(follower, conflictTerm) ?? prevLogIndex };
}

function backUp(before: ServerState, m: AppendEntriesResponse, env: Environment): Step {
  const { next, match } = progressOf(before, m.from);
  // The logs are known to match up to `match`, whatever a late rejection says.
  const lower = Math.max(hintedIndex(before, m) ?? next - 1, match + 1);
  // The leader has already followed this hint. If it sent another request, duplicates would multiply.
  if (lower >= next) return { state: before, effects: [] };

  const state: ServerState = { ...before, nextIndex: { ...before.nextIndex, [m.from]: lower } };
  return { state, effects: [send(requestFor(state, m.from, env))] };
}

/** Returns the `nextIndex` that a rejection suggests, or `undefined` if it has no hint. */
function hintedIndex(leader: ServerState, m: AppendEntriesResponse): number | undefined {
  if (m.conflictTerm === undefined) return m.conflictIndex;
  // If the leader has entries of that term, the follower has them, too. Otherwise all of that term must go.
  const shared = lastIndexOfTerm(leader, m.conflictTerm);
  return shared === undefined ? m.conflictIndex : shared + 1;
}
