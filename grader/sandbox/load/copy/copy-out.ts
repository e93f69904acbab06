/**
 * Copies the result of a handler into the engine's own objects, and refuses everything but plain data.
 *
 * The submission could keep a returned object and change it after the checks, or give it getters that answer
 * differently the second time. A copy is read once and belongs to the engine.
 *
 * Checking each property for a getter would take longer than the handlers. So the copier just reads the values, and
 * compares the tick counter (`instrument.ts`) before and after. If the counter has changed, submission code has run.
 * Only then does a slow search look for the getter or proxy. The copier freezes and marks its copies, and reuses
 * them when a handler returns them again. So an append to a log of 10,000 entries copies only the new entry.
 */

import { Copied } from './copied.ts';
import { countCopied } from './deep-copies.ts';
import { DEEPEST, refusalOf, TEXT_MAX, VALUES_MAX } from './refused.ts';
import { hasStateFields, stateOf } from './state.ts';

const { isArray, prototype: arrayPrototype } = Array;
const { freeze, getPrototypeOf, isFrozen } = Object;
const { apply } = Reflect;
const { concat } = arrayPrototype;

type Fields = Record<string, unknown>;

/** Ends the fast copy. The slow search finds the reason. */
const STOP: unique symbol = Symbol('stop');

export class Copier {
  /** The copies made in this step. A log that is in both the state and a `persist` effect is copied only once. */
  #copies = new Map<object, object>();
  #values = 0;
  #text = 0;
  readonly #takesAnyName: boolean;

  /** @param options - `takesAnyName` allows a field named `__proto__`: the keys of a store can be field names. */
  constructor({ takesAnyName = false } = {}) {
    this.#takesAnyName = takesAnyName;
  }

  /**
   * Copies the result of a handler.
   *
   * @param before - The state before the step, as the engine has it. Unchanged parts are taken from it.
   * @param given - The same state as the handler got it.
   * @param ticks - Reads the submission's tick counter.
   * @throws Refused, which names the field.
   */
  copyOut(
    returned: unknown,
    { before, given }: { readonly before: object | null; readonly given: object | null },
    ticks: () => number,
  ): unknown {
    return this.#copy(returned, ticks, () => this.#step(returned, before as Fields | null, given));
  }

  /**
   * Copies data of any shape, and freezes all of it.
   *
   * @throws Refused, which names the field.
   */
  copyData(returned: unknown, ticks: () => number): unknown {
    return this.#copy(returned, ticks, () => this.#value(returned, 0));
  }

  #copy(returned: unknown, ticks: () => number, makeCopy: () => unknown): unknown {
    const start = ticks();
    this.#values = 0;
    this.#text = 0;
    if (this.#copies.size > 0) this.#copies = new Map();
    try {
      const copy = makeCopy();
      if (ticks() === start) return copy;
    } catch (error) {
      if (error !== STOP) throw error;
    }
    throw refusalOf(returned, this.#takesAnyName);
  }

  #step(returned: unknown, before: Fields | null, given: object | null): unknown {
    if (!isFields(returned)) return this.#value(returned, 0);
    const { state, effects } = returned;
    const isSame = state === given && before !== null;
    const after = isSame ? before : this.#state(state, before);
    const copy = {
      state: after,
      effects: this.#effects(effects, isFields(after) ? after : NOTHING),
    };
    for (const key in returned) {
      if (key !== 'state' && key !== 'effects') this.#value(returned[key], 1);
    }
    return copy;
  }

  /** Copies a state and shares its unchanged parts. The state itself is not frozen, see `guard.ts`. */
  #state(state: unknown, before: Fields | null): unknown {
    if (!isFields(state)) return this.#value(state, 1);
    const old = before ?? NOTHING;
    return hasStateFields(state)
      ? stateOf(state, old, this.#contractField)
      : this.#otherState(state, old);
  }

  /** Copies the log and the snapshot last, so that parts which other fields refer to are already in `#copies`. */
  #otherState(fields: Fields, old: Fields): Fields {
    const copy: Fields = {};
    for (const key in fields) {
      define(copy, key, LARGE.includes(key) ? null : this.#field(fields[key], old[key]));
    }
    for (const key of LARGE)
      if (key in copy) copy[key] = this.#contractField(fields[key], old[key]);
    return copy;
  }

