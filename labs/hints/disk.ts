/** Hints for lab 2H. */
import type { Hint } from './hint.ts';

export const diskHints: readonly Hint[] = [
  {
    about: ['2H.1'],
    read: '"What must wait" in the handout of lab 2H',
    lookAt: ['settle', 'handleStored'],
    mistakes: [
      'A response leaves in the step that returns its `persist`. That effect now only begins the write.',
      'A response leaves at once because its own step has changed nothing, although an earlier write is in flight.',
      'The notice has term 0, and the server drops it as stale.',
      'A message waits for a write that never begins, or the first write gets the number 0.',
    ],
  },
  {
    about: ['2H.2'],
    read: '"The notice" in the handout of lab 2H',
    lookAt: ['handleStored', 'settle'],
    mistakes: [
      'The server counts notices, or takes each one for the notice of its latest write. Compare the number.',
      'A late notice lowers the number of the last finished write. Keep the highest one.',
      'A change arrives during a write, and no write begins for it when the disk is free again.',
      'A response waits for the write in flight, but only the next write has its entry.',
    ],
  },
  {
    about: ['2H.3', '2H.4', '2H.11'],
    read: '"What must wait" in the handout of lab 2H',
    lookAt: ['settle'],
    mistakes: [
      'A response waits until the disk reaches an index. The disk can have an older entry at that index.',
      'Only a longer log counts as a change. A replaced entry and a snapshot also need a write.',
      'The response to a snapshot does not wait.',
      'A candidate asks for votes with a log that is not stored yet.',
      'A held response gets its term or its index when it leaves, and so promises more than its write has stored.',
    ],
  },
  {
    about: ['2H.5'],
    read: 'dissertation §10.2.1, and "A server counts itself" in the handout of lab 2H',
    lookAt: ['commitIndexOfLeader', 'handleStored'],
    mistakes: [
      'The leader counts itself with the log in its memory.',
      'The leader counts only when a response arrives, and not when its own write is done.',
      'A notice counts for the whole log, including the entries that came after its write began.',
      'The leader waits for the write of a command, but counts its no-op at once.',
    ],
  },
  {
    about: ['2H.6'],
    read: '"A server counts itself" in the handout of lab 2H',
    lookAt: ['awaitOwnVote', 'handleStored', 'startWrites'],
    mistakes: [
      'A server that is alone leads before its term and vote are stored, or commits from its memory.',
      'A server that is alone stays a candidate, because nothing counts its vote when the write is done.',
      'It is in `votesGranted` while it waits, so your plain Raft ignores its vote as a duplicate.',
      'The numbers of the writes do not begin again after a restart.',
      'A limit on the size of a write or of a request leaves out a long entry.',
    ],
  },
  {
    about: ['2H.12'],
    read: '"What must wait" and "A server counts itself" in the handout of lab 2H',
    lookAt: ['settle', 'handleStored', 'startWrites'],
    mistakes: [
      'The response to a late or repeated request leaves at once, although the memory is ahead of the disk.',
      'The step of one handler does not pass through `settle`. A response with a newer term also begins a write.',
      'The stored index only rises. It must fall when a write stores a shorter log.',
      'The stored index is 0 after a restart, so a message waits for a write that never begins.',
    ],
  },
  {
    about: ['2H.13', '2H.14'],
    read: '"A server counts itself" in the handout of lab 2H',
    lookAt: ['awaitOwnVote', 'handleStored'],
    mistakes: [
      'A server that is alone has no election timer while it waits for its write.',
      'It stores its new term without its vote, and can then vote for another server.',
      'It keeps the votes of its last election, or counts its vote when the write of an earlier term is done.',
    ],
  },
  {
    about: ['2H.7', '2H.8', '2H.10'],
    read: 'dissertation §10.2.1 and §10.2.2, and step 3 in the handout of lab 2H',
    lookAt: ['settle', 'commitIndexOfLeader'],
    mistakes: [
      'The requests of a leader wait for its write, or queue behind a message that waits.',
      'The leader never commits beyond its own disk, even if a majority of other servers has the entry.',
      'Some requests still wait: heartbeats, snapshots, or entries whose write has not begun.',
      'Each change begins a write, so the writes queue in front of the disk.',
      'The leader sends new entries only with a heartbeat, or only one in each request.',
    ],
  },
  {
    about: ['2H.15', '2H.16'],
    read: '"The notice" and "A server counts itself" in the handout of lab 2H',
    lookAt: ['settle', 'handleStored'],
    mistakes: [
      'The held messages, the entries of one write or the unanswered requests have a limit, and the rest is lost.',
      'The server stops waiting for a notice after some time.',
      'A write counts only if no later change is waiting. Under steady load, one always is.',
    ],
  },
  {
    about: ['2H.9'],
    read: '"What must wait" in the handout of lab 2H',
    lookAt: ['settle', 'handleStored', 'awaitOwnVote'],
    mistakes: [
      'The server waits for the notice of each write. A later notice can take its place.',
      'A late notice lowers the number of the last finished write.',
      'A new leader counts itself with an index that it stored before its entries were replaced.',
      'A candidate counts its vote of this term when the write of an earlier term is done.',
    ],
  },
];
