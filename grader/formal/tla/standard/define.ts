/**
 * Helpers that define the operators of TLA+'s standard modules in TypeScript. Each returns a `Builtin`.
 *
 * `lazy: true` means that the operator may return a `LazySet`: a set whose elements are not listed yet. That is the
 * safe default. A caller can override it with `lazy: false`, which saves the compiled code a check.
 */
import type { Place } from '../error.ts';
import type { Builtin, EvaluateNow, Sort } from '../semantics/builtin.ts';
import type { Result } from '../values/value.ts';

/** Defines an operator without arguments. */
export function nullary(name: string, result: Result): Builtin {
  return { name, arity: 0, lazy: true, apply: () => result };
}

/** Defines an operator of one argument. */
export function unary(name: string, apply: (value: Result, at: Place) => Result): Builtin {
  return { name, arity: 1, lazy: true, apply };
}

/** Defines an operator of two arguments. */
export function binary(
  name: string,
  apply: (one: Result, other: Result, at: Place) => Result,
): Builtin {
  return { name, arity: 2, lazy: true, apply };
}

/** Defines an operator of three arguments. */
export function ternary(
  name: string,
  apply: (one: Result, two: Result, three: Result, at: Place) => Result,
): Builtin {
  return { name, arity: 3, lazy: true, apply };
}

/**
 * Defines an operator of two integers, which the compiler writes directly into the JavaScript that it generates.
 *
 * @param sort - The kind of the result; `undefined` if it is neither an integer nor a Boolean.
 * @param text - Returns the JavaScript of the operation, from that of the operands and of the place for errors.
 */
export function arithmetic(
  name: string,
  sort: Sort | undefined,
  text: (one: string, other: string, at: string) => string,
): Builtin {
  return {
    name,
    arity: 2,
    ...(sort === undefined ? {} : { sort }),
    text: ([one = '', other = ''], at) => text(one, other, at),
  };
}

/** Returns the argument at a zero-based index. */
export function argument(args: readonly EvaluateNow[], index: number): EvaluateNow {
  const run = args[index];
  if (run === undefined) throw new RangeError(`there is no argument ${index}`);
  return run;
}
