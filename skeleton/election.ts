/**
 * Chapter 3: how a leader is elected (§5.2, §5.4.1).
 *
 * `electionTimeout` asks for votes, `handleRequestVoteRequest` grants them, `handleRequestVoteResponse` counts them.
 * The goal is Election Safety: at most one leader can be elected in a given term.
 *
 * @module
 */
import {
  type Environment,
  notWrittenYet,
  type RequestVoteRequest,
  type RequestVoteResponse,
  type ServerState,
  type Step,
} from './contract/index.ts';

/**
 * The election timer fired: a follower or candidate starts an election.
 *
 * Paper   §5.2; Figure 2 "Followers: If election timeout elapses without receiving AppendEntries RPC from current
 *         leader or granting vote to candidate: convert to candidate"; "Candidates: On conversion to candidate, start
 *         election: Increment currentTerm; Vote for self; Reset election timer; Send RequestVote RPCs to all other
 *         servers"; "If election timeout elapses: start new election"
 * Spec    ElectionTimeout(i)
 *
 * Write this in lab 2A. Return a candidate, its election timer, and one RequestVoteRequest for each peer. The server may
 * have no peers. In lab 2C, add `persist` at the right position of the effects.
 */
export function electionTimeout(_state: ServerState, _env: Environment): Step {
  return notWrittenYet('electionTimeout', '2A');
}

/**
 * A candidate asks for this server's vote.
 *
 * Paper   §5.2, §5.4.1; Figure 2 "RequestVote RPC, Receiver implementation": 1. "Reply false if term < currentTerm";
 *         2. "If votedFor is null or candidateId, and candidate's log is at least as up-to-date as receiver's log,
 *         grant vote"
 * Spec    HandleRequestVoteRequest(i, m)
 *
 * Write this in lab 2A. Reply with a RequestVoteResponse that has this server's term. In lab 2B, add the comparison
 * of the logs; in lab 2C, persist before you reply.
 */
export function handleRequestVoteRequest(
  _state: ServerState,
  _m: RequestVoteRequest,
  _env: Environment,
): Step {
  return notWrittenYet('handleRequestVoteRequest', '2A');
}

/**
 * A candidate gets a reply to its request for a vote.
 *
 * Paper   §5.2; Figure 2 "Candidates: If votes received from majority of servers: become leader"; "Leaders: Upon
 *         election: send initial empty AppendEntries RPCs (heartbeat) to each server"; "nextIndex: initialized to
 *         leader last log index + 1"; "matchIndex: initialized to 0"
 * Spec    HandleRequestVoteResponse(i, m), BecomeLeader(i, s, firstEntries)
 *
 * Write this in lab 2A. The network can deliver a reply late, and more than once. When a vote completes the majority,
 * return a leader, its timers, and one AppendEntriesRequest for each peer.
 */
export function handleRequestVoteResponse(
  _state: ServerState,
  _m: RequestVoteResponse,
  _env: Environment,
): Step {
  return notWrittenYet('handleRequestVoteResponse', '2A');
}
