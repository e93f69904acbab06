/**
 * The memory of compiled expressions: the current state, the next state, and registers for bound names.
 *
 * Each bound variable, parameter and LET definition gets its own register when it is compiled. A search therefore looks
 * up no names. Compiled code holds references to the arrays, so they are never replaced.
 */
import type { Place } from '../error.ts';
import type { Result, Value } from '../values/value.ts';

export class Memory {
  /** The values of the variables in the current state. */
  readonly now: (Value | undefined)[] = [];
  /** The values of the primed variables; `undefined` until a conjunct assigns one. */
  readonly next: (Value | undefined)[] = [];
  readonly registers: (Result | undefined)[] = [];
  /**
   * Two counters that tell when a cached value is out of date. The first is increased when `now` changes, and the
   * second when `next` holds a new state.
   */
  readonly versions: [number, number] = [0, 0];
  /** The values that `TLCSet` stores and `TLCGet` reads. A search also sets the keys `"level"` and `"distinct"`. */
  readonly kept = new Map<Value, Value>();
  /** The source of RandomElement: returns an integer from 0 to `below - 1`. Only random walks have one. */
  random: ((below: number) => number) | null = null;
  /** The place of the first EXCEPT that has changed nothing, because its key was outside the domain. */
  idleExcept: Place | null = null;
  /** The names of the variables, in the order of the two arrays. */
  readonly variables: readonly string[];

  constructor(variables: readonly string[]) {
    this.variables = variables;
    for (const _ of variables) {
      this.now.push(undefined);
      this.next.push(undefined);
    }
  }

  /** Replaces the current state and the next state. */
  set(now: readonly Value[], next: readonly Value[]): void {
    now.forEach((value, index) => {
      this.now[index] = value;
    });
    next.forEach((value, index) => {
      this.next[index] = value;
    });
    this.versions[0] += 1;
    this.versions[1] += 1;
  }

  /** Allocates a register. */
  register(): number {
    return this.registers.push(undefined) - 1;
  }

  /** The number of the register that is allocated next. */
  get free(): number {
    return this.registers.length;
  }
}
