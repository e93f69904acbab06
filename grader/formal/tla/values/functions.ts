/**
 * Creates TLA+ functions. A `Func` stores its values in the order of `domain.elements`, which is sorted by internal
 * ids. These helpers take the values in another form, and put them into that order.
 */
import type { Place } from '../error.ts';
import { orderOf } from './order.ts';
import { setOf } from './sets.ts';
import { funcOf } from './table.ts';
import type { FiniteSet, Func, Value } from './value.ts';

/** Returns the function with these keys and values. */
export function functionOf(pairs: ReadonlyMap<Value, Value>, at: Place): Func {
  const domain = setOf([...pairs.keys()], at);
  return funcOf(
    domain,
    domain.elements.map((key) => pairs.get(key) as Value),
  );
}

/** Returns a function from its values, which are given in the sorted order of their keys: `inOrder(domain)`. */
export function funcInOrder(domain: FiniteSet, values: readonly Value[]): Func {
  const order = orderOf(domain);
  const stored = values.slice();
  for (let index = 0; index < order.length; index += 1) {
    stored[order[index] as number] = values[index] as Value;
  }
  return funcOf(domain, stored);
}
