/** Mutants of lab 2F: the pre-vote and its lease. */
import { editsOf, mutantsOf } from '../mutant.ts';

const edit = editsOf('extensions/pre-vote.ts');
const source = 'dissertation §9.6';

/** Keeps the lease in a field of its own, because the inner Raft sets `leaderId` with every request. */
const leaseAsField = [
  edit(
    'state.leaderId !== null',
    "state.role === 'leader' || (state.leaderId !== null && state.hasLease === true)",
  ),
  edit(
    's.preVotes ? { ...s, preVotes: null } : s, lease',
    '{ ...s, preVotes: null, hasLease: true }, lease',
  ),
  edit('only({ ...s, leaderId: null })', 'only({ ...s, leaderId: null, hasLease: false })'),
];

export const mutants2FPreVote = mutantsOf('2F', {
  'no-pre-vote': {
    story:
      'A server starts elections without asking. When it returns from a partition, its term deposes the leader.',
    source,
    edits: edit('if (!mustAsk) return', 'return'),
  },
  'candidate-skips-the-pre-vote': {
    story:
      'Only a follower asks for pre-votes. A candidate that is partitioned raises its term for ever.',
    source,
    edits: edit("mustAsk = s.role !== 'leader'", "mustAsk = s.role === 'follower'"),
  },
  'asks-for-pre-votes-once': {
    story:
      'A server that asks does not arm its election timer. If it is denied, it never asks again.',
    source,
    edits: edit('armElectionTimer(env), ...requests', '...requests'),
  },
  'lone-server-waits-for-pre-votes': {
    story:
      'A server counts pre-votes only when a response arrives. A cluster of one server gets no leader.',
    source,
    edits: edit(' && !hasQuorum([env.id], s, env)', ''),
  },
  'leader-grants-pre-votes': {
    story: 'Only followers have a lease. A healthy leader grants the pre-vote that deposes it.',
    source: 'baidu/braft#366',
    edits: edit('state.leaderId !== null', "state.leaderId !== null && state.role !== 'leader'"),
  },
  'pre-vote-without-lease': {
    story: `A follower grants pre-votes while it hears the leader. A server that cannot reach the leader forces
      elections through that follower.`,
    source: 'Cloudflare, "A Byzantine failure in the real world", November 2020',
    edits: edit('state.leaderId !== null', "state.role === 'leader'"),
  },
  'lease-until-own-timeout': {
    story:
      'A lease lasts until the election timer fires. A failover waits for the timers of a majority.',
    source: 'dissertation §4.2.3',
    edits: edit('return only({ ...s, leaderId: null });', 'return only(s);'),
  },
  'snapshot-renews-no-lease': {
    story:
      'Only AppendEntries renews the lease. A follower that gets snapshots grants the pre-vote that deposes its leader.',
    source,
    edits: [
      ...leaseAsField,
      edit(
        'renewLease(inner.handleInstallSnapshotRequest(s, m, env), m)',
        'inner.handleInstallSnapshotRequest(s, m, env)',
      ),
    ],
  },
  'rejection-renews-no-lease': {
    story:
      'Only an accepted request renews the lease. A follower whose log is being repaired grants pre-votes.',
    source,
    edits: [
      ...leaseAsField,
      edit(
        'const lease =',
        'if (step.effects.some((e) => e.message?.success === false)) return step;\nconst lease =',
      ),
    ],
  },
  'pre-vote-ignores-the-log': {
    story:
      'A server grants a pre-vote to an older log. The sender raises its term for an election that it cannot win.',
    source,
    edits: edit(' && logOk;', ';'),
  },
  'pre-vote-for-the-longer-log': {
    story: 'A pre-vote compares only the lengths of the logs. The server that could win is denied.',
    source,
    edits: edit(' && logOk;', ' && m.body.lastLogIndex >= lastIndex(s);'),
  },
  'pre-vote-needs-a-free-vote': {
    story:
      'A server that has voted in this term denies pre-votes to others, although they ask about the next term.',
    source,
    edits: edit(' && logOk;', ' && logOk && (s.votedFor ?? m.from) === m.from;'),
  },
  'pre-vote-restarts-the-timer': {
    story:
      'A granted pre-vote restarts the election timer. A sender that never wins delays the servers that could.',
    source: 'hashicorp/raft#609',
    edits: edit(
      'body: { granted } }, env)',
      'body: { granted } }, env), ...(granted ? [armElectionTimer(env)] : [])',
    ),
  },
  'old-pre-vote-gets-no-answer': {
    story:
      'A server drops a pre-vote request of an older term. The sender does not learn the term that it needs.',
    source,
    edits: edit(
      'const hasLeader =',
      'if (m.term < state.currentTerm) return only(state);\nconst hasLeader =',
    ),
  },
  'denied-pre-vote-counts': {
    story: 'Every response counts as a pre-vote. A server that all others deny starts an election.',
    source,
    edits: edit('m.body.granted && ', ''),
  },
  'pre-vote-counts-twice': {
    story:
      'A server counts responses, not their senders. A duplicate lets a minority start an election.',
    source,
    edits: [
      edit('[...new Set([...s.preVotes.from, m.from])]', '[...s.preVotes.from, m.from]'),
      edit('hasQuorum(from, s, env)', '2 * from.length > peers(s, env).length + 1'),
    ],
  },
  'old-pre-vote-counts': {
    story:
      'A candidate counts a copy of the grant that started its last election, and raises its term again.',
    source,
    edits: edit('m.body.granted && m.term === s.currentTerm && ', 'm.body.granted && '),
  },
  'late-pre-vote-counts': {
    story:
      'A server keeps counting after it has heard from the leader. Late pre-votes depose that leader.',
    source,
    edits: edit('s.preVotes ? { ...s, preVotes: null } : s, lease', 's, lease'),
  },
  'pre-vote-tells-no-term': {
    story: `A server learns no term from a pre-vote request, and drops requests of older terms. Two servers in different
      terms never elect a leader.`,
    source: 'etcd-io/etcd#8243',
    edits: edit(
      'const hasLeader =',
      'if (m.term !== state.currentTerm) return only(state);\nconst hasLeader =',
    ),
  },
  'pre-vote-counts-as-vote': {
    story: 'A candidate counts a late pre-vote as a vote. Two servers can win one term.',
    source: 'canonical/raft#196',
    breaksSafety: true,
    edits: edit(
      'const counts =',
      `if (s.role === 'candidate' && m.body.granted && m.term + 1 === s.currentTerm)
        return inner.handleRequestVoteResponse(s, { ...m, term: s.currentTerm, voteGranted: true }, env);
      const counts =`,
    ),
  },
  'lease-ends-between-snapshots': {
    story: `A snapshot sets leaderId, but does not restart the timer of the lease. When that timer fires, the follower
      grants pre-votes until the next snapshot arrives.`,
    source,
    edits: edit(
      'renewLease(inner.handleInstallSnapshotRequest(s, m, env), m)',
      'inner.handleInstallSnapshotRequest(s, m, env)',
    ),
  },
  'late-grant-deposes-the-winner': {
    story:
      'A candidate that wins with late votes keeps counting pre-votes, and starts another election as leader.',
    source,
    edits: [
      edit("s.role === 'leader' && s.preVotes ?", 'false ?'),
      edit("s.currentTerm && s.role !== 'leader';", 's.currentTerm;'),
      edit(
        'electionTimeout({ ...s, preVotes',
        "electionTimeout({ ...s, role: 'candidate', preVotes",
      ),
    ],
  },
  'short-lease': {
    story: `A lease lasts for 75 ms. After one lost heartbeat, a follower grants the pre-vote that deposes its leader.`,
    source: 'dissertation §9.6',
    edits: edit("'heartbeat', electionTimeoutMinMs", "'heartbeat', 75"),
  },
  'rejection-frees-the-vote': {
    story: `A server that asks for pre-votes clears its vote when it rejects a request of the leader of its term. It can
      then vote for a second candidate in that term.`,
    source: 'microsoft/CCF#8094',
    breaksSafety: true,
    edits: [
      edit('import { setTimer }', 'import { persist, setTimer }'),
      edit(
        'renewLease(inner.handleAppendEntriesRequest(s, m, env), m),',
        `andThen(renewLease(inner.handleAppendEntriesRequest(s, m, env), m), (next) => {
          const wasAsking = s.preVotes?.term === s.currentTerm && m.term === s.currentTerm;
          const freed = { ...next, votedFor: null };
          return wasAsking && m.prevLogIndex > lastIndex(s) ? only(freed, persist(freed)) : only(next);
        }),`,
      ),
    ],
  },
  'asking-server-ignores-snapshots': {
    story: `A server ignores snapshots while it asks for pre-votes. If it is far behind, it gets nothing else from its
      leader, and asks for ever.`,
    source: 'vesoft-inc/nebula#1769',
    edits: edit(
      'renewLease(inner.handleInstallSnapshotRequest(s, m, env), m),',
      's.preVotes?.term === m.term ? only(s) : renewLease(inner.handleInstallSnapshotRequest(s, m, env), m),',
    ),
  },
});
