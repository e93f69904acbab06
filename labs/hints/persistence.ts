/** Hints for lab 2C. */
import type { Hint } from './hint.ts';

export const persistenceHints: readonly Hint[] = [
  {
    about: ['2C.1', '2C.2', '2C.3', '2C.4', '2C.5'],
    read: 'Figure 2 "State", and §5.5',
    lookAt: ['restart', 'handleAppendEntriesRequest', 'clientRequest'],
    mistakes: [
      'The server starts fresh although its disk has a state.',
      'The log is persisted on followers but not on the leader, or the other way round.',
      {
        typescript: 'The effect persists the state that the handler got, not the new one.',
        go: 'The handler calls `persist` before it changes the state. Or it has `defer s.persist()`, which runs after the sends.',
      },
    ],
  },
  {
    about: ['durability', 'promises-survive', 'refusal-has-stored-term'],
    read: 'Figure 2 "State", and "Persist before you send" in the handout of lab 2C',
    lookAt: [
      'handleRequestVoteRequest',
      'handleAppendEntriesRequest',
      'electionTimeout',
      'clientRequest',
      'restart',
    ],
    mistakes: [
      'The message comes before the write in the list of effects.',
      'One path changes the term, the vote or the log, and does not persist. Denials, rejections and replies are easy to miss.',
      'The effect persists a state from before the last change.',
      'The restart drops a field of the disk.',
    ],
  },
  {
    about: ['2C.11', '2C.34', '2C.38', 'fast-backup'],
    read: 'the end of §5.3, and "Log repair must be fast" in the handout of lab 2C',
    lookAt: ['handleAppendEntriesRequest', 'handleAppendEntriesResponse'],
    mistakes: [
      'The follower gives a hint for a conflicting entry, but none for a log that is too short.',
      'The hint names the conflicting index itself, not the first index of its term, so the leader goes back by one.',
      'The leader ignores the hint, or a late rejection moves nextIndex forward again.',
    ],
  },
  {
    about: ['2C.15', '2C.25'],
    read: 'Figure 2 "Candidates" and "State"',
    lookAt: ['electionTimeout', 'restart'],
    mistakes: [
      'The requests are sent before the new term is persisted.',
      'The term is persisted, but the vote is added to the state only afterwards.',
    ],
  },
  {
    about: ['2C.16', '2C.23', '2C.24'],
    read: 'Figure 2 "RequestVote RPC" and "State"',
    lookAt: ['handleRequestVoteRequest', 'restart'],
    mistakes: [
      'The server persists only when its term changes. A vote in a known term is a change, too.',
      'The reply comes before the write.',
      'The restart clears the vote, as if it were part of the role.',
    ],
  },
  {
    about: ['2C.17', '2C.27'],
    read: 'Figure 2 "All Servers" and "State"',
    lookAt: [
      'handleRequestVoteResponse',
      'handleAppendEntriesResponse',
      'handleAppendEntriesRequest',
    ],
    mistakes: [
      'A term that comes from a reply or a rejected request is not persisted. A later message then carries it.',
      'A handler persists only if its own step changed something, and an earlier step left a change unwritten.',
      'The restart takes the term from the last log entry.',
    ],
  },
  {
    about: ['2C.18', '2C.28', 'replaced-stays-replaced'],
    read: 'rules 3 and 4 of Figure 2 "AppendEntries RPC", and "State"',
    lookAt: ['handleAppendEntriesRequest'],
    mistakes: [
      'The log is persisted only if its length changed. A replaced entry can leave the length as it was.',
      'The shortened log and the new entries are persisted in two writes.',
      'The acknowledgement comes before the write.',
      'A write or the restart cuts a long log, a long command or a large term.',
    ],
  },
  {
    about: ['2C.19', '2C.20', '2C.29', '2C.36'],
    read: '"Persist before you send" in the handout of lab 2C',
    lookAt: ['clientRequest', 'handleAppendEntriesResponse', 'electionTimeout'],
    mistakes: [
      'The leader does not persist its own entries, but counts its copy toward the majority.',
      'In a cluster of one, the entry is applied before it is persisted.',
      'A server without peers becomes leader on a shortcut that skips the write of its term and vote.',
    ],
  },
  {
    about: ['2C.21', '2C.31', 'starts-as-follower'],
    read: '§5.2, first paragraph, and Figure 2 "State"',
    lookAt: ['restart'],
    mistakes: [
      'The server concludes from its vote for itself that it is still a candidate or the leader.',
      'The role is persisted with the rest of the state, and read back from the disk.',
    ],
  },
  {
    about: ['2C.22', '2C.33', 'disk-is-whole'],
    read: 'the first comment in skeleton/contract/effects.ts',
    lookAt: ['restart', 'handleAppendEntriesRequest'],
    mistakes: [
      'A handler persists twice, and the first write is no valid state: it has new entries with the old term, for example.',
      'The restart persists a fresh state before it looks at the disk. It need not write at all.',
    ],
  },
  {
    about: ['2C.26', 'free-vote-is-granted-after-restart'],
    read: 'the comment on `votedFor` in skeleton/contract/data.ts',
    lookAt: ['updateTerm', 'restart'],
    mistakes: [
      'The new term is persisted together with the vote of the old term.',
      'A restarted server denies all votes to be safe, or treats a missing vote as a vote for itself.',
    ],
  },
  {
    about: ['2C.30', 'restart-commit'],
    read: 'Figure 2 "Volatile state on all servers"',
    lookAt: ['restart', 'commitTo'],
    mistakes: [
      'The restart applies the log, although its end may be uncommitted.',
      'lastApplied starts above 0 without any apply, so the empty state machine never gets the first entries.',
      "A stored commit index is the leader's instead of the server's own, or is written before its entries.",
    ],
  },
  {
    about: ['2C.32'],
    read: '§5.2, first paragraph',
    lookAt: ['restart'],
    mistakes: [
      'Only the first start arms the election timer. No timer survives a crash.',
      'The path for a restart returns the disk as the state, without the volatile fields.',
    ],
  },
];
