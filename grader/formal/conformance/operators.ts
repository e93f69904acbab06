/**
 * Lists the operators of the specification that a student's code can get wrong, and says what each means.
 *
 * `diagnosis.ts` explains a forbidden step by overriding one operator at a time, until the specification allows the
 * step. There are two kinds of operator. A test, such as `LogUpToDate`, is a condition, and is forced to true or false.
 * A value, such as `FollowerCommit`, computes a part of the new state, and is replaced with the code's own result.
 */
import type { Override } from './spec-query.ts';

/** The tests (Boolean operators) in each action, most informative first. */
const TESTS: Readonly<Record<string, readonly string[]>> = {
  ElectionTimeout: ['Leads', 'IsQuorum', 'Belongs'],
  HeartbeatTimeout: ['Leads'],
  HandleCustom: ['Leads'],
  HandleRequestVoteRequest: ['VoteFree', 'LogUpToDate', 'OfThisTerm'],
  HandleRequestVoteResponse: ['VoteCounts', 'IsQuorum'],
  ClientRequest: ['Leads', 'OfOwnTerm', 'IsQuorum', 'Belongs'],
  HandleAppendEntriesRequest: ['FromOldLeader', 'LogOk'],
  HandleAppendEntriesResponse: ['AnswerCounts', 'OfOwnTerm', 'IsQuorum', 'Belongs'],
  TakeSnapshot: ['MayCompact', 'KnowsServers'],
  HandleInstallSnapshotRequest: ['FromOldLeader', 'IsNewSnapshot', 'KeepsSuffix'],
  HandleInstallSnapshotResponse: ['AnswerCounts', 'OfOwnTerm', 'IsQuorum', 'Belongs'],
  ChangeServers: [
    'Leads',
    'DiffersByOne',
    'NoChangeUnderWay',
    'CommittedInOwnTerm',
    'OfOwnTerm',
    'IsQuorum',
    'Belongs',
  ],
};

/** More tests for every action in labs 2F and 2G, because there a leader may change the configuration in any step. */
const JOINT_TESTS = [
  'AllVote',
  'MayReconfigure',
  'MayFollow',
  'CommittedInOwnTerm',
  'HasQuorum',
  'JointBelongs',
];

/** The operators that compute values in each action. Those that could explain almost any step come last. */
const VALUES: Readonly<Record<string, readonly string[]>> = {
  ElectionTimeout: [
    'OwnVote',
    'EnterTerm',
    'FirstMatchIndex',
    'CommitTo',
    'BecomeLeader',
    'BecomeFollower',
  ],
  HandleRequestVoteRequest: ['UpdateTerm', 'EnterTerm', 'BecomeFollower'],
  HandleRequestVoteResponse: [
    'UpdateTerm',
    'FirstMatchIndex',
    'CommitTo',
    'BecomeLeader',
    'BecomeFollower',
  ],
  ClientRequest: ['CommitTo'],
  HandleCustom: ['OwnVote', 'UpdateTerm', 'EnterTerm', 'Meet', 'CommitTo', 'BecomeFollower'],
  HandleAppendEntriesRequest: [
    'UpdateTerm',
    'StoreEntries',
    'FollowerCommit',
    'AcknowledgedIndex',
    'CommitTo',
    'BecomeFollower',
  ],
  HandleAppendEntriesResponse: ['UpdateTerm', 'NewMatchIndex', 'CommitTo', 'BecomeFollower'],
  Restart: ['Disk', 'RestartIndexes'],
  TakeSnapshot: ['SnapshotTerm', 'SnapshotServers', 'SnapshotVoters', 'LogBehind'],
  HandleInstallSnapshotRequest: ['UpdateTerm', 'InstalledSnapshot', 'BecomeFollower'],
  ChangeServers: ['Meet', 'CommitTo'],
  HandleInstallSnapshotResponse: [
    'UpdateTerm',
    'InstalledIndex',
    'NewMatchIndex',
    'CommitTo',
    'BecomeFollower',
  ],
};

