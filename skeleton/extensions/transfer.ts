/**
 * Chapter 12: leadership transfer. A leader hands over to a chosen server, the target.
 *
 * @module
 */
import {
  type Envelope,
  type Environment,
  notWrittenYet,
  type ServerId,
  type Step,
} from '../contract/index.ts';
import { andThen, is, type Layered, only, type State } from './layer.ts';

/**
 * Lets an administrator choose the next leader.
 *
 * Add the handlers that behave differently during a transfer.
 */
export function withTransfer(inner: Layered): Layered {
  return {
    ...inner,
    handleCustom: (state, m, env) =>
      andThen(inner.handleCustom(state, m, env), (s) => {
        if (is(m, 'TransferLeadership')) return transferLeadership(s, m.body.to, env);
        return is(m, 'TimeoutNow') ? handleTimeoutNow(inner, s, m, env) : only(s);
      }),
  };
}

/**
 * A leader begins a transfer.
 *
 * Paper   dissertation §3.10
 *
 * Write this in lab 2F. Any server can get the request, and more than once.
 */
export function transferLeadership(_s: State, _to: ServerId, _env: Environment): Step<State> {
  return notWrittenYet('transferLeadership', '2F');
}

/**
 * A leader sends `TimeoutNow` if the target is ready.
 *
 * Paper   dissertation §3.10
 *
 * Write this in lab 2F. The message can be lost.
 */
export function sendTimeoutNow(_s: State, _to: ServerId, _env: Environment): Step<State> {
  return notWrittenYet('sendTimeoutNow', '2F');
}

/**
 * The target starts an election at once.
 *
 * Paper   dissertation §3.10
 *
 * Write this in lab 2F. The message can be late.
 */
export function handleTimeoutNow(
  _inner: Layered,
  _s: State,
  _m: Envelope,
  _env: Environment,
): Step<State> {
  return notWrittenYet('handleTimeoutNow', '2F');
}

/**
 * A leader aborts a transfer that has lasted too long.
 *
 * Paper   dissertation §3.10
 *
 * Write this in lab 2F. You can measure the time in heartbeats.
 */
export function abortTransfer(_s: State): State {
  return notWrittenYet('abortTransfer', '2F');
}
