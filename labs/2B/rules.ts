/**
 * The rules that the scenarios of lab 2B check themselves, because they need to know what the scenario has just done.
 * All other rules are properties of the grader, which checks them after every step of every run.
 */
import { HARMLESS, type Rule } from '../../grader/index.ts';

export { requestNamesLastEntry } from '../../grader/index.ts';

export const majorityCommits: Rule = {
  id: 'majority-commits',
  sentence:
    'A log entry is committed once the leader that created the entry has replicated it on a majority of the servers.',
  paper: '§5.3',
  caps: true,
  reason:
    'A server without that entry can still win an election and overwrite it, after a client has got its result.',
};

export const ownTermCommits: Rule = {
  id: 'own-term-commits',
  sentence:
    'Only log entries from the leader’s current term are committed by counting replicas. Earlier entries are committed together with them.',
  paper: '§5.4.2, Figure 8',
  caps: true,
  reason:
    'A server with a newer last term can still win an election and overwrite the entry, after a client has got its result.',
};

export const onlyCommittedIsApplied: Rule = {
  id: 'only-committed-is-applied',
  sentence: 'A server applies an entry only when it knows that the entry is committed.',
  paper: '§5.3, Figure 2, Rules for All Servers',
  caps: true,
  reason:
    'A later leader can replace the entry, but the state machine has already run it. That also happens beside a correct leader that sends only a part of its log.',
};

export const onlyLeadersAccept: Rule = {
  id: 'only-leaders-accept',
  sentence: 'Only a leader accepts commands from clients. All other servers reject them.',
  paper: '§5.1, §5.3',
  caps: true,
  reason:
    'The client waits for an index that the real leader gives to another command, and takes that result for its own.',
};

export const idleClusterRests: Rule = {
  id: 'idle-cluster-rests',
  sentence:
    'Without commands and without failures, the leader, the term and the logs stay the same.',
  paper: '§5.2, §5.3',
  ...HARMLESS.unsettles,
};

export const leaderStays: Rule = {
  id: 'leader-ignores-the-past',
  sentence: 'A leader that gets a request of an older term remains leader and keeps its log.',
  paper: '§5.1, Figure 2, AppendEntries RPC, receiver 1',
  ...HARMLESS.unsettles,
};

export const leaderIsHeard: Rule = {
  id: 'refused-leader-is-heard',
  sentence:
    'Every AppendEntries request from the current leader restarts a follower’s election timer, even if the follower rejects it.',
  paper: '§5.2, Figure 2, Rules for Servers, Followers',
  ...HARMLESS.unsettles,
};

export const matchIndexAsShown: Rule = {
  id: 'match-index-as-shown',
  sentence:
    'The matchIndex of a successful reply is prevLogIndex plus the number of entries in the request. It may be higher only up to the follower’s commitIndex.',
  paper: 'the contract, `messages.ts`',
  caps: false,
  reason:
    'A reply must acknowledge every request up to its end, above or below commitIndex, because the leader otherwise has to send the rest again.',
};

export const loadDeposesNobody: Rule = {
  id: 'load-deposes-nobody',
  sentence:
    'A leader sends every server a message at least every 100 milliseconds, even while many commands arrive.',
  paper: '§5.2 and the handout of lab 2A',
  ...HARMLESS.unsettles,
};

export const commandsAreData: Rule = {
  id: 'commands-are-data',
  sentence: 'The state machine gets each accepted command as the client gave it, at its own index.',
  paper: '§5.3 and the contract, `Payload`',
  caps: true,
  reason: 'A client is told that its command ran, but the state machine got another one, or none.',
};

export const messageBudget: Rule = {
  id: 'message-budget',
  sentence:
    'A command takes a few messages per follower, and an idle cluster sends only heartbeats.',
  paper: '§5.3; MIT 6.5840, test Count',
  ...HARMLESS.wastes,
};

export const byteBudget: Rule = {
  id: 'byte-budget',
  sentence: 'A leader sends each command to each follower a few times at most.',
  paper: '§5.3; MIT 6.5840, test RPCBytes',
  ...HARMLESS.wastes,
};
