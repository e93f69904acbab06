/**
 * The operators that every module can use without EXTENDS.
 *
 * `lazy: false` tells the compiler that an operator never returns a `LazySet`, and `sort: 'truth'` that it always
 * returns a Boolean.
 */
import type { Builtin } from '../semantics/builtin.ts';
import { func } from '../values/kinds.ts';
import { powerset, strings } from '../values/lazy-sets.ts';
import {
  difference,
  intersection,
  isSubset,
  NOWHERE,
  setOf,
  union,
  unionOfAll,
} from '../values/sets.ts';
import { binary, nullary, unary } from './define.ts';

/** BOOLEAN, STRING, DOMAIN, and the operators on sets. */
export const core: readonly Builtin[] = [
  nullary('BOOLEAN', setOf([false, true], NOWHERE)),
  nullary('STRING', strings),
  binary('\\cup', union),
  binary('\\cap', intersection),
  binary('\\', difference),
  { ...binary('\\subseteq', isSubset), lazy: false, sort: 'truth' },
  unary('SUBSET', powerset),
  unary('UNION', unionOfAll),
  { ...unary('DOMAIN', (value, at) => func(value, at).domain), lazy: false },
];
