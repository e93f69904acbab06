/**
 * The table of all values. Creating a value looks it up here first, so equal values are the same object. There are far
 * fewer different values than states, because most steps only combine known values in a new way.
 *
 * Each value also has a unique integer, its id, so that a state can be stored as a row of integers. A small integer n
 * has the id 2n. Every other value is in the table, and the one at index i has the id 2i + 1.
 *
 * The hash of a set or a function is a sum with a term for each element. So the hash of a copy with one change can be
 * computed, and the copy looked up, without building it.
 */
import { FiniteSet, Func, ModelValue, type Obj, Text, type Value } from './value.ts';

/** A hash table of objects. Objects with the same slot form a linked list. */
class Table {
  /** All objects and large integers, in the order of their ids. */
  readonly #objects: (Obj | number)[] = [];
  /** The first object in each slot. The length is a power of two, so `& (length - 1)` maps a hash to a slot. */
  #heads: (Obj | null)[] = new Array(1 << 12).fill(null);

  /** Returns the head of the list that contains every object with this hash. */
  chain(hash: number): Obj | null {
    return this.#heads[scatter(hash) & (this.#heads.length - 1)] ?? null;
  }

  /** The id that the next added object must have. */
  get nextId(): number {
    return this.#objects.length * 2 + 1;
  }

