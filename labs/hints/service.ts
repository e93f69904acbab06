/** Hints for labs 3A to 3D. */
import type { Hint } from './hint.ts';

const oneServer: readonly Hint[] = [
  {
    about: ['3A.1', 'last-applied', 'no-ops-are-counted'],
    read: '"The log" in the handout of lab 3A',
    lookAt: ['call', 'receive', 'apply', 'receiveReply'],
    mistakes: [
      'The command does not name its client, so `apply` cannot address the reply.',
      '`lastApplied` is not set on every path through `apply`: also for a duplicate, and for a no-op.',
      {
        typescript:
          'The reply is sent with the output, but the new store is not put into the state.',
        go: 'A method has a value as its receiver instead of a pointer, so it changes only a copy.',
      },
    ],
  },
  {
    about: ['3A.2', '3A.3'],
    read: '`Operation` in skeleton/contract/service.ts',
    lookAt: ['perform'],
    mistakes: [
      'An output differs from the contract: append returns the new length, and delete whether there was a value.',
      {
        typescript:
          'The empty string is taken for a missing value, by `||` or by an `if` without a comparison.',
        go: 'The empty string is taken for a missing value. Use the second result of the lookup.',
      },
      {
        typescript:
          'The store is a plain object, which already has a "constructor". Use the map of map.ts.',
        go: 'cas compares the pointer `Expected` instead of its string, or reads it although it is nil.',
      },
    ],
  },
  {
    about: ['3A.5', '3A.6', '3A.7', '3B.4', 'message-budget'],
    read: '"What is required" in the handout of lab 3A',
    lookAt: ['call', 'timeout', 'receiveReply'],
    mistakes: [
      'Only the first attempt arms the timer, so nothing follows a lost retry.',
      'The timer fires after the call has returned, and the client sends the old request again.',
      'The client sends at once after "not the leader", instead of arming the timer.',
      'A pause doubles without a maximum.',
    ],
  },
  {
    about: ['3A.4', '3A.8', '3A.9', '3A.10', '3A.13', '3A.16'],
    read: '§8 on serial numbers; dissertation §6.3',
    lookAt: ['execute', 'call', 'timeout'],
    mistakes: [
      'A retry gets a new number, or a new call keeps the old one, or the numbers begin again after some limit.',
      'The service has one last number for all clients, instead of one for each.',
      'The check for duplicates is only in `receive`, and both copies are in the log before either is applied.',
      'The sessions or the store have a fixed size, or two keys with the same hash share a value.',
      'A duplicate gets no reply, or one that is computed from the current value.',
      'The session is updated only if the store has changed, so a failed cas can run again.',
      {
        typescript: 'A saved output of false, 0 or null is taken for a missing one.',
        go: 'A session is a copy from the map, and the changed copy is not stored again.',
      },
      'A reply has no number, so the client takes the second reply to one call for the reply to the next.',
    ],
  },
  {
    about: ['3A.11', '3A.12', 'one-return', 'ends-only-open-calls'],
    read: 'step 5 in the handout of lab 3A',
    lookAt: ['execute', 'receiveReply'],
    mistakes: [
      'The service detects only an equal number, so an older request runs again.',
      'The client accepts any reply, without comparing its number with that of the open call.',
      'The client still counts the call as open after it has returned, so a second copy of the reply returns again.',
    ],
  },
  {
    about: ['3A.17', '3B.17', '3B.18'],
    read: '"Progress" in the handout of lab 3A',
    lookAt: ['receive', 'timeout', 'receiveReply'],
    mistakes: [
      'Each request arms the timer of a batch again, so it never fires while requests keep coming.',
      'Waiting requests are not served in the order of their arrival.',
      'The client takes only the reply to its last attempt, or only from the server that it has asked last.',
      'The client gives up after many hints, or stops asking a server that was silent.',
      'A count of open proposals includes those of an earlier term.',
    ],
  },
  {
    about: ['3A.14', '3A.15', '3B.15', '3C.14', '3C.15', '3D.15', 'linearizability'],
    read: '"Failures in this lab" in the handout of lab 3A',
    lookAt: ['apply', 'execute', 'receiveReply'],
    mistakes: [
      'A write is executed twice: the check for duplicates is in `receive`, and both copies were in the log before it.',
      'A late packet is taken for a current one. For each type of packet, ask what a copy from long ago would do.',
      'A server replies before the entry is applied, or from a store that may be out of date.',
      'The code relies on a timer or on a fixed limit. In the search, timers fire at any moment, and limits vary.',
    ],
  },
];

