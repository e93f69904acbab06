/** Mutants of lab 2D: rare cases of snapshots, such as lost votes and unnecessary snapshots. */
import { change, mutantsOf } from '../mutant.ts';

export const mutants2DCorners = mutantsOf('2D', {
  'idle-leader-sends-snapshots': {
    story: `A leader with an empty log sends its snapshot with each heartbeat, even to followers that already have it.`,
    source: '§7',
    edits: change.replication(
      'const isGone = nextIndexOf(s, to) <= baseIndex(s);',
      'const isGone = nextIndexOf(s, to) <= baseIndex(s) || s.log.length === 0;',
    ),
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
  'hint-counts-without-the-snapshot': {
    story: `A follower whose log is too short ignores its snapshot when it calculates conflictIndex. The leader sends a
      whole snapshot to a follower that lacks only a few entries.`,
    source: '§7',
    edits: change.replication('conflictIndex: lastIndex(s) + 1', 'conflictIndex: s.log.length + 1'),
  },
  'takes-the-snapshot-without-the-vote': {
    story: `A server that takes a snapshot writes its state to disk without the vote. After a crash, it votes again in
      the same term.`,
    source: 'Figure 2, State',
    edits: change.snapshot('[persist(state)]', '[persist({ ...state, votedFor: null })]'),
  },
  'installs-the-snapshot-without-the-vote': {
    story: `A server that installs a leader’s snapshot writes its state to disk without the vote. After a crash, it
      votes again in the same term.`,
    source: 'Figure 2, State',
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
  'deposed-by-a-snapshot-answer-sleeps': {
    story: `A leader that is deposed by the response to a snapshot does not start its election timer. If no new leader
      reaches it, it waits forever.`,
    source: '§5.2',
    edits: change.snapshot('    ...timersAfter(state, s, { restart: false }, env),\n', ''),
  },
  'deposed-by-a-snapshot-sleeps': {
    story: `A leader that is deposed by another leader’s snapshot starts its election timer only with the next message.
      If the new leader fails before that, the server waits forever.`,
    source: '§5.2',
    edits: change.snapshot(
      '...timersAfter(state, next, { restart: true }, env),',
      "...(state.role === 'leader' ? [{ type: 'cancelTimer', timer: 'heartbeat' }] : timersAfter(state, next, { restart: true }, env)),",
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
  'far-behind-means-snapshot': {
    story: `A leader sends its snapshot to every follower that lacks more than ten entries, even if the snapshot has
      none of them. The follower never catches up.`,
    source: '§7',
    edits: change.replication(
      'const isGone = nextIndexOf(s, to) <= baseIndex(s);',
      'const isGone = nextIndexOf(s, to) <= baseIndex(s) || nextIndexOf(s, to) + 10 <= lastIndex(s);',
    ),
  },
  'takes-part-of-a-snapshot-for-all': {
    story: `A follower keeps the entries after a snapshot if its own entry at the last included index has the same term
      or a later one. An entry of a later term was never committed, and no other server has the entries after it.`,
    source: 'Figure 8; Figure 13, receiver 6',
    edits: change.snapshot(
      'const retains = termAt(s, lastIncludedIndex) === lastIncludedTerm;',
      'const retains = termAt(s, lastIncludedIndex) !== undefined && termAt(s, lastIncludedIndex) >= lastIncludedTerm;',
    ),
  },
  'last-term-decides-about-a-snapshot': {
    story: `A follower keeps the entries after a snapshot only if its last entry has the term of the snapshot. If it has
      acknowledged entries of a later term, it deletes them.`,
    source: 'Figure 13, receiver 6',
    edits: change.snapshot(
      'const retains = termAt(s, lastIncludedIndex) === lastIncludedTerm;',
      'const retains = termAt(s, lastIncludedIndex) !== undefined && s.log.at(-1)?.term === lastIncludedTerm;',
    ),
  },
  'current-term-decides-about-a-snapshot': {
    story: `A follower compares its entry at the last included index with the term of the leader instead of
      lastIncludedTerm. After an election, each snapshot deletes entries that the follower has acknowledged.`,
    source: 'Figure 13, receiver 6',
    edits: change.snapshot(
      'const retains = termAt(s, lastIncludedIndex) === lastIncludedTerm;',
      'const retains = termAt(s, lastIncludedIndex) === s.currentTerm;',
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
  'empty-log-waits-for-a-leader': {
    story: `A server that restarts with an empty log waits for a leader, even if it has a snapshot of all entries. If
      all servers restart like this, none starts an election.`,
    source: '§5.2; §7',
    edits: change.restart(
      'armElectionTimer(env)] };',
      '...(disk !== null && saved.log.length === 0 && saved.snapshot !== null ? [] : [armElectionTimer(env)])] };',
    ),
  },
  'hint-of-an-empty-log-is-in-the-snapshot': {
    story: `A follower that has only a snapshot returns its last included index as conflictIndex, instead of the index
      after it. The leader sends the snapshot again.`,
    source: 'the contract, `conflictIndex`',
    edits: change.replication(
      'conflictIndex: lastIndex(s) + 1 };',
      'conflictIndex: s.snapshot !== null && s.log.length === 0 ? lastIndex(s) : lastIndex(s) + 1 };',
    ),
  },
});
