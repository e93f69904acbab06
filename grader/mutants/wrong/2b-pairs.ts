/** Mutants of lab 2B: two features that work alone but not together, such as timers and retries. */
import { change, mutantsOf } from '../mutant.ts';

export const mutants2BPairs = mutantsOf('2B', {
  'known-entries-restart-no-timer': {
    story: `A follower does not restart its election timer if it already has all entries of a request. When its replies
      are lost, it deposes a leader that it can still hear.`,
    source: 'Figure 2, Followers',
    edits: change.replication(
      '...timersAfter(state, stored.state, { restart: true }, env),',
      '...timersAfter(state, stored.state, { restart: !logOk || m.entries.length === 0 || stored.state.log !== s.log }, env),',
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
  'term-and-index-in-one-number': {
    story: `A voter compares logs by term * 1000 + index. A long log of an older term wins, and committed entries are
      lost.`,
    source: '§5.4.1',
    edits: change.log(
      'return laterTerm || (sameTerm && notShorter);',
      'return last.term * 1000 + last.index >= lastTerm(s) * 1000 + lastIndex(s);',
    ),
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
});
