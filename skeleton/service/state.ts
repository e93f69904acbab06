/**
 * Chapter 5: the state of a server.
 *
 * It has two parts. `replicated` follows from the log, and is the same on all servers. The rest belongs to this server.
 * A crash erases both.
 *
 * @module
 */
import type { ServiceStep } from '../contract/service.ts';
import type { Replicated } from './sessions.ts';

/**
 * Everything the service of one server knows.
 *
 * Lab 3B: add the fields that you need.
 */
export type State = {
  readonly replicated: Replicated;
  readonly lastApplied: number;
};

/** The result of a server's handler. */
export type ServerStep = ServiceStep<State>;
