/**
 * Translates `Init` and the steps of `Next` in `spec/Core.tla` for the solver. Each must be a conjunction of guards,
 * such as `role[i] = Leader`, and assignments, such as `term' = e` or `UNCHANGED log`.
 *
 * Each variable must get exactly one value, of the type that the definition `Types` gives it. So `Types` always holds,
 * and needs no theorem.
 */
import type { Definition, Expr, Module } from '../syntax/ast.ts';
import { conjuncts, definitionsOf, nameOf, required } from './modules.ts';
import { alike, asserted, refuse, type Symbolic, smtSort, unsupported } from './symbolic.ts';
import { bind, enter, formula, type ProofScope, translate } from './translate.ts';
import type { SymbolicState } from './vocabulary.ts';

export interface CoreStep {
  readonly definition: Definition;
  /** The lines of SMT-LIB that declare the step's arguments and assert its guards. */
  readonly given: readonly string[];
  /** The value of each variable after the step. */
  readonly next: SymbolicState;
}

export function initOf(core: Module, scope: ProofScope): CoreStep {
  // No state comes before `Init`, so it cannot read a variable.
  return stepOf(required(core, 'Init'), { ...scope, now: null });
}

/**
 * Translates each step of `Next`.
 *
 * The proof that Raft.tla implements Core.tla (`../link`) uses the steps by their names, and not through `Next`. So
 * `Next` must have every step of the module, and may neither add a guard nor fix an argument.
 */
export function stepsOf(core: Module, scope: ProofScope): CoreStep[] {
  const next = required(core, 'Next');
  const steps = branchesOf(next.body, scope);
  for (const each of definitionsOf(core)) {
    if (changesState(each.body) && !steps.some(({ definition }) => definition === each)) {
      refuse(next, `Next lacks the step ${each.name}; add it`);
    }
  }
  return steps;
}

/** True if a part of a syntax tree contains a prime or `UNCHANGED`. */
function changesState(part: unknown): boolean {
  if (typeof part !== 'object' || part === null) return false;
  if ('type' in part && (part.type === 'prime' || part.type === 'unchanged')) return true;
  return Object.values(part).some(changesState);
}

/**
 * Descends through the `\/` and `\E` of `Next`, and translates each step that it reaches. A name that `\E` binds
 * becomes a constant with an unknown value.
 */
function branchesOf(expr: Expr, scope: ProofScope): CoreStep[] {
  const { words, locals } = scope;
  if (expr.type === 'or') return expr.items.flatMap((item) => branchesOf(item, scope));
  if (expr.type === 'exists') {
    for (const { set } of expr.bounds) {
      const range = words.state.get(nameOf(set));
      const isSetOfMessages = range?.kind === 'set' && range.like?.kind === 'record';
      if (words.sorts.has(nameOf(set)) || isSetOfMessages) continue;
      refuse(set, 'expected a sort or a set of messages; move other conditions into the step');
    }
    const { variables, guards, scope: inner } = bind(expr.bounds, scope);
    const chosen = variables.map(({ smt, sort }) => `(declare-const ${smt} ${smtSort(sort)})`);
    return branchesOf(expr.body, inner).map((step) => ({
      ...step,
      given: [...chosen, ...guards.map(asserted), ...step.given],
    }));
  }
  if (expr.type !== 'apply') unsupported(expr, 'anything but \\/, \\E and named steps in Next');
  const bound = [...locals.keys()].sort().join(', ');
  if (expr.args.map(nameOf).sort().join(', ') !== bound) {
    refuse(expr, `the arguments of ${expr.name} must be the bound names: ${bound}`);
  }
  const definition = words.definitions.get(expr.name);
  if (definition === undefined || locals.has(expr.name)) refuse(expr, `${expr.name} is not a step`);
  return [stepOf(definition, enter(definition, expr, scope))];
}

function stepOf(definition: Definition, scope: ProofScope): CoreStep {
  const { state } = scope.words;
  const given: string[] = [];
  const next = new Map<string, Symbolic>();
  for (const part of conjuncts(definition.body)) {
    const assignments = assignmentsIn(part, scope);
    if (assignments === null) given.push(asserted(formula(part, scope)));
    for (const [target, value] of assignments ?? []) {
      const name = nameOf(target);
      // Only the type of this value matters.
      const like = state.get(name);
      if (like === undefined || scope.locals.has(name)) refuse(target, `${name} is not a variable`);
      if (next.has(name)) refuse(part, `${definition.name} gives ${name} a second value`);
      next.set(name, alike(translate(value, scope), like, value));
    }
  }
  const unset = [...state.keys()].filter((name) => !next.has(name)).join(', ');
  if (unset !== '')
    refuse(definition, `${definition.name} leaves ${unset} open; give each variable a value`);
  return { definition, given, next };
}

/**
 * Returns the variables that a conjunct assigns, each with its new value; `null` if the conjunct is a guard. `Init` has
 * no current state, and assigns without a prime.
 */
function assignmentsIn(part: Expr, scope: ProofScope): (readonly [Expr, Expr])[] | null {
  if (part.type === 'unchanged') return variablesIn(part.of, scope).map((each) => [each, each]);
  if (part.type !== 'equal') return null;
  if (scope.now === null) return [[part.left, part.right]];
  return part.left.type === 'prime' ? [[part.left.of, part.right]] : null;
}

/** Lists the variables in the operand of `UNCHANGED`. It expands tuples, and definitions such as `vars`. */
function variablesIn(expr: Expr, scope: ProofScope): Expr[] {
  if (expr.type === 'tuple') return expr.items.flatMap((item) => variablesIn(item, scope));
  const definition = scope.words.definitions.get(nameOf(expr));
  if (definition?.params.length !== 0 || scope.locals.has(definition.name)) return [expr];
  return variablesIn(definition.body, scope);
}
