/**
 * The state fields that the contract defines.
 *
 * Most submissions have no other fields. V8 copies such a state ten times faster with an object literal than with a
 * loop over the names, so these functions name every field.
 */
import type { ServerState } from '../../../../skeleton/contract/index.ts';

/** A state before its fields are checked. */
export type AnyState = Record<keyof ServerState, unknown>;

export function copyOf(state: AnyState): AnyState {
  return {
    currentTerm: state.currentTerm,
    votedFor: state.votedFor,
    log: state.log,
    snapshot: state.snapshot,
    role: state.role,
    leaderId: state.leaderId,
    commitIndex: state.commitIndex,
    lastApplied: state.lastApplied,
    votesGranted: state.votesGranted,
    nextIndex: state.nextIndex,
    matchIndex: state.matchIndex,
  };
}

/** Maps each field of a state, together with the same field of an older state. */
export function stateOf(
  state: AnyState,
  old: Partial<AnyState>,
  become: (value: unknown, old: unknown) => unknown,
): AnyState {
  return {
    currentTerm: become(state.currentTerm, old.currentTerm),
    votedFor: become(state.votedFor, old.votedFor),
    log: become(state.log, old.log),
    snapshot: become(state.snapshot, old.snapshot),
    role: become(state.role, old.role),
    leaderId: become(state.leaderId, old.leaderId),
    commitIndex: become(state.commitIndex, old.commitIndex),
    lastApplied: become(state.lastApplied, old.lastApplied),
    votesGranted: become(state.votesGranted, old.votesGranted),
    nextIndex: become(state.nextIndex, old.nextIndex),
    matchIndex: become(state.matchIndex, old.matchIndex),
  };
}

/** True if each field of the contract is identical in both states. */
export function sameFields(one: AnyState, other: AnyState): boolean {
  return (
    one.currentTerm === other.currentTerm &&
    one.votedFor === other.votedFor &&
    one.log === other.log &&
    one.snapshot === other.snapshot &&
    one.role === other.role &&
    one.leaderId === other.leaderId &&
    one.commitIndex === other.commitIndex &&
    one.lastApplied === other.lastApplied &&
    one.votesGranted === other.votesGranted &&
    one.nextIndex === other.nextIndex &&
    one.matchIndex === other.matchIndex
  );
}

/** A copy of this empty object has every field, which gives us their names. */
const blank = {} as AnyState;

export const FIELDS = Object.keys(copyOf(blank)) as readonly (keyof ServerState)[];

const names: ReadonlySet<string> = new Set(FIELDS);

/** True if an object has all fields of the contract and no others. */
export function hasStateFields(fields: object): fields is AnyState {
  let count = 0;
  for (const name in fields) {
    // The fields are usually in the contract's order, which saves the look-up.
    if (name !== FIELDS[count] && !names.has(name)) return false;
    count++;
  }
  return count === FIELDS.length;
}
