/**
 * Operations on the sets of TLA+. A set has one of two forms:
 *
 * - A `FiniteSet` is listed: it holds all its elements, sorted by their ids in `table.ts`.
 * - A `LazySet`, such as `Nat` or `SUBSET S`, has a test for membership, and lists its elements only on demand.
 *
 * A `Value` is anything but a lazy set, and a `Result` may also be one. As in TLC, it is an error to compare values of
 * different kinds, such as 1 and "a". The parameters `at` and `where` give the place in the module for such errors.
 */
import { type Place, ValueError } from '../error.ts';
import { inOrder, kindOf, orderOf } from './order.ts';
import { brief } from './print.ts';
import { funcOf, idOf, placeFor, setOfSorted, setWith, setWithout } from './table.ts';
import { FiniteSet, Func, LazySet, type Result, type Value } from './value.ts';

/** The maximum size of a listed set, as in TLC. */
const LISTED_MAX = 1_000_000;
let listedMax = LISTED_MAX;

/** Evaluates an untrusted formula with a lower limit on the size of a listed set. */
export function listingAtMost<Returned>(size: number, evaluate: () => Returned): Returned {
  const before = listedMax;
  listedMax = size;
  try {
    return evaluate();
  } finally {
    listedMax = before;
  }
}

export const emptySet = setOfSorted([]);

/** True if two values cannot be compared, such as 1 and "a". A model value can be compared with every value. */
function areIncomparable(one: Value, other: Value): boolean {
  const [first, second] = [kindOf(one), kindOf(other)];
  // 0 is the kind of model values.
  return first !== second && first !== 0 && second !== 0;
}

/** Returns the least element of a non-empty set. Checks of kinds look only at this element, to save time. */
function least(set: FiniteSet): Value {
  return inOrder(set)[0] as Value;
}

/**
 * `one = other`. Equal values are the same object, so the first line decides. The rest only looks for parts that cannot
 * be compared, as in `<<1>> = <<"a">>`, and throws for them.
 */
export function equal(one: Value, other: Value, at: Place): boolean {
  if (one === other) return true;
  if (areIncomparable(one, other)) {
    throw new ValueError(at, `cannot compare ${brief(one)} with ${brief(other)}`);
  }
  if (one instanceof Func && other instanceof Func && one.domain === other.domain) {
    for (const index of orderOf(one.domain)) {
      const [first, second] = [one.values[index] as Value, other.values[index] as Value];
      if (first !== second) return equal(first, second, at);
    }
  }
  if (one instanceof FiniteSet && other instanceof FiniteSet && one.size > 0 && other.size > 0) {
    // Called only because it throws if the elements cannot be compared.
    equal(least(one), least(other), at);
  }
  return false;
}

/** Lists a lazy set, and returns every other value as it is. */
export function listed(result: Result, at: Place): Value {
  return result instanceof LazySet ? list(result, at) : result;
}

function list(set: LazySet, at: Place): FiniteSet {
  if (set.list === null)
    throw new ValueError(at, `${set.name()} is infinite: its elements cannot be listed`);
  return set.list(at);
}

/** Returns a set with its elements listed. */
export function finiteSet(result: Result, at: Place): FiniteSet {
  if (result instanceof FiniteSet) return result;
  if (result instanceof LazySet) return list(result, at);
  throw new ValueError(at, `${brief(result)} is not a set`);
}

/** `element \in set`. */
export function isElement(element: Value, set: Result, at: Place): boolean {
  if (set instanceof LazySet) return set.has(element, at);
  if (!(set instanceof FiniteSet)) throw new ValueError(at, `${brief(set)} is not a set`);
  if (set.has(element)) return true;
  if (set.size > 0 && areIncomparable(element, least(set))) {
    throw new ValueError(at, `cannot compare ${brief(element)} with ${brief(least(set))}`);
  }
  return false;
}

/** Returns the set of these values. They may be in any order and contain duplicates. */
export function setOf(values: readonly Value[], at: Place): FiniteSet {
  const [first] = values;
  if (first === undefined) return emptySet;
  for (const value of values) {
    if (areIncomparable(first, value)) {
      throw new ValueError(at, `${brief(first)} and ${brief(value)} cannot be in one set`);
    }
  }
  return values.length === 1 ? setOfSorted(values) : setOfSorted(sortById(values));
}

/** A list up to this length gets an insertion sort, and a longer one the built-in sort. */
const INSERTION_SORT_MAX = 24;

/** Sorts values by id and removes duplicates. */
function sortById(values: readonly Value[]): Value[] {
  if (values.length > INSERTION_SORT_MAX) {
    const all = values.slice().sort((one, other) => idOf(one) - idOf(other));
    return all.filter((value, index) => index === 0 || value !== all[index - 1]);
  }
  const result: Value[] = [];
  for (const value of values) {
    const at = placeFor(result, value);
    if (result[at] !== value) result.splice(at, 0, value);
  }
  return result;
}

/** A cache of intervals. The key packs the lower bound and the length into one number. */
const intervals = new Map<number, FiniteSet>();

/** `low .. high` */
export function interval(low: number, high: number, at: Place): FiniteSet {
  if (high < low) return emptySet;
  if (high - low >= listedMax) throw tooMany(`${low}..${high}`, at);
  const key = low * (LISTED_MAX + 1) + (high - low);
  let set = intervals.get(key);
  if (set === undefined) {
    set = setOf(
      Array.from({ length: high - low + 1 }, (_, index) => low + index),
      at,
    );
    intervals.set(key, set);
  }
  return set;
}

