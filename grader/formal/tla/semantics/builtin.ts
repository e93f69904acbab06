/**
 * The type of the operators that are written in TypeScript, such as `+` and `Len`. `standard/` defines them, and
 * `names.ts` compiles their calls to JavaScript.
 */
import type { Place } from '../error.ts';
import type { LazySet, Result, Value } from '../values/value.ts';
import type { Memory } from './memory.ts';

/** Evaluates a compiled expression, with the values that the variables and bound names have at that time. */
export type EvaluateNow = () => Result;

/** Calls an operator that was passed as an argument, such as `Test` in `SelectSeq(s, Test)`. */
export type ApplyOperator = (...values: readonly Value[]) => Result;

/** A kind of value that the compiler can know in advance. */
export type Sort = 'integer' | 'truth';

/**
 * An operator of a standard module, or one that is available in every module. It is implemented by exactly one of
 * `text`, `apply` and `make`.
 */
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
   * For arithmetic: returns JavaScript that is inlined. It gets JavaScript for the integer arguments, and for the place
   * that errors name.
   */
  readonly text?: (args: readonly string[], at: string) => string;
  /** For most operators: a function of the evaluated arguments, followed by the place that errors name. */
  readonly apply?: (...args: never[]) => Result;
  /**
   * For an operator that decides when to evaluate its arguments, takes an operator, or needs the memory: returns a
   * closure that evaluates one call. `args` has a closure for each ordinary argument, and `apply` calls the operator
   * argument.
   */
  readonly make?: (
    args: readonly EvaluateNow[],
    at: Place,
    apply: ApplyOperator,
    memory: Memory,
  ) => EvaluateNow;
}