const replication: readonly Hint[] = [
  {
    about: ['3B.1', '3B.2', '3B.3', '3B.5'],
    read: '§8; dissertation §6.2',
    lookAt: ['timeout', 'receiveReply', 'proposed', 'apply'],
    mistakes: [
      'After a timeout, the client asks the same server again.',
      'Hints lead the client in a circle between an old leader and its follower, so it never asks the others.',
      'A server that knows no leader names itself or a guess, and the client follows that hint for ever.',
      '`apply` takes a no-op for a command, or does not count its index.',
      'Each call begins at the first server, instead of the one that answered last.',
    ],
  },
  {
    about: ['3B.6', '3B.7', '3B.8', '3B.13', '3B.16', '3C.6', '3C.18'],
    read: '"The idea" in the handout of lab 3B',
    lookAt: ['receive', 'proposed', 'apply', 'statusChanged'],
    mistakes: [
      'The server replies when its proposal is accepted, or answers a get from its store.',
      '`apply` replies to the client that waits at the index, although the entry is another request.',
      'The server ignores a retry because it has proposed the request before, but that entry is lost or in a snapshot.',
      '`statusChanged` drops the work of a leader only if the role is another one. The server may lead again by then.',
    ],
  },
  {
    about: ['3B.9', '3B.10', '3B.11', '3B.12', '3B.14'],
    read: 'dissertation §6.3',
    lookAt: ['apply', 'execute', 'receiveReply'],
    mistakes: [
      'Duplicates are detected only when a request arrives, and not in `apply`.',
      'The sessions are outside `replicated`, or only the leader updates them, or a new term clears them.',
      'The client takes "not the leader" or a lost entry for proof of a failure, and uses a new number.',
    ],
  },
  {
    about: ['only-the-log-writes', 'replicas-agree'],
    read: '§2 with Figure 1, and `ServiceState` in skeleton/contract/service.ts',
    lookAt: ['receive', 'apply', 'restore'],
    mistakes: [
      '`replicated` has a field that belongs to one server, such as the waiting requests.',
      'A session is opened or updated when a request arrives, instead of in `apply`.',
      '`apply` changes `replicated` in a way that depends on the role or the current term.',
      'The snapshot lacks a part of `replicated`, or `restore` keeps a part of the old value.',
    ],
  },
];

