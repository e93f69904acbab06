/** Mutants of lab 2B: timers that replication, clients or stepping down restart wrongly or not at all. */
import { change, mutantsOf, newerTermRestartsTheTimer } from '../mutant.ts';

export const mutants2BTimers = mutantsOf('2B', {
  'refused-append-does-not-restart-the-timer': {
    story: `A request that fails the consistency check does not reset the election timer. A follower that needs a long
      repair deposes the leader that is repairing its log.`,
    source: 'Figure 2, Followers',
    edits: change.replication('{ restart: true }, env', '{ restart: logOk }, env'),
  },
  'conflicting-term-restarts-no-timer': {
    story: `A follower does not restart its election timer if it has a conflicting entry at prevLogIndex. It deposes the
      leader that is repairing its log.`,
    source: 'Figure 2, Followers',
    edits: change.replication(
      '{ restart: true }',
      '{ restart: logOk || m.prevLogIndex > lastIndex(s) }',
    ),
  },
  'known-entries-restart-no-timer': {
    story: `A follower does not restart its election timer if it already has all entries of a request. When its replies
      are lost, it deposes a leader that it can still hear.`,
    source: 'Figure 2, Followers',
    edits: change.replication(
      '...timersAfter(state, stored.state, { restart: true }, env),',
      '...timersAfter(state, stored.state, { restart: !logOk || m.entries.length === 0 || stored.state.log !== s.log }, env),',
    ),
  },
  'deposed-by-a-refused-candidate-sleeps': {
    story: `A leader that steps down for a candidate and denies it the vote does not start its election timer. If only
      this server can win, the cluster has no leader.`,
    source: '§5.2, §5.4.1',
    edits: change.election(
      '...timersAfter(state, next, { restart: grant }, env),',
      "...(grant || state.role !== 'leader' ? timersAfter(state, next, { restart: grant }, env) : [cancelTimer('heartbeat')]),",
    ),
  },
  'deposed-by-a-refused-append-sleeps': {
    story: `A leader that is deposed by a request that does not match its log starts its election timer only when a
      request matches. If the new leader fails before that, the server waits forever.`,
    source: '§5.2',
    edits: change.replication(
      '...timersAfter(state, stored.state, { restart: true }, env),',
      "...(state.role === 'leader' && !logOk ? [{ type: 'cancelTimer', timer: 'heartbeat' }] : timersAfter(state, stored.state, { restart: true }, env)),",
    ),
  },
  'clients-delay-a-candidate': {
    story: `A candidate restarts its election timer when it rejects a command. After a split vote, waiting clients
      prevent the next election.`,
    source: 'Figure 2, Candidates',
    edits: [
      change.replication(
        'import type {',
        "import { armElectionTimer } from './timing.ts';\nimport type {",
      ),
      change.replication(
        'effects: [rejected(s.leaderId)]',
        "effects: [rejected(s.leaderId), ...(s.role === 'candidate' ? [armElectionTimer(env)] : [])]",
      ),
    ],
  },
  'retry-postpones-heartbeat': {
    story: `A leader restarts its heartbeat timer with each retry after a rejection. While it repairs one follower,
      the others hear nothing.`,
    source: '§5.2',
    edits: change.replication(
      'effects: [replicate(leader, m.from, env)]',
      'effects: [replicate(leader, m.from, env), armHeartbeatTimer()]',
    ),
  },
  'next-batch-postpones-heartbeat': {
    story: `A leader restarts its heartbeat timer with each further batch of entries. While one follower catches up,
      the others hear nothing.`,
    source: '§5.2',
    edits: change.replication(
      '[replicate(committed.state, m.from, env)]',
      '[replicate(committed.state, m.from, env), armHeartbeatTimer()]',
    ),
  },
  'newer-term-restarts-the-timer': {
    story: `Every newer term restarts the election timer, even if the server denies its vote. A candidate with an old log
      and a faster clock then keeps the only server that can win from starting an election.`,
    source: 'Figure 2, Followers',
    edits: newerTermRestartsTheTimer,
  },
});
