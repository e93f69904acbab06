/**
 * The compiled form of an expression: JavaScript text that evaluates it, and properties that are known without running
 * it.
 */
import type { Complaint } from '../error.ts';
import type { Expr } from '../syntax/ast.ts';
import type { Result } from '../values/value.ts';
import type { EvaluateNow, Sort } from './builtin.ts';
import type { Memory } from './memory.ts';
import type { Program } from './program.ts';
import type { Reach } from './reach.ts';
import type { Scope } from './scope.ts';

/** The level of an expression: it depends on constants only, on the current state, or also on the next state. */
export const CONSTANT = 0;
export const STATE = 1;
export const ACTION = 2;
export type Level = typeof CONSTANT | typeof STATE | typeof ACTION;

/** A compiled expression. */
export interface Code {
  /** A JavaScript expression for the value. */
  readonly text: string;
  readonly level: Level;
  /** The lowest register that it reads from an enclosing expression; `Infinity` if there is none. */
  readonly low: number;
  /** True if the value may be a `LazySet`. */
  readonly lazy: boolean;
  /** A bit mask of the variables that it reads: first those of the current state, then those of the next state. */
  readonly reads: bigint;
  /** The kind of the value, if it is known. A known kind needs no run-time check. */
  readonly sort?: Sort | undefined;
}

/** The value of `reads` for an expression that may read anything or has effects. */
export const UNKNOWN = -1n;

/** The value of `low` for an expression that may read any register or has effects. No binder closes it. */
export const OPEN = -1;

/** JavaScript that runs the rest of an action. If it evaluates to `true`, the whole search ends. */
export type CompiledAction = string;

/** The context in which an expression is compiled. */
export interface Env {
  readonly scope: Scope;
  /** True if variables denote their values in the next state. */
  readonly primed: boolean;
  /** True if the next state is complete, so that values that depend on it can be cached. */
  readonly settled: boolean;
  /** The number of primed ENABLED around the expression; 0 by default. Each makes the next state the current one. */
  readonly shifts?: number;
}

/** Returns the number of primes around an expression, including those outside of an ENABLED. */
export function primesOf({ primed, shifts = 0 }: Env): number {
  return shifts + Number(primed);
}

/** Returns a cache key: compiled code can be reused in all contexts with the same key. */
export function contextKey({ primed, settled, shifts = 0 }: Env): string {
  return `${primed}, ${settled}, ${shifts}`;
}

/** The interface through which the parts of the compiler call each other. */
export interface Compiler {
  readonly machine: Memory;
  readonly program: Program;
  /** Counts evaluations; `null` if the model is compiled without `coverage`. */
  readonly reach: Reach | null;
  /** Compiles an expression. */
  code(expr: Expr, env: Env): Code;
  /** Compiles an expression whose value is stored, so it is never a `LazySet`. */
  value(expr: Expr, env: Env): Code;
  /** Compiles an expression that must be TRUE or FALSE. */
  test(expr: Expr, env: Env): Code;
  /** Compiles an action and its continuation; see `action.ts`. */
  action(expr: Expr, env: Env, then: CompiledAction): CompiledAction;
  /** Compiles `ENABLED action`. */
  enabled(action: Expr, env: Env): Code;
  /** Returns a closure that evaluates compiled code. */
  run(code: Code): EvaluateNow;
  /** Records an error. The returned code is a placeholder that throws the error if it runs. */
  refuse(complaint: Complaint): Code;
}

/** Combines compiled expressions into one, which depends on everything that its parts depend on. */
export function combine(
  compiler: Pick<Compiler, 'program'>,
  parts: readonly Code[],
  text: string,
  { lazy = false, sort }: { readonly lazy?: boolean; readonly sort?: Sort | undefined } = {},
): Code {
  let level: Level = CONSTANT;
  let low = Number.POSITIVE_INFINITY;
  let reads = 0n;
  for (const part of parts) {
    reads |= part.reads;
    if (part.level > level) level = part.level;
    if (part.low < low) low = part.low;
  }
  return fold(compiler, { text, level, low, lazy, reads, sort });
}

/** Evaluates constant code only once. */
function fold({ program }: Pick<Compiler, 'program'>, code: Code): Code {
  if (code.level !== CONSTANT || code.low !== Number.POSITIVE_INFINITY) return code;
  return { ...code, text: program.once(code.text) };
}

/** Removes the dependence on registers from `first` on, which are bound inside the code. */
export function closed(code: Code, first: number): Code {
  if (code.low < first) return code;
  return { ...code, low: Number.POSITIVE_INFINITY };
}

/** Returns code for a constant. */
export function constant(
  { program }: Pick<Compiler, 'program'>,
  result: Result,
  lazy = false,
): Code {
  return {
    text: program.constant(result),
    level: CONSTANT,
    low: Number.POSITIVE_INFINITY,
    lazy,
    reads: 0n,
    sort:
      typeof result === 'number' ? 'integer' : typeof result === 'boolean' ? 'truth' : undefined,
  };
}
