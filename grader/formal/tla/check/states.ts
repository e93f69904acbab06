/**
 * All distinct states of a search in the order of their discovery, each with its predecessor and the action between
 * them.
 *
 * A state is a row of value ids: a state of ten variables takes 48 bytes.
 */
import { idOf, valueWith } from '../values/table.ts';
import type { Value } from '../values/value.ts';

/** The number of integers before the values in a row: the index of the parent, and that of the action. */
const HEADER = 2;

/** An append-only list of states. */
export class States {
  /** The number of integers in a row. */
  readonly #width: number;
  /** All rows, one after the other. The array is doubled when it is full. */
  #rows = new Int32Array(1 << 12);
  #size = 0;

  constructor(variables: number) {
    this.#width = HEADER + variables;
  }

  get size(): number {
    return this.#size;
  }

  /** Adds a state. The parent of an initial state is -1. */
  add(values: readonly (Value | undefined)[], parent: number, action: number): void {
    const start = this.#size * this.#width;
    if (start + this.#width > this.#rows.length) {
      const rows = new Int32Array(this.#rows.length * 2);
      rows.set(this.#rows);
      this.#rows = rows;
    }
    const rows = this.#rows;
    rows[start] = parent;
    rows[start + 1] = action;
    for (let index = 0; index < this.#width - HEADER; index += 1) {
      rows[start + HEADER + index] = idOf(values[index] as Value);
    }
    this.#size += 1;
  }

  /** Copies the values of a state into an array. */
  read(state: number, values: (Value | undefined)[]): void {
    const start = state * this.#width + HEADER;
    for (let index = 0; index < this.#width - HEADER; index += 1) {
      values[index] = valueWith(this.#rows[start + index] ?? 0);
    }
  }

  /** The predecessor of a state; -1 for an initial state. */
  parent(state: number): number {
    return this.#rows[state * this.#width] ?? -1;
  }

  /** The index of the action that led to a state. */
  action(state: number): number {
    return this.#rows[state * this.#width + 1] ?? -1;
  }
}
