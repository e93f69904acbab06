/**
 * The work that a breadth-first search and a random walk both do for each generated state: they count it, test the
 * constraints and properties, and build the report at the end.
 *
 * The state is not passed as an argument. The model's compiled code has just written it into `machine.next`, and
 * `search.action` is the index of the action that produced it, or -1 for an initial state.
 */
import { ValueError } from '../error.ts';
import { NOWHERE } from '../values/sets.ts';
import { internText } from '../values/table.ts';
import type { Value } from '../values/value.ts';
import type { CheckedFormula, Model } from './model.ts';
import {
  type CheckResult,
  type CheckSummary,
  evaluationError,
  type TraceState,
} from './outcome.ts';
import { unreached } from './unreached.ts';

const LEVEL = internText('level');
const DISTINCT = internText('distinct');

/** Checks the states of a model, and counts them for each action. */
export class StateCheck {
  readonly #model: Model;
  readonly #countsByAction: { generated: number; distinct: number }[];

  constructor(model: Model) {
    this.#model = model;
    this.#countsByAction = model.actions.map(() => ({ generated: 0, distinct: 0 }));
    this.setStoredStates(0);
  }

  /** Sets the value of `TLCGet("distinct")`: the number of stored states. Random walks store none. */
  setStoredStates(states: number): void {
    this.#model.machine.kept.set(DISTINCT, states);
  }

  /**
   * Sets the value of `TLCGet("level")`: the number of states up to the current one, or 0 while initial states are
   * generated.
   */
  setLevel(level: number): void {
    this.#model.machine.kept.set(LEVEL, level);
  }

  /** Throws if there is no initial state, because every property would hold vacuously. */
  requireInitialState(generated: number): void {
    const { machine, modules } = this.#model;
    if (generated > 0 || machine.variables.length === 0) return;
    const message = 'no state satisfies the initial predicate, so there is nothing to check';
    throw new ValueError(modules[0]?.at ?? NOWHERE, message);
  }

  /** Must be called first for each generated state. Counts it, and throws if a variable has no value in it. */
  made(): void {
    const { machine, actions, modules, search } = this.#model;
    const { next, variables } = machine;
    for (let index = 0; index < variables.length; index += 1) {
      if (next[index] === undefined) {
        const at = actions[search.action]?.at ?? modules[0]?.at ?? NOWHERE;
        const what = search.action < 0 ? 'an initial state' : 'the next state';
        throw new ValueError(at, `${variables[index]} has no value in ${what}`);
      }
    }
    // Discards the values that were cached for the previous next state.
    machine.versions[1] += 1;
    const taken = this.#countsByAction[search.action];
    if (taken !== undefined) taken.generated += 1;
  }

  /** Counts the generated state as new. */
  countAsNew(): void {
    const taken = this.#countsByAction[this.#model.search.action];
    if (taken !== undefined) taken.distinct += 1;
  }

  /** True if the state satisfies all constraints. Action constraints do not apply to an initial state. */
  isInModel(initial: boolean): boolean {
    const { constraints, actionConstraints } = this.#model;
    for (const { holds } of constraints) if (!holds()) return false;
    if (initial) return true;
    for (const { holds } of actionConstraints) if (!holds()) return false;
    return true;
  }

  /** Returns the first of these properties that does not hold. */
  broken(properties: readonly CheckedFormula[]): CheckedFormula | null {
    for (const property of properties) if (!property.holds()) return property;
    return null;
  }

  /** Returns the generated state as the last one of a trace. */
  last(): TraceState {
    const { machine, search } = this.#model;
    return { action: this.nameOf(search.action), values: machine.next.slice() as Value[] };
  }

  nameOf(action: number): string | null {
    return this.#model.actions[action]?.name ?? null;
  }

  /**
   * Adds the value of ALIAS to each state of a counterexample. ALIAS is the configuration's way to display a state, and
   * may also read the following state. The last state counts as its own successor, as in TLC.
   */
  withAliases(outcome: CheckResult): CheckResult {
    const { alias, machine } = this.#model;
    if (alias === null || !('trace' in outcome)) return outcome;
    const trace = outcome.trace.map((state, index) => {
      machine.set(state.values, (outcome.trace[index + 1] ?? state).values);
      return { ...state, alias: valueOrError(alias) };
    });
    return { ...outcome, trace };
  }

  /** Clears the next state, and returns the part of the report that does not depend on the result. */
  end(): Omit<CheckSummary, 'outcome'> {
    const { machine, actions, modules, reach, unchecked } = this.#model;
    machine.next.fill(undefined);
    return {
      coverage: actions.map(({ name, at }, index) => ({
        name,
        at,
        ...(this.#countsByAction[index] ?? { generated: 0, distinct: 0 }),
      })),
      unreached: reach === null ? null : unreached(modules, reach),
      variables: machine.variables,
      unchecked,
    };
  }
}

function valueOrError<Value>(evaluate: () => Value): Value | ValueError {
  try {
    return evaluate();
  } catch (error) {
    return evaluationError(error);
  }
}
