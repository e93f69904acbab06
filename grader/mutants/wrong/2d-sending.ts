/** Mutants of lab 2D: when a leader sends its snapshot, and what it then believes about the follower. */
import { change, mutantsOf } from '../mutant.ts';

export const mutants2DSending = mutantsOf('2D', {
  'never-sends-a-snapshot': {
    story: `A leader never sends its snapshot. A follower that needs deleted entries gets only the remaining ones and
      rejects them forever.`,
    source: 'camunda#4451',
    edits: [
      change.replication(
        'if (snapshot !== null && isGone) {',
        'if (snapshot !== null && isGone && to === env.id) {',
      ),
      change.replication(
        'const prevLogIndex = nextIndexOf(s, to) - 1;\n  const prevLogTerm',
        'const prevLogIndex = Math.max(baseIndex(s), nextIndexOf(s, to) - 1);\n  const prevLogTerm',
      ),
    ],
  },
  'sends-the-snapshot-one-too-late': {
    story: `A leader does not send its snapshot to a follower that lacks only the last included entry. The follower gets
      the entries after the snapshot and rejects them forever.`,
    source: 'WRaft#118.2',
    edits: [
      change.replication('nextIndexOf(s, to) <= baseIndex(s)', 'nextIndexOf(s, to) < baseIndex(s)'),
      change.replication(
        'const prevLogIndex = nextIndexOf(s, to) - 1;\n  const prevLogTerm',
        'const prevLogIndex = Math.max(baseIndex(s), nextIndexOf(s, to) - 1);\n  const prevLogTerm',
      ),
    ],
  },
  'answer-means-everything': {
    story: `A leader treats the response to a snapshot as an acknowledgement of its whole log. It commits newer entries
      that too few servers have.`,
    source: 'Students\' Guide, "the state has changed"',
    losesData: true,
    edits: change.snapshot(
      'if (counts) return advance(s, m, env);',
      'if (counts) return advance(s, { ...m, matchIndex: baseIndex(s) + s.log.length }, env);',
    ),
  },
  'answer-means-the-newest-snapshot': {
    story: `A leader treats the response to any snapshot as an acknowledgement of its newest snapshot. It counts entries
      that the follower does not have. They are committed already, so no commit follows from that.`,
    source: 'common mistake',
    edits: change.snapshot(
      'if (counts) return advance(s, m, env);',
      'if (counts) return advance(s, { ...m, matchIndex: baseIndex(s) }, env);',
    ),
  },
  'answer-means-nothing': {
    story: 'A leader ignores the response to a snapshot. It sends the same snapshot forever.',
    source: 'openraft afd6508b',
    edits: change.snapshot('advance(s, m, env)', '{ state: s, effects: [] }'),
  },
  'newer-term-in-the-answer-is-missed': {
    story: `A leader ignores a newer term in the response to a snapshot. A replaced leader continues to lead.`,
    source: '§5.1',
    edits: change.snapshot(
      '  m: InstallSnapshotResponse,\n  env: Environment,\n): Step {\n  const s = updateTerm(state, m);',
      '  m: InstallSnapshotResponse,\n  env: Environment,\n): Step {\n  const s = state;',
    ),
  },
  'snapshot-to-one-ends-the-round': {
    story: `The loop that sends heartbeats ends after the first snapshot. The remaining followers get no heartbeat and
      start elections.`,
    source: 'WRaft#118.8',
    edits: change.replication(
      'return peers(s, env).map((peer) => replicate(s, peer, env));',
      "const all = peers(s, env).map((peer) => replicate(s, peer, env));\n  const snapshot = all.findIndex((effect) => effect.type === 'send' && effect.message.type === 'InstallSnapshotRequest');\n  return snapshot === -1 ? all : all.slice(0, snapshot + 1);",
    ),
  },
  'idle-leader-sends-snapshots': {
    story: `A leader with an empty log sends its snapshot with each heartbeat, even to followers that already have it.`,
    source: '§7',
    edits: change.replication(
      'const isGone = nextIndexOf(s, to) <= baseIndex(s);',
      'const isGone = nextIndexOf(s, to) <= baseIndex(s) || s.log.length === 0;',
    ),
  },
  'far-behind-means-snapshot': {
    story: `A leader sends its snapshot to every follower that lacks more than ten entries, even if the snapshot has
      none of them. The follower never catches up.`,
    source: '§7',
    edits: change.replication(
      'const isGone = nextIndexOf(s, to) <= baseIndex(s);',
      'const isGone = nextIndexOf(s, to) <= baseIndex(s) || nextIndexOf(s, to) + 10 <= lastIndex(s);',
    ),
  },
  'gives-up-on-a-snapshot': {
    story: `A leader stops sending its snapshot to a follower after 100 heartbeats. A follower that was down for longer
      never gets it.`,
    source: '§7; §5.3, "retries AppendEntries RPCs indefinitely"',
    edits: [
      change.replication(
        '  return { state: s, effects: [...replicateToAll(s, env), armHeartbeatTimer()] };',
        `  const tries = { ...s.tries };
  for (const peer of peers(s, env)) tries[peer] = nextIndexOf(s, peer) <= baseIndex(s) ? (tries[peer] ?? 0) + 1 : 0;
  return { state: { ...s, tries }, effects: [...replicateToAll(s, env), armHeartbeatTimer()] };`,
      ),
      change.replication(
        'if (snapshot !== null && isGone) {',
        "if (snapshot !== null && isGone) {\n    if (s.tries?.[to] > 100) return { type: 'note', text: 'the follower is down' };",
      ),
    ],
  },
  'own-snapshot-raises-match-index': {
    story: `A leader that takes a snapshot raises matchIndex for each follower whose nextIndex is beyond the snapshot.
      But a new leader’s nextIndex is only a guess. If it is wrong, the leader ignores the follower’s rejections
      forever.`,
    source: 'Figure 2, State',
    edits: change.snapshot(
      '{ ...s, snapshot, log: entriesAfter(s, index) }',
      '{ ...s, snapshot, log: entriesAfter(s, index), matchIndex: Object.fromEntries(Object.entries(s.matchIndex).map(([k, v]) => [k, (s.nextIndex[k] ?? 0) > index ? Math.max(v, index) : v])) }',
    ),
  },
  'lower-commit-index-lets-a-snapshot-in': {
    story: `A follower takes rule 5 of Figure 2 word for word, and installs each snapshot above its commitIndex. A request
      that ends early lowers commitIndex, and a late snapshot then rolls the state machine back.`,
    source: 'Figure 2; Figure 13',
    breaksSafety: true,
    edits: [
      change.replication(
        'Math.max(s.commitIndex, Math.min(m.leaderCommit, lastNewEntry));',
        'm.leaderCommit > s.commitIndex ? Math.min(m.leaderCommit, lastNewEntry) : s.commitIndex;',
      ),
      change.commit(
        'lastApplied: commitIndex }',
        'lastApplied: Math.max(s.lastApplied, commitIndex) }',
      ),
    ],
  },
  'refused-snapshot-names-the-last-index': {
    story: `The reply to an old leader's snapshot names the end of the follower's log. If that leader has won the newer
      term, it counts entries that are not its own.`,
    source: '§7',
    breaksSafety: true,
    edits: change.snapshot(
      'respond(s, m, env, 0)',
      'respond(s, m, env, baseIndex(s) + s.log.length)',
    ),
  },
  'refused-snapshot-is-counted': {
    story: `The reply to an old leader's snapshot names commitIndex, and a leader ignores the term of such replies. A deposed
      leader then commits its own entry at that index.`,
    source: '§5.1, §7',
    breaksSafety: true,
    edits: [
      change.snapshot('respond(s, m, env, 0)', 'respond(s, m, env, s.commitIndex)'),
      change.snapshot(
        '  m: InstallSnapshotResponse,\n  env: Environment,\n): Step {',
        '  m: InstallSnapshotResponse,\n  env: Environment,\n): Step {\n  m = { ...m, term: state.currentTerm };',
      ),
    ],
  },
  'large-snapshot-is-not-sent': {
    story: `A leader sends no snapshot of more than 65,535 characters, but only the entries after it. A follower that needs
      such a snapshot rejects them forever.`,
    source: '§7',
    edits: change.replication(
      'const isGone =',
      `const isTooLarge = nextIndexOf(s, to) <= baseIndex(s) && JSON.stringify(snapshot).length > 0xffff;
  if (isTooLarge) s = { ...s, nextIndex: { [to]: baseIndex(s) + 1 } };
  const isGone =`,
    ),
  },
});
