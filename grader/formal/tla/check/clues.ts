/**
 * The walks that lead to a failure of a model's `clues`. Further walks branch off from them, as in importance splitting.
 *
 * The walks are grouped by the clues that fail together, and each group is equally likely. So one state with a false
 * matchIndex and a commit without a majority gets as many walks as a hundred with only a false matchIndex.
 */
import type { CheckedFormula } from './model.ts';
import { evaluationError, type TraceState } from './outcome.ts';

/** Half of the walks branch off up to this many steps early: a failure can be harmless, and a similar one not. */
const STEPS_BACK = 20;

export class Clues {
  /** The names of the clues that have failed. */
  readonly broken = new Set<string>();
  readonly #failing = new WeakMap<TraceState, readonly string[]>();
  /** A group keeps one path from each walk, by the walk's number. */
  readonly #groups = new Map<string, Map<number, readonly TraceState[]>>();
  readonly #formulas: readonly CheckedFormula[];

  constructor(formulas: readonly CheckedFormula[]) {
    this.#formulas = formulas;
  }

  /** Checks the generated state, and keeps its path if a clue fails that held one step earlier. */
  note(behaviour: number, walk: readonly TraceState[], state: TraceState): void {
    const previous = walk.at(-1);
    if (previous === undefined) return;
    const names = this.#formulas.filter(fails).map(({ name }) => name);
    this.#failing.set(state, names);
    if (names.every((name) => this.#failing.get(previous)?.includes(name))) return;
    for (const name of names) this.broken.add(name);
    const group = this.#groups.get(names.join()) ?? new Map<number, readonly TraceState[]>();
    this.#groups.set(names.join(), group.set(behaviour, [...walk, state]));
  }

  /** Returns the first states of a further walk. */
  prefix(random: (below: number) => number): readonly TraceState[] {
    const group = [...this.#groups.values()][random(this.#groups.size)];
    const path = (group && [...group.values()][random(group.size)]) ?? [];
    return path.slice(0, Math.max(1, path.length - random(2) * random(STEPS_BACK)));
  }
}

/** A formula without a value fails, too. */
function fails({ holds }: CheckedFormula): boolean {
  try {
    return !holds();
  } catch (error) {
    evaluationError(error); // Rethrows an error of the kit.
    return true;
  }
}
