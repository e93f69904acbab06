/**
 * A search through all reachable states of a model. It is breadth-first, so a counterexample is a shortest one.
 *
 * The model's compiled code works on a `machine` with two states. The search loads a stored state into `machine.now`,
 * and calls the model's `next`. That writes each successor into `machine.next`, and calls back `#found`. The list of
 * stored states is also the queue, and a set of their fingerprints (hashes) tells which successors are new.
 */

import { Fingerprints } from '../values/fingerprints.ts';
import { idOf } from '../values/table.ts';
import type { Value } from '../values/value.ts';
import type { CheckedFormula, Model } from './model.ts';
import {
  type CheckResult,
  type CheckSummary,
  evaluationError,
  type TraceState,
} from './outcome.ts';
import { StateCheck } from './state-check.ts';
import { States } from './states.ts';
import { representative } from './symmetry.ts';

/** Numbers of states. */
export interface StateCounts {
  /** All generated states, including duplicates. */
  readonly generated: number;
  readonly distinct: number;
  /** States whose successors have not been generated yet. */
  readonly queued: number;
  /** The number of states on the longest of all shortest paths from an initial state. */
  readonly depth: number;
}

export interface Report extends CheckSummary {
  readonly counts: StateCounts;
}

export interface SearchOptions {
  /** The search stops at this many distinct states. */
  readonly stateLimit?: number;
  /** Asked at short intervals. The search stops if the memory is nearly full. */
  readonly isMemoryFull?: () => boolean;
  readonly progress?: (counts: StateCounts) => void;
  /** Called with each state and all its successors, including known states and those outside the constraints. */
  readonly visit?: (state: readonly Value[], successors: readonly TraceState[]) => void;
  /** Restricts the search: it leaves out a state if this returns false. The first step of a run has the number 1. */
  readonly allows?: (state: readonly Value[], step: number) => boolean;
}

/** The default limit of distinct states. With 15 variables, that many states take about 1 GB. */
const STATE_LIMIT = 10_000_000;
const STATES_BETWEEN_PROGRESS = 5_000;
const STATES_BETWEEN_MEMORY_CHECKS = 64;

export function search(model: Model, options: SearchOptions = {}): Report {
  return new BreadthFirstSearch(model, options).run();
}

class BreadthFirstSearch {
  readonly #model: Model;
  readonly #check: StateCheck;
  readonly #limit: number;
  readonly #progress: ((counts: StateCounts) => void) | undefined;
  readonly #isMemoryFull: SearchOptions['isMemoryFull'];
  readonly #visit: SearchOptions['visit'];
  readonly #allows: SearchOptions['allows'];
  readonly #states: States;
  readonly #seen = new Fingerprints();
  #generated = 0;
  /** The number of states on the path to the state being generated, including it. */
  #level = 1;
  #depth = 0;
  /** The index of the state whose successors are being generated; -1 while the initial states are generated. */
  #parent = -1;
  /** The number of successors of that state so far. */
  #successors = 0;
  /** The successors of that state so far. They are collected only for the option `visit`. */
  #successorsToVisit: TraceState[] = [];
  /**
   * True while the properties of a generated state are evaluated. An error leaves it set, and the trace of that error
   * then ends with this state.
   */
  #isJudging = false;
  #outcome: CheckResult | null = null;

  constructor(model: Model, options: SearchOptions) {
    const { stateLimit = STATE_LIMIT, progress, visit, allows } = options;
    this.#model = model;
    this.#check = new StateCheck(model);
    this.#limit = stateLimit;
    this.#progress = progress;
    this.#isMemoryFull = options.isMemoryFull;
    this.#visit = visit;
    this.#allows = allows;
    this.#states = new States(model.machine.variables.length);
  }

  run(): Report {
    try {
      this.#explore();
    } catch (error) {
      const trace = [...this.#trace(), ...(this.#isJudging ? [this.#check.last()] : [])];
      this.#outcome = { kind: 'error', error: evaluationError(error), trace };
    }
    return {
      outcome: this.#check.withAliases(this.#outcome ?? { kind: 'holds' }),
      counts: this.#counts(this.#parent + 1),
      ...this.#check.end(),
    };
  }

  #explore(): void {
    const { machine, initial, next, checkDeadlock, search: hook } = this.#model;
    hook.found = () => {
      const isOver = this.#found();
      this.#isJudging = false;
      return isOver;
    };
    hook.action = -1;
    this.#check.setLevel(0);
    // `initial` and `next` return true if `#found` has ended the search.
    if (initial()) return;
    this.#check.requireInitialState(this.#generated);

    // The states are stored level by level, and `levelEnd` is the index of the first state of the next level. The
    // initial states have level 1, which is what `TLCGet("level")` returns while their successors of level 2 are made.
    let levelEnd = this.#states.size;
    this.#level = 2;
    this.#check.setLevel(1);
    for (let state = 0; state < this.#states.size; state += 1) {
      if (state === levelEnd) {
        levelEnd = this.#states.size;
        this.#check.setLevel(this.#level);
        this.#level += 1;
      }
      this.#parent = state;
      this.#successors = 0;
      this.#states.read(state, machine.now);
      // Discards the values that were cached for the previous current state.
      machine.versions[0] += 1;
      if (next()) return;
      if (this.#visit !== undefined) {
        this.#visit(machine.now.slice() as Value[], this.#successorsToVisit);
        this.#successorsToVisit = [];
      }
      if (checkDeadlock && this.#successors === 0) {
        this.#outcome = { kind: 'deadlock', trace: this.#trace() };
        return;
      }
      if (state % STATES_BETWEEN_PROGRESS === STATES_BETWEEN_PROGRESS - 1) {
        this.#progress?.(this.#counts(state + 1));
      }
    }
  }

