/** Variants of pre-vote, check-quorum and transfer. */
import { change, editsOf, variantsOf } from '../mutant.ts';
import { elections } from './elections.ts';
import { replication } from './replication.ts';

const preVote = editsOf('extensions/pre-vote.ts');
const check = editsOf('extensions/check-quorum.ts');
const transfer = editsOf('extensions/transfer.ts');

/** A restarted server acts as if it had a lease, until one of its timers fires. */
const leaseAfterRestart = [
  preVote(
    'electionTimeout: (s, env) => requestPreVotes(inner, s, env),',
    `restart: (disk, env) => andThen(inner.restart(disk, env), (s) =>
      disk === null ? only(s) : only({ ...s, isFresh: true }, setTimer('heartbeat', electionTimeoutMinMs))),
    electionTimeout: (s, env) => requestPreVotes(inner, { ...s, isFresh: false }, env),`,
  ),
  preVote('only({ ...s, leaderId: null });', 'only({ ...s, leaderId: null, isFresh: false });'),
  preVote('state.leaderId !== null;', 'state.leaderId !== null || state.isFresh === true;'),
];

export const steady = variantsOf({
  'steady-and-slow': {
    story:
      'The slowest timers that the handouts allow. The lease, a round and a transfer grow with them.',
    isExtended: true,
    edits: [
      change.timing('electionTimeoutMinMs = 150;', 'electionTimeoutMinMs = 800;'),
      change.timing('electionTimeoutMaxMs = 300;', 'electionTimeoutMaxMs = 1_000;'),
      change.timing('heartbeatIntervalMs = 50;', 'heartbeatIntervalMs = 100;'),
    ],
  },
  'steady-and-hasty': {
    story: 'Short timers. A round and a transfer last only for the shortest election timeout.',
    isExtended: true,
    edits: [
      ...elections['busy-timers'].edits,
      check("setTimer('election', electionTimeoutMaxMs)", "setTimer('election', 150)"),
      transfer('>= electionTimeoutMaxMs', '>= 150'),
    ],
  },
  'steady-and-quiet': {
    story: `A server denies a pre-vote by silence, unless its term is newer. Its lease is one heartbeat longer. A leader
      sends TimeoutNow only once in each transfer.`,
    isExtended: true,
    edits: [
      preVote(' && logOk;', ' && logOk;\nif (!granted && m.term >= s.currentTerm) return only(s);'),
      preVote("'heartbeat', electionTimeoutMinMs", "'heartbeat', electionTimeoutMinMs + 50"),
      transfer(
        'hasWholeLog ? only(s,',
        'hasWholeLog && !s.transfer.isSent ? only({ ...s, transfer: { ...s.transfer, isSent: true } },',
      ),
    ],
  },
  'steady-like-etcd': {
    story: `A leader begins with a no-op, and counts heartbeats to end a round. A follower forwards a request for a
      transfer, and a request for another target replaces the transfer that is under way.`,
    isExtended: true,
    edits: [
      ...replication['noop-at-start'].edits,
      check(
        '? listen(s, env) : only(s),',
        `? listen(s, env)
        : s.role !== 'leader' ? only(s)
        : s.ticks >= 4 ? checkQuorum(s, env) : only({ ...s, ticks: s.ticks + 1 }),`,
      ),
      check(
        "only({ ...s, silent }, setTimer('election', electionTimeoutMaxMs))",
        'only({ ...s, silent, ticks: 0, round: s.silent?.term === s.currentTerm ? { term: s.currentTerm, index: s.commitIndex } : null })',
      ),
      transfer('!transferOf(s) &&', 'transferOf(s)?.to !== to &&'),
      transfer(
        'if (!mayBegin)',
        `if (s.role === 'follower' && s.leaderId !== null)
          return only(s, tell(s, { to: s.leaderId, name: 'TransferLeadership', body: { to } }, env));
        if (!mayBegin)`,
      ),
    ],
  },
  'lease-after-restart': {
    story: `As in braft, a server denies pre-votes for an election timeout after a restart. It may have had a lease.`,
    isExtended: true,
    edits: leaseAfterRestart,
  },
  'numbers-its-pre-votes': {
    story: `A server numbers its pre-votes, and counts only grants that repeat the number. It has a lease after a
      restart, and denies by silence.`,
    isExtended: true,
    edits: [
      ...leaseAfterRestart,
      preVote(
        'lastLogTerm: lastTerm(s) };',
        'lastLogTerm: lastTerm(s), asked: (s.asked ?? 0) + 1 };',
      ),
      preVote('leaderId: null, preVotes }', 'leaderId: null, preVotes, asked: body.asked }'),
      preVote(' && logOk;', ' && logOk;\nif (!granted && m.term >= s.currentTerm) return only(s);'),
      preVote('body: { granted }', 'body: { granted, asked: m.body.asked }'),
      preVote('counts = m.body.granted', 'counts = m.body.asked === s.asked && m.body.granted'),
    ],
  },
  'pre-vote-always-tells-the-term': {
    story: `A server adopts the newer term of a PreVoteRequest even if it leads or has a lease.`,
    isExtended: true,
    edits: preVote(
      'state.leaderId !== null;',
      'state.leaderId !== null && m.term <= state.currentTerm;',
    ),
  },
  'pre-vote-never-tells-the-term': {
    story: `A server adopts no term from a PreVoteRequest. A grant carries the term of its request, as in etcd.`,
    isExtended: true,
    edits: [
      preVote('hasLeader ? only(state) : inner.handleCustom(state, m, env)', 'only(state)'),
      preVote('m.term === s.currentTerm && logOk', 'm.term >= s.currentTerm && logOk'),
      preVote(
        'tell(s, { to: m.from,',
        'tell(granted ? { ...s, currentTerm: m.term } : s, { to: m.from,',
      ),
    ],
  },
});
