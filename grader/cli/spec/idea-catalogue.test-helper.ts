/** Changes to Raft, most of which add a field, a variable or a message type. */
import { edited, raft } from '../../formal/tla/tlc/default-check.test-helper.ts';

type Edits = readonly (readonly [old: string, text: string])[];

const NEXT = 'Next ==\n    \\/ \\E i \\in Server : ElectionTimeout(i)';

/** A variable for each server, in every place where Raft.tla lists the others. */
const variable = (name: string, first: string): Edits => [
  ['VARIABLE messages ', `VARIABLE ${name}\nVARIABLE messages `],
  ['volatileVars   == <<role,', `volatileVars   == <<${name}, role,`],
  ['matchIndex  |-> matchIndex[i]]', `matchIndex  |-> matchIndex[i], ${name} |-> ${name}[i]]`],
  [
    'Becomes(i, s) ==\n',
    `Becomes(i, s) ==\n    /\\ ${name}' = [${name} EXCEPT ![i] = s.${name}]\n`,
  ],
  [
    'role |-> Follower, votesGranted |-> {},',
    `role |-> Follower, votesGranted |-> {}, ${name} |-> ${first},`,
  ],
  ['\nInit ==\n', `\nInit ==\n    /\\ ${name} = [i \\in Server |-> ${first}]\n`],
];

const commitByVote = (condition: string): Edits => [
  [
    'lastLogTerm |-> LastTerm(s)]',
    'lastLogTerm |-> LastTerm(s),\n     commit |-> s.commitIndex, commitTerm |-> TermAt(s, s.commitIndex)]',
  ],
  [
    'HandleRequestVoteRequest(i, m) ==\n    LET s     == UpdateTerm(State(i), m)',
    `HandleRequestVoteRequest(i, m) ==\n    LET t     == UpdateTerm(State(i), m)\n        s     == IF ~Leads(t) /\\ ${condition} THEN CommitTo(t, m.commit) ELSE t`,
  ],
];

const COMMIT_RULE = ' /\\ OfOwnTerm(s, n)}';
const ANY_TERM: Edits = [[COMMIT_RULE, '}']];

