/** Hints for lab 2F. */
import type { Hint } from './hint.ts';

export const steadyHints: readonly Hint[] = [
  {
    about: ['2F.1', '2F.2', '2F.3', '2F.6', 'election-follows-pre-vote', 'grants-of-own-term'],
    read: 'dissertation §9.6, and step 1 in the handout of lab 2F',
    lookAt: ['requestPreVotes', 'handlePreVoteResponse'],
    mistakes: [
      {
        typescript:
          'raft.ts does not export `extended`, or `extend` does not use the layer of the pre-vote yet.',
        go: 'steady_leader.go still begins with `//go:build ignore`, so Go leaves it out.',
      },
      'A candidate starts its next election without asking, or uses the pre-votes of an earlier term.',
      'The server counts denials, or counts a duplicate twice. A server that is alone waits for a response.',
      'A server that asks ignores a snapshot of its leader, or clears its vote when it follows that leader again.',
      'The request has the next term instead of the current one, or the sender arms no election timer.',
    ],
  },
  {
    about: ['2F.30', '2F.31', '2F.32', '2G.31'],
    read: 'the story of the earlier scenario that the failed seed runs',
    lookAt: ['requestPreVotes', 'handlePreVoteRequest'],
    mistakes: [
      'New code drops an effect of the old code, or sets a timer that the old code leaves alone.',
      'New code counts servers by itself, and forgets an even number, a lone server or a changed configuration.',
      'New code acts on a message of an older term.',
    ],
  },
  {
    about: ['well-formed-bodies'],
    read: '"The messages" in the handout of lab 2F',
    lookAt: ['requestPreVotes', 'handlePreVoteRequest', 'sendTimeoutNow'],
    mistakes: [
      {
        typescript: 'A field has the name from a real vote, such as voteGranted.',
        go: 'A field has no JSON tag, or its tag has omitempty, which drops 0 and false.',
      },
      'A pre-vote from an earlier lab uses a reserved name with another body.',
    ],
  },
  {
    about: ['2F.4', '2F.5', '2F.29', 'up-to-date-pre-votes', 'pre-vote-promises-nothing'],
    read: 'dissertation §9.6',
    lookAt: ['handlePreVoteRequest', 'handlePreVoteResponse'],
    mistakes: [
      'The code is a copy of the real vote: it reads or sets votedFor, or restarts the election timer.',
      'The server does not compare the logs, or compares only their lengths.',
      'A request of an older term gets no response, or the sender ignores the term of a denial.',
      'A request gets no response because its sender or its receiver is not in the receiver’s configuration.',
    ],
  },
  {
    about: ['2F.7', '2F.8', '2F.9', '2F.34', 'healthy-leader-stays', 'lease-lasts'],
    read: 'dissertation §9.6 and §4.2.3',
    lookAt: ['handlePreVoteRequest', 'renewLease', 'checkQuorum'],
    mistakes: [
      'A follower grants a pre-vote while it hears the leader, or the leader itself grants one.',
      'A server keeps counting pre-votes after it has heard from the leader, or has won.',
      'A snapshot, or a request that the follower rejects, does not renew its lease.',
      'If the leader stepped down in its own term, check-quorum missed a response or the leader itself.',
    ],
  },
  {
    about: ['2F.10', 'lease-ends'],
    read: 'dissertation §4.2.3, and step 2 in the handout of lab 2F',
    lookAt: ['renewLease', 'endLease'],
    mistakes: [
      'Only the election timer ends the lease, or the lease lasts for the longest election timeout.',
      'A later effect of the same step cancels the timer of the lease.',
      'A request of an older term renews the lease.',
    ],
  },
  {
    about: ['2F.11', '2F.12', '2F.13', '2F.14', '2F.15', 'leader-checks-quorum'],
    read: 'dissertation §6.2',
    lookAt: ['checkQuorum', 'listen'],
    mistakes: [
      'A new leader starts no round, or a new round keeps the responses of the last one.',
      'The leader always counts itself, or never. It counts only if it is in the configuration.',
      'A leader that steps down arms no election timer, or keeps leaderId and so denies all pre-votes.',
    ],
  },
  {
    about: ['2F.16', '2F.17', '2F.18', '2F.28'],
    read: 'dissertation §6.2, and step 3 in the handout of lab 2F',
    lookAt: ['listen', 'hear', 'renewLease'],
    mistakes: [
      'Only a successful AppendEntries response counts, or only one that raises matchIndex.',
      'A snapshot, or a request that the follower rejects, does not renew its lease.',
      'A server that was added during a round must answer before that round ends, or a lone leader starts no round.',
      'A PreVoteRequest counts as a response.',
    ],
  },
  {
    about: ['2F.35', '2F.37'],
    read: 'steps 2 and 3, and "Timeouts" in the handout of lab 2F',
    lookAt: ['renewLease', 'listen', 'clientRequest'],
    mistakes: [
      'A lease or a round lasts for a heartbeat interval or two. Each must last for at least 150 ms.',
      'Each command restarts the heartbeat timer, so the first round never starts.',
      'Each command restarts the election timer, so a round never ends.',
    ],
  },
  {
    about: ['2F.19', '2F.24', 'target-wins'],
    read: 'dissertation §3.10, and the end of §4.2.3',
    lookAt: ['transferLeadership', 'handleTimeoutNow', 'handleRequestVoteRequest'],
    mistakes: [
      'The leader drops the request of the administrator, because its term is 0.',
      'The target asks for pre-votes, or the voters ignore it because they hear the leader.',
      'A transfer or a TimeoutNow still counts in a later term.',
    ],
  },
  {
    about: ['2F.20', '2F.21', '2F.36', 'target-has-whole-log', 'transfer-stops-appends'],
    read: 'dissertation §3.10',
    lookAt: ['sendTimeoutNow', 'clientRequest', 'changeServers'],
    mistakes: [
      'The leader uses nextIndex or commitIndex. The matchIndex of the target must be the last index of the log.',
      'It looks at the target only when the request arrives, and not after each response.',
      'It rejects commands but not configurations, or ends the transfer as soon as it has sent TimeoutNow.',
      'The target obeys a TimeoutNow of an older term.',
      'The leader takes a matchIndex of 0 for no answer, or waits until its last entry is committed.',
    ],
  },
  {
    about: ['2F.22', '2F.23', '2F.25', 'failed-transfer-ends'],
    read: 'the end of dissertation §3.10',
    lookAt: ['abortTransfer', 'transferLeadership'],
    mistakes: [
      'The leader never aborts, or each repeated request starts the time again.',
      'It begins a transfer to itself, or to a server outside its configuration.',
      'The target ignores TimeoutNow while it asks for pre-votes, or knows no leader.',
    ],
  },
  {
    about: ['2F.33'],
    read: 'steps 4 and 5 in the handout of lab 2F',
    lookAt: ['transferLeadership', 'abortTransfer', 'listen', 'requestPreVotes'],
    mistakes: [
      'A new transfer keeps the term, the target or the age of the last one. Set all its fields.',
      'Only some of the ways to step down end the transfer. Store its term, and compare that.',
      'The leader aborts at its next heartbeat, before the target can have answered.',
      'The grants of an earlier pre-vote, or the silent servers of an earlier term, still count.',
    ],
  },
];
