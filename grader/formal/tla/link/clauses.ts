/** Assumes and claims the clauses of a predicate, in forms that the solver can handle. */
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

export function clausesOf(name: string, expr: Expr, names: LinkNames): LinkClause[] {
  return conjuncts(expr).flatMap((part) => {
    const isName = part.type === 'apply' && part.prefix.length === 0 && part.args.length === 0;
    const definition = isName ? names.definitions.get(part.name) : undefined;
    return definition === undefined
      ? [{ name, expr: part }]
      : clausesOf(definition.name, definition.body, names);
  });
}

/** As in TLC's `Init`, the first `x = e`, `x \in S` or `x \subseteq S` gives the variable x its value. */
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
  return {
    name,
    source,
    ...placed(expr, () =>
      anyMember(expr.type === 'in' ? set : subsets(set), unknownsNamed(`$${name}`)),
    ),
  };
}

export type ServerFormula = (server: SmtTerm) => SmtTerm;

/** Returns the formulas that a clause demands of each server, or `null` if it has another form. */
export function forEachServer(expr: Expr, scope: LinkScope): ServerFormula[] | null {
  if (expr.type === 'equal') {
    const [left, right] = [evaluate(expr.left, scope), evaluate(expr.right, scope)];
    if (left.kind !== 'function' || right.kind !== 'function') return null;
    return [(j) => placed(expr, () => equal(left.of(j), right.of(j)))];
  }
  const [bound, ...others] = expr.type === 'forall' ? expr.bounds : [];
  const [name, ...more] = bound?.names ?? [];
  if (expr.type !== 'forall' || !bound || !name || bound.pattern || others.length + more.length > 0)
    return null;
  const set = setAt(bound.set, scope);
  if (!placed(expr, () => hasOnlyServers(set))) return null;
  return conjuncts(expr.body).map(
    (part) => (j) =>
      ifThen(set.has(single(j)), () => formulaAt(part, withLocal(scope, name, single(j)))),
  );
}

/** Returns formulas that together are the clause: for `A \subseteq B`, one for each shape of A. */
export function piecesOf(expr: Expr, scope: LinkScope): SmtTerm[] {
  const [small, large] = operands(expr, '\\subseteq').map((side) => setAt(side, scope));
  if (small === undefined || large === undefined) return [formulaAt(expr, scope)];
  return placed(expr, () =>
    small.shapes.map((shape) => every({ ...small, shapes: [shape] }, large.has)),
  );
}
