/**
 * Random walks through the states of a model that is too large for a search. Only the path of the current walk is
 * stored, so a counterexample is usually not a shortest one.
 */

import type { CheckedFormula, Model } from './model.ts';
import {
  type CheckResult,
  type CheckSummary,
  evaluationError,
  type TraceState,
} from './outcome.ts';
import { StateCheck } from './state-check.ts';

export interface WalkOptions {
  /** The number of walks. */
  readonly behaviours: number;
  /** The maximum number of states in a walk. */
  readonly depth: number;
  /** Returns a random integer from 0 up to, but not including, `below`. The same numbers give the same walks. */
  readonly random: (below: number) => number;
  /** Asked after each walk. The walks stop if the memory is nearly full. */
  readonly isMemoryFull?: () => boolean;
  readonly progress?: (walked: WalkCounts) => void;
}

export interface WalkCounts {
  /** The number of walks that were started. */
  readonly behaviours: number;
  /** All generated and checked states. Each step generates all successors and takes one of them. */
  readonly generated: number;
  /** The number of states of the longest walk. */
  readonly longest: number;
}

export interface WalkReport extends CheckSummary {
  readonly walked: WalkCounts;
}

const BEHAVIOURS_BETWEEN_PROGRESS = 100;

/** Walks at random. Checks every successor on the way; each is equally likely to be the next state. */
export function simulate(model: Model, options: WalkOptions): WalkReport {
  return new Simulation(model, options).run();
}

class Simulation {
  readonly #model: Model;
  readonly #check: StateCheck;
  readonly #options: WalkOptions;
  #walk: TraceState[] = [];
  #behaviours = 0;
  #generated = 0;
  #longest = 0;
  #successors = 0;
  /** The number of successors that satisfy the constraints. */
  #choices = 0;
  #chosen: TraceState | null = null;
  /** True while the properties of a generated state are evaluated. */
  #isJudging = false;
  #ended: CheckResult | null = null;

  constructor(model: Model, options: WalkOptions) {
    this.#model = model;
    this.#check = new StateCheck(model);
    this.#options = options;
  }

  run(): WalkReport {
    this.#model.machine.random = this.#options.random;
    this.#model.search.found = () => {
      const isOver = this.#found();
      this.#isJudging = false;
      return isOver;
    };
    try {
      while (this.#ended === null && this.#behaviours < this.#options.behaviours) this.#behave();
    } catch (error) {
      const trace = [...this.#walk, ...(this.#isJudging ? [this.#check.last()] : [])];
      this.#ended = { kind: 'error', error: evaluationError(error), trace };
    }
    return {
      outcome: this.#check.shown(this.#ended ?? { kind: 'holds' }),
      walked: this.#walked(),
      ...this.#check.end(),
    };
  }

  #walked(): WalkCounts {
    const [behaviours, generated, longest] = [this.#behaviours, this.#generated, this.#longest];
    return { behaviours, generated, longest };
  }

  #behave(): void {
    const { machine, initial, next, checkDeadlock, search: hook } = this.#model;
    const { depth, progress } = this.#options;
    this.#behaviours += 1;
    this.#walk = [];
    hook.action = -1;
    this.#check.begin(0);
    let state = this.#choose(initial);
    this.#check.checkInitial(this.#generated);
    while (state !== null) {
      this.#walk.push(state);
      this.#longest = Math.max(this.#longest, this.#walk.length);
      if (this.#walk.length === depth) break;
      state.values.forEach((value, index) => {
        machine.now[index] = value;
      });
      machine.versions[0] += 1;
      this.#check.begin(this.#walk.length);
      state = this.#choose(next);
      if (checkDeadlock && this.#ended === null && this.#successors === 0) {
        this.#ended = { kind: 'deadlock', trace: this.#walk };
      }
    }
    if (this.#ended === null && this.#options.isMemoryFull?.()) {
      this.#ended = { kind: 'limit', limit: this.#generated, isOfMemory: true };
    }
    if (this.#behaviours % BEHAVIOURS_BETWEEN_PROGRESS === 0) progress?.(this.#walked());
  }

  /** Generates states and returns one of them; `null` if there is none, or if a property does not hold. */
  #choose(make: () => boolean): TraceState | null {
    this.#successors = 0;
    this.#choices = 0;
    this.#chosen = null;
    return make() ? null : this.#chosen;
  }

  /**
   * Handles a generated state. The n-th candidate replaces the chosen one with probability 1/n, so all are equally
   * likely.
   */
  #found(): boolean {
    const { invariants, steps, initials } = this.#model;
    const judge = this.#check;
    const initial = this.#walk.length === 0;
    judge.made();
    this.#isJudging = true;
    this.#generated += 1;
    this.#successors += 1;
    if (this.#broken(invariants, 'invariant')) return true;
    if (initial ? this.#broken(initials, 'initial') : this.#broken(steps, 'step')) return true;
    if (!judge.isInModel(initial)) return false;
    this.#choices += 1;
    if (this.#options.random(this.#choices) === 0) this.#chosen = judge.last();
    return false;
  }

  #broken(properties: readonly CheckedFormula[], kind: 'invariant' | 'step' | 'initial'): boolean {
    const property = this.#check.broken(properties);
    if (property === null) return false;
    const trace = [...this.#walk, this.#check.last()];
    this.#ended = { kind, property: property.name, reason: property.reason(), trace };
    return true;
  }
}
