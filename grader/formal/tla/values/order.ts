/**
 * A total order of all values. Every loop of a formula visits elements in this order, so that every run gives the
 * same result. The order of `FiniteSet.elements` would not do: it depends on which values the process made before.
 *
 * Sets are compared by size, then by elements. Functions are compared by domain, then by values.
 */
import { FiniteSet, Func, ModelValue, Text, type Value } from './value.ts';

/** Compares two values for `Array.sort`. */
export function compare(one: Value, other: Value): number {
  if (one === other) return 0;
  if (typeof one === 'number' && typeof other === 'number') return one - other;
  const kinds = kindOf(one) - kindOf(other);
  if (kinds !== 0) return kinds;
  if (one instanceof Func && other instanceof Func) return compareFunctions(one, other);
  if (one instanceof FiniteSet && other instanceof FiniteSet) return compareSets(one, other);
  if (one instanceof Text && other instanceof Text) return one.text < other.text ? -1 : 1;
  if (one instanceof ModelValue && other instanceof ModelValue) {
    return one.name < other.name ? -1 : 1;
  }
  // Only two different Booleans are left. FALSE comes first.
  return one === false ? -1 : 1;
}

/**
 * Returns a number for the kind of a value. Values of different kinds are ordered by it: model values (0), Booleans
 * (1), integers (2), strings (3), sets (4) and functions (5).
 */
export function kindOf(value: Value): number {
  if (typeof value === 'object') return value.kind;
  return typeof value === 'number' ? 2 : 1;
}

function compareSets(one: FiniteSet, other: FiniteSet): number {
  if (one.size !== other.size) return one.size - other.size;
  const [first, second] = [orderOf(one), orderOf(other)];
  for (let index = 0; index < first.length; index += 1) {
    const difference = compare(
      one.elements[first[index] as number] as Value,
      other.elements[second[index] as number] as Value,
    );
    if (difference !== 0) return difference;
  }
  return 0;
}

/** Compares the domains, and then the values. */
function compareFunctions(one: Func, other: Func): number {
  if (one.domain !== other.domain) {
    const domains = compareSets(one.domain, other.domain);
    if (domains !== 0) return domains;
  }
  const order = orderOf(one.domain);
  for (let index = 0; index < order.length; index += 1) {
    const place = order[index] as number;
    const difference = compare(one.values[place] as Value, other.values[place] as Value);
    if (difference !== 0) return difference;
  }
  return 0;
}

/** Returns the indexes of a set's elements in order. */
export function orderOf(set: FiniteSet): readonly number[] {
  if (set.order === null) {
    const { elements } = set;
    set.order = elements
      .map((_, index) => index)
      .sort((a, b) => compare(elements[a] as Value, elements[b] as Value));
  }
  return set.order;
}

/** Returns the elements of a set in order. */
export function inOrder(set: FiniteSet): readonly Value[] {
  if (set.ordered === null) {
    set.ordered = orderOf(set).map((index) => set.elements[index] as Value);
  }
  return set.ordered;
}
