/** Hints for lab 2G. */
import type { Hint } from './hint.ts';

export const jointHints: readonly Hint[] = [
  {
    about: ['2G.1', '2G.9', '2G.10'],
    read: 'steps 1 and 3 in the handout of lab 2G',
    lookAt: ['reconfigure', 'enterJoint', 'leaveJoint'],
    mistakes: [
      {
        typescript:
          'The request has term 0 and is dropped as stale, or the layer is not in `extend`.',
        go: 'The request has term 0 and is dropped as stale, or with_joint.go still has its first line.',
      },
      'A new learner has no nextIndex, or the leader sends its log only to voters.',
      'The leader never drops the old voters, or accepts a request without voters.',
      'A single voter waits for a response before it wins or commits.',
    ],
  },
  {
    about: ['2G.33'],
    read: 'step 1 in the handout of lab 2G',
    lookAt: ['reconfigure'],
    mistakes: [
      'A check of the task is missing, or a new leader waits for its configuration before it appends a no-op.',
      'The leader tries to commit its entry only when a response arrives.',
    ],
  },
  {
    about: ['2G.2', '2G.4', '2G.5'],
    read: 'dissertation §4.2.1',
    lookAt: ['isQuorum', 'commitIndexOfLeader', 'checkQuorum'],
    mistakes: [
      'One of the four counts still uses `servers`: votes, pre-votes, commits or check-quorum.',
      'The size of the majority comes from the voters, but every response is counted.',
    ],
  },
  {
    about: ['2G.3', '2G.22', '2G.35', 'voters-are-kept'],
    read: '§7',
    lookAt: ['keepVoters', 'takeSnapshot', 'handleInstallSnapshotRequest'],
    mistakes: [
      'A snapshot or an entry is copied field by field, without `voters`.',
      'The snapshot has the latest voters, not those at its last index.',
      {
        typescript: 'The layer corrects the state, but keeps the `persist` of the inner Raft.',
        go: 'The snapshot gets its voters only after `persist`, or from a log that is already shortened.',
      },
      'The search for the voters looks in the log, but not in the snapshot.',
      'A server refuses a joint snapshot because it is not among the new voters.',
      'A leader does not leave a joint configuration that was committed before its election.',
    ],
  },
  {
    about: ['well-formed-voters'],
    read: '"The configuration and the request" in the handout of lab 2G',
    lookAt: ['reconfigure', 'leaveJoint'],
    mistakes: [
      'The request has one list of voters, but a configuration has a list of lists.',
      'A server is dropped from `servers` while it is still an old voter.',
      'The leader accepts a request without voters.',
    ],
  },
  {
    about: ['2G.6', '2G.7', '2G.13', 'only-voters-stand'],
    read: 'dissertation §4.2.1 and §4.2.2',
    lookAt: ['mayLead', 'withLearners'],
    mistakes: [
      'A server starts elections because it is in `servers`.',
      'A voter refuses a snapshot in which it is a learner.',
      'The election timer checks for a learner, but TimeoutNow or a late pre-vote does not.',
      'The leader accepts any member as the target of a transfer.',
    ],
  },
  {
    about: ['2G.8', 'learners-stay-learners'],
    read: 'step 2 in the handout of lab 2G',
    lookAt: ['withLearners', 'changeServers'],
    mistakes: [
      'The leader appends a plain list of servers, which makes all learners voters.',
      'It rejects whenever `voters` is present, but also writes that field when all servers vote.',
    ],
  },
  {
    about: ['2G.11', '2G.20'],
    read: '§6, Figure 11',
    lookAt: ['leaveJoint', 'mayLead'],
    mistakes: [
      'The leader leaves the joint configuration only on a request, or only if it has appended that entry itself.',
      'A new leader takes the joint configuration in its log for committed.',
      'The leader steps down only if it is missing from `servers`.',
      'An old voter starts no election, or omits its own vote, although the change is uncommitted.',
    ],
  },
  {
    about: ['2G.12', 'quorums-overlap'],
    read: '§6, Figure 10',
    lookAt: ['reconfigure', 'enterJoint'],
    mistakes: [
      'The entry that adds a learner has no `voters`, so the new server votes at once.',
      'The leader acts on a request while its latest configuration is uncommitted or joint.',
      'The two lists are swapped. The old voters come first.',
    ],
  },
  {
    about: ['2G.14', '2G.15', '2G.16', '2G.27', '2G.28', 'learner-catches-up'],
    read: 'dissertation §4.2.1, Figure 4.5',
    lookAt: ['hasCaughtUp', 'enterJoint'],
    mistakes: [
      'The leader waits only for the commit of the entry that adds the learner.',
      'One acknowledgement is enough, or one of several learners.',
      'The learner must reach the end of the log, which moves on under load, or a goal that moves with each heartbeat.',
      'A learner may lack a fixed number of entries, however old they are.',
      'A new leader notes a commitIndex that is too low, or an added learner keeps its old matchIndex.',
      'The leader keeps to an old request while it waits for a learner. Only the latest request counts.',
    ],
  },
  {
    about: ['2G.34', 'commands-go-on'],
    read: 'step 3 and "Keep accepting commands" in the handout of lab 2G',
    lookAt: ['reconfigure', 'leaveJoint', 'clientRequest'],
    mistakes: [
      'A move waits until the whole log is committed. Only the latest configuration must be.',
      'Each command restarts the heartbeat timer, so the leader never tries to leave the joint configuration.',
      'The leader rejects commands while its configuration is joint or uncommitted.',
    ],
  },
  {
    about: ['2G.17', '2G.18', '2G.23', '2G.29'],
    read: '§6',
    lookAt: ['isQuorum', 'commitIndexOfLeader', 'checkQuorum'],
    mistakes: [
      'The two lists are merged, even if only for a third majority, or only one is counted.',
      'The leader commits the higher of the two indexes that the majorities have reached.',
      'Votes and commits need both majorities, but pre-votes or check-quorum do not.',
      'Check-quorum ignores the responses of a voter that is in only one list.',
    ],
  },
  {
    about: ['2G.19', '2G.30'],
    read: 'step 2 and "A learner follows" in the handout of lab 2G',
    lookAt: ['withLearners', 'handleRequestVoteRequest'],
    mistakes: [
      'A learner denies votes or pre-votes. Only the candidate knows whether they count.',
      'A learner never forgets its leader, so its lease never ends.',
      'A server denies its vote to a candidate that it takes for a learner.',
      'A learner ignores a pre-vote of another term, so the two terms never meet.',
    ],
  },
  {
    about: ['2G.32', 'request-ends-with-term'],
    read: 'steps 4 and 5 in the handout of lab 2G',
    lookAt: ['reconfigure', 'hasCaughtUp', 'leaveJoint'],
    mistakes: [
      'A leader continues a request of its earlier term, and undoes the work of the leader in between.',
      'The noted commitIndex of an earlier term still counts, or its term is never replaced.',
      'A flag says that a change is under way, and stays set after the entry is replaced. Ask the log instead.',
    ],
  },
  {
    about: ['2G.21', '2G.24'],
    read: '§6, and "What is required" in the handout of lab 2G',
    lookAt: ['configuration', 'reconfigure', 'mayLead'],
    mistakes: [
      'A copy of the voters, the index of a change, or a remembered request outlives its entry or its leader.',
      'A server starts no election although the entry that makes it a learner is uncommitted.',
      'A new leader has no entry of its term, so the last configuration is never committed.',
    ],
  },
];
