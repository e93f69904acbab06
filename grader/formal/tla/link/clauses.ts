/**
 * Splits a predicate of TLA+, such as `Init`, into its conjuncts, which are called clauses. The other functions turn
 * one clause into smaller formulas, because the solver proves several small claims faster than one large claim.
 */
import { conjuncts, operands } from '../proof/modules.ts';
import type { Expr } from '../syntax/ast.ts';
import { evaluate, formulaAt, placed, setAt } from './evaluate.ts';
import { type LinkNames, type LinkScope, variableOf, withLocal } from './scope.ts';
import { anyMember, hasOnlyServers, subsets } from './sets.ts';
import { type SmtTerm, TRUE } from './terms.ts';
import { equal, every, ifThen, type SetMember, single, unknownsNamed } from './values.ts';

/** A conjunct, and the definition in which it stands. */
export interface LinkClause {
  readonly name: string;
  readonly expr: Expr;
}

/** Returns the clauses of the definition `name`, whose body is `expr`. A conjunct that is only a name is expanded. */
export function clausesOf(name: string, expr: Expr, names: LinkNames): LinkClause[] {
  return conjuncts(expr).flatMap((part) => {
    const isName = part.type === 'apply' && part.prefix.length === 0 && part.args.length === 0;
    const definition = isName ? names.definitions.get(part.name) : undefined;
    return definition === undefined
      ? [{ name, expr: part }]
      : clausesOf(definition.name, definition.body, names);
  });
}

/**
 * Reads `x = e`, `x \in S` or `x \subseteq S` as an assignment, as TLC does in `Init`. Returns the name of x, the right
 * side as `source`, the value of x, and the guard that this value must satisfy. For a set, the value is an arbitrary
 * member or subset. Returns `null` for any other clause, and if x already has a value.
 */
export function valueGivenBy(
  expr: Expr,
  scope: LinkScope,
): (SetMember & { readonly name: string; readonly source: Expr }) | null {
  const [left, source] =
    expr.type === 'equal' || expr.type === 'in'
      ? [expr.left, expr.right]
      : operands(expr, '\\subseteq');
  const name = left && variableOf(left, scope);
  if (name === undefined || source === undefined || scope.now.has(name)) return null;
  if (expr.type === 'equal') return { name, source, guard: TRUE, value: evaluate(source, scope) };
  const set = setAt(source, scope);
  const member = placed(expr, () => {
    const candidates = expr.type === 'in' ? set : subsets(set);
    // `unknownsNamed` adds a second `$`. Other files recognize the symbols of a variable x by the prefix `$$x`.
    return anyMember(candidates, unknownsNamed(`$${name}`));
  });
  return { name, source, ...member };
}

export type ServerFormula = (server: SmtTerm) => SmtTerm;

/**
 * Returns the formulas that a clause demands of each server. The clause must be `\A i \in S : P` for a set S of
 * servers, or an equation between two functions on servers. For any other clause, it returns `null`.
 */
export function forEachServer(expr: Expr, scope: LinkScope): ServerFormula[] | null {
  if (expr.type === 'equal') {
    const [left, right] = [evaluate(expr.left, scope), evaluate(expr.right, scope)];
    if (left.kind !== 'function' || right.kind !== 'function') return null;
    return [(j) => placed(expr, () => equal(left.of(j), right.of(j)))];
  }
  if (expr.type !== 'forall') return null;
  const [bound, ...others] = expr.bounds;
  const [name, ...more] = bound?.names ?? [];
  const bindsSeveral = others.length + more.length > 0;
  // `bound.pattern` is true for `<<x, y>> \in S`.
  if (!bound || !name || bound.pattern || bindsSeveral) return null;
  const set = setAt(bound.set, scope);
  if (!placed(expr, () => hasOnlyServers(set))) return null;
  return conjuncts(expr.body).map(
    (part) => (j) =>
      ifThen(set.has(single(j)), () => formulaAt(part, withLocal(scope, name, single(j)))),
  );
}

/**
 * Returns formulas whose conjunction is the clause. `A \cup B \subseteq C` gives one for A and one for B: one for each
 * shape (see `SetShape`) of the left side. Any other clause stays whole.
 */
export function piecesOf(expr: Expr, scope: LinkScope): SmtTerm[] {
  const [small, large] = operands(expr, '\\subseteq').map((side) => setAt(side, scope));
  if (small === undefined || large === undefined) return [formulaAt(expr, scope)];
  return placed(expr, () =>
    small.shapes.map((shape) => every({ ...small, shapes: [shape] }, large.has)),
  );
}
