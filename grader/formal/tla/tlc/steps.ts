/**
 * Finds the steps that a user has added to a specification. It splits a next-state relation, such as `Next`, into its
 * steps, such as `\E i \in Server : Restart(i)`, and compares their text with the list in `spec/steps.json`.
 *
 * The models do not use `Next` itself, but list its steps again. So they would miss a new step, unless `new-actions.ts`
 * adds it to them.
 */
import * as v from 'valibot';
import { type Place, specError } from '../error.ts';
import type { Definition, Expr, Module } from '../syntax/ast.ts';
import { blanked } from '../syntax/source.ts';
import { readRows } from './json-table.ts';
import { specFile } from './models.ts';

export const STEPS_FILE = 'steps.json';

/** A row of `steps.json`: a next-state relation, and the steps of it that the models list. */
export interface Relation {
  /** The modules with the definitions in `through`. */
  readonly modules: readonly string[];
  /**
   * The definitions that are expanded to find the steps. The first is the specification, such as `Spec`. The others
   * only choose among actions, such as `Next` and `Handle`.
   */
  readonly through: readonly string[];
  /** The module that lists the steps again. Without `slot`, a new step must be added there by hand. */
  readonly listedIn: string;
  /** The definition of `listedIn` into which the kit copies new steps, and the model that must take each. */
  readonly slot?: { readonly name: string; readonly model: string };
  readonly steps: readonly string[];
}

/** One way through the disjunctions of a relation, with all quantifiers and guards on that way. */
export interface RelationStep {
  /** The formula in one line, as `steps.json` has it. */
  readonly line: string;
  /** The formula with the indentation of its source, on which the meaning of a list of `/\` or `\/` depends. */
  readonly text: string;
  /** The innermost disjunct: its place, and the action that it applies. */
  readonly at: Place;
  readonly name: string;
  /** The number of disjunctions around that disjunct. */
  readonly depth: number;
}

/** Returns the rows of `steps.json`; none if the folder lacks it. */
export function readRelations(spec: string): readonly Relation[] {
  const names = v.array(v.string());
  const row = v.object({
    modules: names,
    through: names,
    listedIn: v.string(),
    slot: v.exactOptional(v.object({ name: v.string(), model: v.string() })),
    steps: names,
  });
  return readRows(specFile(spec, STEPS_FILE), row);
}

/** Returns the steps that the row does not list. Other arguments or guards make a step a new one. */
export function unlistedSteps(
  { through, steps }: Relation,
  modules: readonly Module[],
): readonly RelationStep[] {
  const definitions = modules
    .flatMap(({ units }) => units)
    .filter((unit): unit is Definition => unit.type === 'definition')
    .filter(({ name }) => through.includes(name));
  /** Returns the text at a place, on lines of its own and in its original columns. */
  const source = ({ file, line, column, length }: Place): string => {
    const lines = modules.find(({ at }) => at.file === file)?.text.split('\n') ?? [];
    const rest = lines.slice(line - 1).join('\n');
    return `\n${blanked(rest.slice(0, column - 1))}${rest.slice(column - 1).slice(0, length)}\n`;
  };
  const oneLine = (at: Place): string => source(at).trim().replace(/\s+/g, ' ');

  /**
   * Returns the steps of an expression.
   *
   * @param depth - The number of disjunctions around the expression.
   * @param expandable - The definitions that may still be expanded. Each is expanded at most once on a way.
   */
  function split(
    expr: Expr,
    depth: number,
    expandable: readonly Definition[],
  ): readonly RelationStep[] {
    if (expr.type === 'or') return expr.items.flatMap((item) => split(item, depth + 1, expandable));
    if (expr.type === 'and') {
      // `(A \/ B) /\ C` has the steps `A /\ C` and `B /\ C`.
      return expr.items
        .map((item) => split(item, depth, expandable))
        .reduce((left, right) => left.flatMap((a) => right.map((b) => both(a, b))));
    }
    if (expr.type === 'exists') {
      const head = (textAt: (at: Place) => string) =>
        `\\E ${expr.bounds.map(({ at }) => textAt(at)).join(', ')} :`;
      return split(expr.body, depth, expandable).map((step) => ({
        ...step,
        line: `${head(oneLine)} ${step.line}`,
        text: `(${head(source)} ${step.text})`,
      }));
    }
    const line = oneLine(expr.at);
    const called = expandable.find((definition) => callOf(definition) === line);
    const others = expandable.filter((definition) => definition !== called);
    if (called !== undefined) return split(called.body, depth, others);
    // A guard, or an action without a name of its own, gets the name `Next`. A sign such as `<` is no name. Nor is
    // `Step`, the helper with which the actions of Raft.tla change a server.
    const isNamed = expr.type === 'apply' && /^\w+$/.test(expr.name) && expr.name !== 'Step';
    const name = isNamed ? expr.name : 'Next';
    return [{ line, text: `(${source(expr.at)})`, at: expr.at, name, depth }];
  }

  const root = definitions.find(({ name }) => name === through[0]);
  if (root === undefined) {
    const at = { file: STEPS_FILE, line: 1, column: 1 };
    throw specError(at, `${through[0]} is not defined. Correct its name in this file.`);
  }
  const actions = boxedActions(root.body);
  return (actions.length > 0 ? actions : [root.body])
    .flatMap((action) => split(action, 0, definitions))
    .filter(({ line }) => !steps.includes(line));
}

/** A call with the names of the parameters as its arguments. Only such a call can be replaced by the body. */
function callOf({ name, params }: Definition): string {
  return params.length === 0 ? name : `${name}(${params.map((param) => param.name).join(', ')})`;
}

/** Returns `Next` for `Init /\ [][Next]_vars`. */
function boxedActions(expr: Expr): readonly Expr[] {
  if (expr.type === 'and') return expr.items.flatMap(boxedActions);
  if (expr.type === 'always') return boxedActions(expr.of);
  return expr.type === 'box' ? [expr.action] : [];
}

/**
 * Joins two parts of a step with `/\`. The result has the name and place of the part that lies in more disjunctions. At
 * equal depth, it has those of the first part, unless that has no name, and so is probably a guard.
 */
function both(a: RelationStep, b: RelationStep): RelationStep {
  const isGuard = a.name === 'Next' && a.depth === b.depth;
  const inner = isGuard || b.depth > a.depth ? b : a;
  return { ...inner, line: `${a.line} /\\ ${b.line}`, text: `(${a.text} /\\ ${b.text})` };
}
