/**
 * The rules that the scenarios of lab 2A check themselves, because they need to know what the scenario has just done.
 * All other rules are properties of the grader, which checks them after every step of every run.
 */
import { HARMLESS, type Rule } from '../../grader/index.ts';

export const majorityElects: Rule = {
  id: 'majority-elects',
  sentence:
    'A candidate wins an election if it receives votes from a majority of the servers in the full cluster for the same term.',
  paper: '§5.2',
  caps: true,
  reason:
    'Another server can lead the same term, or this one can lack a committed entry and overwrite it.',
};

export const noDummyEntry: Rule = {
  id: 'no-dummy-entry',
  sentence:
    'A new server has an empty log. The first entry has index 1, and no entry stands for index 0, in the state or on the disk.',
  paper: 'Figure 2 "State"',
  ...HARMLESS.misleads,
  reason:
    'The labs demand it because the grader reads your log. With a dummy entry, it sees every entry one index too high.',
};

export const freeVoteIsGranted: Rule = {
  id: 'free-vote-is-granted',
  sentence:
    'If votedFor is null or candidateId, and the candidate’s log is at least as up-to-date as the receiver’s, grant the vote.',
  paper: 'Figure 2, RequestVote RPC, receiver 2',
  ...HARMLESS.stalls,
};

export const candidateRecognizesLeader: Rule = {
  id: 'candidate-recognizes-leader',
  sentence:
    'If the leader’s term is at least as large as the candidate’s current term, the candidate recognizes the leader and returns to follower state.',
  paper: '§5.2',
  ...HARMLESS.stalls,
};

export const staleRequestIsRejected: Rule = {
  id: 'stale-request-is-rejected',
  sentence:
    'A server rejects requests with a term older than its own, and its reply contains its currentTerm.',
  paper: '§5.1, Figure 2',
  ...HARMLESS.misleads,
};

export const votingResetsTimer: Rule = {
  id: 'voting-resets-timer',
  sentence:
    'A follower restarts its election timer when it grants a vote or receives AppendEntries from the current leader.',
  paper: 'Figure 2, Rules for Servers, Followers',
  ...HARMLESS.unsettles,
};

export const messageBudget: Rule = {
  id: 'message-budget',
  sentence: 'An election takes few messages, and an idle cluster sends only heartbeats.',
  paper: '§5.2, §5.6',
  ...HARMLESS.wastes,
};

export const timeoutsAreRandom: Rule = {
  id: 'timeouts-are-random',
  sentence:
    'Each election timeout is a new random number from a fixed interval between 150 and 1,000 milliseconds.',
  paper: '§5.2 and the handout of lab 2A',
  ...HARMLESS.unsettles,
};

export const candidatesBeginTerms: Rule = {
  id: 'candidates-begin-terms',
  sentence: 'To begin an election, a follower increments its current term.',
  paper: '§5.2, Figure 2, Candidates',
  ...HARMLESS.unsettles,
};

export const splitVotesAreRare: Rule = {
  id: 'split-votes-are-rare',
  sentence:
    'Raft uses randomized election timeouts to ensure that split votes are rare and that they are resolved quickly.',
  paper: '§5.2, §9.3',
  ...HARMLESS.unsettles,
};