  /** @param expanded - The number of states that have left the queue. */
  #counts(expanded: number): StateCounts {
    return {
      generated: this.#generated,
      distinct: this.#seen.size,
      queued: Math.max(0, this.#states.size - expanded),
      depth: this.#depth,
    };
  }

  /** Handles a generated state, the machine's next state. Returns whether the search is over. */
  #found(): boolean {
    const { machine, invariants, steps, initials } = this.#model;
    const check = this.#check;
    const isInitial = this.#parent < 0;
    check.made();
    this.#isJudging = true;
    this.#generated += 1;
    this.#successors += 1;
    if (!isInitial) {
      const step = this.#level - 1;
      if (this.#allows?.(machine.next as Value[], step) === false) return false;
      if (this.#visit !== undefined) this.#successorsToVisit.push(check.last());
    }
    const isInModel = check.isInModel(isInitial);
    // A state outside the constraints is checked, but never stored. So it counts as new each time.
    const isNew = !isInModel || this.#addIfNew();
    if (isInModel && isNew) this.#depth = this.#level;
    if (isNew && this.#broken(invariants, 'invariant')) return true;
    if (isInitial && this.#broken(initials, 'initial')) return true;
    if (!isInitial && this.#broken(steps, 'step')) return true;
    if (!isInModel || !isNew) return false;
    return this.#store();
  }

  /** Stores the generated state, which is new. Returns whether a limit of states or of memory ends the search. */
  #store(): boolean {
    const { machine, search: hook } = this.#model;
    const check = this.#check;
    check.countAsNew();
    if (this.#states.size >= this.#limit) {
      this.#outcome = { kind: 'limit', limit: this.#limit };
      return true;
    }
    this.#states.add(machine.next, this.#parent, hook.action);
    const { size } = this.#states;
    check.setStoredStates(size);
    const isOutOfMemory = size % STATES_BETWEEN_MEMORY_CHECKS === 0 && this.#isMemoryFull?.();
    if (!isOutOfMemory) return false;
    this.#outcome = { kind: 'limit', limit: size, isOfMemory: true };
    return true;
  }

  /**
   * Adds the fingerprint of the generated state to the known ones, and returns whether it was new. With SYMMETRY, the
   * fingerprint is that of its representative. With VIEW, it covers only the value of the view.
   */
  #addIfNew(): boolean {
    const { machine, view, print, symmetry } = this.#model;
    let row: readonly (Value | undefined)[] = machine.next;
    print.reset();
    if (symmetry.length > 0) row = representative(row as Value[], symmetry);
    if (view === null) for (const value of row) print.add(idOf(value as Value));
    else this.#addView(row, view);
    print.finish();
    return this.#seen.add(print.high, print.low);
  }

  /**
   * Adds the VIEW of `row` to the fingerprint. `view` reads `machine.next`, so a different row is copied there for the
   * time of the call. Each change of `versions` discards cached values.
   */
  #addView(row: readonly (Value | undefined)[], view: () => void): void {
    const { next, versions } = this.#model.machine;
    const original = row === next ? row : next.slice();
    if (row !== next) copy(row, next);
    versions[1] += 1;
    view();
    if (row !== next) copy(original, next);
    versions[1] += 1;
  }

  /** Returns whether one of these properties is violated, and if so records the counterexample. */
  #broken(properties: readonly CheckedFormula[], kind: 'invariant' | 'step' | 'initial'): boolean {
    const property = this.#check.broken(properties);
    if (property === null) return false;
    const trace = [...this.#trace(), this.#check.last()];
    this.#outcome = { kind, property: property.name, reason: property.reason(), trace };
    return true;
  }

  /** Returns the path to the state whose successors are being generated. */
  #trace(): TraceState[] {
    const trace: TraceState[] = [];
    for (let state = this.#parent; state >= 0; state = this.#states.parent(state)) {
      const values: Value[] = [];
      this.#states.read(state, values);
      trace.push({ action: this.#check.nameOf(this.#states.action(state)), values });
    }
    return trace.reverse();
  }
}

/** Copies the contents, because compiled code holds references to the arrays of a machine. */
function copy<Item>(from: readonly Item[], to: Item[]): void {
  from.forEach((item, index) => {
    to[index] = item;
  });
}
