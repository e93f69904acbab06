/**
 * Lazy sets, which can answer `x \in S` without a list of their elements. `SUBSET S` may be huge, and `Nat` is
 * infinite.
 *
 * Each is a `new LazySet(name, has, list)`: `name` prints the set, `has` tests membership, and `list` computes all
 * elements. `list` is `null` for an infinite set.
 *
 * Two places in the module appear in errors: `at` is where the set is written, and `where` is where it is used.
 */
import type { Place } from '../error.ts';
import { brief } from './print.ts';
import { checkSize, emptySet, finiteSet, indexes, isElement, isSubset, setOf } from './sets.ts';
import { funcOf, internText } from './table.ts';
import { FiniteSet, Func, isTuple, LazySet, type Result, Text, type Value } from './value.ts';

export const integers = new LazySet(
  () => 'Int',
  (value) => typeof value === 'number',
  null,
);
export const naturals = new LazySet(
  () => 'Nat',
  (value) => typeof value === 'number' && value >= 0,
  null,
);
export const strings = new LazySet(
  () => 'STRING',
  (value) => value instanceof Text,
  null,
);

export function isInfinite(set: Result): boolean {
  return set instanceof LazySet && set.list === null;
}

/** `{x \in set : P}` for an infinite set. */
export function filtered(set: LazySet, test: (value: Value) => boolean): LazySet {
  const has = (value: Value, at: Place) => set.has(value, at) && test(value);
  return new LazySet(() => `{x \\in ${set.name()} : ...}`, has, null);
}

/** `SUBSET set` */
export function powerset(set: Result, at: Place): LazySet {
  const name = () => `SUBSET ${brief(set)}`;
  const has = (value: Value, where: Place) =>
    value instanceof FiniteSet && isSubset(value, set, where);
  if (isInfinite(set)) return new LazySet(name, has, null);
  return new LazySet(name, has, (where) => {
    const { elements } = finiteSet(set, at);
    checkSize(2 ** elements.length, name(), where);
    let subsets: Value[][] = [[]];
    for (const element of elements) {
      subsets = subsets.flatMap((some) => [some, [...some, element]]);
    }
    return setOf(
      subsets.map((some) => setOf(some, where)),
      where,
    );
  });
}

/** `[from -> to]` */
export function functionSet(from: Result, to: Result, at: Place): LazySet {
  const name = () => `[${brief(from)} -> ${brief(to)}]`;
  const domain = finiteSet(from, at);
  const has = (value: Value, where: Place) =>
    value instanceof Func &&
    value.domain === domain &&
    value.values.every((image) => isElement(image, to, where));
  if (isInfinite(to) && domain.size > 0) {
    return new LazySet(name, has, null);
  }
  return new LazySet(name, has, (where) => {
    const images = domain.size === 0 ? [] : finiteSet(to, where).elements;
    checkSize(images.length ** domain.size, name(), where);
    const rows = combinations(domain.elements.map(() => images));
    return setOf(
      rows.map((row) => funcOf(domain, row)),
      where,
    );
  });
}

/** `[a : S, b : T]` */
export function recordSet(fields: ReadonlyMap<string, Result>, at: Place): LazySet {
  const name = () => `[${[...fields].map(([field, set]) => `${field}: ${brief(set)}`).join(', ')}]`;
  const keys = [...fields.keys()].map(internText);
  const domain = setOf(keys, at);
  const sets = domain.elements.map(
    (key) => fields.get(key instanceof Text ? key.text : '') ?? emptySet,
  );
  const has = (value: Value, where: Place) =>
    value instanceof Func &&
    value.domain === domain &&
    value.values.every((field, index) => isElement(field, sets[index] ?? emptySet, where));
  if (sets.some(isInfinite)) {
    return new LazySet(name, has, null);
  }
  return new LazySet(name, has, (where) => listFunctions(domain, { sets, name, where }));
}

/** `S \X T` */
export function product(sets: readonly Result[], _at: Place): LazySet {
  const name = () => sets.map(brief).join(' \\X ');
  const domain = indexes(sets.length);
  const has = (value: Value, where: Place) =>
    value instanceof Func &&
    value.domain === domain &&
    value.values.every((item, index) => isElement(item, sets[index] ?? emptySet, where));
  if (sets.some(isInfinite)) {
    return new LazySet(name, has, null);
  }
  return new LazySet(name, has, (where) => listFunctions(domain, { sets, name, where }));
}

/** `Seq(set)` */
export function sequences(set: Result): LazySet {
  const has = (value: Value, where: Place) =>
    isTuple(value) && value.values.every((item) => isElement(item, set, where));
  return new LazySet(() => `Seq(${brief(set)})`, has, null);
}

/** Lists all functions on a domain whose n-th value is from the n-th set. */
function listFunctions(
  domain: FiniteSet,
  { sets, name, where }: { sets: readonly Result[]; name: () => string; where: Place },
): FiniteSet {
  const choices = sets.map((set) => finiteSet(set, where).elements);
  checkSize(
    choices.reduce((size, choice) => size * choice.length, 1),
    name(),
    where,
  );
  return setOf(
    combinations(choices).map((row) => funcOf(domain, row)),
    where,
  );
}

/** Returns every way to pick one value from each list: `[[1, 2], [3]]` gives `[[1, 3], [2, 3]]`. */
function combinations(choices: readonly (readonly Value[])[]): Value[][] {
  let rows: Value[][] = [[]];
  for (const choice of choices) {
    const longer: Value[][] = [];
    for (const row of rows) for (const value of choice) longer.push([...row, value]);
    rows = longer;
  }
  return rows;
}
