/**
 * Measures coverage: how often each expression of a model is evaluated. The compiler passes the JavaScript text of each
 * expression through `Reach`, which adds a counter to it. `check/unreached.ts` then reports the unused parts.
 */
import type { Expr } from '../syntax/ast.ts';
import type { Program } from './program.ts';

/** The evaluations of one expression, in all uses of its operator. */
export interface Tally {
  evaluated: number;
  /** How often a condition was TRUE and FALSE. */
  held: number;
  failed: number;
  /** True if it is a guard: a conjunct of an action that assigns nothing, and only decides whether to go on. */
  guards: boolean;
}

export class Reach {
  readonly #tallies = new Map<Expr, Tally>();

  /** The tally of an expression; `undefined` if it was never compiled. */
  find(expr: Expr): Tally | undefined {
    return this.#tallies.get(expr);
  }

  /** The tally of an expression; creates it if necessary. */
  of(expr: Expr): Tally {
    let tally = this.#tallies.get(expr);
    if (tally === undefined) {
      tally = { evaluated: 0, held: 0, failed: 0, guards: false };
      this.#tallies.set(expr, tally);
    }
    return tally;
  }

  /** Wraps `text` so that its evaluations are counted. */
  counted(program: Program, expr: Expr, text: string): string {
    return `(${program.constant(this.of(expr))}.evaluated += 1, ${text})`;
  }

  /** Wraps a condition so that its TRUE and FALSE results are counted. */
  weighed(program: Program, expr: Expr, text: string): string {
    const tally = this.of(expr);
    const weigh = (holds: boolean): boolean => {
      if (holds) tally.held += 1;
      else tally.failed += 1;
      return holds;
    };
    return `${program.constant(weigh)}(${text})`;
  }
}
