/**
 * The boundary between the engine and a submission. Only copies of data cross it.
 *
 * Each handler gets a shallow copy of the state, or the state itself if it is frozen. All other data is frozen. The
 * engine reads the result after the handler has returned, when no submission code is on the stack.
 */
import type { Raft } from '../../../skeleton/contract/index.ts';
import type { Guarded } from '../compile/instrument.ts';
import { Copier, frozen } from './copy/copy-out.ts';
import { type AnyState, copyOf, FIELDS, sameFields } from './copy/state.ts';
import { HANDLERS } from './handlers.ts';

/** Shared by all servers of this process, because a message from one is an argument of the next. */
const copier = new Copier();

const { apply } = Reflect;

type Handler = (first: unknown, second: unknown, third?: unknown, fourth?: unknown) => unknown;

/** Wraps the handlers of a submission. */
export function membraneAround(raft: Raft, guarded: Guarded): Raft {
  const wrapped: Record<string, Handler> = {};
  for (const { name, count } of HANDLERS) {
    const handler: unknown = Reflect.get(raft, name);
    if (typeof handler !== 'function') continue;
    const call = callerOf(handler as Handler, raft, count);
    if (name === 'restart') {
      // A restart gets the disk in place of a state.
      wrapped[name] = (disk, env) =>
        copier.copyOut(call(frozen(disk), env), NO_STATE, guarded.ticks);
      continue;
    }
    wrapped[name] = (state, second, third, fourth) => {
      const before = state as AnyState;
      // A frozen state needs no copy.
      const given = Object.isFrozen(before) ? before : copyOf(before);
      const returned = call(given, frozen(second), third, fourth);
      if (given !== before) repeatChanges(given, before);
      return copier.copyOut(returned, { before, given }, guarded.ticks);
    };
  }
  return wrapped as unknown as Raft;
}

const NO_STATE = { before: null, given: null } as const;

/** Passes exactly the handler's arguments, because a submission may count them. */
function callerOf(handler: Handler, raft: Raft, count: 2 | 3 | 4): Handler {
  switch (count) {
    case 2:
      return (first, second) => apply(handler, raft, [first, second]);
    case 3:
      return (first, second, third) => apply(handler, raft, [first, second, third]);
    case 4:
      return (first, second, third, fourth) => apply(handler, raft, [first, second, third, fourth]);
  }
}

/**
 * Passes on the fact that a handler has modified its copy of the state. The engine detects such a mutation by
 * inspecting the state that it handed over (`sim/guard.ts`). So this function spoils that state in the same place: it
 * clears the changed field, or adds a field. It never stores a value of the submission.
 */
function repeatChanges(given: AnyState, before: AnyState): void {
  let fields = 0;
  for (const _ in given) fields++;
  // `sameFields` is much faster than the search, and usually nothing has changed.
  const changed = sameFields(given, before)
    ? undefined
    : FIELDS.find((field) => given[field] !== before[field]);
  if (changed !== undefined) before[changed] = undefined;
  else if (fields !== FIELDS.length) Object.assign(before, { added: null });
}