/** The meaning of an operator, and the server and message fields that it depends on. */
export interface OperatorMeaning {
  readonly text: string;
  readonly server: readonly string[];
  readonly message: readonly string[];
}

/** `server` and `message` are lists of field names, separated by spaces. A report shows the values of these fields. */
function meaning(text: string, server = '', message = ''): OperatorMeaning {
  const names = (list: string) => list.split(' ').filter((name) => name !== '');
  return { text, server: names(server), message: names(message) };
}

/** The operators of `Raft.tla`. */
const MEANINGS: Readonly<Record<string, OperatorMeaning>> = {
  Leads: meaning('the server is the leader', 'role'),
  IsQuorum: meaning('a majority of the configuration agrees', 'votesGranted matchIndex'),
  Belongs: meaning('the server belongs to its configuration', 'log'),
  OfThisTerm: meaning('the message is from the current term of the server', 'currentTerm', 'term'),
  VoteFree: meaning(
    'the server has not voted for another candidate in this term',
    'currentTerm votedFor',
    'term from',
  ),
  LogUpToDate: meaning(
    'the log of the candidate is at least as up-to-date as the log of the voter',
    'log',
    'lastLogIndex lastLogTerm',
  ),
  VoteCounts: meaning(
    'the server is a candidate, and the vote was granted in its current term',
    'role currentTerm',
    'term voteGranted',
  ),
  OfOwnTerm: meaning(
    'the committed entry is from the current term of the leader',
    'currentTerm log',
  ),
  FromOldLeader: meaning('the request is from an older term', 'currentTerm', 'term'),
  LogOk: meaning(
    'the log has an entry of term prevLogTerm at prevLogIndex',
    'log',
    'prevLogIndex prevLogTerm',
  ),
  AnswerCounts: meaning(
    'the server is the leader, and the response is from its current term',
    'role currentTerm',
    'term',
  ),
  MayCompact: meaning('all entries up to the index are applied', 'commitIndex'),
  KnowsServers: meaning('the server knows the configuration at the index', 'log'),
  IsNewSnapshot: meaning('the snapshot goes beyond the commitIndex of the server', 'commitIndex'),
  KeepsSuffix: meaning('the log has the last entry of the snapshot', 'log'),
  DiffersByOne: meaning('the configurations differ by one server', 'log'),
  NoChangeUnderWay: meaning('every configuration in the log is committed', 'commitIndex log'),
  CommittedInOwnTerm: meaning(
    'an entry from the current term of the leader is committed',
    'currentTerm commitIndex log',
  ),
  Disk: meaning(
    'a server writes its state to disk before it sends it, and restarts with that state',
  ),
  RestartIndexes: meaning('a restart commits only entries that the server has committed before'),
  UpdateTerm: meaning(
    'a server adopts a newer term, and no other one, and becomes a follower',
    'currentTerm role',
    'term',
  ),
  OwnVote: meaning('a candidate votes for itself'),
  EnterTerm: meaning('a newer term clears the vote', 'currentTerm votedFor'),
  BecomeFollower: meaning(
    'a server that becomes a follower keeps its vote and its log',
    'currentTerm role votedFor log',
  ),
  BecomeLeader: meaning('a server that becomes leader keeps its vote and its log', 'votedFor log'),
  StoreEntries: meaning(
    'a follower deletes only conflicting entries and appends only missing ones',
    'log',
    'prevLogIndex entries',
  ),
  FollowerCommit: meaning(
    'a follower commits up to leaderCommit, but not beyond the last entry of the request',
    'commitIndex',
    'prevLogIndex entries leaderCommit',
  ),
  CommitTo: meaning(
    'commitIndex never decreases, and each entry that it passes is applied once, in order',
    'commitIndex',
  ),
  AcknowledgedIndex: meaning(
    'a response acknowledges the last entry of the request, and after it only committed entries',
    'commitIndex log',
    'prevLogIndex entries',
  ),
  NewMatchIndex: meaning(
    'matchIndex is the index that the follower has acknowledged, and never decreases',
    'matchIndex',
    'from matchIndex',
  ),
  InstalledIndex: meaning(
    'matchIndex is the index that the follower has installed',
    'matchIndex',
    'from matchIndex',
  ),
  FirstMatchIndex: meaning('a new leader starts with matchIndex 0 for every server'),
  SnapshotTerm: meaning('the term of a snapshot is the term of its last entry', 'log'),
  SnapshotServers: meaning('the servers of a snapshot are those at its last entry', 'log'),
  InstalledSnapshot: meaning(
    'a snapshot replaces the entries that it covers, with its servers and its data',
    'commitIndex log',
  ),
  Meet: meaning('a leader starts with matchIndex 0 for a server that it adds', 'matchIndex'),
  LogBehind: meaning('all entries after a snapshot stay in the log', 'log'),
};

