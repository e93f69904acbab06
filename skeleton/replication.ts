/**
 * Chapter 4: how all logs become equal to the leader's (§5.3).
 *
 * The leader appends commands in `clientRequest`, and sends lost entries again in `heartbeatTimeout`. Followers store
 * them in `handleAppendEntriesRequest`. In `handleAppendEntriesResponse` the leader learns which entries a follower
 * has. The goal is Log Matching: if two logs contain an entry with the same index and term, then the logs are identical
 * in all entries up through it.
 *
 * @module
 */
import {
  type AppendEntriesRequest,
  type AppendEntriesResponse,
  type Environment,
  type Json,
  notWrittenYet,
  type ServerState,
  type Step,
} from './contract/index.ts';

/**
 * A client proposes a command.
 *
 * Paper   §5.3; Figure 2 "Leaders: If command received from client: append entry to local log, respond after
 *         entry applied to state machine"; "If last log index >= nextIndex for a follower: send AppendEntries RPC
 *         with log entries starting at nextIndex"
 * Spec    ClientRequest(i, v)
 *
 * Write this in lab 2B. As leader, return exactly one `accepted` with the index and term of the entry; otherwise
 * exactly one `rejected`.
 */
export function clientRequest(_state: ServerState, _command: Json, _env: Environment): Step {
  return notWrittenYet('clientRequest', '2B');
}

/**
 * The heartbeat timer fired: a leader sends a message to every follower.
 *
 * Paper   §5.2; Figure 2 "Leaders: Upon election: send initial empty AppendEntries RPCs (heartbeat) to each server;
 *         repeat during idle periods to prevent election timeouts"
 * Spec    HeartbeatTimeout(i)
 *
 * Write this in lab 2A. Return one AppendEntriesRequest for each peer, and arm the timer again. In lab 2B, also resend
 * lost entries.
 */
export function heartbeatTimeout(_state: ServerState, _env: Environment): Step {
  return notWrittenYet('heartbeatTimeout', '2A');
}

/**
 * A leader sends entries or a heartbeat.
 *
 * Paper   §5.2, §5.3; Figure 2 "Candidates: If AppendEntries RPC received from new leader: convert to follower";
 *         "AppendEntries RPC, Receiver implementation": 1. "Reply false if term < currentTerm"; 2. "Reply false if log
 *         doesn't contain an entry at prevLogIndex whose term matches prevLogTerm"; 3. "If an existing entry
 *         conflicts with a new one (same index but different terms), delete the existing entry and all that follow
 *         it"; 4. "Append any new entries not already in the log"; 5. "If leaderCommit > commitIndex, set
 *         commitIndex = min(leaderCommit, index of last new entry)"
 * Spec    HandleAppendEntriesRequest(i, m)
 *
 * Lab 2A: follow rule 1, and update the role and the election timer. Lab 2B: the other rules. Lab 2C: persist before
 * you reply. Return one AppendEntriesResponse, and an `apply` effect for every entry that is now committed.
 */
export function handleAppendEntriesRequest(
  _state: ServerState,
  _m: AppendEntriesRequest,
  _env: Environment,
): Step {
  return notWrittenYet('handleAppendEntriesRequest', '2A');
}

/**
 * A follower replies to entries or to a heartbeat.
 *
 * Paper   §5.3; Figure 2 "Leaders: If successful: update nextIndex and matchIndex for follower; If AppendEntries
 *         fails because of log inconsistency: decrement nextIndex and retry"
 * Spec    HandleAppendEntriesResponse(i, m)
 *
 * Lab 2A: look at the term of the message. Lab 2B: the rest. Replies can arrive late, twice, and out of order. Return
 * an `apply` effect for every entry that is now committed, and perhaps the next AppendEntriesRequest for this follower.
 */
export function handleAppendEntriesResponse(
  _state: ServerState,
  _m: AppendEntriesResponse,
  _env: Environment,
): Step {
  return notWrittenYet('handleAppendEntriesResponse', '2A');
}
