/**
 * Recognizes the code that converts between the state and the student's objects, and learns their names from it.
 *
 *     this.epoch = state.currentTerm;        // loading
 *     this.epoch += 1;                       // a write behind `currentTerm`
 *     return { currentTerm: this.epoch };    // packing
 *
 * Loading and packing run in every event, so they are rarely to blame.
 */
import type { AnyNode } from 'acorn';
import { isObject } from '../../base/objects.ts';
import { STATE_FIELDS } from '../../sim/shape.ts';
import { fieldsReadBy } from '../field-uses.ts';
import { fieldOf, resultOf } from '../origin.ts';
import { lastNameIn } from '../program.ts';
import type { FunctionCall } from './call-tree.ts';
import type { Dependences } from './dependences.ts';
import { passesOn, usesThis } from './shapes.ts';
import type { StepWrite } from './writes.ts';

/** A literal with this number of the state's fields packs the state, and a function with as many writes can load it. */
const FIELDS_MIN = 4;

/** The student's data behind one field of the state. */
export interface FieldData {
  /** The reading that packed the field; `undefined` if the result has the student's own object as its state. */
  readonly packedAt: number | undefined;
  /** The names of the student's fields that the packing has read. */
  readonly names: ReadonlySet<string>;
  /** The readings that have changed this data in the step, in order. */
  readonly changes: readonly number[];
  /** The readings that have loaded it. */
  readonly loads: readonly number[];
}

export class StateConversion {
  /** The calls that load the old state. */
  readonly loaders = new Set<FunctionCall>();
  /** The calls that have a literal with the fields of the state. */
  readonly packers = new Set<FunctionCall>();
  readonly #graph: Dependences;
  /** `undefined` at a restart. */
  readonly #oldState: unknown;
  readonly #newState: unknown;

  constructor(graph: Dependences) {
    this.#graph = graph;
    const { readings } = graph.tree;
    this.#newState = fieldOf(resultOf(readings), 'state');
    const firstState = readings.find(({ value }) => isState(value))?.value;
    this.#oldState = firstState === this.#newState ? undefined : firstState;
    this.#findLoaders();
    this.#findEmptyObjects();
    for (const [at, { site, value }] of readings.entries()) {
      const fields = stateFieldsIn(site.node);
      const isAssigned = site.use.kind === 'field' && site.use.owner === null;
      // `{ ...this.old, currentTerm: this.term }` packs too, although it has few fields.
      const isUpdate =
        value === this.#newState &&
        !isAssigned &&
        fields.length > 0 &&
        fields.every(copiesFromThis);
      if (fields.length >= FIELDS_MIN || isUpdate) this.packers.add(graph.tree.callAt(at));
    }
  }

  /** True if the step has loaded its state into objects, or if a method has changed its object. */
  hasObjects(): boolean {
    const { tree, writes } = this.#graph;
    const changesObject = ({ at, node }: StepWrite): boolean =>
      (this.#oldState === undefined || !isConstructor(tree.callAt(at))) && usesThis(node);
    // A class that only wraps the log has a constructor with fewer writes.
    const loads = writes.filter(({ at }) => this.loaders.has(tree.callAt(at)));
    const holdsState = loads.length >= FIELDS_MIN || loads.some(({ value }) => isState(value));
    return holdsState || writes.some(changesObject);
  }

  #findLoaders(): void {
    const { tree, writes } = this.#graph;
    const writesOf = Map.groupBy(writes, ({ at }) => tree.callAt(at));
    // For each loader, the reading at which it is done with the old state. The functions that it calls before help it.
    const ends = new Map<FunctionCall | null, number>();
    for (const call of tree.calls) {
      const lastUse = this.#lastUseOfOldState(call);
      // The constructor in `new Log(state.log)` does not see the state itself.
      const getsPart = isConstructor(call) && this.#isCalledWithOldState(call);
      const hasManyWrites = (writesOf.get(call)?.length ?? 0) >= FIELDS_MIN;
      const helps = call.calledAt < (ends.get(call.caller) ?? -1);
      if (helps || (getsPart && lastUse === undefined)) ends.set(call, Infinity);
      else if (lastUse !== undefined && (isConstructor(call) || hasManyWrites)) {
        const next = call.own.find(
          (at) => at > lastUse && tree.siteAt(at).use.kind === 'statement',
        );
        ends.set(call, next ?? Infinity);
      }
      if (ends.has(call)) this.loaders.add(call);
    }
  }

