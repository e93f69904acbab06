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
 *
 * Each `#copy…` method copies one kind of part. Its `depth` is the nesting level in the result: 1 for the state, 2 for
 * `state.log`. Its `old` is the same part before the step, which is reused if it has not changed.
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

/** Thrown when the data is invalid or too large. It ends the fast copy, and the slow search then finds the reason. */
const STOP: unique symbol = Symbol('stop');

export class Copier {
  /** The copies made in this step. A log that is in both the state and a `persist` effect is copied only once. */
  #copies = new Map<object, object>();
  #valueCount = 0;
  #characterCount = 0;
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
    return this.#copyOrRefuse(returned, ticks, () =>
      this.#copyStep(returned, before as Fields | null, given),
    );
  }

  /**
   * Copies data of any shape, and freezes all of it.
   *
   * @throws Refused, which names the field.
   */
  copyData(returned: unknown, ticks: () => number): unknown {
    return this.#copyOrRefuse(returned, ticks, () => this.#copyValue(returned, 0));
  }

  /** Runs `makeCopy`. Refuses the result if the copy has stopped, or if submission code has run meanwhile. */
  #copyOrRefuse(returned: unknown, ticks: () => number, makeCopy: () => unknown): unknown {
    const start = ticks();
    this.#valueCount = 0;
    this.#characterCount = 0;
    if (this.#copies.size > 0) this.#copies = new Map();
    try {
      const copy = makeCopy();
      if (ticks() === start) return copy;
    } catch (error) {
      if (error !== STOP) throw error;
    }
    throw refusalOf(returned, this.#takesAnyName);
  }

  #copyStep(returned: unknown, before: Fields | null, given: object | null): unknown {
    if (!isFields(returned)) return this.#copyValue(returned, 0);
    const { state, effects } = returned;
    const isSame = state === given && before !== null;
    const after = isSame ? before : this.#copyState(state, before);
    const copy = {
      state: after,
      effects: this.#copyEffects(effects, isFields(after) ? after : NOTHING),
    };
    // Other fields are dropped, but they must be plain data too.
    for (const key in returned) {
      if (key !== 'state' && key !== 'effects') this.#copyValue(returned[key], 1);
    }
    return copy;
  }

  /** Copies a state and shares its unchanged parts. The state itself is not frozen, see `sim/guard.ts`. */
  #copyState(state: unknown, before: Fields | null): unknown {
    if (!isFields(state)) return this.#copyValue(state, 1);
    const old = before ?? NOTHING;
    return hasStateFields(state)
      ? stateOf(state, old, this.#copyContractField)
      : this.#copyAnyState(state, old);
  }

  /**
   * Copies a state that has other fields than those of the contract. The log and the snapshot come last. So if another
   * field refers to a part of them, that part is already in `#copies`, and stays shared.
   */
  #copyAnyState(fields: Fields, old: Fields): Fields {
    const copy: Fields = {};
    for (const key in fields) {
      // The `null` only reserves the place of a large field, so that the copy keeps the order of the keys.
      define(copy, key, LARGE.includes(key) ? null : this.#copyField(fields[key], old[key]));
    }
    for (const key of LARGE)
      if (key in copy) copy[key] = this.#copyContractField(fields[key], old[key]);
    return copy;
  }

  /** Copies a field of a state, unless it is unchanged. */
  #copyField(value: unknown, old: unknown): unknown {
    if (value === old && typeof value !== 'function' && typeof value !== 'symbol') return old;
    if (isArray(value) && isArray(old)) return this.#copyArrayOnce(value, 2, old);
    return this.#copyValue(value, 2);
  }

  /**
   * Like `#copyField`, but it also reuses `old` if the value is a clone of it. Many students clone the whole state in
   * each handler, and comparing a clone is much faster than copying it.
   */
  readonly #copyContractField = (value: unknown, old: unknown): unknown => {
    if (value === old) return old;
    if (isArray(value) && isArray(old)) return this.#copyArrayOnce(value, 2, old, FINDS_CLONES);
    return this.#isCloneOf(value, old) ? old : this.#copyValue(value, 2);
  };

  /** True if a new value equals an old copy, with the fields in the same order, and no part of it was copied yet. */
  #isCloneOf(value: unknown, old: unknown): boolean {
    if (value === old || typeof value !== 'object' || value === null) return Object.is(value, old);
    if (++this.#valueCount > VALUES_MAX) throw STOP;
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
      if (name !== names[count] || !this.#isCloneOf(value[name], old[name])) return false;
      count++;
    }
    return count === names.length;
  }

  #copyEffects(effects: unknown, state: Fields): unknown {
    if (!isArray(effects)) return this.#copyValue(effects, 1);
    const { length } = effects;
    this.#valueCount += length;
    if (this.#valueCount > VALUES_MAX) throw STOP;
    const copy: unknown[] = [];
    for (let at = 0; at < length; at++) copy.push(this.#copyEffect(effects[at], state));
    return copy;
  }

  /** Copies an effect. The three most frequent kinds have faster code, if they have their usual number of fields. */
  #copyEffect(effect: unknown, state: Fields): unknown {
    if (!isFields(effect)) return this.#copyValue(effect, 2);
    if (effect['type'] === 'setTimer' && countOf(effect) === 3) {
      const { timer, ms } = effect;
      return { type: 'setTimer', timer: this.#copyValue(timer, 3), ms: this.#copyValue(ms, 3) };
    }
    if (effect['type'] === 'send' && countOf(effect) === 2) {
      return { type: 'send', message: this.#copyMessage(effect['message']) };
    }
    if (effect['type'] === 'persist' && countOf(effect) === 2) {
      return { type: 'persist', state: this.#copyDisk(effect['state'], state) };
    }
    return this.#copyFields(effect, 2);
  }

  #copyMessage(message: unknown): unknown {
    if (!isFields(message)) return this.#copyValue(message, 3);
    const copy: Fields = {};
    for (const key in message) {
      if (++this.#valueCount > VALUES_MAX) throw STOP;
      const value = message[key];
      define(copy, key, key === 'entries' ? this.#copyEntries(value) : this.#copyValue(value, 4));
    }
    return freeze(copy);
  }

  /**
   * Copies the entries of a message. The list is not marked for reuse, because the receiver keeps only its elements.
   */
  #copyEntries(value: unknown): unknown {
    if (!isArray(value) || Copied.has(value)) return this.#copyValue(value, 4);
    return freeze(this.#copyElements(value, 4, NO_ELEMENTS));
  }

  /** Copies a persisted state. It usually has the same log and snapshot as the state after the step. */
  #copyDisk(disk: unknown, state: Fields): unknown {
    if (!isFields(disk)) return this.#copyValue(disk, 3);
    this.#valueCount += countOf(disk);
    if (this.#valueCount > VALUES_MAX) throw STOP;
    return freeze(this.#copyAnyState(disk, state));
  }

  #copyValue(value: unknown, depth: number): unknown {
    switch (typeof value) {
      case 'object':
        return value === null ? null : this.#copyOnce(value, depth);
      case 'string':
        this.#characterCount += value.length;
        if (this.#characterCount > TEXT_MAX) throw STOP;
        return value;
      case 'function':
      case 'symbol':
        throw STOP;
      default:
        return value;
    }
  }

  /** Returns a frozen copy of an object or an array. If a copy already exists, it returns that one. */
  #copyOnce(value: object, depth: number): object {
    if (Copied.has(value)) return value;
    const copied = this.#copies.get(value);
    if (copied !== undefined) return copied;
    if (isArray(value)) return this.#copyArrayOnce(value, depth, NO_ELEMENTS);
    if (!isFields(value)) throw STOP;
    return this.#freezeAndRemember(value, this.#copyFields(value, depth));
  }

  #freezeAndRemember(original: object, copy: object): object {
    Copied.mark(copy);
    freeze(copy);
    this.#copies.set(original, copy);
    return copy;
  }

  #copyFields(fields: Fields, depth: number): Fields {
    if (depth > DEEPEST) throw STOP;
    const copy: Fields = {};
    for (const key in fields) {
      if (++this.#valueCount > VALUES_MAX) throw STOP;
      const value = fields[key];
      const part = typeof value === 'number' ? value : this.#copyValue(value, depth + 1);
      if (this.#takesAnyName && key === '__proto__') {
        Object.defineProperty(copy, key, { value: part, enumerable: true });
      } else define(copy, key, part);
    }
    return copy;
  }

  #copyArrayOnce(
    source: readonly unknown[],
    depth: number,
    old: readonly unknown[],
    findsClones = false,
  ): object {
    const copied = this.#copies.get(source);
    if (copied !== undefined) return copied;
    if (Copied.has(source)) return source;
    return this.#freezeAndRemember(source, this.#copyElements(source, depth, old, findsClones));
  }

  /**
   * Copies an array, and each element that differs from the one in `old`.
   *
   * @param findsClones - Also reuses an old element if the new one is a clone of it.
   */
  #copyElements(
    source: readonly unknown[],
    depth: number,
    old: readonly unknown[],
    findsClones = false,
  ): unknown[] {
    if (depth > DEEPEST) throw STOP;
    const copy = this.#shallowCopy(source);
    for (let at = 0; at < copy.length; at++) {
      const element = copy[at];
      const isUnchanged =
        element === old[at] && typeof element !== 'function' && typeof element !== 'symbol';
      if (isUnchanged) continue;
      const isClone = findsClones && this.#isCloneOf(element, old[at]);
      copy[at] = isClone ? old[at] : this.#copyValue(element, depth + 1);
    }
    return copy;
  }

  /**
   * Copies an array without its elements. It uses `[].concat`, because `slice` would let the submission choose the
   * class of the copy.
   */
  #shallowCopy(source: readonly unknown[]): unknown[] {
    const { length } = source;
    this.#valueCount += length;
    if (this.#valueCount > VALUES_MAX) throw STOP;
    const copy: unknown[] = apply(concat, [], [source]);
    // `Symbol.isConcatSpreadable` can make `concat` append the array itself instead of its elements.
    if (copy.length !== length || copy[0] === source) throw STOP;
    return copy;
  }
}

/** The fields of a state that can be large. */
const LARGE: readonly string[] = ['log', 'snapshot'];
/** The value for the parameter `findsClones`, see `#copyElements`. */
const FINDS_CLONES = true;
/** Stands in for an old state if there is none. It has no fields, not even inherited ones. */
const NOTHING: Fields = freeze({ __proto__: null });
const NO_ELEMENTS: readonly unknown[] = freeze([]);

/** True for a plain object: no array, and no instance of a class. */
function isFields(value: unknown): value is Fields {
  if (typeof value !== 'object' || value === null) return false;
  const prototype: unknown = getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null;
}

/** Sets a field of a copy. It refuses the name `__proto__`, because that assignment would change the prototype. */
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
