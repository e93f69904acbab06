/** Mutants of lab 2A: terms, and the role and the known leader that belong to a term. */
import { change, mutantsOf } from '../mutant.ts';

/** The head of a handler, up to the line that adopts a higher term. */
const head = (type: string): string =>
  `m: ${type},\n  env: Environment,\n): Step {\n  const s = updateTerm(state, m);`;

export const mutants2ATerms = mutantsOf('2A', {
  'candidate-keeps-the-old-leader': {
    story:
      'A candidate keeps the leaderId of its last term, and sends clients to a server that no longer leads.',
    source: 'the contract, `data.ts`',
    edits: change.election("    role: 'candidate',\n    leaderId: null,", "    role: 'candidate',"),
  },
  'goes-back-to-older-terms': {
    story: `A vote request from an older term sets the server back to that term. The server forgets its votes in the
      newer terms and can vote in them again.`,
    source: 'Figure 2; WRaft#4',
    losesData: true,
    edits: change.election(
      head('RequestVoteRequest'),
      head('RequestVoteRequest').replace(
        'updateTerm(state, m);',
        "m.term === state.currentTerm ? state : { ...state, currentTerm: m.term, votedFor: null, role: 'follower' as const };",
      ),
    ),
  },
  'obeys-an-older-leader': {
    story: `A server does not check the term of AppendEntries. When a partition heals, the leader of term 1 returns and
      deposes the leader of term 2.`,
    source: 'Figure 2, AppendEntries 1; MIT suite, mutant 33',
    losesData: true,
    edits: [
      change.replication('m.term < s.currentTerm', 'false'),
      change.replication(
        "if (s.role === 'leader') return { state: s, effects: [] };\n\n  const follower",
        "if (s.role === 'leader' && m.term === s.currentTerm) return { state: s, effects: [] };\n\n  const follower",
      ),
    ],
  },
  'deaf-to-a-newer-leader': {
    story: `A leader ignores every AppendEntries, even from a newer term. The old leader and the new leader both
      continue to lead.`,
    source: '§5.1, discovery of newer terms',
    edits: change.replication(
      head('AppendEntriesRequest'),
      `m: AppendEntriesRequest,
  env: Environment,
): Step {
  if (state.role === 'leader') return { state, effects: [] };
  const s = updateTerm(state, m);`,
    ),
  },
  'deaf-to-terms-in-append-answers': {
    story: `A leader ignores a newer term in a response to AppendEntries. A replaced leader continues to lead until
      another message tells it the newer term.`,
    source: '§5.1; willemt 75b0104; MIT suite, mutant 24',
    edits: change.replication(
      head('AppendEntriesResponse'),
      head('AppendEntriesResponse').replace('updateTerm(state, m)', 'state'),
    ),
  },
  'deaf-to-terms-in-vote-answers': {
    story: `A candidate ignores a newer term in a response to its vote request. A candidate that is many terms behind
      catches up by only one term per election.`,
    source: '§5.1; openraft 4015cc38; MIT suite, mutant 24',
    edits: change.election(
      head('RequestVoteResponse'),
      head('RequestVoteResponse').replace('updateTerm(state, m)', 'state'),
    ),
  },
  'append-answers-echo-the-term': {
    story: `The response to AppendEntries repeats the term of the request instead of the follower’s own term. A replaced
      leader never learns the newer term from a rejection.`,
    source: 'RaftOS#27; redpanda#31547',
    edits: change.replication('const { currentTerm: term } = s;\n', 'const { term } = m;\n'),
  },
  'vote-answers-echo-the-term': {
    story: `The response to a vote request repeats the term of the request instead of the voter’s own term. A candidate
      that is behind never learns the newer term from a denied vote.`,
    source: 'RaftOS#27; redpanda#31547',
    edits: change.election('term: next.currentTerm,', 'term: m.term,'),
  },
  'stands-in-the-same-term': {
    story: `A server starts an election without raising its term. After a split vote or a leader failure, the other
      servers have already voted in that term.`,
    source: 'Figure 2, Candidates',
    losesData: true,
    edits: change.election('state.currentTerm + 1,', 'Math.max(1, state.currentTerm),'),
  },
  'voter-raises-the-term': {
    story: `A server that gets a vote request sets its own term to the candidate’s term plus one. The candidate is
      always one term behind and never wins.`,
    source: 'Raft Q&A',
    edits: change.election(
      head('RequestVoteRequest'),
      head('RequestVoteRequest').replace('(state, m)', '(state, { ...m, term: m.term + 1 })'),
    ),
  },
  'terms-as-text': {
    story: `Terms are compared as strings, so term 10 counts as older than term 9. A server in term 9 does not adopt
      term 10.`,
    source: 'JavaScript',
    losesData: true,
    edits: change.term('m.term > s.currentTerm', 'String(m.term) > String(s.currentTerm)'),
  },
  'keeps-its-role-in-a-newer-term': {
    story: `A server adopts a newer term but keeps its role. A leader of term 1 that learns of term 2 leads in term 2
      without an election.`,
    source: '§5.1; Figure 2, All Servers',
    losesData: true,
    edits: change.term("null, role: 'follower', leaderId: null", 'null, leaderId: null'),
  },
  'candidate-ignores-the-winner': {
    story: `A candidate does not follow the leader that was elected in its own term. It starts an election in a newer
      term and deposes a working leader.`,
    source: '§5.2; MIT suite, mutant 46',
    edits: change.replication(
      "if (s.role === 'leader') return { state: s, effects: [] };\n\n  const follower",
      "if (s.role !== 'follower') return { state: s, effects: [] };\n\n  const follower",
    ),
  },
  'names-the-first-leader-for-ever': {
    story: `A server sets leaderId once and never updates it. After the next election, it sends clients to a server that
      no longer leads.`,
    source: 'hashicorp/raft a88bfa8; dissertation §6.2',
    edits: [
      change.term("null, role: 'follower', leaderId: null", "null, role: 'follower'"),
      change.replication(
        "{ ...s, role: 'follower', leaderId };",
        "{ ...s, role: 'follower', leaderId: s.leaderId ?? leaderId };",
      ),
      change.election("role: 'candidate',\n    leaderId: null,", "role: 'candidate',"),
    ],
  },
  'terms-in-thirty-two-bits': {
    story: `A server compares terms as 32-bit integers. After two billion terms, a newer term wraps around to a negative
      number, and the server ignores it.`,
    source: 'bit operations in JavaScript',
    edits: change.term('m.term > s.currentTerm ?', '(m.term | 0) > (s.currentTerm | 0) ?'),
  },
  'names-whom-it-voted-for': {
    story: `A server sets leaderId to the candidate that it voted for. It sends clients to a server that may have lost
      the election.`,
    source: 'the contract, `leaderId`',
    edits: change.election('votedFor: m.from', 'votedFor: m.from, leaderId: m.from'),
  },
  'leader-outlives-its-term': {
    story: 'A newer term does not clear leaderId. A deposed leader sends its clients to itself.',
    source: 'the contract, `leaderId`',
    edits: change.term("null, role: 'follower', leaderId: null", "null, role: 'follower'"),
  },
  'stands-in-a-term-that-has-a-leader': {
    story: `A server that has not voted in its current term starts an election in that term instead of the next one. The
      term may already have a leader, for which the other servers have voted.`,
    source: 'Figure 2, Candidates',
    edits: change.election(
      'currentTerm: state.currentTerm + 1,',
      'currentTerm: state.currentTerm > 0 && state.votedFor === null ? state.currentTerm : state.currentTerm + 1,',
    ),
  },
});