/** Returns the domain of a sequence of this length. */
export function indexes(length: number): FiniteSet {
  return interval(1, length, NOWHERE);
}

/** The place for operations that cannot fail. */
export const NOWHERE: Place = { file: '', line: 0, column: 0 };

export function tupleOf(values: readonly Value[]): Func {
  return funcOf(indexes(values.length), values);
}

/** `one \cup other` */
export function union(one: Result, other: Result, at: Place): Result {
  if (!isLazy(one, at) && !isLazy(other, at))
    return unionOf(finiteSet(one, at), finiteSet(other, at), at);
  const has = (value: Value, where: Place) =>
    isElement(value, one, where) || isElement(value, other, where);
  const list = (where: Place) => unionOf(finiteSet(one, where), finiteSet(other, where), where);
  const endless = isInfinite(one) || isInfinite(other);
  return new LazySet(() => `(${brief(one)} \\cup ${brief(other)})`, has, endless ? null : list);
}

function unionOf(one: FiniteSet, other: FiniteSet, at: Place): FiniteSet {
  if (one === other || other.size === 0) return one;
  if (one.size === 0) return other;
  if (areIncomparable(least(one), least(other))) {
    throw new ValueError(at, `${brief(one)} and ${brief(other)} have elements of different kinds`);
  }
  if (one.size === 1) return withElement(other, one.elements[0] as Value);
  if (other.size === 1) return withElement(one, other.elements[0] as Value);
  return setOfSorted(sortById([...one.elements, ...other.elements]));
}

function withElement(set: FiniteSet, element: Value): FiniteSet {
  return set.has(element) ? set : setWith(set, element);
}

/** `one \cap other` */
export function intersection(one: Result, other: Result, at: Place): Result {
  // If one of the sets is listed, the result is a part of that one. Otherwise it is lazy.
  const [first, rest] = isLazy(one, at) ? [other, one] : [one, other];
  if (!isLazy(first, at))
    return filterSet(finiteSet(first, at), (value) => isElement(value, rest, at));
  const has = (value: Value, where: Place) =>
    isElement(value, one, where) && isElement(value, other, where);
  // To list the result, filter a finite one of the two. If both are infinite, the result cannot be listed.
  const [finite, filter] = isInfinite(one) ? [other, one] : [one, other];
  const list = (where: Place) =>
    filterSet(finiteSet(finite, where), (value) => isElement(value, filter, where));
  const name = () => `(${brief(one)} \\cap ${brief(other)})`;
  return new LazySet(name, has, isInfinite(finite) ? null : list);
}

/** `one \ other` */
export function difference(one: Result, other: Result, at: Place): Result {
  if (isLazy(one, at)) {
    const has = (value: Value, where: Place) =>
      isElement(value, one, where) && !isElement(value, other, where);
    const list = (where: Place) =>
      filterSet(finiteSet(one, where), (value) => !isElement(value, other, where));
    const name = () => `(${brief(one)} \\ ${brief(other)})`;
    return new LazySet(name, has, isInfinite(one) ? null : list);
  }
  const set = finiteSet(one, at);
  // Removing one element needs no copy if the table already has the result.
  if (other instanceof FiniteSet && other.size === 1) {
    const place = set.indexOf(other.elements[0] as Value);
    return place < 0 ? set : setWithout(set, place);
  }
  return filterSet(set, (value) => !isElement(value, other, at));
}

function filterSet(set: FiniteSet, test: (value: Value) => boolean): FiniteSet {
  const { elements } = set;
  const passed: Value[] = [];
  for (let index = 0; index < elements.length; index += 1) {
    const element = elements[index] as Value;
    if (test(element)) passed.push(element);
  }
  return passed.length === elements.length ? set : setOfSorted(passed);
}

/** `one \subseteq other` */
export function isSubset(one: Result, other: Result, at: Place): boolean {
  return inOrder(finiteSet(one, at)).every((value) => isElement(value, other, at));
}

/** Returns the set of these sets. Lazy ones are not listed until the elements are needed. */
export function setOfSets(sets: readonly Result[], at: Place): Result {
  const values = sets.filter((set): set is Value => !(set instanceof LazySet));
  if (values.length === sets.length) return setOf(values, at);
  const list = (where: Place) =>
    setOf(
      sets.map((set) => listed(set, where)),
      where,
    );
  const has = (value: Value, where: Place) => isElement(value, listed(all, where), where);
  const all: LazySet = new LazySet(() => `{${sets.map(brief).join(', ')}}`, has, list, sets);
  return all;
}

/** `UNION sets` */
export function unionOfAll(sets: Result, at: Place): Result {
  if (sets instanceof LazySet && sets.sets !== null) {
    return sets.sets.reduce<Result>((all, set) => union(all, set, at), emptySet);
  }
  const all = finiteSet(sets, at).elements.flatMap((set) => finiteSet(set, at).elements);
  return setOf(all, at);
}

/** True for a lazy set, and false for a listed one. Throws for any other value. */
function isLazy(set: Result, at: Place): boolean {
  if (set instanceof LazySet) return true;
  if (set instanceof FiniteSet) return false;
  throw new ValueError(at, `${brief(set)} is not a set`);
}

function isInfinite(result: Result): boolean {
  return result instanceof LazySet && result.list === null;
}

function tooMany(name: string, at: Place): ValueError {
  return new ValueError(at, `${name} has more than ${listedMax} elements`, 'size');
}

/** Throws if a set would be too large to list. */
export function checkSize(size: number, name: string, at: Place): void {
  if (size > listedMax) throw tooMany(name, at);
}
