/**
 * Chapter 2: terms (§5.1), the logical clock that shows which leaders, votes and replies are old.
 *
 * Every message handler applies the same rule about terms first. Write it once, in `updateTerm`.
 *
 * @module
 */
import { type Envelope, notWrittenYet, type ServerState } from './contract/index.ts';

/**
 * Returns the state after the server has compared its term with a message's term. The rest of the message is ignored.
 *
 * Paper   §5.1; Figure 2 "All Servers: If RPC request or response contains term T > currentTerm: set
 *         currentTerm = T, convert to follower"
 * Spec    UpdateTerm(s, m)
 *
 * Write this in lab 2A, for messages of every type. Return the state unchanged, or the state of a follower in the newer
 * term. This function arms no timer. If a leader becomes a follower, the handler that called it must replace the
 * heartbeat timer with an election timer.
 */
export function updateTerm(_state: ServerState, _m: Envelope): ServerState {
  return notWrittenYet('updateTerm', '2A');
}