const memory: readonly Hint[] = [
  {
    about: ['3C.1', '3C.7', '3C.8', '3C.16', '3C.17', '3C.21', 'bounded'],
    read: '"What is required" in the handout of lab 3C',
    lookAt: ['apply', 'execute', 'statusChanged', 'restore'],
    mistakes: [
      'Only the leader takes snapshots, or the path for a no-op or a duplicate skips the check.',
      'A server puts off its snapshot while a proposal is open. Under load one always is, and a lost one stays open.',
      'A session keeps all outputs, or a table keeps requests that are answered.',
      'A request waits until its own entry is applied, but that entry was replaced, or a snapshot covers it.',
      'A list or a map gains an item for each term, timeout or retry.',
      'A debug log is part of the state, or is a global variable that keeps all its lines.',
      'A deleted key or an evicted client stays in its map with an empty value.',
      'The service never evicts a session, or does not take the limit from `env.limits.sessions`.',
    ],
  },
  {
    about: ['3C.2', '3C.3', '3C.4', '3C.5', '3C.19'],
    read: '§7 with Figure 12',
    lookAt: ['apply', 'restore'],
    mistakes: [
      'The snapshot has the store, but not the sessions with their outputs.',
      'The data is from before the entry, or the index is `commitIndex` instead of the applied one.',
      'The data counts requests that still wait for their entry.',
      '`restore` merges the snapshot into the old store, or does not set `lastApplied`.',
      'A format of your own for snapshots fails with no keys, with many, or with unusual strings.',
    ],
  },
  {
    about: ['3C.9', '3C.10', '3C.11', '3C.20', 'gives-up-only-if-evicted'],
    read: 'step 4 in the handout of lab 3C; dissertation Figure 6.1',
    lookAt: ['execute', 'receiveReply'],
    mistakes: [
      'The service keeps more than `env.limits.sessions` sessions, so no client ever gives up.',
      'A write without a session opens one, always or if its number is 1.',
      'A session is known only by its client, so a late registration makes old writes valid again.',
      'After "expired", the client repeats the write in a new session, or keeps the old session for its next write.',
      'A repeated registration replaces the session that the client uses, or takes a second place.',
      'The id of a new session comes from the sessions that are left, so an evicted one can get its id again.',
      'After giving up, the client uses a number again, so a late reply ends its next call.',
    ],
  },
  {
    about: ['3C.12', '3C.13'],
    read: 'dissertation §6.3 on the expiry of sessions',
    lookAt: ['execute', 'restore'],
    mistakes: [
      'The service evicts the session that was opened first, instead of the one that has not written for longest.',
      'A registration does not count as a use, so the next one evicts the new session.',
      'The order of use is outside `replicated`, so a restart or a snapshot loses it.',
      {
        typescript: 'The service evicts one session too early.',
        go: 'The service evicts one session too early, or lets the order of a loop over a map decide a tie.',
      },
    ],
  },
];

const reads: readonly Hint[] = [
  {
    about: ['3D.1', '3D.2', '3D.3', '3D.4', '3D.5', 'reads-skip-the-log'],
    read: 'steps 1 and 2 in the handout of lab 3D',
    lookAt: ['receiveRead', 'receive', 'apply'],
    mistakes: [
      'The leader does not count itself, or checks for a majority only when an answer arrives.',
      'A read waits for an entry of the current term, but nobody proposes one.',
      'A read compares `lastApplied` with a term, and not with an index.',
      'A lost question is never repeated, or only a few times, and its round blocks all later reads.',
      'A read that arrives during a round replaces the waiting one, or goes through the log.',
      'A round answers only one of its reads, or a timeout replaces it before its confirmations can arrive.',
      'Writes wait until no round is open.',
    ],
  },
  {
    about: ['3D.6', '3D.7', '3D.8', '3D.9', '3D.10', '3D.14', '3D.16', '3D.17'],
    read: 'dissertation §6.4, step 3',
    lookAt: ['receiveRead', 'receive', 'statusChanged'],
    mistakes: [
      'An answer does not name its round and its term, so a copy of an old one counts.',
      'The number of a round comes from the log or the term, so it repeats while nobody writes.',
      'A read joins a round whose questions were sent before it arrived.',
      'The leader counts answers instead of servers.',
      'The rounds and the reads of an earlier term stay in the state.',
      'A leader that is elected again resumes an old read with the index that it noted then.',
      'A flag says that the timer is armed, but the timer has fired while the server did not lead.',
      'A follower ignores rounds below the last one that it has answered, even in a later term.',
      'A confirmation counts for all rounds up to its number, and that number is from an earlier term.',
      'A server confirms although its Raft has a later term. Read `env.raft`: `statusChanged` may come late.',
    ],
  },
  {
    about: ['3D.11', '3D.12', '3D.13'],
    read: 'dissertation §6.4, steps 1, 2 and 4',
    lookAt: ['receiveRead', 'apply'],
    mistakes: [
      'A new leader notes its `commitIndex` before it has applied an entry of its present term.',
      'The read is answered as soon as it is confirmed, although `lastApplied` is below the noted index.',
      'A read shares an index that was noted before it arrived.',
      '`restore` counts as an entry of the current term.',
      'A follower answers from its own store.',
    ],
  },
];

export const serviceHints: readonly Hint[] = [
  ...oneServer,
  ...replication,
  ...memory,
  ...reads,
].map((hint) => ({ ...hint, isOfService: true }));
