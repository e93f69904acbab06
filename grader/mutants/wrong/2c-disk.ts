/** Mutants of lab 2C that do not write their state to disk, write it too late, or write it in two parts. */
import { change, mutantsOf } from '../mutant.ts';

const SAVE = "{ type: 'persist', state: durable(s) }";
const IF_CHANGED = 'return sameTerm && sameVote && sameLog ? nothing : [persist(after)];';
const ELECTION_EFFECTS = '[persist(candidate), armElectionTimer(env), ...requests.map(send)]';
const MIT_SUITE = 'MIT suite';

export const mutants2CDisk = mutantsOf('2C', {
  // Not written to disk.
  'vote-not-persisted': {
    story: `A server does not write its vote to disk. It votes for one candidate, restarts, and votes for another one in
      the same term, which then has two leaders.`,
    source: `cornerstone#65; PySyncObj#84; ${MIT_SUITE}, mutant 03`,
    breaksSafety: true,
    edits: change.effects(SAVE, "{ type: 'persist', state: { ...durable(s), votedFor: null } }"),
  },
  'term-not-persisted': {
    story: `A server writes the term of its last entry to disk instead of its current term. After a restart, it follows
      leaders of past terms and votes in these terms again.`,
    source: 'Figure 2, "Persistent state"',
    losesData: true,
    edits: change.effects(
      SAVE,
      "{ type: 'persist', state: { ...durable(s), currentTerm: s.log.at(-1)?.term ?? 0 } }",
    ),
  },
  'log-not-persisted': {
    story: `A server writes its term and its vote to disk, but not its log. After all servers restart, the committed
      entries are lost.`,
    source: 'Figure 2, "Persistent state"',
    losesData: true,
    edits: change.effects(SAVE, "{ type: 'persist', state: { ...durable(s), log: [] } }"),
  },
  'only-committed-entries-persisted': {
    story: `A server writes entries to disk only when they are committed. A crash before that loses entries that the
      server has acknowledged and the leader has counted.`,
    source: 'common mistake',
    losesData: true,
    edits: change.effects(
      SAVE,
      "{ type: 'persist', state: { ...durable(s), log: s.log.slice(0, s.commitIndex ?? 0) } }",
    ),
  },
  'vote-persisted-only-with-the-term': {
    story: `A server does not write to disk if only its vote has changed. A crash loses any vote cast in a term that the
      server already knew.`,
    source: `${MIT_SUITE}, mutant 03`,
    breaksSafety: true,
    edits: change.term(IF_CHANGED, 'return sameTerm && sameLog ? nothing : [persist(after)];'),
  },
  'term-persisted-only-with-the-vote': {
    story: `A server does not write to disk if only its term has changed. After a crash, it has forgotten the new term
      and follows an old leader. A vote for the same candidate as in the term before is lost, too.`,
    source: `${MIT_SUITE}, mutant 04`,
    breaksSafety: true,
    edits: change.term(IF_CHANGED, 'return sameVote && sameLog ? nothing : [persist(after)];'),
  },
  'candidacy-not-persisted': {
    story: `A candidate does not write its new term and its vote to disk. After a crash, it votes for another candidate
      in that term.`,
    source: `${MIT_SUITE}, mutant 20`,
    losesData: true,
    edits: change.election(ELECTION_EFFECTS, ELECTION_EFFECTS.replace('persist(candidate), ', '')),
  },
  'own-vote-not-persisted': {
    story: `A candidate writes its new term to disk, but not its vote for itself. After a crash, it votes for another
      candidate in that term.`,
    source: '§5.2',
    breaksSafety: true,
    edits: change.election(
      ELECTION_EFFECTS,
      ELECTION_EFFECTS.replace('persist(candidate)', 'persist({ ...candidate, votedFor: null })'),
    ),
  },
  'vote-sent-to-itself-not-persisted': {
    story: `A candidate also asks itself for a vote, and leads before it has stored that vote. After a crash, it votes for
      another candidate in that term.`,
    source: '§5.2',
    breaksSafety: true,
    edits: [
      change.election('[persist(candidate), ', '[persist({ ...candidate, votedFor: null }), '),
      change.election(
        'requests = peers(candidate, env)',
        'requests = [...peers(candidate, env), env.id]',
      ),
    ],
  },
  'leader-does-not-persist-its-entries': {
    story: `A leader does not write the commands of its clients to disk. It commits an entry when one of two
      followers has it, although the entry is on only one disk.`,
    source: `openraft a9f696a9; hashicorp/raft#507; ${MIT_SUITE}, mutant 06`,
    losesData: true,
    edits: change.replication('      persist(leader),\n', ''),
  },
  'follower-does-not-persist-entries': {
    story: `A follower acknowledges entries that are only in its memory. A crash loses them, although the leader has
      counted them.`,
    source: `${MIT_SUITE}, mutant 05`,
    losesData: true,
    edits: change.replication(
      '...persistIfChanged(state, stored.state),',
      '...persistIfChanged(state, { ...stored.state, log: state.log }),',
    ),
  },
  'only-longer-logs-persisted': {
    story: `A server writes its log to disk only if the log has grown. After a crash, it has the old entries again,
      although the leader had replaced them.`,
    source: 'common mistake',
    breaksSafety: true,
    edits: change.term('after.log === before.log', 'after.log.length <= before.log.length'),
  },
  'term-of-a-refused-append-not-persisted': {
    story: `A follower writes to disk only if a request matches its log. It rejects a request in a new term, and a crash
      makes it forget that term.`,
    source: 'Figure 2, "Updated on stable storage before responding to RPCs"',
    edits: change.replication(
      '...persistIfChanged(state, stored.state),',
      '...(logOk ? persistIfChanged(state, stored.state) : []),',
    ),
  },
  'term-of-a-refused-vote-not-persisted': {
    story: `A server writes to disk only if it grants a vote. It denies a vote in a new term, and a crash makes it
      forget that term.`,
    source: 'Figure 2, "Updated on stable storage before responding to RPCs"',
    edits: change.election(
      '...persistIfChanged(state, next),',
      '...(grant ? persistIfChanged(state, next) : []),',
    ),
  },
  'term-of-a-vote-answer-not-persisted': {
    story: `A candidate learns a newer term from a denied vote and does not write it to disk. It then sends messages in
      that term, and a crash makes it forget the term.`,
    source: 'eliben/raft 0ae7b34; abrange.dev',
    edits: change.election('      ...persistIfChanged(state, s),\n', ''),
  },
  'term-of-an-append-answer-not-persisted': {
    story: `A leader learns a newer term from a rejection and does not write it to disk. It then sends messages in that
      term, and a crash makes it forget the term.`,
    source: 'eliben/raft 0ae7b34; abrange.dev',
    edits: change.replication('    ...persistIfChanged(state, s),\n', ''),
  },
  'alone-it-stores-no-term': {
    story: `The only server in a cluster becomes leader without storing its term and its vote. After a restart, its term
      is lower, and it leads the same term again.`,
    source: 'the handout of lab 2C',
    edits: change.election('[...effects, ...elected.effects]', 'elected.effects'),
  },

  // Written too late.
  'asks-before-it-persists': {
    story: `A candidate sends its vote requests before its term and its vote are on disk. After a crash in between, it
      votes for another candidate in that term.`,
    source: `${MIT_SUITE}, mutant 48`,
    breaksSafety: true,
    edits: change.election(
      ELECTION_EFFECTS,
      '[armElectionTimer(env), ...requests.map(send), persist(candidate)]',
    ),
  },
  'votes-before-it-persists': {
    story: `A server sends its vote before the vote is on disk. After a crash in between, it votes for another candidate
      in that term.`,
    source: 'openraft ee460f37; PySyncObj#84; valkey#3887',
    breaksSafety: true,
    edits: [
      change.election(
        '      ...persistIfChanged(state, next),\n      ...timersAfter(state, next, { restart: grant }, env),',
        '      ...timersAfter(state, next, { restart: grant }, env),',
      ),
      change.election(
        '        voteGranted: grant,\n      }),',
        '        voteGranted: grant,\n      }),\n      ...persistIfChanged(state, next),',
      ),
    ],
  },
  'acknowledges-before-it-persists': {
    story: `A follower acknowledges entries before they are on disk. After a crash in between, the leader counts copies
      that are lost.`,
    source: 'openraft ee460f37; PySyncObj#84; valkey#3887',
    breaksSafety: true,
    edits: [
      change.replication('      ...persistIfChanged(state, stored.state),\n', ''),
      change.replication(
        '      send(response),\n',
        '      send(response),\n      ...persistIfChanged(state, stored.state),\n',
      ),
    ],
  },
  'applies-before-it-persists': {
    story: `A server that is alone in its cluster applies a command before the command is on disk. After a crash in
      between, the client has the result of a command that is lost.`,
    source: 'Figure 2, "Updated on stable storage before responding to RPCs"',
    losesData: true,
    edits: [
      change.replication('      persist(leader),\n', ''),
      change.replication(
        '      accepted(index, s.currentTerm),\n      ...committed.effects,',
        '      accepted(index, s.currentTerm),\n      ...committed.effects,\n      persist(leader),',
      ),
    ],
  },
  'persists-one-step-late': {
    story: `After handling a message, a server persists its old state instead of its new state. The disk is always one
      step behind, and a crash loses that step.`,
    source: 'common mistake',
    losesData: true,
    edits: change.term(IF_CHANGED, IF_CHANGED.replace('persist(after)', 'persist(before)')),
  },

  // Written in two parts.
  'term-on-disk-before-the-vote': {
    story: `A server writes the new term first and the vote second. After a crash in between, the disk has the new term
      with the vote of the old term.`,
    source: "Students' Guide; two storage keys",
    breaksSafety: true,
    edits: change.term(
      IF_CHANGED,
      'return sameTerm && sameVote && sameLog ? nothing : [persist({ ...after, votedFor: before.votedFor }), persist(after)];',
    ),
  },
  'vote-on-disk-before-the-term': {
    story: `A server writes the vote first and the new term second. After a crash in between, the disk has the old term
      with the vote of the new term, although the server voted for another candidate in the old term.`,
    source: "Students' Guide; two storage keys",
    breaksSafety: true,
    edits: change.term(
      IF_CHANGED,
      'return sameTerm && sameVote && sameLog ? nothing : [persist({ ...after, currentTerm: before.currentTerm }), persist(after)];',
    ),
  },
  'log-on-disk-before-the-term': {
    story: `A server writes the log first, and the term and the vote second. After a crash in between, the disk has
      entries from a term later than the stored currentTerm.`,
    source: "Students' Guide; two storage keys",
    breaksSafety: true,
    edits: change.term(
      IF_CHANGED,
      'const { currentTerm, votedFor } = before;\n  return sameTerm && sameVote && sameLog ? nothing : [persist({ ...after, currentTerm, votedFor }), persist(after)];',
    ),
  },
  'clears-the-disk-before-it-writes': {
    story: `A server clears the log on disk before it writes the new log. A crash in between loses all acknowledged
      entries.`,
    source: 'common mistake; files replaced without a rename',
    losesData: true,
    edits: change.term(
      IF_CHANGED,
      'return sameTerm && sameVote && sameLog ? nothing : [persist({ ...after, log: [] }), persist(after)];',
    ),
  },
});