  #field(value: unknown, old: unknown): unknown {
    if (value === old && typeof value !== 'function' && typeof value !== 'symbol') return old;
    if (isArray(value) && isArray(old)) return this.#array(value, 2, old);
    return this.#value(value, 2);
  }

  /** Many students clone the whole state in each handler. Comparing a clone is much faster than copying it. */
  readonly #contractField = (value: unknown, old: unknown): unknown => {
    if (value === old) return old;
    if (isArray(value) && isArray(old)) return this.#array(value, 2, old, true);
    return this.#isCloneOf(value, old) ? old : this.#value(value, 2);
  };

  /** True if a new value equals an old copy, with the fields in the same order, and no part of it was copied yet. */
  #isCloneOf(value: unknown, old: unknown): boolean {
    if (value === old || typeof value !== 'object' || value === null) return Object.is(value, old);
    if (++this.#values > VALUES_MAX) throw STOP;
    if (Copied.has(value) || this.#copies.has(value)) return false;
    if (isArray(value) && isArray(old)) {
      return (
        value.length === old.length && old.every((part, at) => this.#isCloneOf(value[at], part))
      );
    }
    if (isArray(value) || !isFields(value) || !isFields(old)) return false;
    countCopied(1);
    const names = Object.keys(old);
    let count = 0;
    for (const name in value) {
      if (name !== names[count++] || !this.#isCloneOf(value[name], old[name])) return false;
    }
    return count === names.length;
  }

  #effects(effects: unknown, state: Fields): unknown {
    if (!isArray(effects)) return this.#value(effects, 1);
    const { length } = effects;
    this.#values += length;
    if (this.#values > VALUES_MAX) throw STOP;
    const copy: unknown[] = [];
    for (let at = 0; at < length; at++) copy.push(this.#effect(effects[at], state));
    return copy;
  }

  #effect(effect: unknown, state: Fields): unknown {
    if (!isFields(effect)) return this.#value(effect, 2);
    if (effect['type'] === 'setTimer' && countOf(effect) === 3) {
      const { timer, ms } = effect;
      return { type: 'setTimer', timer: this.#value(timer, 3), ms: this.#value(ms, 3) };
    }
    if (effect['type'] === 'send' && countOf(effect) === 2) {
      return { type: 'send', message: this.#message(effect['message']) };
    }
    if (effect['type'] === 'persist' && countOf(effect) === 2) {
      return { type: 'persist', state: this.#disk(effect['state'], state) };
    }
    return this.#object(effect, 2);
  }

  #message(message: unknown): unknown {
    if (!isFields(message)) return this.#value(message, 3);
    const copy: Fields = {};
    for (const key in message) {
      if (++this.#values > VALUES_MAX) throw STOP;
      const value = message[key];
      define(copy, key, key === 'entries' ? this.#entries(value) : this.#value(value, 4));
    }
    return freeze(copy);
  }

  /** The list is not marked, because the receiver keeps only the entries. */
  #entries(value: unknown): unknown {
    if (!isArray(value) || Copied.has(value)) return this.#value(value, 4);
    return freeze(this.#list(value, 4, NO_ELEMENTS));
  }

  /** Copies a persisted state. It usually has the same log and snapshot as the state after the step. */
  #disk(disk: unknown, state: Fields): unknown {
    if (!isFields(disk)) return this.#value(disk, 3);
    this.#values += countOf(disk);
    if (this.#values > VALUES_MAX) throw STOP;
    return freeze(this.#otherState(disk, state));
  }

  #value(value: unknown, depth: number): unknown {
    switch (typeof value) {
      case 'object':
        return value === null ? null : this.#part(value, depth);
      case 'string':
        this.#text += value.length;
        if (this.#text > TEXT_MAX) throw STOP;
        return value;
      case 'function':
      case 'symbol':
        throw STOP;
      default:
        return value;
    }
  }

  #part(value: object, depth: number): object {
    if (Copied.has(value)) return value;
    const copied = this.#copies.get(value);
    if (copied !== undefined) return copied;
    if (isArray(value)) return this.#array(value, depth, NO_ELEMENTS);
    if (!isFields(value)) throw STOP;
    return this.#keep(value, this.#object(value, depth));
  }

  #keep(original: object, copy: object): object {
    Copied.mark(copy);
    freeze(copy);
    this.#copies.set(original, copy);
    return copy;
  }

  #object(fields: Fields, depth: number): Fields {
    if (depth > DEEPEST) throw STOP;
    const copy: Fields = {};
    for (const key in fields) {
      if (++this.#values > VALUES_MAX) throw STOP;
      const value = fields[key];
      const part = typeof value === 'number' ? value : this.#value(value, depth + 1);
      if (this.#takesAnyName && key === '__proto__') {
        Object.defineProperty(copy, key, { value: part, enumerable: true });
      } else define(copy, key, part);
    }
    return copy;
  }

  #array(
    source: readonly unknown[],
    depth: number,
    old: readonly unknown[],
    findsClones = false,
  ): object {
    const copied = this.#copies.get(source);
    if (copied !== undefined) return copied;
    if (Copied.has(source)) return source;
    return this.#keep(source, this.#list(source, depth, old, findsClones));
  }

  #list(
    source: readonly unknown[],
    depth: number,
    old: readonly unknown[],
    findsClones = false,
  ): unknown[] {
    if (depth > DEEPEST) throw STOP;
    const copy = this.#elements(source);
    for (let at = 0; at < copy.length; at++) {
      const element = copy[at];
      if (element !== old[at] || typeof element === 'function' || typeof element === 'symbol') {
        copy[at] =
          findsClones && this.#isCloneOf(element, old[at])
            ? old[at]
            : this.#value(element, depth + 1);
      }
    }
    return copy;
  }

  /** Copies an array. The submission cannot influence the type of the copy. */
  #elements(source: readonly unknown[]): unknown[] {
    const { length } = source;
    this.#values += length;
    if (this.#values > VALUES_MAX) throw STOP;
    const copy: unknown[] = apply(concat, [], [source]);
    if (copy.length !== length || copy[0] === source) throw STOP;
    return copy;
  }
}

const LARGE: readonly string[] = ['log', 'snapshot'];
const NOTHING: Fields = freeze({ __proto__: null });
const NO_ELEMENTS: readonly unknown[] = freeze([]);

function isFields(value: unknown): value is Fields {
  if (typeof value !== 'object' || value === null) return false;
  const prototype: unknown = getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null;
}

/** Assigning a field named `__proto__` would change the prototype. */
function define(copy: Fields, key: string, value: unknown): void {
  if (key === '__proto__') throw STOP;
  copy[key] = value;
}

function countOf(fields: Fields): number {
  let count = 0;
  for (const _ in fields) count++;
  return count;
}

/** Deep-freezes a handler's argument. */
export function frozen<T>(value: T): T {
  if (typeof value === 'object' && value !== null && !isFrozen(value)) {
    freeze(value);
    Object.values(value).forEach(frozen);
  }
  return value;
}
