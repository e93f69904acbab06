/**
 * Chapter 14: joint consensus. Any change of the voters takes two steps.
 *
 * @module
 */
import type { Bodies } from '../contract/extensions.ts';
import { type Environment, notWrittenYet, type ServerId, type Step } from '../contract/index.ts';
import { is, type Layered, type State } from './layer.ts';

/**
 * Lets an administrator choose any voters and learners.
 *
 * Add a handler that calls `leaveJoint`, once you have written it.
 */
export function withJoint(inner: Layered): Layered {
  return {
    ...inner,
    handleCustom: (s, m, env) =>
      is(m, 'Reconfigure') ? reconfigure(s, m.body, env) : inner.handleCustom(s, m, env),
  };
}

/**
 * A leader makes one move towards the wanted cluster.
 *
 * Paper   §6; dissertation §4.2.1
 *
 * Write this in lab 2G. The administrator repeats its request, and gets no `accepted` or `rejected`.
 */
export function reconfigure(
  _s: State,
  _wanted: Bodies['Reconfigure'],
  _env: Environment,
): Step<State> {
  return notWrittenYet('reconfigure', '2G');
}

/**
 * A leader appends the joint configuration.
 *
 * Paper   §6, Figure 11
 *
 * Write this in lab 2G. It needs `hasCaughtUp`.
 */
export function enterJoint(
  _s: State,
  _old: readonly ServerId[],
  _next: readonly ServerId[],
  _env: Environment,
): Step<State> {
  return notWrittenYet('enterJoint', '2G');
}

/**
 * A leader appends the configuration of the new voters.
 *
 * Paper   §6, Figure 11
 *
 * Write this in lab 2G. Return `null` if this is not the moment for it.
 */
export function leaveJoint(_s: State, _env: Environment): Step<State> | null {
  return notWrittenYet('leaveJoint', '2G');
}
