/** Operators that are written in TypeScript. */
import type { Place } from '../error.ts';
import type { LazySet, Result, Value } from '../values/value.ts';
import type { Memory } from './memory.ts';

/** Evaluates an expression in the current state of the machine. */
export type EvaluateNow = () => Result;

/** Applies the argument that is itself an operator. */
export type ApplyOperator = (...values: readonly Value[]) => Result;

/** A kind of value that the compiler can know in advance. */
export type Sort = 'integer' | 'truth';

/** An operator of a standard module, or one that is available in every module. */
export interface Builtin {
  readonly name: string;
  /** The number of arguments. */
  readonly arity: number;
  /** The index of the argument that is itself an operator. */
  readonly operator?: number;
  /** The number of arguments of that operator; 1 by default. */
  readonly operands?: number;
  /** True if it may return a {@link LazySet}. */
  readonly lazy?: boolean;
  /** True if it must be evaluated every time, because it has an effect such as printing. */
  readonly everyTime?: boolean;
  /** The kind of its value, if it is always the same. */
  readonly sort?: Sort;
  /**
   * Returns JavaScript for the operator. The arguments are JavaScript that evaluates to integers; `at` is for errors.
   */
  readonly text?: (args: readonly string[], at: string) => string;
  /** Applies the operator to its arguments. The last argument is the place for errors. */
  readonly apply?: (...args: never[]) => Result;
  /** Returns a closure for the operator. `args` evaluate the arguments; `apply` calls the one that is an operator. */
  readonly make?: (
    args: readonly EvaluateNow[],
    at: Place,
    apply: ApplyOperator,
    memory: Memory,
  ) => EvaluateNow;
}
