/** Mutants of lab 2C: rare cases after a crash, and long logs. */
import { change, mutantsOf } from '../mutant.ts';

export const mutants2CCorners = mutantsOf('2C', {
  'applies-sixty-four-at-most': {
    story: `A server applies at most 64 entries at a time, and the rest with the next commit. After a power failure, the
      last client waits until another client sends a command.`,
    source: 'etcd#10063',
    edits: [
      change.commit(
        'for (let index = s.lastApplied + 1; index <= commitIndex; index += 1) {',
        'const upTo = Math.min(commitIndex, s.lastApplied + 64);\n  for (let index = s.lastApplied + 1; index <= upTo; index += 1) {',
      ),
      change.commit('lastApplied: commitIndex', 'lastApplied: upTo'),
    ],
  },
  'stands-at-once-after-a-restart': {
    story: `A restarted server starts an election immediately. It deposes a leader that would have sent it a
      heartbeat.`,
    source: '§5.2; the handout of lab 2A',
    edits: change.restart(
      'effects: [...restored, armElectionTimer(env)] };',
      "effects: [...restored, disk === null ? armElectionTimer(env) : { type: 'setTimer', timer: 'election', ms: 1 }] };",
    ),
  },
  'hint-names-the-place-that-was-refused': {
    story: `The conflictIndex of a rejection is prevLogIndex instead of the first index of the conflictTerm. A leader
      without entries of that term goes back by one entry for each rejection.`,
    source: '§5.3',
    edits: change.replication('firstIndexOfRun(s, m.prevLogIndex)', 'm.prevLogIndex'),
  },
  'short-log-gives-no-hint': {
    story: `A rejection has a hint only if there is a conflict, and not if the log is too short. A server that lacks 100
      entries rejects 100 requests from the next leader.`,
    source: '§5.3, fast backup',
    edits: change.replication('{ ...no, conflictIndex: lastIndex(s) + 1 }', 'no'),
  },
  'alone-it-stores-no-term': {
    story: `The only server in a cluster becomes leader without storing its term and its vote. After a restart, its term
      is lower, and it leads the same term again.`,
    source: 'the handout of lab 2C',
    edits: change.election('[...effects, ...elected.effects]', 'elected.effects'),
  },
});
