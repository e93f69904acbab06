/** The functions that compiled expressions call. */
import { type Place, ValueError } from '../error.ts';
import { funcInOrder, functionOf } from '../values/functions.ts';
import { func, integer, truth } from '../values/kinds.ts';
import { filtered, functionSet, isInfinite, product } from '../values/lazy-sets.ts';
import { inOrder } from '../values/order.ts';
import { brief } from '../values/print.ts';
import {
  equal,
  finiteSet,
  interval,
  isElement,
  listed,
  setOf,
  setOfSets,
  tupleOf,
} from '../values/sets.ts';
import { funcWith, idOf } from '../values/table.ts';
import { type FiniteSet, Func, type Result, type Text, type Value } from '../values/value.ts';

/** `f[x]` */
function applied(of: Result, key: Value, at: Place): Value {
  const { domain, values } = func(of, at);
  const value = values[domain.indexOf(key)];
  if (value !== undefined) return value;
  throw new ValueError(at, `${brief(key)} is not in the domain of ${brief(of)}`);
}

/** A field name in an expression `r.name`, with the position of the field in the last record accessed. */
export interface FieldAccess {
  readonly key: Text;
  /** The domain of that record; `null` before the first access. */
  seen: FiniteSet | null;
  /** The index of `key` in that domain; -1 if it is not there. */
  place: number;
}

/** `r.name`. The position of the field is cached for the last domain. */
function field(value: Result, field: FieldAccess, at: Place): Value {
  if (!(value instanceof Func)) throw new ValueError(at, `${brief(value)} is not a record`);
  if (value.domain !== field.seen) {
    field.seen = value.domain;
    field.place = value.domain.indexOf(field.key);
  }
  const found = value.values[field.place];
  if (found === undefined)
    throw new ValueError(at, `${brief(value)} has no field ${field.key.text}`);
  return found;
}

/** `one = other` */
function same(one: Value, other: Value, at: Place): boolean {
  return one === other || equal(one, other, at);
}

/** `one = other` where a side may be a `LazySet`. */
function alike(one: Result, other: Result, at: Place): boolean {
  return one === other || equal(listed(one, at), listed(other, at), at);
}

/** The largest integer, as in TLC. */
const LARGEST = 2 ** 31 - 1;

function inRange(value: number, at: Place): number {
  if (Math.abs(value) <= LARGEST) return value;
  throw new ValueError(
    at,
    `${value} is out of range: integers go from -${LARGEST} to ${LARGEST}`,
    'size',
  );
}

function divisor(value: number, at: Place): number {
  if (value > 0) return value;
  throw new ValueError(at, `the divisor is ${value}; it must be greater than 0`);
}

/** `one % other`. It is never negative, unlike JavaScript's `%`: `-1 % 3` is 2. */
function remainder(one: number, other: number, at: Place): number {
  return one - other * Math.floor(one / divisor(other, at));
}

function power(base: number, exponent: number, at: Place): number {
  if (exponent < 0)
    throw new ValueError(at, `the exponent is ${exponent}; it must not be negative`);
  if (base === 0 && exponent === 0) throw new ValueError(at, '0^0 is undefined');
  return inRange(base ** exponent, at);
}

function noArm(at: Place): never {
  throw new ValueError(at, 'no condition of this CASE is TRUE, and it has no OTHER');
}

function noChoice(set: FiniteSet, at: Place): never {
  throw new ValueError(at, `no element of ${brief(set)} satisfies the condition of this CHOOSE`);
}

function noValue(name: string, at: Place): never {
  throw new ValueError(at, `${name} is used before it gets a value`);
}

/** Returns the index of a key that EXCEPT changes. As in TLC, a key outside the domain changes nothing. */
function placeOf({ domain }: Func, key: Value): number {
  return domain.indexOf(key);
}

/** Returns the index of a field that EXCEPT changes. Throws if the record has no such field. */
function placeOfField(record: Func, key: Value, at: Place): number {
  const place = record.domain.indexOf(key);
  if (place >= 0) return place;
  throw new ValueError(at, `${brief(record)} has no field ${brief(key)} that EXCEPT could change`);
}

/** All functions, by their names in compiled expressions. */
export const library = {
  placeOf,
  placeOfField,
  filtered,
  isInfinite,
  applied,
  field,
  same,
  alike,
  truth,
  integer,
  func,
  inRange,
  divisor,
  remainder,
  power,
  noArm,
  noChoice,
  noValue,
  listed,
  finiteSet,
  isElement,
  interval,
  inOrder,
  setOf,
  setOfSets,
  tupleOf,
  funcInOrder,
  idOf,
  funcWith,
  functionOf,
  functionSet,
  product,
};
