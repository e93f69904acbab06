/**
 * Chapter 13: learners. They get the log, and decide nothing.
 *
 * @module
 */
import {
  type Environment,
  type Json,
  notWrittenYet,
  type ServerId,
  type Step,
} from '../contract/index.ts';
import type { Layered, State } from './layer.ts';

/**
 * Keeps learners from leading, and keeps `voters` from being lost.
 *
 * Add the handlers that treat a learner differently. A layer cannot change how your Raft counts majorities: do that in
 * your own chapters.
 */
export function withLearners(inner: Layered): Layered {
  return {
    ...inner,
    takeSnapshot: (s, index, data, env) => keepVoters(inner, s, { index, data }, env),
  };
}

/**
 * Takes a snapshot that has the `voters` of its configuration.
 *
 * Paper   §7
 *
 * Write this in lab 2G. `inner.takeSnapshot` knows only `servers`.
 */
export function keepVoters(
  _inner: Layered,
  _s: State,
  _snapshot: { readonly index: number; readonly data: Json },
  _env: Environment,
): Step<State> {
  return notWrittenYet('keepVoters', '2G');
}

/**
 * True if this server may start an election, or go on leading.
 *
 * Paper   §6; dissertation §4.2.1, §4.2.2
 *
 * Write this in lab 2G. Compare it with your rule for removed servers.
 */
export function mayLead(_s: State, _env: Environment): boolean {
  return notWrittenYet('mayLead', '2G');
}

/**
 * True if the leader may promote a learner.
 *
 * Paper   dissertation §4.2.1
 *
 * Write this in lab 2G. Clients go on sending commands in the meantime.
 */
export function hasCaughtUp(_s: State, _learner: ServerId): boolean {
  return notWrittenYet('hasCaughtUp', '2G');
}
