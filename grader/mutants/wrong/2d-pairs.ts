/** Mutants of lab 2D: snapshots together with timers, long logs and new terms. */
import { change, mutantsOf } from '../mutant.ts';

export const mutants2DPairs = mutantsOf('2D', {
  'covered-request-restarts-no-timer': {
    story: `A follower does not restart its election timer for a request that begins in its snapshot. It deposes a
      leader that it can still hear.`,
    source: 'Figure 2, Followers',
    edits: change.replication(
      '...timersAfter(state, stored.state, { restart: true }, env),',
      '...timersAfter(state, stored.state, { restart: m.prevLogIndex >= baseIndex(s) }, env),',
    ),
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
  'skipped-entries-count-for-the-commit': {
    story: `A follower raises prevLogIndex to the end of its snapshot, but still counts the skipped entries when it
      computes the index of the last new entry. It commits entries from an old leader.`,
    source: 'Figure 2, AppendEntries 5',
    edits: change.replication(
      'const lastNewEntry = m.prevLogIndex + m.entries.length;',
      'const lastNewEntry = Math.min(baseIndex(s) + log.length, Math.max(m.prevLogIndex, baseIndex(s)) + m.entries.length);',
    ),
  },
  'snapshot-keeps-one-batch': {
    story: `A server that takes a snapshot keeps only as many later entries as fit in one request. It loses
      acknowledged entries.`,
    source: '§7',
    edits: change.snapshot(
      'log: entriesAfter(s, index)',
      'log: entriesAfter(s, index).slice(0, 64)',
    ),
  },
  'install-keeps-one-batch': {
    story: `A follower whose log matches a snapshot keeps only as many later entries as fit in one request. It loses
      acknowledged entries.`,
    source: 'Figure 13, receiver 6',
    edits: change.snapshot(
      'entriesAfter(s, lastIncludedIndex)',
      'entriesAfter(s, lastIncludedIndex).slice(0, 64)',
    ),
  },
  'no-fast-backup-after-snapshot': {
    story: `A follower searches for the first entry of the conflicting term as if it had no snapshot. The leader goes
      back by one entry per rejection.`,
    source: '§5.3, §7',
    edits: change.log(
      'while (first - 1 > baseIndex(s) && termAt(s, first - 1) === term)',
      'while (first - 1 > baseIndex(s) && s.log[first - 2]?.term === term)',
    ),
  },
  'snapshot-persisted-before-term': {
    story: `A follower persists a snapshot first and the new term afterwards. After a crash in between, it acknowledges
      entries from a deposed leader, because its snapshot covers their indexes.`,
    source: 'Figure 2, State',
    edits: change.snapshot(
      '...persistIfChanged(state, next),',
      '...(isNew ? [persist({ ...state, snapshot: next.snapshot, log: next.log })] : []), ...persistIfChanged(state, next),',
    ),
  },
  'old-snapshot-delays-a-candidate': {
    story: `A snapshot sent in an older term restarts the election timer of a candidate. An old leader that receives
      nothing prevents the next election.`,
    source: 'Figure 13, receiver 1',
    edits: change.snapshot(
      '[send(respond(s, m, env, 0))]',
      "[...timersAfter(s, s, { restart: s.role === 'candidate' }, env), send(respond(s, m, env, 0))]",
    ),
  },
  'known-snapshot-leaves-a-candidate': {
    story: `A candidate follows the sender of a snapshot only if it installs the snapshot. Otherwise it remains a
      candidate, although it hears the leader of its term.`,
    source: '§5.2',
    edits: change.snapshot(
      'install(follower, m.snapshot) : follower',
      'install(follower, m.snapshot) : s',
    ),
  },
  'own-snapshot-delays-heartbeats': {
    story: `A leader restarts its heartbeat timer when it takes a snapshot. While its service delivers many snapshots,
      the followers hear nothing.`,
    source: '§5.2',
    edits: change.snapshot(
      'effects: [persist(state)]',
      "effects: [persist(state), ...(s.role === 'leader' ? [{ type: 'setTimer', timer: 'heartbeat', ms: 50 }] : [])]",
    ),
  },
  'candidate-takes-no-snapshot': {
    story: `A candidate ignores the snapshots from its service, and keeps the entries that they cover.`,
    source: 'the handout of lab 2D',
    edits: change.snapshot('servers.length > 0', "servers.length > 0 && s.role !== 'candidate'"),
  },
});
