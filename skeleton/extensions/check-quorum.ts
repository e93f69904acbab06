/**
 * Chapter 11: check-quorum. A leader that hears no majority steps down.
 *
 * @module
 */
import { type Environment, notWrittenYet, type ServerId, type Step } from '../contract/index.ts';
import { afterResponses, type Layered, type State } from './layer.ts';

/**
 * Makes a leader listen for a majority, in rounds of one election timeout.
 *
 * Add the handlers that call `listen` and `checkQuorum`.
 */
export function withCheckQuorum(inner: Layered): Layered {
  return {
    ...inner,
    ...afterResponses(inner, hear),
  };
}

/**
 * A leader starts a round.
 *
 * Paper   dissertation §6.2
 *
 * Write this in lab 2F. A timer must end the round.
 */
export function listen(_s: State, _env: Environment): Step<State> {
  return notWrittenYet('listen', '2F');
}

/**
 * A leader notes a response of its term.
 *
 * Paper   dissertation §6.2
 *
 * Write this in lab 2F. `State` has a field for it.
 */
export function hear(_s: State, _from: ServerId): Step<State> {
  return notWrittenYet('hear', '2F');
}

/**
 * A leader ends a round.
 *
 * Paper   dissertation §6.2
 *
 * Write this in lab 2F. It steps down, or starts the next round.
 */
export function checkQuorum(_s: State, _env: Environment): Step<State> {
  return notWrittenYet('checkQuorum', '2F');
}
