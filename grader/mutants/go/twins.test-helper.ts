/** Wrong Rafts in Go. Each is the Go solution with the bug of a mutant, and has that mutant's id. */
import type { Edit } from '../../sandbox/compile/bundle.ts';
import { editsOf } from '../mutant.ts';
import { inGo } from './services.test-helper.ts';

const commit = editsOf('commit.go');
const election = editsOf('election.go');
const log = editsOf('log.go');
const quorum = editsOf('quorum.go');
const replication = editsOf('replication.go');
const restart = editsOf('restart.go');
const snapshot = editsOf('snapshot.go');
const term = editsOf('term.go');

const PERSIST = 's.persistIfChanged(before, false)';

export const goTwins: Readonly<Record<string, readonly Edit[]>> = {
  'counts-a-vote-twice': [
    election(' || slices.Contains(s.VotesGranted, m.From)', ''),
    election('\t"slices"\n\n', ''),
    quorum('inFavour > len(servers)/2', 'len(supporters) > len(servers)/2'),
  ],
  'votes-for-everybody': [election(' && voteFree', ' && (voteFree || true)')],
  // No progress in a scenario has no shortest run, in any language.
  'deposed-leader-sleeps': [term('if lostLead || restart {', 'if !lostLead && restart {')],
  'commits-older-terms-by-counting': [commit(' && s.hasTermAt(n, s.CurrentTerm)', '')],
  // Only the search finds this one.
  'newer-term-restarts-the-timer': [
    term(
      'if lostLead || restart {',
      'if lostLead || restart || s.CurrentTerm > before.CurrentTerm {',
    ),
  ],
  // The persist comes too late.
  'votes-before-it-persists': [
    election(PERSIST, ''),
    election('VoteGranted: grant})', `VoteGranted: grant})\n\t${PERSIST}`),
  ],
  // The persist comes too early: after the new term, but before the vote.
  'own-vote-not-persisted': [
    election('s.persist()', ''),
    election('s.CurrentTerm++', 's.CurrentTerm++\n\ts.VotedFor = ""\n\ts.persist()'),
  ],
  'drops-the-suffix': [
    snapshot('if s.hasTermAt(index, snapshot.LastIncludedTerm) {', 'if false {'),
  ],
  'search-for-a-term-runs-below-the-snapshot': [
    log(
      's.offsetOf(index) > 0 && s.hasTermAt(index-1, term)',
      'index > 1 && s.Log[s.offsetOf(index-1)].Term == term',
    ),
  ],
  'first-servers-elect': [
    election(
      'm.From)\n\tif isQuorum(s.VotesGranted, s.configuration())',
      'm.From)\n\tif isQuorum(s.VotesGranted, s.env.Servers)',
    ),
  ],
  'removed-leader-counts-itself': [
    commit('import "raft/contract"', 'import (\n\t"slices"\n\n\t"raft/contract"\n)'),
    commit(
      '\tif n := ',
      `\tif !slices.Contains(s.configuration(), s.env.ID) {
\t\treached[slices.Index(reached, slices.Min(reached))] = s.lastIndex()
\t}
\tif n := `,
    ),
  ],
};

/** The scenario in which the twins are compared, and their broken rule or verdict. */
export const twinFailures: Readonly<Record<string, readonly [scenario: string, cause: string]>> = {
  'counts-a-vote-twice': ['2A.17', 'leader-has-quorum'],
  'votes-for-everybody': ['2A.12', 'one-vote-per-term'],
  'deposed-leader-sleeps': ['2A.24', 'no progress'],
  'commits-older-terms-by-counting': ['2B.68', 'commit-rule'],
  'newer-term-restarts-the-timer': ['2B.69', 'no progress'],
  'votes-before-it-persists': ['2C.31', 'durability'],
  'own-vote-not-persisted': ['2C.16', 'durability'],
  'drops-the-suffix': ['2D.14', 'log-changes'],
  'search-for-a-term-runs-below-the-snapshot': ['2D.37', 'crashed'],
  'first-servers-elect': ['2E.42', 'leader-has-quorum'],
  'removed-leader-counts-itself': ['2E.25', 'commit-rule'],
};

const VOTE =
  's.send(contract.RequestVoteResponse{Envelope: s.envelope(m.From), VoteGranted: grant})';

interface GoSlip {
  /** A scenario that fails with its first seed. */
  readonly scenario: string;
  readonly edits: readonly Edit[];
  /** A part of its report. `@` stands for a line in a changed declaration. */
  readonly report: string;
}