/** The operators of `RaftSteady.tla`: pre-votes and leadership transfers (lab 2F). */
const STEADY: Readonly<Record<string, OperatorMeaning>> = {
  StartElection: meaning(
    'an election follows pre-votes from a majority, or a TimeoutNow, of the current term',
    'currentTerm',
  ),
  MayAsk: meaning('only a voter that does not lead asks for pre-votes', 'role log'),
  PreVoteRequest: meaning(
    'a PreVoteRequest has the current term of its sender, and the index and term of its last entry',
    'currentTerm log',
  ),
  PreVoteResponse: meaning('a PreVoteResponse has the current term of its sender', 'currentTerm'),
  MissesLeader: meaning('a leader grants no pre-vote', 'role'),
  WouldVote: meaning(
    'a server grants a pre-vote only if it would vote for the sender in the term after that of the request',
    'currentTerm log',
  ),
  SendTimeoutNow: meaning(
    'only a leader sends TimeoutNow, with its current term',
    'role currentTerm',
  ),
  IsVoter: meaning('TimeoutNow goes only to a voter', 'log'),
  HasWholeLog: meaning(
    'TimeoutNow goes only to a server that has acknowledged the whole log',
    'matchIndex log',
  ),
};

/** The operators of `RaftJoint.tla`: joint consensus and learners (lab 2G). */
const JOINT: Readonly<Record<string, OperatorMeaning>> = {
  JointBelongs: meaning(
    'the server is a voter of the last committed configuration or of a later one',
    'commitIndex log',
  ),
  HasQuorum: meaning('a majority of each list of voters agrees', 'votesGranted matchIndex log'),
  MayReconfigure: meaning('the last configuration is committed', 'commitIndex log'),
  MayFollow: meaning(
    'the voters stay, change by one server, or go from [old] to [old, new] or from there to [new]',
    'log',
  ),
  AllVote: meaning('the configuration has no learners and is not joint', 'log'),
  SnapshotVoters: meaning('the voters of a snapshot are those at its last entry', 'log'),
};

const TEST_NAMES: ReadonlySet<string> = new Set([...Object.values(TESTS).flat(), ...JOINT_TESTS]);

/** The tests of an action, each forced to true and to false. */
export function testsOf(action: string, isExtended = false): readonly Override[] {
  const tests = [...new Set([...(TESTS[action] ?? []), ...(isExtended ? JOINT_TESTS : [])])];
  return [true, false].flatMap((holds) => tests.map((name) => ({ name, holds })));
}

/**
 * The overrides that replace a value operator of an action with the code's result. `holds` matters only for
 * `UpdateTerm`: true means that the code ignores the message's term, and false that it adopts another term.
 */
export function valuesOf(action: string): readonly Override[] {
  return (VALUES[action] ?? []).flatMap((name) => {
    const ways = name === 'UpdateTerm' ? [true, false] : [true];
    return ways.map((holds) => ({ name, holds }));
  });
}

/** True if an operator is a test and not a value. */
export function isTest(name: string): boolean {
  return TEST_NAMES.has(name);
}

export function meaningOf(name: string): OperatorMeaning {
  return MEANINGS[name] ?? STEADY[name] ?? JOINT[name] ?? meaning('');
}

/** The file that defines an operator. */
export function moduleOf(name: string): string {
  if (name in STEADY) return 'RaftSteady.tla';
  return name in JOINT ? 'RaftJoint.tla' : 'Raft.tla';
}
