/** Mutants of lab 2D: taking and installing snapshots. */
import { change, mutantsOf } from '../mutant.ts';

const INSTALL = 'termAt(s, lastIncludedIndex) === lastIncludedTerm';
const IS_NEW = 'lastIncludedIndex > follower.commitIndex';
const ANSWER = 'send(respond(next, m, env, lastIncludedIndex)),';

export const mutants2DSnapshots = mutantsOf('2D', {
  // Taking snapshots, and logs that start with one.
  'keeps-the-log': {
    story: 'A server ignores the snapshots that its service takes. Its log grows forever.',
    source: '§7; 6.824 TestSnapshotSize',
    edits: change.snapshot('mayReplace = isNew &&', 'mayReplace = isNew && index < 0 &&'),
  },
  'takes-what-is-not-applied': {
    story: `A server accepts a snapshot of entries that it has not applied. That makes uncommitted entries permanent, but
      only if its service lies: a service cannot have the state of an entry that it never got.`,
    source: '§7',
    edits: [
      change.snapshot('const isApplied = index <= s.lastApplied;', 'const isApplied = true;'),
      change.snapshot('termAt(s, index)', 'termAt(s, index) ?? s.currentTerm'),
    ],
  },
  'takes-older-snapshots': {
    story: `A server accepts an older snapshot after a newer one. The entries between the two are lost.`,
    source: '6.824 Snapshot',
    losesData: true,
    edits: [
      change.snapshot('const isNew = index > baseIndex(s);', 'const isNew = index > 0;'),
      change.snapshot('termAt(s, index)', 'termAt(s, index) ?? s.currentTerm'),
    ],
  },
  'drops-more-than-the-snapshot': {
    story: `A server deletes its whole log when it takes a snapshot. Acknowledged entries after the snapshot are lost.`,
    source: 'common mistake',
    losesData: true,
    edits: change.snapshot('snapshot, log: entriesAfter(s, index)', 'snapshot, log: []'),
  },
  'current-term-in-the-snapshot': {
    story: `lastIncludedTerm is the server’s current term instead of the term of the last included entry. Other servers
      reject the next entry, or an older log looks newer than it is.`,
    source: 'common mistake',
    losesData: true,
    edits: change.snapshot(
      'const snapshot: Snapshot = { lastIncludedIndex: index, lastIncludedTerm, servers, data };',
      'const snapshot: Snapshot = { lastIncludedIndex: index, lastIncludedTerm: s.currentTerm, servers, data };',
    ),
  },
  'next-term-in-the-snapshot': {
    story: `lastIncludedTerm is one above the server’s current term. A log that ends with the snapshot looks newer than
      a log that continues after it.`,
    source: 'Figure 13; spec/weakenings, SnapshotOfThisTerm',
    losesData: true,
    edits: change.snapshot(
      'const snapshot: Snapshot = { lastIncludedIndex: index, lastIncludedTerm, servers, data };',
      'const snapshot: Snapshot = { lastIncludedIndex: index, lastIncludedTerm: s.currentTerm + 1, servers, data };',
    ),
  },
  'snapshot-not-persisted': {
    story: `A server writes the shorter log to disk, but not the snapshot. After a restart, the start of its log is
      missing.`,
    source: 'redisraft#43',
    losesData: true,
    edits: change.snapshot('persist(state)', 'persist({ ...state, snapshot: s.snapshot })'),
  },
  'no-index-without-a-log': {
    story: `If the log is empty, the last index is 0, even if there is a snapshot. The server votes for candidates that
      lack committed entries, and requests votes as if it had no entries.`,
    source: 'willemt/raft',
    losesData: true,
    edits: change.log('return baseIndex(s) +', 'return s.log.length === 0 ? 0 : baseIndex(s) +'),
  },
  'no-term-without-a-log': {
    story: `The term before the first entry of the log is 0, even if there is a snapshot. A server that has only a
      snapshot votes for candidates with older logs.`,
    source: 'willemt/raft',
    losesData: true,
    edits: change.log('s.snapshot === null ? 0 : s.snapshot.lastIncludedTerm', '0'),
  },
  'state-machine-starts-empty': {
    story: `A restarted server does not give the snapshot to its state machine. The state machine applies the next
      entries to an empty state.`,
    source: 'Figure 13, receiver 8; 6.824 persister',
    breaksSafety: true,
    edits: change.restart('[] : [restore(saved.snapshot)]', '[] : []'),
  },
  'applies-from-the-beginning': {
    story: `After a restart, lastApplied is 0, although the first entries are only in the snapshot. The server has no
      entries to apply there, or applies other entries in their place.`,
    source: '6.824, "apply out of order"',
    breaksSafety: true,
    edits: change.restart('lastApplied: baseIndex(saved),', 'lastApplied: 0,'),
  },
  'forgets-the-snapshot-at-restart': {
    story: `A server writes no snapshot to disk while its log is empty. After a restart, the snapshot is lost.`,
    source: '6.824 TestSnapshotInit',
    losesData: true,
    edits: change.effects('snapshot: s.snapshot', 'snapshot: s.log.length > 0 ? s.snapshot : null'),
  },
  'no-snapshot-while-one-is-under-way': {
    story: `A leader takes no snapshot while a follower has not installed the last one. While one server is down, the
      leader’s log grows.`,
    source: 'the handout of lab 2D',
    edits: change.snapshot(
      'const isApplied = index <= s.lastApplied;',
      "const installing = s.role === 'leader' && Object.values(s.nextIndex).some((next) => next <= baseIndex(s));\n  const isApplied = index <= s.lastApplied && !installing;",
    ),
  },
  'moves-the-log-to-an-archive': {
    story: `A server moves the entries that a snapshot replaces to another field on disk. That field grows forever.`,
    source: '§7',
    edits: [
      change.effects(
        '    snapshot: s.snapshot,\n',
        '    snapshot: s.snapshot,\n    archive: s.archive ?? [],\n',
      ),
      change.snapshot(
        'snapshot, log: entriesAfter(s, index) };',
        'snapshot, log: entriesAfter(s, index), archive: [...(s.archive ?? []), ...s.log.slice(0, index - baseIndex(s))] };',
      ),
    ],
  },
  'snapshot-keeps-one-batch': {
    story: `A server that takes a snapshot keeps only as many later entries as fit in one request. It loses
      acknowledged entries.`,
    source: '§7',
    breaksSafety: true,
    edits: change.snapshot(
      'log: entriesAfter(s, index)',
      'log: entriesAfter(s, index).slice(0, 64)',
    ),
  },
  'candidate-takes-no-snapshot': {
    story: `A candidate ignores the snapshots from its service, and keeps the entries that they cover.`,
    source: 'the handout of lab 2D',
    edits: change.snapshot('servers.length > 0', "servers.length > 0 && s.role !== 'candidate'"),
  },

  // Installing snapshots.
  'never-installs': {
    story: `A follower acknowledges a snapshot without installing it. The leader counts entries that the follower never
      had.`,
    source: 'Figure 13; spec/weakenings, NeverInstalls',
    breaksSafety: true,
    edits: change.snapshot(
      'const isNew = lastIncludedIndex > follower.commitIndex;',
      'const isNew = lastIncludedIndex > Infinity;',
    ),
  },
  'installs-old-snapshots': {
    story: 'A follower installs every snapshot. A late snapshot rolls the state machine back.',
    source: 'etcd-raft f3e61d4; NuRaft#407',
    breaksSafety: true,
    edits: change.snapshot(IS_NEW, 'lastIncludedIndex > 0'),
  },
  'compares-with-its-own-snapshot': {
    story: `A follower compares a new snapshot with its last snapshot instead of the entries that it has applied since.
      A late snapshot rolls the state machine back.`,
    source: 'NuRaft#407; 6.5840 CondInstallSnapshot',
    breaksSafety: true,
    edits: change.snapshot(IS_NEW, 'lastIncludedIndex > baseIndex(follower)'),
  },
  'drops-the-suffix': {
    story: `A snapshot always replaces the whole log. The entries after it are lost, although the follower has
      acknowledged them and the leader has counted them.`,
    source: 'Figure 13, receiver 6',
    breaksSafety: true,
    edits: change.snapshot(INSTALL, 'lastIncludedTerm < 0'),
  },
  'keeps-a-conflicting-suffix': {
    story: `A follower keeps the entries after a snapshot, even if its own entry at the last included index has a
      different term. These entries come from an old leader and never followed the snapshot.`,
    source: 'hashicorp/raft#697; openraft 674e78aa',
    breaksSafety: true,
    edits: change.snapshot(INSTALL, 'termAt(s, lastIncludedIndex) !== undefined'),
  },
  'installs-and-does-not-restore': {
    story: `A follower stores a snapshot but does not give it to its state machine. The state machine applies the next
      entries to an old state.`,
    source: 'Figure 13, receiver 8',
    breaksSafety: true,
    edits: change.snapshot('...(isNew ? [restore(m.snapshot)] : []),', ''),
  },
  'restores-only-without-a-suffix': {
    story: `If entries after the snapshot remain, a follower shortens its log but does not restore the state machine.
      Entries that it had not applied yet are lost.`,
    source: 'Figure 13, receiver 6, read literally',
    breaksSafety: true,
    edits: change.snapshot(
      '...(isNew ? [restore(m.snapshot)] : []),',
      '...(isNew && next.log.length === 0 ? [restore(m.snapshot)] : []),',
    ),
  },
  'last-applied-stays-behind-the-snapshot': {
    story: `Installing a snapshot does not raise lastApplied. The server then tries to apply entries that are no longer
      in its log.`,
    source: 'openraft eed681d5',
    edits: change.snapshot('log, commitIndex, lastApplied: commitIndex', 'log, commitIndex'),
  },
  'installs-for-old-leaders': {
    story: `A server does not check the term of InstallSnapshot. It follows a leader of an older term.`,
    source: 'Figure 13, receiver 1',
    edits: change.snapshot('m.term < s.currentTerm', 'm.term < 0'),
  },
  'snapshot-is-no-heartbeat': {
    story: `A snapshot does not reset the election timer. A follower that gets large snapshots deposes its leader again
      and again.`,
    source: 'dissertation §5.1',
    edits: change.snapshot('{ restart: true }', '{ restart: false }'),
  },
  'answers-before-it-stores': {
    story: `A follower acknowledges a snapshot before the snapshot is on disk. After a crash in between, the leader
      counts entries that are lost.`,
    source: 'Figure 2, "Updated on stable storage before responding to RPCs"',
    breaksSafety: true,
    edits: [
      change.snapshot(
        '      ...persistIfChanged(state, next),\n      ...timersAfter(state, next, { restart: true }, env),',
        `      ${ANSWER}\n      ...persistIfChanged(state, next),\n      ...timersAfter(state, next, { restart: true }, env),`,
      ),
      change.snapshot(
        `[restore(m.snapshot)] : []),\n      ${ANSWER}`,
        '[restore(m.snapshot)] : []),',
      ),
    ],
  },
  'answers-a-snapshot-with-its-own-end': {
    story: `The response to a snapshot acknowledges the follower’s whole log. The leader counts entries after the
      snapshot that may come from an old leader.`,
    source: "Students' Guide",
    breaksSafety: true,
    edits: change.snapshot(
      ANSWER,
      'send(respond(next, m, env, baseIndex(next) + next.log.length)),',
    ),
  },
  'candidate-ignores-snapshots': {
    story: `Only followers handle snapshots. A candidate that gets nothing else from the new leader remains a candidate.`,
    source: '§5.2',
    edits: change.snapshot("if (s.role === 'leader') return", "if (s.role !== 'follower') return"),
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
  'installs-only-longer-snapshots': {
    story: `A follower installs a snapshot only if the snapshot extends beyond its own log. It keeps entries from an old
      leader, and acknowledges the snapshot.`,
    source: 'spec/weakenings, InstallsOnlyLongerSnapshots',
    breaksSafety: true,
    edits: change.snapshot(
      'const isNew = lastIncludedIndex > follower.commitIndex;',
      'const isNew = lastIncludedIndex > baseIndex(follower) + follower.log.length;',
    ),
  },
  'takes-part-of-a-snapshot-for-all': {
    story: `A follower keeps the entries after a snapshot if its own entry at the last included index has the same term
      or a later one. An entry of a later term was never committed, and no other server has the entries after it.`,
    source: 'Figure 8; Figure 13, receiver 6',
    breaksSafety: true,
    edits: change.snapshot(
      'const retains = termAt(s, lastIncludedIndex) === lastIncludedTerm;',
      'const retains = termAt(s, lastIncludedIndex) !== undefined && termAt(s, lastIncludedIndex) >= lastIncludedTerm;',
    ),
  },
  'last-term-decides-about-a-snapshot': {
    story: `A follower keeps the entries after a snapshot only if its last entry has the term of the snapshot. If it has
      acknowledged entries of a later term, it deletes them.`,
    source: 'Figure 13, receiver 6',
    breaksSafety: true,
    edits: change.snapshot(
      'const retains = termAt(s, lastIncludedIndex) === lastIncludedTerm;',
      'const retains = termAt(s, lastIncludedIndex) !== undefined && s.log.at(-1)?.term === lastIncludedTerm;',
    ),
  },
  'current-term-decides-about-a-snapshot': {
    story: `A follower compares its entry at the last included index with the term of the leader instead of
      lastIncludedTerm. After an election, each snapshot deletes entries that the follower has acknowledged.`,
    source: 'Figure 13, receiver 6',
    breaksSafety: true,
    edits: change.snapshot(
      'const retains = termAt(s, lastIncludedIndex) === lastIncludedTerm;',
      'const retains = termAt(s, lastIncludedIndex) === s.currentTerm;',
    ),
  },
  'install-keeps-one-batch': {
    story: `A follower whose log matches a snapshot keeps only as many later entries as fit in one request. It loses
      acknowledged entries.`,
    source: 'Figure 13, receiver 6',
    breaksSafety: true,
    edits: change.snapshot(
      'entriesAfter(s, lastIncludedIndex)',
      'entriesAfter(s, lastIncludedIndex).slice(0, 64)',
    ),
  },
  'last-term-outlives-the-log': {
    story: `A server remembers the term of its last entry, and does not forget it when a snapshot replaces the log. Its
      vote requests then have a wrong lastLogTerm.`,
    source: 'caches; §5.4.1',
    edits: [
      change.replication(
        'log === s.log ? s : { ...s, log }',
        'log === s.log ? s : { ...s, log, endTerm: log.at(-1)?.term }',
      ),
      change.replication(
        'log: replaceFrom(s, index, [entry]) }',
        'log: replaceFrom(s, index, [entry]), endTerm: s.currentTerm }',
      ),
      change.election('lastLogTerm: lastTerm(s),', 'lastLogTerm: s.endTerm ?? lastTerm(s),'),
    ],
  },
  'snapshot-term-in-sixteen-bits': {
    story: `A server stores lastIncludedTerm in 16 bits. From term 65,536 on, a server with only a snapshot votes for
      candidates with older logs.`,
    source: '§7',
    breaksSafety: true,
    edits: change.snapshot(
      'lastIncludedIndex: index, lastIncludedTerm, servers',
      'lastIncludedIndex: index, lastIncludedTerm: lastIncludedTerm & 0xffff, servers',
    ),
  },
  'falsy-data-is-no-snapshot': {
    story: `A restarted server tests the data of its snapshot to see whether it has one. If the data is 0, false, null or
      an empty string, the state machine starts empty, and never gets the discarded entries.`,
    source: 'JavaScript',
    breaksSafety: true,
    edits: change.restart('saved.snapshot === null ? []', '!saved.snapshot?.data ? []'),
  },
});
