/** Ties a state to the calls that led to it. The simulator hands a frozen state back as it is. */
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