/** Wrong Rafts without a twin among the mutants. Many of these mistakes are possible only in Go. */
export const goSlips: Readonly<Record<string, GoSlip>> = {
  'denial-has-term-zero': {
    scenario: '2A.3',
    edits: [
      election(
        VOTE,
        `if !grant {\ns.send(contract.RequestVoteResponse{Envelope: contract.Envelope{From: m.To, To: m.From}})\nreturn\n\t}\n${VOTE}`,
      ),
    ],
    report: 'Look at @, where #\\d+ made its RequestVoteResponse',
  },
  'asks-with-last-term-zero': {
    scenario: '2B.3',
    edits: [election('s.lastTerm(),', 's.lastTerm() * min(1, max(0, len(s.Log)-1)),')],
    report: 'with LastLogTerm 0, but had to send 1. Look at @',
  },
  'candidate-keeps-its-term': {
    scenario: '2A.19',
    edits: [election('s.CurrentTerm++', 'if s.Role != contract.Candidate {\ns.CurrentTerm++\n\t}')],
    report: 'its term did not rise above 5. Look at @, where #8 decided to keep CurrentTerm',
  },
  'restart-restores-nothing': {
    scenario: '2D.19',
    edits: [editsOf('restart.go')('s.Snapshot != nil', 'false')],
    report: 'did not restore its snapshot up to index \\d+. Look at restart.go',
  },
  'leader-does-not-count-itself': {
    scenario: '2B.31',
    edits: [editsOf('commit.go')('reached, s.lastIndex())', 'reached, 0)')],
    report: 'Look at commit.go:\\d+ \\(commitIndexOfLeader',
  },
  'sends-no-snapshot': {
    scenario: '2D.23',
    edits: [editsOf('replication.go')('s.Snapshot != nil && nextIndex <= s.baseIndex()', 'false')],
    report: 'needed its snapshot',
  },
  'first-number-zero': {
    scenario: '3A.1',
    edits: [
      inGo.client('c.number++', ''),
      inGo.client('c.env.Return(', 'c.number++\n\t\tc.env.Return('),
    ],
    report: "applied c1's put.* left that key unchanged",
  },
  'defer-copies-the-reply': {
    scenario: '2A.1',
    edits: [
      election(
        VOTE,
        'reply := contract.RequestVoteResponse{Envelope: s.envelope(m.From)}\ndefer s.send(reply)\nreply.VoteGranted = grant',
      ),
    ],
    report: 'Look at @, where .* with `defer`',
  },
  'commit-capped-by-old-length': {
    scenario: '2B.10',
    edits: [replication('min(m.LeaderCommit, ', 'min(m.LeaderCommit, len(before.Log), ')],
    report: 'but left CommitIndex at 4. Look at @',
  },
  'snapshot-of-one-entry-ignored': {
    scenario: '2D.51',
    edits: [snapshot('index <= s.baseIndex()', 'index <= s.baseIndex()+1')],
    report: 'took no snapshot at the applied index 1. Look at @.* decided to return',
  },
  'acknowledges-what-it-lacks': {
    scenario: '2B.10',
    edits: [
      replication(
        'if len(missing) > 0 {',
        'if len(missing) > 0 {\ns.apply(1, contract.LogEntry{})\n\t} else if false {',
      ),
    ],
    report:
      'Entry is a LogEntry without .* but its log ends at index 0. Look at @.* wrote a field of its AppendEntriesResponse',
  },
  'snapshot-without-servers': {
    scenario: '2D.18',
    edits: [snapshot(' Servers: servers,', '')],
    report: 'TakeSnapshot makes a Snapshot without `Servers` at @',
  },
  'peers-aliased': {
    scenario: '2A.1',
    edits: [
      editsOf('configuration.go')(
        'slices.Clone(s.configuration()), isSelf',
        's.configuration(), isSelf',
      ),
    ],
    report: 'Message.To is "".* The call at @ deletes in place',
  },
  'sorts-own-slice': {
    scenario: '2B.5',
    edits: [
      editsOf('raft.go')('\tnewestConfig int\n', '\tnewestConfig int\n\tacked []int\n'),
      election(
        's.Role, s.LeaderID = contract.Leader, s.env.ID',
        's.Role, s.LeaderID = contract.Leader, s.env.ID\n\ts.acked = make([]int, len(s.configuration()))',
      ),
      commit(
        'reached := make([]int, 0, 8)\n\tfor _, server',
        'reached := s.acked\n\tfor at, server',
      ),
      commit('reached = append(reached, s.lastIndex())', 's.acked[at] = s.lastIndex()'),
      commit(
        'else {\n\t\t\treached = append(reached, s.MatchIndex[server])',
        'else if s.MatchIndex[server] > 0 {\n\t\t\ts.acked[at] = s.MatchIndex[server]',
      ),
    ],
    report:
      'The call at quorum.go:\\d+ reorders your field `acked` in place.* read `acked` at commit.go.* and wrote it at @',
  },
  'old-log-shares-its-array': {
    scenario: '2C.28',
    edits: [
      replication(
        's.replaceFrom(response.MatchIndex-len(missing)+1, missing...)',
        `old := s.Log
\t\ts.Log = append(s.Log[:s.offsetOf(response.MatchIndex-len(missing)+1)], missing...)
\t\tif last := len(old) - 1; len(old) == len(s.Log) && old[last].Term == s.Log[last].Term {
\t\t\tmissing = nil
\t\t}`,
      ),
      replication(
        's.persistIfChanged(before, len(missing) > 0)',
        'if len(missing) > 0 {\n\t\ts.persist()\n\t}',
      ),
    ],
    report: '`old` .@. shares its array with `s.Log`',
  },
  'value-receiver': {
    scenario: '2A.1',
    edits: [term('(s *Server) updateTerm', '(s Server) updateTerm')],
    report: 'updateTerm sets `s.CurrentTerm` .@. only in a copy',
  },
  'own-term-field': {
    scenario: '2A.1',
    edits: [
      editsOf('raft.go')('\tcontract.ServerState\n', '\tcontract.ServerState\n\tCurrentTerm int\n'),
    ],
    report: 'Your field `CurrentTerm` .@. hides',
  },
  'global-term': {
    scenario: '2A.2',
    edits: [
      election('s.CurrentTerm++', 'terms++\ns.CurrentTerm += terms'),
      election('\n)\n', '\n)\n\nvar terms int\n'),
    ],
    report: 'The step uses `terms` .election.go:\\d+. at @',
  },
  'sends-in-a-map-loop': {
    scenario: '2A.1',
    edits: [
      replication(
        'Leader {\n\t\ts.replicateToAll()',
        'Leader {\nfor peer := range s.NextIndex {\ns.replicate(peer)\n\t}',
      ),
    ],
    report: 'The step loops over a map at @',
  },
  'commits-before-the-check': {
    scenario: '2B.10',
    edits: [
      replication('s.commitTo(max(s.CommitIndex, min(m.LeaderCommit, response.MatchIndex)))', ''),
      replication(
        '// Rule 2.',
        's.commitTo(max(s.CommitIndex, min(m.LeaderCommit, s.lastIndex())))\n// Rule 2.',
      ),
    ],
    report: 'Look at @, where #\\d+ computed CommitIndex',
  },
  'persists-before-the-new-term': {
    scenario: '2C.23',
    edits: [
      term(
        's.CurrentTerm, s.VotedFor, s.Role',
        's.VotedFor = ""\ns.persist()\ns.CurrentTerm, s.VotedFor, s.Role',
      ),
    ],
    report: 'persisted an outdated CurrentTerm. Look at @.* made its Persist',
  },
  'restart-forgets-last-applied': {
    scenario: '2D.19',
    edits: [
      restart(
        's.CommitIndex, s.LastApplied = s.baseIndex(), s.baseIndex()',
        's.CommitIndex = s.baseIndex()',
      ),
    ],
    report: 's\\d ended with LastApplied 0, but its state machine is at index \\d+. Look at @',
  },
  'inner-loop-uses-the-outer-index': {
    scenario: '2B.1',
    edits: [
      quorum(
        'slices.Sort(reached)',
        `slices.Sort(reached)
for i := range reached {
have := 0
for range reached {
if reached[i] >= reached[i] {
have++
\t}
\t}
if 2*have > len(reached) && reached[i] > 0 {
return reached[i]
\t}
\t}`,
      ),
    ],
    report: 'Look at [^#]*@',
  },
  'votes-for-the-replier': {
    scenario: '2A.41',
    edits: [
      term(
        '\ts.updateTerm(m)\n',
        '\ts.updateTerm(m)\nif m.Term > before.CurrentTerm && role == contract.Candidate {\ns.VotedFor = m.From\n\t}\n',
      ),
    ],
    report: 'HandleRequestVoteResponse, .* a newer term clears the vote .* Look at [^#]*@',
  },
  'endless-loop': {
    scenario: '2A.1',
    edits: [election('s.cancelTimer(contract.Election)', 'for s.lastIndex() == 0 {\n\t}')],
    report: 'on s\\d never returns .@.* > #\\d: ',
  },
};