  /** Adds a new object. */
  add<Added extends Obj>(object: Added): Added {
    this.#objects.push(object);
    this.#link(object);
    if (this.#objects.length > this.#heads.length) this.#grow();
    return object;
  }

  /** Assigns an id to a number. Numbers are not looked up by hash. */
  addNumber(value: number): number {
    const id = this.nextId;
    this.#objects.push(value);
    return id;
  }

  at(id: number): Obj | number {
    const object = this.#objects[id >> 1];
    if (object === undefined) throw new RangeError(`no value has the id ${id}`);
    return object;
  }

  #link(object: Obj): void {
    const place = scatter(object.hash) & (this.#heads.length - 1);
    object.chain = this.#heads[place] ?? null;
    this.#heads[place] = object;
  }

  #grow(): void {
    this.#heads = new Array(this.#heads.length * 4).fill(null);
    for (const object of this.#objects) if (typeof object === 'object') this.#link(object);
  }
}

const table = new Table();

/** Spreads a hash over all 32 bits. */
function scatter(hash: number): number {
  let x = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  x = Math.imul(x ^ (x >>> 13), 0xc2b2ae35);
  return x ^ (x >>> 16);
}

/** An integer n with |n| up to this limit has the id 2n. All other ids are odd. */
const SMALL = 0x3fffffff;
const bigIds = new Map<number, number>();

/** Returns the unique id of a value. */
export function idOf(value: Value): number {
  if (typeof value === 'number') return Math.abs(value) <= SMALL ? value * 2 : bigIdOf(value);
  if (typeof value === 'boolean') return idOf(value ? TRUE : FALSE);
  return value.id;
}

function bigIdOf(value: number): number {
  const known = bigIds.get(value);
  if (known !== undefined) return known;
  const id = table.addNumber(value);
  bigIds.set(value, id);
  return id;
}

/** Returns the value with this id. */
export function valueWith(id: number): Value {
  if ((id & 1) === 0) return id / 2;
  const object = table.at(id);
  if (object === TRUE) return true;
  return object === FALSE ? false : object;
}

/** The constants of the hashes are arbitrary. */
function hashOf(value: Value): number {
  if (typeof value === 'number') return Math.imul(value + 0x51ed27, 0x2c1b3c6d);
  if (typeof value === 'boolean') return value ? 0x3d4d51cb : 0x1b56c4e9;
  return value.hash;
}

/** Returns the contribution of one value to the hash of a function. The hash is the sum of all contributions. */
function hashTerm(value: Value, index: number): number {
  return scatter(hashOf(value) ^ Math.imul(index + 1, 0x9e3779b1));
}

/** The hash function FNV-1a. Strings and model values use different numbers for `start`. */
function hashOfText(text: string, start: number): number {
  let hash = start;
  for (let index = 0; index < text.length; index += 1) {
    hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  }
  return hash;
}

/** Returns the value of a string. */
export function internText(text: string): Text {
  const hash = hashOfText(text, 0x811c9dc5);
  for (let known = table.chain(hash); known !== null; known = known.chain) {
    if (known instanceof Text && known.text === text) return known;
  }
  return table.add(new Text(table.nextId, hash, text));
}

/** Returns the model value with this name. */
export function modelValueOf(name: string): ModelValue {
  const hash = hashOfText(name, 0x2f0b4c47);
  for (let known = table.chain(hash); known !== null; known = known.chain) {
    if (known instanceof ModelValue && known.name === name) return known;
  }
  return table.add(new ModelValue(table.nextId, hash, name));
}

/** Booleans are not objects, so they borrow the ids of these two model values. */
const TRUE = modelValueOf('TRUE');
const FALSE = modelValueOf('FALSE');

/** The first terms of the hashes of sets and of functions: arbitrary numbers that keep the two kinds apart. */
const SET = 0x6b79d21f;
const FUNC = 0x1d872b41;

/** Returns the set of these elements, which must be sorted by id and without duplicates. */
export function setOfSorted(elements: readonly Value[]): FiniteSet {
  let hash = SET;
  for (let index = 0; index < elements.length; index += 1) {
    hash = (hash + scatter(hashOf(elements[index] as Value))) | 0;
  }
  for (let known = table.chain(hash); known !== null; known = known.chain) {
    if (known.hash === hash && known instanceof FiniteSet && sameList(known.elements, elements)) {
      return known;
    }
  }
  return table.add(new FiniteSet(table.nextId, hash, elements));
}

/** Returns a set with one new element. Copies nothing if the result is already in the table. */
export function setWith(set: FiniteSet, element: Value): FiniteSet {
  const { elements } = set;
  const at = placeFor(elements, element);
  const hash = (set.hash + scatter(hashOf(element))) | 0;
  for (let known = table.chain(hash); known !== null; known = known.chain) {
    if (known.hash === hash && known instanceof FiniteSet) {
      if (isListWith(known.elements, elements, at) && known.elements[at] === element) return known;
    }
  }
  const more = [...elements.slice(0, at), element, ...elements.slice(at)];
  return table.add(new FiniteSet(table.nextId, hash, more));
}

/** True if `more` is `list` with one more element at an index. */
function isListWith(more: readonly Value[], list: readonly Value[], at: number): boolean {
  if (more.length !== list.length + 1) return false;
  for (let index = 0; index < list.length; index += 1) {
    if (more[index < at ? index : index + 1] !== list[index]) return false;
  }
  return true;
}

/** Returns a set without the element at an index. */
export function setWithout(set: FiniteSet, at: number): FiniteSet {
  const { elements } = set;
  const hash = (set.hash - scatter(hashOf(elements[at] as Value))) | 0;
  for (let known = table.chain(hash); known !== null; known = known.chain) {
    if (known.hash === hash && known instanceof FiniteSet) {
      if (isListWith(elements, known.elements, at)) return known;
    }
  }
  const fewer = [...elements.slice(0, at), ...elements.slice(at + 1)];
  return table.add(new FiniteSet(table.nextId, hash, fewer));
}

/** Returns the index at which to insert a value into values that are sorted by id. */
export function placeFor(elements: readonly Value[], element: Value): number {
  const id = idOf(element);
  let [low, high] = [0, elements.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (idOf(elements[middle] as Value) < id) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Returns the function with these values, in the order of the domain's elements. */
export function funcOf(domain: FiniteSet, values: readonly Value[]): Func {
  let hash = (FUNC + domain.hash) | 0;
  for (let index = 0; index < values.length; index += 1) {
    hash = (hash + hashTerm(values[index] as Value, index)) | 0;
  }
  for (let known = table.chain(hash); known !== null; known = known.chain) {
    if (known.hash === hash && known instanceof Func && known.domain === domain) {
      if (sameList(known.values, values)) return known;
    }
  }
  return table.add(new Func(table.nextId, hash, { domain, values }));
}

/** Returns a function with one value replaced. Copies nothing if the result is already in the table. */
export function funcWith(func: Func, at: number, value: Value): Func {
  const { domain, values } = func;
  const old = values[at] as Value;
  if (old === value) return func;
  const hash = (func.hash - hashTerm(old, at) + hashTerm(value, at)) | 0;
  for (let known = table.chain(hash); known !== null; known = known.chain) {
    if (known.hash === hash && known instanceof Func && known.domain === domain) {
      if (known.values[at] === value && sameBut(known.values, values, at)) return known;
    }
  }
  const changed = values.slice();
  changed[at] = value;
  return table.add(new Func(table.nextId, hash, { domain, values: changed }));
}

/** True if two lists of the same length are equal except at one index. */
function sameBut(one: readonly Value[], other: readonly Value[], at: number): boolean {
  for (let index = 0; index < one.length; index += 1) {
    if (index !== at && one[index] !== other[index]) return false;
  }
  return true;
}

function sameList(one: readonly Value[], other: readonly Value[]): boolean {
  if (one.length !== other.length) return false;
  for (let index = 0; index < one.length; index += 1) {
    if (one[index] !== other[index]) return false;
  }
  return true;
}
