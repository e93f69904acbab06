/**
 * The values of TLA+. Integers and booleans are JavaScript primitives. All other values are created by `table.ts`,
 * which returns the same object for equal values. So `===` compares values of any size in constant time.
 *
 * A function has a domain and a list of values. As in TLA+, a tuple or sequence is a function with domain `1..n`, and a
 * record is a function whose domain is the set of its field names.
 */
import type { Place } from '../error.ts';

/** A string. */
export class Text {
  /** The rank of this kind of value; see `order.ts`. */
  readonly kind = 3;
  readonly id: number;
  readonly hash: number;
  /** The next object in the same hash table slot. */
  chain: Obj | null = null;
  readonly text: string;

  constructor(id: number, hash: number, text: string) {
    this.id = id;
    this.hash = hash;
    this.text = text;
  }
}

/** A value that equals only itself. The configuration introduces it. */
export class ModelValue {
  /** The rank of this kind of value; see `order.ts`. */
  readonly kind = 0;
  readonly id: number;
  readonly hash: number;
  /** The next object in the same hash table slot. */
  chain: Obj | null = null;
  readonly name: string;

  constructor(id: number, hash: number, name: string) {
    this.id = id;
    this.hash = hash;
    this.name = name;
  }
}

/** The kind of a function, which depends on its domain. */
export type Form = 'tuple' | 'record' | 'function';

/** A set with a list of its elements. */
export class FiniteSet {
  /** The rank of this kind of value; see `order.ts`. */
  readonly kind = 4;
  readonly id: number;
  readonly hash: number;
  /** The next object in the same hash table slot. */
  chain: Obj | null = null;
  /** Sorted by id, which makes it fast to search and merge. No result may depend on this order; see `order.ts`. */
  readonly elements: readonly Value[];
  /** The kind of functions with this domain. */
  readonly form: Form;
  /** The elements' indexes (`order`) and values (`ordered`), sorted as in `order.ts`. Computed on first use. */
  order: readonly number[] | null = null;
  ordered: readonly Value[] | null = null;
  /** The index of each element. Computed on first use. */
  #places: Map<Value, number> | null = null;

  constructor(id: number, hash: number, elements: readonly Value[]) {
    this.id = id;
    this.hash = hash;
    this.elements = elements;
    this.form = formOf(elements);
  }

  get size(): number {
    return this.elements.length;
  }

  /** Returns the index of an element, or a negative number if it is not in the set. */
  indexOf(value: Value): number {
    const { elements } = this;
    // In the set `1..n`, the number i has the index i - 1.
    if (this.form === 'tuple') {
      const index = typeof value === 'number' ? value - 1 : -1;
      return index < elements.length ? index : -1;
    }
    // A small set is searched from the start, and a larger one gets a map.
    if (elements.length <= 8) {
      for (let index = 0; index < elements.length; index += 1) {
        if (elements[index] === value) return index;
      }
      return -1;
    }
    this.#places ??= new Map(elements.map((element, index) => [element, index]));
    return this.#places.get(value) ?? -1;
  }

  has(value: Value): boolean {
    return this.indexOf(value) >= 0;
  }
}

function formOf(elements: readonly Value[]): Form {
  if (elements.every((element, index) => element === index + 1)) return 'tuple';
  return elements.every((element) => element instanceof Text) ? 'record' : 'function';
}

/** A function, which may be a tuple, a sequence or a record. */
export class Func {
  /** The rank of this kind of value; see `order.ts`. */
  readonly kind = 5;
  readonly id: number;
  readonly hash: number;
  /** The next object in the same hash table slot. */
  chain: Obj | null = null;
  readonly domain: FiniteSet;
  /** In the order of the domain's elements. For a tuple, this is index order. */
  readonly values: readonly Value[];

  constructor(id: number, hash: number, parts: { domain: FiniteSet; values: readonly Value[] }) {
    this.id = id;
    this.hash = hash;
    this.domain = parts.domain;
    this.values = parts.values;
  }
}

type Has = (value: Value, at: Place) => boolean;
type List = (at: Place) => FiniteSet;

/**
 * A set whose elements are listed only when necessary: `SUBSET S`, `[S -> T]`, `Nat`. Membership needs no list. The set
 * is listed if it becomes part of another value or is compared.
 */
export class LazySet {
  /** Returns the set in TLA+ syntax, for messages. */
  readonly name: () => string;
  readonly has: Has;
  /** Lists all elements, and caches the list; `null` for an infinite set. */
  readonly list: List | null;
  /** The elements of a set of lazy sets, such as `{SUBSET S, T}`. `UNION` then lists none of them. */
  readonly sets: readonly Result[] | null;

  constructor(
    name: () => string,
    has: Has,
    list: List | null,
    sets: readonly Result[] | null = null,
  ) {
    this.name = name;
    this.has = has;
    this.sets = sets;
    let listed: FiniteSet | null = null;
    if (list === null) this.list = null;
    else {
      this.list = (at) => {
        listed ??= list(at);
        return listed;
      };
    }
  }
}

/** A value that is an object. */
export type Obj = Text | ModelValue | FiniteSet | Func;

/** A value that can be an element, a field, or the value of a variable. */
export type Value = number | boolean | Obj;

/** The result of an expression: a value, or a set that is not listed. */
export type Result = Value | LazySet;

/** True if a value is a tuple or a sequence. */
export function isTuple(value: Result): value is Func {
  return value instanceof Func && value.domain.form === 'tuple';
}
