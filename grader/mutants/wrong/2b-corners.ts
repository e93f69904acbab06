/** Mutants of lab 2B: rare cases of replication, such as lost responses and constant load. */
import { change, mutantsOf } from '../mutant.ts';
import { elections } from '../right/elections.ts';

const LEADER_STARTS = 'matchIndex: forEach(others, 0),';

export const mutants2BCorners = mutantsOf('2B', {
  'commits-only-its-whole-log': {
    story: `A leader commits only when a majority has its whole log. While commands arrive fast enough, it commits
      nothing.`,
    source: '§5.3',
    edits: change.commit('isNew && ownTerm ? N :', 'isNew && ownTerm && N === lastIndex(s) ? N :'),
  },
  'each-answer-brings-more': {
    story: `A leader sends more entries after every acknowledgement from a follower that is behind, even if the
      acknowledgement is a duplicate. A network that duplicates messages multiplies these exchanges until nothing else
      gets through.`,
    source: '§5.3; a student’s Raft modelled on etcd, without its limit on messages in flight',
    edits: change.replication(
      'if (matchIndex === oldMatch) return { state: s, effects: [] };',
      `if (matchIndex === oldMatch) {
    return { state: s, effects: lastIndex(s) > matchIndex ? [replicate(s, m.from, env)] : [] };
  }`,
    ),
  },
  'refused-append-does-not-restart-the-timer': {
    story: `A request that fails the consistency check does not reset the election timer. A follower that needs a long
      repair deposes the leader that is repairing its log.`,
    source: 'Figure 2, Followers',
    edits: change.replication('{ restart: true }, env', '{ restart: logOk }, env'),
  },
  'inherited-entries-fill-the-window': {
    story: `A leader rejects commands while 100 entries are uncommitted. A new leader that inherits 100 such entries
      never commits them, because that requires an entry from its own term.`,
    source: 'etcd#10167, etcd#10199',
    edits: change.replication(
      "  return append(s, { kind: 'command', command }, env);",
      `  if (lastIndex(s) - s.commitIndex >= 100) return { state: s, effects: [rejected(env.id)] };
  return append(s, { kind: 'command', command }, env);`,
    ),
  },
  'next-index-falls-below-one': {
    story: `Each rejection without a hint lowers nextIndex by one, without a lower limit. After duplicated rejections,
      nextIndex is below 1, and the leader sends an invalid request.`,
    source: '§5.3',
    edits: change.replication('Math.max(matched + 1, retryIndex(s, m));', 'retryIndex(s, m);'),
  },
  'deposed-by-a-refused-candidate-sleeps': {
    story: `A leader that steps down for a candidate and denies it the vote does not start its election timer. If only
      this server can win, the cluster has no leader.`,
    source: '§5.2, §5.4.1',
    edits: change.election(
      '...timersAfter(state, next, { restart: grant }, env),',
      "...(grant || state.role !== 'leader' ? timersAfter(state, next, { restart: grant }, env) : [cancelTimer('heartbeat')]),",
    ),
  },
  'deposed-by-a-refused-append-sleeps': {
    story: `A leader that is deposed by a request that does not match its log starts its election timer only when a
      request matches. If the new leader fails before that, the server waits forever.`,
    source: '§5.2',
    edits: change.replication(
      '...timersAfter(state, stored.state, { restart: true }, env),',
      "...(state.role === 'leader' && !logOk ? [{ type: 'cancelTimer', timer: 'heartbeat' }] : timersAfter(state, stored.state, { restart: true }, env)),",
    ),
  },
  'pre-votes-of-old-terms-are-dropped': {
    story: `A server responds to a pre-vote only if it grants it, and a pre-vote changes no term. If one server has the
      longer log and the others have the newer term, neither side learns of the other, and no server wins.`,
    source: 'etcd#8501, etcd#8243; openraft#1796',
    edits: [
      ...elections['pre-vote'].edits,
      change.election(
        "  if (m.name === 'PreVoteRequest') {\n",
        `  if (m.name === 'PreVoteRequest') {
    const fits = isUpToDate({ term: m.body.lastLogTerm, index: m.body.lastLogIndex }, state);
    if (m.term < state.currentTerm || !fits) return { state, effects: [] };
`,
      ),
    ],
  },
  'lengths-as-text': {
    story: `A voter compares the lengths of logs as strings, so 9 counts as more than 10. A server with ten entries
      votes for a server with nine, and a committed entry is lost.`,
    source: 'JavaScript',
    edits: change.log('last.index >= lastIndex(s);', 'String(last.index) >= String(lastIndex(s));'),
  },
  'heartbeat-shows-nothing': {
    story: `A follower returns matchIndex 0 for an empty request, although the request has shown that the logs match up
      to prevLogIndex. A leader that relies on this response never learns that its entries arrived.`,
    source: 'the contract, `matchIndex`',
    edits: change.replication(
      '  const matchIndex = m.prevLogIndex + m.entries.length;',
      '  const matchIndex = m.entries.length === 0 ? 0 : m.prevLogIndex + m.entries.length;',
    ),
  },
  'same-request-gets-no-answer': {
    story: `A follower does not respond to a request if it already has all entries of the request. If the first response
      was lost and no other follower is up, the entry is never committed.`,
    source: '§5.5, "RPCs are idempotent"',
    edits: change.replication(
      '      send(response),\n',
      '      ...(logOk && m.entries.length > 0 && stored.state.log === s.log ? [] : [send(response)]),\n',
    ),
  },
  'three-of-six-commit': {
    story: `A leader of six servers commits an entry that only three of them have. A majority of six is four. All other
      sizes are correct.`,
    source: '§5.3',
    edits: change.quorum(
      'descending[majority(reached.length) - 1] ?? 0;',
      'descending[([1, 1, 2, 2, 3, 3, 3, 4][reached.length] ?? 5) - 1] ?? 0;',
    ),
  },
  'window-leaks': {
    story: `A leader allows 64 outstanding requests per follower, and a request whose response was lost stays
      outstanding forever. After 64 lost responses, the follower gets no more entries.`,
    source: 'etcd#2544, the review',
    edits: [
      change.election(LEADER_STARTS, `${LEADER_STARTS}\n    open: {},`),
      change.replication(
        '  return { state: s, effects: [...replicateToAll(s, env)',
        `  const open = Object.fromEntries(
    peers(s, env).map((peer) => [peer, (s.open[peer] ?? 0) + (nextIndexOf(s, peer) <= lastIndex(s) ? 1 : 0)]),
  );
  return { state: { ...s, open }, effects: [...replicateToAll(s, env)`,
      ),
      change.replication(
        'entries: entriesFrom(s, prevLogIndex + 1, entriesPerMessageMax),',
        'entries: (s.open[to] ?? 0) >= 64 ? [] : entriesFrom(s, prevLogIndex + 1, entriesPerMessageMax),',
      ),
      change.replication(
        '  const informed: ServerState = {',
        '  const informed: ServerState = {\n    open: { ...s.open, [m.from]: Math.max(0, (s.open[m.from] ?? 0) - 1) },',
      ),
      change.replication(
        '    ...s,\n    nextIndex: { ...s.nextIndex, [m.from]: nextIndex },',
        '    ...s, open: { ...s.open, [m.from]: Math.max(0, (s.open[m.from] ?? 0) - 1) },\n    nextIndex: { ...s.nextIndex, [m.from]: nextIndex },',
      ),
    ],
  },
  'reaches-back-sixty-four-entries': {
    story: `A leader sends only the last 64 entries of its log. A follower that is further behind rejects them
      forever.`,
    source: 'ring buffers',
    edits: change.replication(
      'const prevLogIndex = nextIndexOf(s, to) - 1;',
      'const prevLogIndex = Math.max(nextIndexOf(s, to) - 1, lastIndex(s) - entriesPerMessageMax);',
    ),
  },
  'reaches-back-a-thousand-entries': {
    story: `A leader sends only the last 1,000 entries of its log. A server that starts with an empty disk never gets
      the log of a cluster with more entries.`,
    source: 'ring buffers',
    edits: change.replication(
      'const prevLogIndex = nextIndexOf(s, to) - 1;',
      'const prevLogIndex = Math.max(nextIndexOf(s, to) - 1, lastIndex(s) - 1_000);',
    ),
  },
  'gives-up-after-a-hundred-lost-requests': {
    story: `A leader counts the heartbeats since the last new acknowledgement from a follower that lacks entries. After
      100 of them, it sends only empty requests. A follower that was down for several seconds never gets the entries.`,
    source: 'flow control; §5.3, "retries AppendEntries RPCs indefinitely"',
    edits: [
      change.replication(
        '  return { state: s, effects: [...replicateToAll(s, env), armHeartbeatTimer()] };',
        `  const tries = { ...s.tries };
  for (const peer of peers(s, env)) if (matchIndexOf(s, peer) < lastIndex(s)) tries[peer] = (tries[peer] ?? 0) + 1;
  return { state: { ...s, tries }, effects: [...replicateToAll(s, env), armHeartbeatTimer()] };`,
      ),
      change.replication(
        'entries: entriesFrom(s, prevLogIndex + 1, entriesPerMessageMax),',
        'entries: s.tries?.[to] > 100 ? [] : entriesFrom(s, prevLogIndex + 1, entriesPerMessageMax),',
      ),
      change.replication(
        'const informed: ServerState = {\n    ...s,',
        'const informed: ServerState = {\n    ...s,\n    tries: { ...s.tries, [m.from]: 0 },',
      ),
    ],
  },
  'gives-up-after-two-hundred-rejections': {
    story: `A leader ignores a follower that has rejected 200 requests. Without hints, a follower that lacks more than
      200 entries never gets them.`,
    source: 'limits on retries; §5.3',
    edits: change.replication(
      '  const oldNext = nextIndexOf(s, m.from);\n  const matched',
      `  const rejections = (s.rejections?.[m.from] ?? 0) + 1;
  if (rejections > 200) return { state: s, effects: [] };
  s = { ...s, rejections: { ...s.rejections, [m.from]: rejections } };
  const oldNext = nextIndexOf(s, m.from);
  const matched`,
    ),
  },
  'own-entry-need-not-be-replicated': {
    story: `A leader commits older entries as soon as its own log has an entry of its term, even if no other server has
      that entry. Another leader can still overwrite the older entries.`,
    source: '§5.4.2, Figure 8',
    edits: change.commit('termAt(s, N) ===', 'termAt(s, lastIndex(s)) ==='),
  },
  'refuses-below-its-commit-index': {
    story: `A follower rejects every request that starts before its commitIndex. If a response was lost, the leader can
      only send such a request again, and nothing commits.`,
    source: 'Figure 2, AppendEntries 2',
    edits: change.replication(
      'const logOk = agreesAt(follower, {',
      'const logOk = m.prevLogIndex >= follower.commitIndex && agreesAt(follower, {',
    ),
  },
});
