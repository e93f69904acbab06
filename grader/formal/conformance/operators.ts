/** The named operators that the actions of `Raft.tla` use, and what each one means in a sentence. */
import type { Override } from './spec-query.ts';

/** The tests (Boolean operators) in each action, most informative first. */
const TESTS: Readonly<Record<string, readonly string[]>> = {
  ElectionTimeout: ['Leads', 'IsQuorum', 'Belongs'],
  HeartbeatTimeout: ['Leads'],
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

/** The operators that compute values in each action. Those that could explain almost any step come last. */
const VALUES: Readonly<Record<string, readonly string[]>> = {
  ElectionTimeout: ['OwnVote', 'EnterTerm', 'FirstMatchIndex', 'CommitTo', 'BecomeLeader'],
  HandleRequestVoteRequest: ['UpdateTerm', 'EnterTerm', 'BecomeFollower'],
  HandleRequestVoteResponse: [
    'UpdateTerm',
    'FirstMatchIndex',
    'CommitTo',
    'BecomeLeader',
    'BecomeFollower',
  ],
  ClientRequest: ['CommitTo'],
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
  TakeSnapshot: ['SnapshotTerm', 'SnapshotServers', 'LogBehind'],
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

function meaning(text: string, server = '', message = ''): OperatorMeaning {
  const names = (list: string) => list.split(' ').filter((name) => name !== '');
  return { text, server: names(server), message: names(message) };
}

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
  EnterTerm: meaning('a server enters a newer term without a vote', 'currentTerm votedFor'),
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

const TEST_NAMES: ReadonlySet<string> = new Set(Object.values(TESTS).flat());

/** The tests of an action, each forced to true and to false. */
export function testsOf(action: string): readonly Override[] {
  const tests = TESTS[action] ?? [];
  return [true, false].flatMap((holds) => tests.map((name) => ({ name, holds })));
}

/**
 * Overrides that take an action's values from the trace. `UpdateTerm` has two: keep the old term, or adopt the term in
 * the trace.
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
  return MEANINGS[name] ?? meaning('');
}
