/**
 * Chapter 7: reads without a log entry, or ReadIndex (§8; dissertation §6.4; lab 3D).
 *
 * A read must see every write that returned before it was called. The leader's store has all of them, if:
 *
 * 1. the leader knows what is committed, because it has applied an entry of its own term;
 * 2. no other leader has replaced it, which a majority confirms after the read has arrived;
 * 3. the store has caught up with the `commitIndex` of that moment.
 *
 * @module
 */
import { notWrittenYet } from '../contract/index.ts';
import type { ServiceEnvironment } from '../contract/service.ts';
import type { Request } from './packets.ts';
import type { ServerStep, State } from './state.ts';

/**
 * A `get` arrives at a leader.
 *
 * Paper   §8 "a leader must check whether it has been deposed before processing a read-only request"
 *
 * Write this in lab 3D, and call it from `receive`. The read must wait for the three conditions above, so other
 * handlers finish it. Ask the other services with packets of your own. A Raft need not append a no-op when it is
 * elected.
 */
export function receiveRead(_s: State, _request: Request, _env: ServiceEnvironment): ServerStep {
  return notWrittenYet('receiveRead', '3D');
}
