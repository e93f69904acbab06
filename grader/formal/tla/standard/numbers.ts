/**
 * The standard modules Naturals and Integers.
 *
 * The checker compiles TLA+ to JavaScript, so each arithmetic operator returns a piece of JavaScript. `one` and `other`
 * are the code of the operands, and `at` is the place for errors. The called functions are in `semantics/library.ts`:
 * for example, `inRange` throws on an overflow, and `divisor` throws unless its argument is positive.
 */
import type { Builtin } from '../semantics/builtin.ts';
import { integer } from '../values/kinds.ts';
import { integers, naturals } from '../values/lazy-sets.ts';
import { arithmetic, nullary, unary } from './define.ts';

/** The operators of Naturals. */
export const naturalNumbers: readonly Builtin[] = [
  nullary('Nat', naturals),
  arithmetic('+', 'integer', (one, other, at) => `inRange(${one} + ${other}, ${at})`),
  arithmetic('-', 'integer', (one, other, at) => `inRange(${one} - ${other}, ${at})`),
  arithmetic('*', 'integer', (one, other, at) => `inRange(${one} * ${other}, ${at})`),
  arithmetic('^', 'integer', (one, other, at) => `power(${one}, ${other}, ${at})`),
  arithmetic(
    '\\div',
    'integer',
    (one, other, at) => `Math.floor(${one} / divisor(${other}, ${at}))`,
  ),
  arithmetic('%', 'integer', (one, other, at) => `remainder(${one}, ${other}, ${at})`),
  arithmetic('<', 'truth', (one, other) => `(${one} < ${other})`),
  arithmetic('>', 'truth', (one, other) => `(${one} > ${other})`),
  arithmetic('<=', 'truth', (one, other) => `(${one} <= ${other})`),
  arithmetic('>=', 'truth', (one, other) => `(${one} >= ${other})`),
  arithmetic('..', undefined, (one, other, at) => `interval(${one}, ${other}, ${at})`),
];

/** The operators of Integers. */
export const wholeNumbers: readonly Builtin[] = [
  ...naturalNumbers,
  nullary('Int', integers),
  unary('-.', (value, at) => -integer(value, at)),
];
