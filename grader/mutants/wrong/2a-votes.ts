/** Mutants of lab 2A: who votes for whom, and how votes are counted. */
import { change, mutantsOf } from '../mutant.ts';

const MAJORITY = 'Math.floor(servers / 2) + 1';

export const mutants2AVotes = mutantsOf('2A', {
  'votes-for-everybody': {
    story: `A server grants its vote even if it has already voted in that term. Two candidates in the same term both get
      the vote of the third server, and both become leader.`,
    source: 'Figure 2, RequestVote 2; akka-raft#56',
    losesData: true,
    edits: [
      change.election('s.votedFor === null || s.votedFor === m.from', 'true'),
      change.election('grant && s.votedFor === null ?', 'grant && s.votedFor !== m.from ?'),
    ],
  },
  'append-frees-the-vote': {
    story: `A server clears its vote when it hears from the leader of its own term. A late request from another
      candidate of that term then gets a second vote.`,
    source: 'eliben/raft#27; CCF#8094; camunda#5356',
    losesData: true,
    edits: change.replication("'follower', leaderId", "'follower', leaderId, votedFor: null"),
  },
  'no-vote-for-oneself-counted': {
    story: `A candidate does not count its own vote. In a cluster of three with one server down, it needs two other
      votes, but only one other server is up.`,
    source: 'akka-raft#60',
    edits: change.election('votesGranted: [env.id],', 'votesGranted: [],'),
  },
  'no-vote-for-oneself-kept': {
    story: `A candidate counts its own vote but does not record it in votedFor. It can also vote for another candidate
      of the same term, and both have two of three votes.`,
    source: 'nebula#3415',
    losesData: true,
    edits: change.election('votedFor: env.id,', 'votedFor: null,'),
  },
  'counts-votes-of-older-terms': {
    story: `A candidate counts a late vote from an older term. The voter may have voted for another candidate in the
      current term. The term can then have two leaders.`,
    source: 'Xraft#33; little-raft#44; MIT suite, mutant 12',
    losesData: true,
    edits: change.election('thisTerm && m.voteGranted && isNew', 'm.voteGranted && isNew'),
  },
  'counts-a-vote-twice': {
    story: `A candidate counts vote responses instead of voters. In a cluster of five, one vote that is delivered twice
      completes a majority with only two voters.`,
    source: 'Figure 2, Candidates',
    losesData: true,
    edits: [
      change.election('thisTerm && m.voteGranted && isNew;', 'thisTerm && m.voteGranted;'),
      change.quorum(
        'servers.filter((server) => supporters.includes(server)).length;',
        'supporters.length;',
      ),
    ],
  },
  'counts-refusals': {
    story: `A candidate counts every response as a vote, including denied votes. It becomes a second leader, although
      the other servers denied their votes.`,
    source: 'Figure 2, Candidates',
    losesData: true,
    edits: change.election('thisTerm && m.voteGranted && isNew;', 'thisTerm && isNew;'),
  },
  'two-of-five-are-a-majority': {
    story: `A majority is half of the servers, rounded down: 2 of 5, 1 of 3. In a partitioned cluster, each side elects
      a leader.`,
    source: 'openraft d60f1e85; MIT suite, mutant 14',
    losesData: true,
    edits: change.quorum('Math.floor(servers / 2) + 1;', 'Math.max(1, Math.floor(servers / 2));'),
  },
  'half-is-a-majority': {
    story: `A majority is half of the servers, rounded up. This is correct for odd cluster sizes. In a partitioned
      cluster of four, each half elects a leader in the same term.`,
    source: 'hashicorp/raft 163a55f',
    losesData: true,
    edits: change.quorum('Math.floor(servers / 2) + 1', 'Math.ceil(servers / 2)'),
  },
  'leader-gives-its-vote-away': {
    story: `A candidate clears its vote when it becomes leader. It can then vote for another candidate of the same term,
      which may get a second majority.`,
    source: 'etcd-raft 55d0016; DaosRaft#70',
    losesData: true,
    edits: change.election("role: 'leader',\n", "role: 'leader',\n    votedFor: null,\n"),
  },
  'same-candidate-is-refused': {
    story: `A server that has voted in a term denies every further request, even from the candidate that has its vote.
      If the network loses the vote, the candidate cannot get it by asking again.`,
    source: 'nebula#2419',
    edits: change.election('s.votedFor === null || s.votedFor === m.from;', 's.votedFor === null;'),
  },
  'votes-before-it-adopts-the-term': {
    story: `A server checks votedFor before it adopts a higher term, so it still sees its vote from the old term. If
      that vote was for a different candidate, it denies the request.`,
    source: "Students' Guide",
    edits: change.election('s.votedFor === null ||', 'state.votedFor === null ||'),
  },
  'vote-is-never-free-again': {
    story: `A new term does not clear the vote. A server that has voted once never votes for another candidate, and the
      cluster cannot elect a new leader.`,
    source: 'MIT suite, mutant 27',
    edits: change.term("votedFor: null, role: 'follower'", "role: 'follower'"),
  },
  'grants-older-terms': {
    story: `A server grants its vote to a candidate of an older term. The candidate cannot use the vote, and the server
      has none left for a candidate of the current term.`,
    source: 'Figure 2, RequestVote 1',
    breaksSafety: true,
    edits: change.election('const grant = thisTerm && voteFree', 'const grant = voteFree'),
  },
  'needs-a-strictly-better-log': {
    story: `A server votes only for a candidate with a longer log than its own. While all logs are equal, no candidate
      gets a vote.`,
    source: '6.824 notes; etcd TestVoter',
    edits: change.log('last.index >= lastIndex(s)', 'last.index > lastIndex(s)'),
  },
  'asks-one-server-after-the-other': {
    story: `A candidate requests votes one at a time and waits for each vote before it asks the next server. If one
      server is down, the election stops there.`,
    source: '6.824, serial RPCs',
    edits: [
      change.election(
        'const requests = peers(candidate, env).map(',
        'const requests = peers(candidate, env).slice(0, 1).map(',
      ),
      change.election(
        'return wins ? becomeLeader(candidate, env) : { state: candidate, effects: [] };',
        `if (wins) return becomeLeader(candidate, env);
  const next = peers(candidate, env).find((peer) => !candidate.votesGranted.includes(peer));
  const asked = next === undefined ? [] : [send(requestVote(candidate, next, env))];
  return { state: candidate, effects: asked };`,
      ),
    ],
  },
  'lonely-server-waits': {
    story: `A candidate checks for a majority only when a vote arrives. In a cluster of one, no vote arrives, and the
      server never becomes leader.`,
    source: 'etcd-raft 797b167; openraft 86e2ccd0',
    edits: change.election('hasQuorum(candidate.votesGranted, state, env); //', 'false; //'),
  },
  'names-as-text': {
    story: `A candidate keeps the names of its voters in one string and searches it for substrings. After a vote from
      server 10, it ignores the votes of servers 1 and 0.`,
    source: 'JavaScript',
    edits: change.election(
      'const isNew = !s.votesGranted.includes(m.from);',
      "const isNew = !s.votesGranted.join(',').includes(m.from);",
    ),
  },
  'falsy-vote': {
    story: 'A server treats a vote for server 0 as no vote. It votes again in the same term.',
    source: 'willemt/raft fe60545',
    breaksSafety: true,
    edits: [
      change.election('s.votedFor === m.from', "s.votedFor === '0' || s.votedFor === m.from"),
      change.election('grant && s.votedFor === null ?', 'grant && s.votedFor !== m.from ?'),
    ],
  },
  'keeps-the-votes-of-the-last-election': {
    story: `A candidate that starts another election keeps the votes from the previous one. It becomes leader with votes
      that were granted in another term.`,
    source: 'Figure 2, Candidates',
    losesData: true,
    edits: change.election(
      'votesGranted: [env.id],',
      'votesGranted: [env.id, ...state.votesGranted.filter((id) => id !== env.id)],',
    ),
  },
  'one-refusal-ends-the-candidacy': {
    story: `A candidate gives up after the first denied vote. One server that has voted for another candidate or has a
      newer log is enough to stop an election.`,
    source: '§5.2; nebula#2297',
    edits: change.election(
      '  if (!counts) {\n',
      `  if (s.role === 'candidate' && thisTerm && !m.voteGranted) {
    return { state: { ...s, role: 'follower' }, effects: [] };
  }
  if (!counts) {
`,
    ),
  },
  'yields-to-a-rival': {
    story: `A candidate becomes a follower when another candidate of the same term requests its vote. It ignores the
      votes that arrive later, and the other candidate does not get them either.`,
    source: '§5.2',
    edits: change.election(
      'const next = grant && s.votedFor === null ? { ...s, votedFor: m.from } : s;',
      `const chosen = grant && s.votedFor === null ? { ...s, votedFor: m.from } : s;
  const next = thisTerm && s.role === 'candidate' ? { ...chosen, role: 'follower' } : chosen;`,
    ),
  },
  'votes-outlive-a-lost-election': {
    story: `A candidate that follows the winner keeps its votes, and counts them in its next election. Every other path
      clears them.`,
    source: '§5.2',
    breaksSafety: true,
    edits: [
      change.term(
        "role: 'follower', leaderId: null };",
        "role: 'follower', leaderId: null, votesGranted: [] };",
      ),
      change.election(
        'votesGranted: [env.id],',
        "votesGranted: [...new Set([env.id, ...(state.role === 'follower' && state.leaderId !== null ? state.votesGranted : [])])],",
      ),
    ],
  },
  'three-of-six-elect': {
    story: `Majorities come from a table in which the majority of six servers is three. A cluster of six can elect two
      leaders in one term. All other sizes are correct.`,
    source: '§5.2',
    losesData: true,
    edits: change.quorum(MAJORITY, '[1, 1, 2, 2, 3, 3, 3, 4][servers] ?? 5'),
  },
  'votes-of-a-lost-election-count': {
    story: `A server clears its votes when it hears a newer term, or when its election times out. If it has lost to a leader
      of its own term, it counts them again in its next election.`,
    source: '§5.2',
    breaksSafety: true,
    edits: [
      change.election(
        'votesGranted: [env.id],',
        "votesGranted: [...new Set([env.id, ...(state.role === 'candidate' ? [] : state.votesGranted)])],",
      ),
      change.term('currentTerm, votedFor: null,', 'currentTerm, votesGranted: [], votedFor: null,'),
    ],
  },
  'votes-for-itself-when-it-wins': {
    story: `A candidate votes for itself only when that makes it win. It does so even if a rival has got its vote by then.`,
    source: '§5.2',
    breaksSafety: true,
    edits: [
      change.election('    votedFor: env.id,', '    votedFor: null,'),
      change.election('votesGranted: [env.id],', 'votesGranted: [],'),
      change.election(
        'hasQuorum(candidate.votesGranted, state, env)',
        'hasQuorum([env.id], state, env)',
      ),
      change.election(
        'hasQuorum(candidate.votesGranted, s, env)',
        'hasQuorum([env.id, ...candidate.votesGranted], s, env)',
      ),
      change.election("    role: 'leader',\n", "    role: 'leader',\n    votedFor: env.id,\n"),
    ],
  },
});