  /** A constructor that runs before the loading only sets defaults, as in `new Server(env).load(state)`. It loads too. */
  #findEmptyObjects(): void {
    const [first] = this.loaders;
    if (first === undefined) return;
    const hasEnded = ({ own }: FunctionCall): boolean => own.every((at) => at <= first.calledAt);
    for (const call of this.#graph.tree.calls) {
      const isHelper = call.caller !== null && this.loaders.has(call.caller);
      if (hasEnded(call) && (isConstructor(call) || isHelper)) this.loaders.add(call);
    }
  }

  /** True if the caller has read the old state for the arguments of a call. */
  #isCalledWithOldState({ caller, calledAt }: FunctionCall): boolean {
    const { tree } = this.#graph;
    for (let at = calledAt; at >= 0 && tree.callAt(at) === caller; at--) {
      if (tree.siteAt(at).use.kind === 'statement') return false;
      if (this.#oldState !== undefined && tree.valueAt(at) === this.#oldState) return true;
    }
    return false;
  }

  #lastUseOfOldState({ own }: FunctionCall): number | undefined {
    if (this.#oldState === undefined) return undefined;
    return own.findLast((at) => this.#graph.tree.valueAt(at) === this.#oldState);
  }

  /** Follows a field of the new state from its packing back to the writes of the student's data. */
  dataOf(field: string): FieldData {
    const { tree } = this.#graph;
    const value = fieldOf(this.#newState, field);
    const literalAt = tree.readings.findLastIndex(
      ({ site: { use }, value: one }) =>
        use.kind === 'field' && use.owner !== null && use.name === field && Object.is(one, value),
    );
    const packedAt =
      literalAt >= 0 && this.packers.has(tree.callAt(literalAt)) ? literalAt : undefined;
    // If no packing has read the field, the student uses the contract's name.
    const byName = this.#graph.writesOfField(field, value, Infinity).map(({ at }) => at);
    const { names, writes } =
      packedAt === undefined
        ? { names: [], writes: literalAt < 0 ? byName : [...byName, literalAt] }
        : this.#follow(packedAt);
    const isLoad = (at: number): boolean => this.loaders.has(tree.callAt(at));
    const all = [...new Set(writes)].sort((one, other) => one - other);
    return {
      packedAt,
      names: new Set([field, ...names]),
      changes: all.filter((at) => !isLoad(at)),
      loads: all.filter(isLoad),
    };
  }

  /** Follows a packed value through getters and other methods, up to the fields that they read. */
  #follow(packedAt: number): { names: readonly string[]; writes: readonly number[] } {
    const graph = this.#graph;
    const { tree } = graph;
    const packing = new Set([packedAt]);
    const names = new Set<string>();
    const writes = new Set<number>();
    // The packing may fill a variable of its own, as in `nextIndex[peer.id] = peer.next`.
    const isFilling = ({ at, node }: StepWrite): boolean =>
      node.type === 'Identifier' && tree.callAt(at) === tree.callAt(packedAt);
    const fillings = new Set(graph.writes.filter(isFilling).map(({ at }) => at));
    // The loop also visits the readings that it adds.
    for (const at of packing) {
      for (const part of tree.partsOf(at))
        for (const name of fieldsReadBy(tree.siteAt(part))) names.add(name);
      for (const test of graph.conditionsOf(at)) packing.add(test);
      for (const { at: source, kind } of graph.dataOf(at)) {
        const isChange = kind === 'write' && !fillings.has(source);
        (isChange ? writes : packing).add(source);
      }
    }
    // A later assignment hides an earlier one from the packing, but either can be the wrong one.
    const assignments = graph.writes.filter(
      ({ node, isInPlace }) => !isInPlace && node.type === 'MemberExpression',
    );
    const assigned = new Set(
      assignments.filter(({ at }) => writes.has(at)).map(({ node }) => lastNameIn(node)),
    );
    const hidden = assignments.filter(({ node }) => assigned.has(lastNameIn(node)));
    return { names: [...names], writes: [...writes, ...hidden.map(({ at }) => at)] };
  }

  /** The last reading of the loading, if the step reads most fields of the old state by name, but not this one. */
  loadingWithout(field: string): number | undefined {
    const { tree } = this.#graph;
    const fieldsAt = (at: number): readonly string[] =>
      fieldsReadBy(tree.siteAt(at)).filter((name) => STATE_FIELDS.includes(name));
    const readers = tree.calls.filter((call) => this.#lastUseOfOldState(call) !== undefined);
    const readings = readers.flatMap(({ own }) => own).filter((at) => fieldsAt(at).length > 0);
    const read = new Set(readings.flatMap(fieldsAt));
    // An object that keeps the old state has all its fields.
    const isKept = this.#graph.writes.some(({ value }) => value === this.#oldState);
    if (read.size <= STATE_FIELDS.length / 2 || read.has(field) || isKept) return undefined;
    return readings.findLast((at) => this.loaders.has(tree.callAt(at)));
  }

  /** True if a field of the new state is an object of a class, such as a `Set`. Only the packing can let that through. */
  isInstance(field: string): boolean {
    const value = fieldOf(this.#newState, field);
    if (!isObject(value) || Array.isArray(value)) return false;
    const prototype: unknown = Object.getPrototypeOf(value);
    return prototype !== null && Object.getPrototypeOf(prototype) !== null;
  }
}

function isState(value: unknown): boolean {
  return STATE_FIELDS.every((name) => fieldOf(value, name) !== undefined);
}

function isConstructor({ within }: FunctionCall): boolean {
  return within?.id.name === 'constructor';
}

/** The values that an object literal gives to fields of the state; none for other code. */
function stateFieldsIn(node: AnyNode): readonly AnyNode[] {
  if (node.type !== 'ObjectExpression') return [];
  return node.properties.flatMap((one) =>
    one.type === 'Property' && STATE_FIELDS.includes(lastNameIn(one.key) ?? '') ? one.value : [],
  );
}

function copiesFromThis(node: AnyNode): boolean {
  return usesThis(node) && passesOn({ node });
}
