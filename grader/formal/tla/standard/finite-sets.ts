/**
 * The standard module FiniteSets.
 *
 * `lazy: false` tells the compiler that an operator never returns a `LazySet`, and `sort` names the kind of its result.
 */
import type { Builtin } from '../semantics/builtin.ts';
import { finiteSet } from '../values/sets.ts';
import { LazySet } from '../values/value.ts';
import { unary } from './define.ts';

export const finiteSetOperators: readonly Builtin[] = [
  {
    ...unary('Cardinality', (value, at) => finiteSet(value, at).size),
    lazy: false,
    sort: 'integer',
  },
  {
    ...unary('IsFiniteSet', (value, at) => {
      if (value instanceof LazySet && value.list === null) return false;
      // Always true, but `finiteSet` throws if the value is not a set, or is too large to list.
      return finiteSet(value, at).size >= 0;
    }),
    lazy: false,
  },
];
