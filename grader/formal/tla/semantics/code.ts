/**
 * The types that all parts of the compiler share. The compiler turns each TLA+ expression into a `Code`: JavaScript
 * text that evaluates it, and facts about what it depends on. The facts decide whether its value can be cached.
 *
 * The text reads three arrays (see `memory.ts`). `now` and `next` hold the variables of the current and the next state.
 * `r` holds the registers: one slot for each bound name, such as a parameter or the `i` of `\E i \in S`. For example,
 * `term[i]` inside that quantifier becomes about this:
 *
 *     applied(now[2], r[5])
 *
 * Registers are numbered in the order of compilation, so a name that is bound further outside has a lower number.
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
  /**
   * The lowest register that it reads and does not bind itself; {@link NO_REGISTER} if there is none. In
   * `\E i \in S : i > j`, the body reads the registers of `i` and `j`, and the whole only that of `j`.
   */
  readonly outerRegister: number;
  /** True if the value may be a `LazySet`: a set whose elements are not listed yet. */
  readonly lazy: boolean;
  /** A bit mask of the variables that it reads: first those of the current state, then those of the next state. */
  readonly reads: bigint;
  /** The kind of the value, if it is known. A known kind needs no run-time check. */
  readonly sort?: Sort | undefined;
}

/** The value of `reads` for an expression that may read anything or has effects. */
export const ANY_VARIABLE = -1n;

/**
 * The `outerRegister` of an expression that may read any register, or has effects. It is lower than every register, so
 * {@link hideOwnRegisters} never removes it.
 */
export const ANY_REGISTER = -1;

/** The `outerRegister` of an expression that uses no name that is bound outside of it. */
export const NO_REGISTER = Number.POSITIVE_INFINITY;

/** JavaScript that runs the rest of an action. If it evaluates to `true`, the whole search ends. */
export type CompiledAction = string;

/** The context in which an expression is compiled. */
export interface Env {
  readonly scope: Scope;
  /** True if variables denote their values in the next state. */
  readonly primed: boolean;
  /**
   * True if all variables of the next state have their values, as when a property is checked. It is false inside an
   * action, which is still assigning them. Values that depend on the next state are cached only if it is true.
   */
  readonly settled: boolean;
  /**
   * The number of enclosing `(ENABLED A)'`; 0 by default. Inside one, the states are shifted: the next state serves as
   * the current state of `A`.
   */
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
  /** The states and registers on which the compiled code works. */
  readonly machine: Memory;
  /** Collects the functions and constants of the generated JavaScript. */
  readonly program: Program;
  /** Counts evaluations; `null` if the model is compiled without `coverage`. */
  readonly reach: Reach | null;
  /** Compiles an expression. */
  code(expr: Expr, env: Env): Code;
  /** Compiles an expression whose value is stored, so it is never a `LazySet`. */
  value(expr: Expr, env: Env): Code;
  /** Compiles an expression that must be TRUE or FALSE. */
  test(expr: Expr, env: Env): Code;
  /** Compiles an action. `then` runs for each next state that the action allows; see `action.ts`. */
  action(expr: Expr, env: Env, then: CompiledAction): CompiledAction;
  /** Compiles `ENABLED action`. */
  enabled(action: Expr, env: Env): Code;
  /** Returns a closure that evaluates compiled code. */
  run(code: Code): EvaluateNow;
  /** Records an error. The returned code is a placeholder that throws the error if it runs. */
  refuse(complaint: Complaint): Code;
}

/** Returns the `Code` for a text that is built from these parts. It depends on everything that they depend on. */
export function combine(
  compiler: Pick<Compiler, 'program'>,
  parts: readonly Code[],
  text: string,
  { lazy = false, sort }: { readonly lazy?: boolean; readonly sort?: Sort | undefined } = {},
): Code {
  let level: Level = CONSTANT;
  let outerRegister = NO_REGISTER;
  let reads = 0n;
  for (const part of parts) {
    reads |= part.reads;
    if (part.level > level) level = part.level;
    if (part.outerRegister < outerRegister) outerRegister = part.outerRegister;
  }
  return cacheIfConstant(compiler, { text, level, outerRegister, lazy, reads, sort });
}

/** Makes code run only once if it depends on no variable and no bound name. */
function cacheIfConstant({ program }: Pick<Compiler, 'program'>, code: Code): Code {
  if (code.level !== CONSTANT || code.outerRegister !== NO_REGISTER) return code;
  return { ...code, text: program.once(code.text) };
}

/**
 * Returns the code of a body, such as that of a quantifier, as it looks from outside. The quantifier itself binds the
 * registers from `first` on, so they are no dependence of the whole.
 */
export function hideOwnRegisters(code: Code, first: number): Code {
  if (code.outerRegister < first) return code;
  return { ...code, outerRegister: NO_REGISTER };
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
    outerRegister: NO_REGISTER,
    lazy,
    reads: 0n,
    sort: sortOf(result),
  };
}

function sortOf(result: Result): Sort | undefined {
  if (typeof result === 'number') return 'integer';
  return typeof result === 'boolean' ? 'truth' : undefined;
}