const IDEAS = {
  // Safe: a leader starts with a no-op, and each request reaches the end of its log.
  'noop-first': [
    ['{<<>>, <<NoopEntry(term)>>}', '{<<NoopEntry(term)>>}'],
    ['places : p[1] <= p[2]}', 'places : p[2] = LastIndex(s)}'],
    ...ANY_TERM,
  ],
  // Unsafe: the same without those two rules.
  'any-term': ANY_TERM,
  // Unsafe: while no change is under way, half of the servers may commit.
  'half-commits': [
    [
      'IsQuorum(Holders(i, s, n), Configuration(s)) /\\ OfOwnTerm(s, n)}',
      String.raw`/\ OfOwnTerm(s, n)
        /\ \/ IsQuorum(Holders(i, s, n), Configuration(s))
           \/ /\ \A c \in ConfigIndexes(s) : c <= s.commitIndex
              /\ 2 * Cardinality(Holders(i, s, n) \cap Configuration(s)) >= Cardinality(Configuration(s))}`,
    ],
  ],
  // Safe, by Log Matching: a follower that rejects a request still commits an entry of the leader's term.
  'refusal-commits': [
    [
      'AfterRefusal(s, m) == s',
      String.raw`AfterRefusal(s, m) ==
    IF HasEntry(s, m.leaderCommit) /\ TermAt(s, m.leaderCommit) = m.term THEN CommitTo(s, m.leaderCommit) ELSE s`,
    ],
  ],
  // Safe: a follower must acknowledge all that it knows to be committed, which the paper's does not.
  'highest-reply': [['last .. Max({last, s.commitIndex})', '{Max({last, s.commitIndex})}']],
  // Unsafe: it may acknowledge a snapshot that it needs, and not install it.
  'skips-snapshots': [['ELSE {isNew}', 'ELSE {isNew, FALSE}']],
  // Unsafe: a restart may commit the whole log.
  'restart-commits': [['.. Min({reached, LastIndex(s)})', '.. LastIndex(s)']],
  // Unsafe: a configuration counts from its commit on, and a restart forgets that commit.
  'on-commit': [['== ConfigurationAt(s, LastIndex(s))', '== ConfigurationAt(s, s.commitIndex)']],
  // Safe unless the disk is slow: a leader that restarts leads on in its term.
  resume: [
    ['role |-> Follower,', 'role |-> IF role[i] = Leader THEN Leader ELSE Follower,'],
    [
      'nextIndex |-> NoIndexes,',
      'nextIndex |-> [j \\in Server |-> IF role[i] = Leader THEN LastIndex(disk) + 1 ELSE 0],',
    ],
  ],
  // Unsafe: a rejection has a hint, which the leader stores as matchIndex.
  'nack-match': [
    ['FiniteSets\n', 'FiniteSets, TLC\n'],
    [
      'refusal  == AppendEntriesResponse(',
      'refusal  == [hint |-> Min({LastIndex(s), Max({1, m.prevLogIndex}) - 1})] @@ AppendEntriesResponse(',
    ],
    [
      'Rejected(s, m.from, index)',
      '[s EXCEPT !.nextIndex[m.from] = m.hint + 1, !.matchIndex[m.from] = m.hint]',
    ],
  ],
  // Safe: a leader remembers where its term begins, and reads no term to commit.
  'first-index': [
    ...variable('inherited', '0'),
    ['FirstMatchIndex(i),', 'FirstMatchIndex(i), !.inherited = LastIndex(s),'],
    [COMMIT_RULE, ' /\\ n > s.inherited}'],
  ],
  // MCWide.tla has an action of the same name.
  'step-down': [
    [
      NEXT,
      `StepDown(i) == Step(i, BecomeFollower(State(i)), {})\n\n${NEXT}\n    \\/ \\E i \\in Server : StepDown(i)`,
    ],
  ],
  // Safe, by Log Matching: a vote request tells the index and the term of a committed entry.
  'vote-commit': commitByVote('HasEntry(t, m.commit) /\\ TermAt(t, m.commit) = m.commitTerm'),
  // Unsafe: the voter may have another entry at that index.
  'vote-commit-blind': commitByVote('HasEntry(t, m.commit)'),
  // Unsafe: a heartbeat is a message of its own, and the follower cuts its commit index at the end of the log.
  heartbeat: [
    [
      '\\* Passes a message to the handler for its type.',
      `SendHeartbeat(i, j) ==
    LET s == State(i)
    IN  /\\ Leads(s) /\\ j \\in Configuration(s) \\ {i}
        /\\ Step(i, s, {[type |-> "Heartbeat", from |-> i, to |-> j, term |-> s.currentTerm, commit |-> s.commitIndex]})

HandleHeartbeat(i, m) ==
    LET s == UpdateTerm(State(i), m)
    IN  IF FromOldLeader(s, m) \\/ Leads(s) THEN Receive(i, s, m, {})
        ELSE Receive(i, CommitTo(BecomeFollower(s), Min({m.commit, LastIndex(s)})), m, {})

\\* Passes a message to the handler for its type.`,
    ],
    [
      '\nHandle(m) ==\n',
      '\nHandle(m) ==\n    \\/ m.type = "Heartbeat" /\\ HandleHeartbeat(m.to, m)\n',
    ],
    [NEXT, `${NEXT}\n    \\/ \\E i, j \\in Server : SendHeartbeat(i, j)`],
  ],
  // Unsafe: a vote tells the length of the voter's log, which becomes its matchIndex.
  'vote-hint': [
    ['voteGranted |-> grant]', 'voteGranted |-> grant, hint |-> LastIndex(s)]'],
    [
      '[s EXCEPT !.votesGranted = @ \\cup {m.from}]',
      '[s EXCEPT !.votesGranted = @ \\cup {m.from}, !.matchIndex[m.from] = m.hint]',
    ],
    ['!.matchIndex = FirstMatchIndex(i),', '!.matchIndex = @,'],
    ['!.votesGranted = {i}]', '!.votesGranted = {i}, !.matchIndex = NoIndexes]'],
  ],
  // Safe, since it only refuses more: no vote in a term whose leader is known.
  'known-leader': [
    ...variable('leaderId', 'Nil'),
    [
      '!.currentTerm = term, !.votedFor = Nil]',
      '!.currentTerm = term, !.votedFor = Nil, !.leaderId = Nil]',
    ],
    [
      '[follower EXCEPT !.log = StoreEntries(follower, m)]',
      '[follower EXCEPT !.log = StoreEntries(follower, m), !.leaderId = m.from]',
    ],
    ['VoteFree(s, m) == s.votedFor', 'VoteFree(s, m) == s.leaderId = Nil /\\ s.votedFor'],
  ],
  // Safe: the leader and this follower have the entry in its own term, so a majority of three has it.
  'follower-commit': [
    [
      'FollowerCommit(s, m) == Min({m.leaderCommit, LastNewEntry(s, m)})',
      `FollowerCommit(s, m) ==
    LET n == LastNewEntry(s, m)
    IN  IF HasEntry(s, n) /\\ OfOwnTerm(s, n) /\\ IsQuorum({m.from, m.to}, ConfigurationAt(s, n))
        THEN n ELSE Min({m.leaderCommit, n})`,
    ],
  ],
  // Safe, since nobody else counts a candidate's own vote: it gives up, and votes for a rival of its term.
  yield: [
    ['VoteFree(s, m) == s.votedFor', 'VoteFree(s, m) == s.role = Candidate \\/ s.votedFor'],
    [
      'IF grant THEN [s EXCEPT !.votedFor = m.from]',
      'IF grant THEN [BecomeFollower(s) EXCEPT !.votedFor = m.from]',
    ],
  ],
} satisfies Record<string, Edits>;

/** Returns the text of `Raft.tla` with an idea. */
export function raftWith(idea: keyof typeof IDEAS): string {
  const edits: Edits = IDEAS[idea];
  return edits.reduce((text, [old, changed]) => edited(old, changed, text), raft);
}
