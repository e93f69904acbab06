/**
 * Searches for an order of operations that explains all answers: Wing and Gong's algorithm with Lowe's memoization.
 *
 * Wing and Gong 1993: the next operation can be any one that was called before the first unexplained answer. Take one
 * and run it in the model. If the model gives the same answer, continue; if no operation fits, backtrack and try
 * another. Lowe 2017: if the same operations were already placed and led to the same state, the rest of the search is
 * the same, so stop there. Without that, the search is exponential for ordinary histories.
 *
 * The search does not recurse, so a history of ten thousand operations cannot overflow the stack.
 */
import type { Json } from '../../skeleton/contract/index.ts';
import { canonical, sameJson } from '../trace/json.ts';
import type { ServiceModel, TimedOperation } from './history.ts';
import { type AnswerMoment, type CallMoment, Timeline } from './timeline.ts';

/** An answer that no order explains. All earlier answers can be explained. */
export interface Misfit<O> {
  readonly operation: O;
  /** An order of all operations that were answered earlier, and perhaps of some pending ones. */
  readonly order: readonly O[];
  /** The state of the part after the operations in `order`. */
  readonly state: Json;
  /** The answer that the operation should have given there. */
  readonly instead: Json;
}

type Found<O> =
  | { readonly verdict: 'ok' }
  | { readonly verdict: 'illegal'; readonly misfit: Misfit<O> }
  | { readonly verdict: 'unknown' };

/** A call with a place in the order, and the state before it. */
interface PlacedCall<O> {
  readonly call: CallMoment<O>;
  readonly before: Json;
}

/** Looks for an order of the operations on one part. */
export function findOrder<Input, O extends TimedOperation<Input>>(
  model: ServiceModel<Input>,
  operations: readonly O[],
  stepsMax: number,
): Found<O> {
  const timeline = new Timeline(operations);
  const memory = new VisitedStates(operations.length);
  const placed: PlacedCall<O>[] = [];
  const furthest = new Furthest<O>();
  let state = model.init;
  let steps = 0;
  let moment = timeline.first;
  // Calls without an answer may be left out of the order.
  while (moment !== null && timeline.answersLeft > 0) {
    if (moment.kind === 'call') {
      steps += 1;
      if (steps > stepsMax) return { verdict: 'unknown' };
      const after = tryNext(model, state, moment.operation);
      if (after !== undefined && memory.placeIfNew(moment.number, after)) {
        placed.push({ call: moment, before: state });
        state = after;
        timeline.remove(moment);
        moment = timeline.first;
      } else {
        moment = moment.next;
      }
    } else {
      // This answer belongs to a call that has no place yet, and no later call can come before it. So backtrack.
      furthest.see(moment, placed, state);
      const last = placed.pop();
      if (last === undefined) return { verdict: 'illegal', misfit: furthest.misfit(model) };
      state = last.before;
      memory.unplace(last.call.number);
      timeline.putBack(last.call);
      moment = last.call.next;
    }
  }
  return { verdict: 'ok' };
}

/** The state after an operation, or `undefined` if it cannot be the next one. */
function tryNext<Input>(
  model: ServiceModel<Input>,
  state: Json,
  { input, answer }: TimedOperation<Input>,
): Json | undefined {
  const after = model.step(state, input);
  // An operation without an answer fits anywhere. Placing it is useful only if it changes the state.
  const fits =
    answer === null ? !sameJson(after.state, state) : sameJson(after.output, answer.output);
  return fits ? after.state : undefined;
}

/** Lowe's memoization: remembers each set of placed operations, together with the state that it led to. */
class VisitedStates {
  /** The operations that are placed now, one bit each. */
  readonly #placed: Uint32Array;
  /** Keyed by a hash of the operations and the state. */
  readonly #seen = new Map<number, { readonly placed: Uint32Array; readonly state: number }[]>();
  /** A number for each distinct state, by its JSON text. */
  readonly #states = new Map<string, number>();

  constructor(operations: number) {
    this.#placed = new Uint32Array(Math.ceil(operations / 32));
  }

  /** Places an operation. Returns false instead if the same operations were placed before and led to the same state. */
  placeIfNew(operation: number, after: Json): boolean {
    const state = this.#numberOf(after);
    // Set the operation's bit for the look-up, and clear it again if the result is not new.
    this.#flip(operation);
    const hash = this.#hash(state);
    const alike = this.#seen.get(hash) ?? [];
    if (alike.some((known) => known.state === state && sameBits(known.placed, this.#placed))) {
      this.#flip(operation);
      return false;
    }
    // An empty list is a new one, which the map does not have yet.
    if (alike.length === 0) this.#seen.set(hash, alike);
    alike.push({ placed: this.#placed.slice(), state });
    return true;
  }

  unplace(operation: number): void {
    this.#flip(operation);
  }

  /** Toggles the bit of an operation: bit `operation % 32` of word `operation / 32`. */
  #flip(operation: number): void {
    const word = operation >>> 5;
    this.#placed[word] = (this.#placed[word] ?? 0) ^ (1 << (operation & 31));
  }

  #numberOf(state: Json): number {
    const text = canonical(state);
    const known = this.#states.get(text);
    if (known !== undefined) return known;
    this.#states.set(text, this.#states.size);
    return this.#states.size - 1;
  }

  /** FNV-1a over words instead of bytes. */
  #hash(state: number): number {
    let hash = Math.imul(state ^ 0x811c9dc5, 0x01000193);
    for (const word of this.#placed) hash = Math.imul(hash ^ word, 0x01000193);
    return hash ^ (hash >>> 15);
  }
}

function sameBits(one: Uint32Array, other: Uint32Array): boolean {
  return one.every((word, at) => word === other[at]);
}

/** The order that explained the most answers, and the first answer that it could not explain. */
class Furthest<O extends TimedOperation<unknown>> {
  #missing: AnswerMoment<O> | null = null;
  #order: readonly PlacedCall<O>[] = [];
  #state: Json = null;

  /** Records that no operation fits before this answer. It keeps the latest answer, and of a tie the longest order. */
  see(missing: AnswerMoment<O>, order: readonly PlacedCall<O>[], state: Json): void {
    const at = this.#missing?.at ?? Number.NEGATIVE_INFINITY;
    const isFurther = missing.at > at || (missing.at === at && order.length > this.#order.length);
    if (!isFurther) return;
    this.#missing = missing;
    this.#order = [...order];
    this.#state = state;
  }

  misfit(model: ServiceModel<O['input']>): Misfit<O> {
    if (this.#missing === null) throw new Error('no answer is missing');
    const { operation } = this.#missing.call;
    return {
      operation,
      order: this.#order.map(({ call }) => call.operation),
      state: this.#state,
      instead: model.step(this.#state, operation.input).output,
    };
  }
}
