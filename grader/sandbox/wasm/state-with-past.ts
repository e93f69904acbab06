/**
 * Attaches to a server's state the call that produced it.
 *
 * The real state of a Raft in WebAssembly stays in the module. When a handler gets a state, it looks up this call, from
 * which `slots.ts` can rebuild the real state. The state must be frozen, because the simulator copies other states, and
 * a copy would lack the call.
 */
import type { PastCall } from './slots.ts';

/** This constructor returns the state itself, so a subclass adds its private fields to that state. */
const SameObject = function (this: object, state: object): object {
  return state;
} as unknown as new (
  state: object,
) => object;

/** A private field is as invisible as an entry in a `WeakMap`, which would make a grading about 5 % slower. */
export class StateWithPast extends SameObject {
  readonly #call: PastCall;

  constructor(state: object, call: PastCall) {
    super(state);
    this.#call = call;
  }

  static lastCall(state: object): PastCall | undefined {
    return #call in state ? state.#call : undefined;
  }
}
