/**
 * Steers random walks towards a violation. A clue is a formula that often fails some steps before a real property does.
 * For example, a leader with a false matchIndex may later commit an entry that it then loses. A failed clue is not a
 * violation itself. This class keeps the path to each such state, and extra walks start from these paths instead of
 * from an initial state. The technique is known as importance splitting.
 *
 * The paths are grouped by the set of clues that fail at their end, and each group is chosen equally often. So a rare
 * combination of clues gets as many extra walks as a common one.
 */
import type { CheckedFormula } from './model.ts';
import { evaluationError, type TraceState } from './outcome.ts';

/**
 * Half of the extra walks start up to this many steps before the end of their path. The failure at the end may lead
 * nowhere, while a slightly different one leads to a violation.
 */
const STEPS_BACK = 20;

export class Clues {
  /** The names of the clues that have failed. */
  readonly broken = new Set<string>();
  /** The names of the clues that fail in each checked state. */
  readonly #failing = new WeakMap<TraceState, readonly string[]>();
  /** The groups, by the names of their failing clues. Each keeps the latest path of each walk, by the walk's number. */
  readonly #groups = new Map<string, Map<number, readonly TraceState[]>>();
  readonly #formulas: readonly CheckedFormula[];

  constructor(formulas: readonly CheckedFormula[]) {
    this.#formulas = formulas;
  }

  /**
   * Evaluates the clues for a state that was just generated. Keeps its path if a clue fails that held one step earlier.
   *
   * @param behaviour - The number of the walk.
   * @param walk - The states before `state`.
   */
  note(behaviour: number, walk: readonly TraceState[], state: TraceState): void {
    const previous = walk.at(-1);
    if (previous === undefined) return;
    const names = this.#formulas.filter(fails).map(({ name }) => name);
    this.#failing.set(state, names);
    const isNothingNew = names.every((name) => this.#failing.get(previous)?.includes(name));
    if (isNothingNew) return;
    for (const name of names) this.broken.add(name);
    const key = names.join();
    const group = this.#groups.get(key) ?? new Map<number, readonly TraceState[]>();
    group.set(behaviour, [...walk, state]);
    this.#groups.set(key, group);
  }

  /** Chooses the path from which an extra walk starts: a random group, and a random path in it. */
  prefix(random: (below: number) => number): readonly TraceState[] {
    const group = [...this.#groups.values()][random(this.#groups.size)];
    const path = group === undefined ? undefined : [...group.values()][random(group.size)];
    // `random(2)` is 0 or 1, so half of the walks go no step back.
    const stepsBack = random(2) * random(STEPS_BACK);
    return path?.slice(0, Math.max(1, path.length - stepsBack)) ?? [];
  }
}

/** True if a clue is FALSE, or cannot be evaluated. */
function fails({ holds }: CheckedFormula): boolean {
  try {
    return !holds();
  } catch (error) {
    evaluationError(error); // Rethrows an error of the kit.
    return true;
  }
}
