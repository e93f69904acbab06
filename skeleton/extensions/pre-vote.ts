/**
 * Chapter 10: pre-vote. A server asks whether it could win an election before it raises its term.
 *
 * @module
 */
import type { Named } from '../contract/extensions.ts';
import { type Envelope, type Environment, notWrittenYet, type Step } from '../contract/index.ts';
import { is, type Layered, type State } from './layer.ts';

/**
 * Delays the inner `electionTimeout` until a majority has granted its pre-vote.
 *
 * Add the handlers that call `renewLease` and `endLease`.
 */
export function withPreVote(inner: Layered): Layered {
  return {
    ...inner,
    electionTimeout: (s, env) => requestPreVotes(inner, s, env),
    handleCustom(s, m, env) {
      if (is(m, 'PreVoteRequest')) return handlePreVoteRequest(inner, s, m, env);
      if (is(m, 'PreVoteResponse')) return handlePreVoteResponse(inner, s, m, env);
      return inner.handleCustom(s, m, env);
    },
  };
}

/**
 * A server whose election timer fires asks for pre-votes.
 *
 * Paper   dissertation §9.6
 *
 * Write this in lab 2F. `tell` makes the effect that sends a request.
 */
export function requestPreVotes(_inner: Layered, _s: State, _env: Environment): Step<State> {
  return notWrittenYet('requestPreVotes', '2F');
}

/**
 * A server says whether it would vote for the sender in the next term.
 *
 * Paper   dissertation §9.6
 *
 * Write this in lab 2F. `inner.handleCustom` applies the rule about terms.
 */
export function handlePreVoteRequest(
  _inner: Layered,
  _s: State,
  _m: Named<'PreVoteRequest'>,
  _env: Environment,
): Step<State> {
  return notWrittenYet('handlePreVoteRequest', '2F');
}

/**
 * A server counts a pre-vote.
 *
 * Paper   dissertation §9.6
 *
 * Write this in lab 2F. `inner.electionTimeout` starts the real election.
 */
export function handlePreVoteResponse(
  _inner: Layered,
  _s: State,
  _m: Named<'PreVoteResponse'>,
  _env: Environment,
): Step<State> {
  return notWrittenYet('handlePreVoteResponse', '2F');
}

/**
 * A follower that hears from its leader denies pre-votes for some time. This time is the lease.
 *
 * Paper   dissertation §9.6, §4.2.3
 *
 * Write this in lab 2F. It gets the step with which the inner Raft has handled the message.
 */
export function renewLease(_step: Step<State>, _m: Envelope): Step<State> {
  return notWrittenYet('renewLease', '2F');
}

/**
 * A follower whose lease ends grants pre-votes again.
 *
 * Paper   dissertation §4.2.3
 *
 * Write this in lab 2F. A handler has no clock, so you need a timer.
 */
export function endLease(_s: State): Step<State> {
  return notWrittenYet('endLease', '2F');
}
