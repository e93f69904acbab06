/**
 * Helpers for your unit tests. This file is yours: add what you need. Your Raft must not import it.
 *
 * @module
 */
import type {
  Environment,
  LogEntry,
  Message,
  ServerState,
  Step,
  TimerName,
} from './contract/index.ts';

/**
 * Returns the state of a new follower, with some fields changed: `stateWith({ currentTerm: 3 })`.
 *
 * If your state has more fields, add them here.
 */
export function stateWith(changes: Partial<ServerState> = {}): ServerState {
  return frozen({
    role: 'follower',
    currentTerm: 0,
    votedFor: null,
    leaderId: null,
    votesGranted: [],
    log: [],
    snapshot: null,
    commitIndex: 0,
    lastApplied: 0,
    nextIndex: {},
    matchIndex: {},
    ...changes,
  });
}

/** Returns the `env` of server `a` in the cluster `a`, `b`, `c`. Each of its random numbers is 0.5. */
export function envWith(changes: Partial<Environment> = {}): Environment {
  return frozen({ id: 'a', servers: ['a', 'b', 'c'], random: () => 0.5, ...changes });
}

/** Returns a log whose entries have these terms: `logOf(1, 1, 2)` has three entries. */
export function logOf(...terms: readonly number[]): readonly LogEntry[] {
  return frozen(terms.map((term, at) => ({ term, payload: { kind: 'command', command: at + 1 } })));
}

/** Returns the messages that a step sends, in order. */
export function sentBy({ effects }: Step): readonly Message[] {
  return effects.flatMap((effect) => (effect.type === 'send' ? [effect.message] : []));
}

/** Returns the timers that a step sets, in order. */
export function timersSetBy({ effects }: Step): readonly TimerName[] {
  return effects.flatMap((effect) => (effect.type === 'setTimer' ? [effect.timer] : []));
}

/** Makes a value read-only, as the grader does. A handler that changes it throws an error. */
export function frozen<T>(value: T): T {
  if (typeof value === 'object' && value !== null) {
    for (const part of Object.values(Object.freeze(value))) frozen(part);
  }
  return value;
}
