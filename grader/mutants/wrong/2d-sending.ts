/** Mutants of lab 2D: when a leader sends its snapshot, and how it handles the response. */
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
    edits: change.snapshot(
      'if (counts) return advance(s, m, env);',
      'if (counts) return advance(s, { ...m, matchIndex: baseIndex(s) + s.log.length }, env);',
    ),
  },
  'answer-means-the-newest-snapshot': {
    story: `A leader treats the response to any snapshot as an acknowledgement of its newest snapshot. It counts entries
      that the follower does not have.`,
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
});
