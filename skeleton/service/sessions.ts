/**
 * Chapter 4: sessions, which execute each request at most once (§8; dissertation §6.3).
 *
 * A retry can put a request into the log twice, and Raft cannot prevent that: it never looks inside a command.
 *
 * @module
 */
import { notWrittenYet } from '../contract/index.ts';
import { emptyMap } from './map.ts';
import type { Reply, Request } from './packets.ts';
import type { Store } from './store.ts';

/**
 * The state that depends only on the log.
 *
 * Lab 3A: add a session for each client.
 */
export type Replicated = { readonly store: Store };

/** The new state, and the reply if the client may still wait for one. */
export type Outcome = { readonly replicated: Replicated; readonly reply: Reply | null };

/** The state before the first entry. */
export const nothingApplied: Replicated = { store: emptyMap };

/**
 * Executes a request from a committed entry.
 *
 * Paper   §8 "If it receives a command whose serial number has already been executed, it responds immediately without
 *         re-executing the request"
 *
 * Write this in lab 3A. Call `perform`, unless the request was executed before. A copy of a request can arrive at any
 * time, also after later requests of its client.
 *
 * Lab 3C: keep at most `env.limits.sessions` sessions. A request of an evicted session is never executed.
 */
export function execute(_r: Replicated, _request: Request): Outcome {
  return notWrittenYet('execute', '3A');
}
