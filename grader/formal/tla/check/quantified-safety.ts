/**
 * Finds the safety properties under a quantifier or an operator with arguments. `\A p \in S : [](x[p] < 3)` means the
 * same as `[](\A p \in S : x[p] < 3)` if `S` is constant, and a search can check that form.
 */
import type { Compiler } from '../semantics/code.ts';
import { lookUp } from '../semantics/defined.ts';
import type { Scope } from '../semantics/scope.ts';
import { containsMatch } from '../semantics/usage.ts';
import type { Expr, ExprOf } from '../syntax/ast.ts';
import { type Formula, type FormulaPart, isTemporal, partsOf } from './formula.ts';

/**
 * Returns the conjuncts of a formula, each without its `[]`; `null` unless a search can check all of them. The scope of
 * each conjunct extends that of the formula, so it still has the names that a quantifier around it binds.
 */
export function safetyPartsOf(compiler: Compiler, formula: Formula): FormulaPart[] | null {
  const { expr, scope } = formula;
  if (!isTemporal(compiler, formula)) return [{ kind: 'initial', expr, scope }];
  const partsIn = (inner: Expr) => safetyPartsOf(compiler, { expr: inner, scope });
  switch (expr.type) {
    case 'always': {
      const kind = partsOf(compiler, formula)[0]?.kind;
      return kind === 'invariant' || kind === 'step' ? [{ kind, expr: expr.of, scope }] : null;
    }
    case 'and': {
      const items = expr.items.map(partsIn);
      return items.every((parts) => parts !== null) ? items.flat() : null;
    }
    case 'forall':
      if (expr.bounds.some(({ set }) => containsMatch(set, scope, isVariable))) return null;
      return (
        partsIn(expr.body)?.map((part) => ({ ...part, expr: { ...expr, body: part.expr } })) ?? null
      );
    case 'implies':
      if (!isConstant(compiler, { expr: expr.left, scope })) return null;
      return (
        partsIn(expr.right)?.map((part) => ({ ...part, expr: { ...expr, right: part.expr } })) ??
        null
      );
    case 'apply':
      return partsOfCall(compiler, expr, scope);
    default:
      return null;
  }
}

/** No module can define this name. */
const CONJUNCT = 'a conjunct of ';

/** Turns a call into one call for each conjunct of the operator's body. */
function partsOfCall(
  compiler: Compiler,
  call: ExprOf<'apply'>,
  scope: Scope,
): FormulaPart[] | null {
  const operator = lookUp(call, scope);
  if (operator?.kind !== 'operator' || operator.recursive) return null;
  const hasConstantArgs = call.args.every((expr) => isConstant(compiler, { expr, scope }));
  // The arguments of an instance, as in `I(p)!Spec`, would get lost.
  if (!hasConstantArgs || call.prefix.some(({ args }) => args.length > 0)) return null;
  const name = CONJUNCT + call.name;
  const parts = safetyPartsOf(compiler, { expr: operator.body, scope: operator.scope });
  return (
    parts?.map((part) => ({
      kind: part.kind,
      expr: { ...call, prefix: [], name },
      scope: scope.with(name, { ...operator, body: part.expr, scope: part.scope }),
    })) ?? null
  );
}

function isConstant(compiler: Compiler, formula: Formula): boolean {
  return !containsMatch(formula.expr, formula.scope, isVariable) && !isTemporal(compiler, formula);
}

function isVariable(expr: Expr, scope: Scope): boolean {
  return expr.type === 'apply' && lookUp(expr, scope)?.kind === 'variable';
}
