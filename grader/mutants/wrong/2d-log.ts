/** Mutants of lab 2D: indexes in a log that starts after a snapshot, the disk, terms, votes and responses. */
import { change, mutantsOf } from '../mutant.ts';

const TAKEN = '{ ...s, snapshot, log: entriesAfter(s, index) }';
const LOG_OF_REQUEST =
  'const log = complete ? s.log : replaceFrom(s, firstMissing, m.entries.slice(present));';

export const mutants2DLog = mutantsOf('2D', {
  // Indexes and array positions.
  'index-is-the-place': {
    story: `A server uses the index of an entry as its position in the array, even if the log starts after a snapshot.
      It applies wrong entries or none.`,
    source: 'dissertation §5.1.3',
    breaksSafety: true,
    edits: change.log('return s.log[index - baseIndex(s) - 1];', 'return s.log[index - 1];'),
  },
  'one-place-too-far': {
    story: `If there is a snapshot, a server reads the entry after the one that it needs. It never applies the first
      entry of its log.`,
    source: 'willemt/raft 9de8af4',
    breaksSafety: true,
    edits: change.log(
      'return s.log[index - baseIndex(s) - 1];',
      'return s.log[index - baseIndex(s) - (s.snapshot === null ? 1 : 0)];',
    ),
  },
  'term-after-the-cut': {
    story: `A server shortens its log before it reads the term of the last included entry. It gets the term of another
      entry or none.`,
    source: 'common mistake',
    losesData: true,
    edits: change.snapshot(
      'const lastIncludedTerm = termAt(s, index);',
      'const lastIncludedTerm = termAt({ ...s, log: entriesAfter(s, index) }, index) ?? 0;',
    ),
  },
  'cuts-what-is-applied': {
    story: `A server deletes all applied entries instead of those in the snapshot. If a slow service delivers a snapshot
      up to index 5 when 8 entries are applied, entries 6 to 8 are lost.`,
    source: 'common mistake',
    losesData: true,
    edits: change.snapshot(
      TAKEN,
      TAKEN.replace('entriesAfter(s, index)', 'entriesAfter(s, s.lastApplied)'),
    ),
  },
  'swallowed-entries-are-new': {
    story: `A follower treats entries that its snapshot already covers as new. A late request overwrites later entries
      with them.`,
    source: 'openraft#511',
    losesData: true,
    edits: change.log('!agreesAt(s, place)', 'termAt(s, place.index) !== place.term'),
  },
  'late-request-replaces-the-log': {
    story: `A follower treats a request that starts before its snapshot as a conflict. The entries of the request
      replace the log, and acknowledged entries after them are lost.`,
    source: 'openraft#511 (71a290cd)',
    breaksSafety: true,
    edits: change.replication(
      LOG_OF_REQUEST,
      'const swallowed = baseIndex(s) - m.prevLogIndex;\n  const log = swallowed > 0 ? m.entries.slice(swallowed) : complete ? s.log : replaceFrom(s, firstMissing, m.entries.slice(present));',
    ),
  },
  'second-snapshot-cuts-too-much': {
    story: `A server cuts its log at the index of the snapshot, as if the log started at index 1. The first snapshot is
      correct. The second one deletes entries that a majority needs.`,
    source: 'spec/weakenings, CutsAsIfItWereTheFirst',
    losesData: true,
    edits: change.snapshot('log: entriesAfter(s, index)', 'log: s.log.slice(index)'),
  },
  'voter-counts-entries-after-its-snapshot': {
    story: `A voter compares the last index of a candidate with the number of entries after its own snapshot. A server
      without the last committed entry becomes leader.`,
    source: 'spec/weakenings, ForgetsTheLengthOfItsSnapshot',
    losesData: true,
    edits: change.log(
      'const notShorter = last.index >= lastIndex(s);',
      'const notShorter = last.index >= s.log.length;',
    ),
  },
  'refuses-under-the-snapshot': {
    story: `A follower rejects a request that starts before its snapshot. The leader cannot know that the follower has
      these entries, and tries the same request forever.`,
    source: 'scylladb#9552',
    edits: change.log(
      'return place.index < baseIndex(s) || termAt(s, place.index) === place.term;',
      'return termAt(s, place.index) === place.term;',
    ),
  },
  'skipped-entries-count-for-the-commit': {
    story: `A follower raises prevLogIndex to the end of its snapshot, but still counts the skipped entries when it
      computes the index of the last new entry. It commits entries from an old leader.`,
    source: 'Figure 2, AppendEntries 5',
    breaksSafety: true,
    edits: change.replication(
      'const lastNewEntry = m.prevLogIndex + m.entries.length;',
      'const lastNewEntry = Math.min(baseIndex(s) + log.length, Math.max(m.prevLogIndex, baseIndex(s)) + m.entries.length);',
    ),
  },
  'indexes-in-thirty-two-bits': {
    story: `A server stores the last index of its snapshot as a 32-bit integer. After two billion entries, the index
      becomes negative.`,
    source: 'bit operations in JavaScript',
    edits: change.log(
      'return s.snapshot === null ? 0 : s.snapshot.lastIncludedIndex;',
      'return s.snapshot === null ? 0 : s.snapshot.lastIncludedIndex | 0;',
    ),
  },
  'walks-through-its-whole-history': {
    story: `A server scans all indexes from 1 whenever it commits. After years of operation, each step takes longer than
      an election.`,
    source: '§7',
    crashes: true,
    edits: change.commit(
      'for (let index = s.lastApplied + 1; index <= commitIndex; index += 1) {',
      'for (let index = 1; index <= commitIndex; index += 1) {\n    if (index <= s.lastApplied) continue;',
    ),
  },

  // The disk.
  'installed-snapshot-not-persisted': {
    story: `A follower installs and acknowledges a snapshot, but does not write it to disk. After a crash, the leader
      counts entries that are lost.`,
    source: 'MIT suite, mutant 50: "installed snapshot not persisted"',
    breaksSafety: true,
    edits: change.snapshot('...persistIfChanged(state, next),', '...persistIfChanged(state, s),'),
  },
  'snapshot-on-disk-before-the-shorter-log': {
    story: `A server writes the snapshot first and the shorter log second. After a crash in between, every entry has a
      wrong index.`,
    source: "camunda#10463; Students' Guide",
    losesData: true,
    edits: change.snapshot(
      'return { state, effects: [persist(state)] };',
      'return { state, effects: [persist({ ...state, log: s.log }), persist(state)] };',
    ),
  },
  'shorter-log-on-disk-before-the-snapshot': {
    story: `A follower that installs a snapshot writes the shorter log first and the snapshot second. After a crash in
      between, the start of the log is missing.`,
    source: 'camunda#10463; redisraft#43',
    breaksSafety: true,
    edits: change.snapshot(
      '...persistIfChanged(state, next),',
      '...(isNew ? [persist({ ...next, snapshot: s.snapshot })] : []),\n      ...persistIfChanged(state, next),',
    ),
  },
  'commit-index-begins-at-zero': {
    story: `After a restart from a snapshot, commitIndex is 0, but lastApplied is not. The next message from a leader
      can move lastApplied backward.`,
    source: 'Figure 2, "State"; 6.824, "apply out of order"',
    breaksSafety: true,
    edits: change.restart('commitIndex: baseIndex(saved),', 'commitIndex: 0,'),
  },
  'takes-the-snapshot-without-the-vote': {
    story: `A server that takes a snapshot writes its state to disk without the vote. After a crash, it votes again in
      the same term.`,
    source: 'Figure 2, State',
    breaksSafety: true,
    edits: change.snapshot('[persist(state)]', '[persist({ ...state, votedFor: null })]'),
  },
  'installs-the-snapshot-without-the-vote': {
    story: `A server that installs a leader’s snapshot writes its state to disk without the vote. After a crash, it
      votes again in the same term.`,
    source: 'Figure 2, State',
    breaksSafety: true,
    edits: change.snapshot(
      '      ...persistIfChanged(state, next),\n',
      '      ...persistIfChanged(state, next).map(() => persist(isNew ? { ...next, votedFor: null } : next)),\n',
    ),
  },
  'term-of-a-snapshot-answer-not-persisted': {
    story: `A leader learns a newer term from the response to a snapshot and does not write it to disk. It then sends
      messages in that term, and a crash makes it forget the term.`,
    source: 'Figure 2, State',
    edits: change.snapshot('    ...persistIfChanged(state, s),\n', ''),
  },
  'snapshot-persisted-before-term': {
    story: `A follower persists a snapshot first and the new term afterwards. After a crash in between, it acknowledges
      entries from a deposed leader, because its snapshot covers their indexes.`,
    source: 'Figure 2, State',
    breaksSafety: true,
    edits: change.snapshot(
      '...persistIfChanged(state, next),',
      '...(isNew ? [persist({ ...state, snapshot: next.snapshot, log: next.log })] : []), ...persistIfChanged(state, next),',
    ),
  },

  // Terms, votes and responses.
  'takes-the-term-of-the-snapshot': {
    story: `A server that installs a snapshot sets its current term to lastIncludedTerm. It returns to an older term and
      can vote in that term again.`,
    source: 'WRaft#118.4',
    breaksSafety: true,
    edits: change.snapshot(
      'return { ...s, snapshot, log, commitIndex, lastApplied: commitIndex };',
      'return { ...s, currentTerm: lastIncludedTerm, snapshot, log, commitIndex, lastApplied: commitIndex };',
    ),
  },
  'snapshot-does-not-raise-the-term': {
    story: `A server installs a snapshot from a newer term without adopting that term. It follows the leaders of both
      terms in turn.`,
    source: 'MIT suite, mutant 28; Figure 13',
    breaksSafety: true,
    edits: change.snapshot(
      '  m: InstallSnapshotRequest,\n  env: Environment,\n): Step {\n  const s = updateTerm(state, m);',
      '  m: InstallSnapshotRequest,\n  env: Environment,\n): Step {\n  const s = state;',
    ),
  },
  'snapshot-frees-the-vote': {
    story: `A snapshot from the leader of the same term clears votedFor. The server can vote again in that term.`,
    source: '§5.2; etcd-raft 9d2a465',
    breaksSafety: true,
    edits: change.snapshot(
      'const follower = followLeader(s, m.from);',
      'const follower = { ...followLeader(s, m.from), votedFor: null };',
    ),
  },
  'sends-a-snapshot-without-a-term': {
    story: `A leader sends its snapshot with lastIncludedTerm 0. The follower rejects the next entries, and it votes for
      any candidate while it has only the snapshot.`,
    source: 'MIT suite, mutant 29: "LastIncludedTerm sent as 0"',
    losesData: true,
    edits: change.replication(
      'to, term, snapshot });',
      'to, term, snapshot: { ...snapshot, lastIncludedTerm: 0 } });',
    ),
  },
  'late-snapshot-gets-no-answer': {
    story: `A follower does not respond to a snapshot that it has already applied. If the first response was lost, the
      leader sends the snapshot forever.`,
    source: 'common mistake',
    edits: change.snapshot(
      'send(respond(next, m, env, lastIncludedIndex)),',
      '...(isNew ? [send(respond(next, m, env, lastIncludedIndex))] : []),',
    ),
  },
  'late-snapshot-is-denied': {
    story: `A follower responds with matchIndex 0 to a snapshot that it has already applied. If the first response was
      lost, the leader sends the snapshot forever.`,
    source: 'common mistake',
    edits: change.snapshot('env, lastIncludedIndex', 'env, isNew ? lastIncludedIndex : 0'),
  },
  'next-index-stays-under-the-snapshot': {
    story: `The response to a snapshot raises matchIndex but not nextIndex. The leader sends the same snapshot with each
      heartbeat, and never the entries after it.`,
    source: 'openraft afd6508b',
    edits: change.snapshot(
      'if (counts) return advance(s, m, env);',
      'if (counts) {\n    const { state: informed, effects } = advance(s, m, env);\n    return { state: { ...informed, nextIndex: s.nextIndex }, effects };\n  }',
    ),
  },
  'snapshot-counts-when-it-is-sent': {
    story: `A leader counts a snapshot as installed when it sends it. If the snapshot is lost, the leader ignores the
      follower’s rejections, and the follower never catches up. The counted entries are committed already.`,
    source: 'common mistake',
    edits: change.replication(
      'return { state: s, effects: [...replicateToAll(s, env), armHeartbeatTimer()] };',
      `const effects = replicateToAll(s, env);
  let leader = s;
  for (const { message } of effects) {
    if (message.type !== 'InstallSnapshotRequest') continue;
    const matchIndex = message.snapshot.lastIncludedIndex;
    leader = {
      ...leader,
      nextIndex: { ...leader.nextIndex, [message.to]: matchIndex + 1 },
      matchIndex: { ...leader.matchIndex, [message.to]: matchIndex },
    };
  }
  return { state: leader, effects: [...effects, armHeartbeatTimer()] };`,
    ),
  },
  'lost-snapshot-is-the-last': {
    story: `After a snapshot, a leader sends a follower nothing else until the follower responds. If the snapshot or the
      response is lost, the leader never contacts the follower again.`,
    source: '6.824, RPC without timeout',
    edits: [
      change.replication(
        'return { state: s, effects: [...replicateToAll(s, env), armHeartbeatTimer()] };',
        `const waiting = s.waiting ?? [];
  const effects = replicateToAll(s, env).filter(({ message }) => !waiting.includes(message.to));
  const asked = effects.filter(({ message }) => message.type === 'InstallSnapshotRequest');
  const now = [...waiting, ...asked.map(({ message }) => message.to)];
  return { state: { ...s, waiting: now }, effects: [...effects, armHeartbeatTimer()] };`,
      ),
      change.snapshot(
        'if (counts) return advance(s, m, env);',
        'if (counts) return advance({ ...s, waiting: (s.waiting ?? []).filter((one) => one !== m.from) }, m, env);',
      ),
      change.term("'follower', leaderId: null", "'follower', leaderId: null, waiting: []"),
    ],
  },
  'snapshot-index-in-sixteen-bits': {
    story: `A server stores the lastIncludedIndex of its own snapshot in 16 bits. From index 65,536 on, the entries after
      the snapshot move to wrong indexes.`,
    source: '§7',
    breaksSafety: true,
    edits: change.snapshot('{ lastIncludedIndex: index,', '{ lastIncludedIndex: index & 0xffff,'),
  },
  'commit-index-in-32-bits': {
    story: `A leader cuts the index of the majority to a signed 32-bit integer. From index 2,147,483,648 on, the result
      is wrong, and it commits nothing.`,
    source: '§5.3',
    edits: change.quorum('- 1] ?? 0;', '- 1] | 0;'),
  },
});
