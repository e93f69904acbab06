/**
 * Splits a temporal formula into its conjuncts, and finds the kind of each. A search through states can check three
 * kinds:
 *
 * - `initial`: a formula without temporal operators, such as `Init`, which is about the first state;
 * - `invariant`: `[]P`;
 * - `step`: `[][A]_v`.
 *
 * It cannot check `fairness`, such as `WF_v(A)`, or any other `temporal` formula, such as `<>P`.
 */
import type { Compiler, Env } from '../semantics/code.ts';
import { resolve } from '../semantics/resolve.ts';
import type { Scope } from '../semantics/scope.ts';
import type { Expr } from '../syntax/ast.ts';

/** An expression and the scope of its names. */
export interface Formula {
  readonly expr: Expr;
  readonly scope: Scope;
}

/** One conjunct of a temporal formula, and its kind. */
export interface FormulaPart extends Formula {
  readonly kind: 'initial' | 'invariant' | 'step' | 'fairness' | 'temporal';
}

/** Returns the conjuncts of a formula, with definitions expanded. */
export function partsOf(compiler: Compiler, formula: Formula): FormulaPart[] {
  const { expr, scope } = formula;
  if (!isTemporal(compiler, formula)) return [{ kind: 'initial', expr, scope }];
  switch (expr.type) {
    case 'and':
      return expr.items.flatMap((item) => partsOf(compiler, { expr: item, scope }));
    case 'always': {
      const inner = expandNames(compiler, { expr: expr.of, scope });
      if (isTemporal(compiler, inner)) return [{ kind: 'temporal', expr, scope }];
      return [{ kind: inner.expr.type === 'box' ? 'step' : 'invariant', ...inner }];
    }
    case 'apply': {
      const inner = expandNames(compiler, formula);
      const wasExpanded = inner.expr !== expr;
      if (wasExpanded) return partsOf(compiler, inner);
      break;
    }
  }
  return [{ kind: isFairness(compiler, formula) ? 'fairness' : 'temporal', expr, scope }];
}

/** True if a formula is about more than the first state. */
export function isTemporal(compiler: Compiler, formula: Formula): boolean {
  return mentions(compiler, formula, ['always', 'fairness', 'temporal']);
}

/** True if a formula contains liveness, such as `<>P` or fairness. */
export function mentionsLiveness(compiler: Compiler, formula: Formula): boolean {
  return mentions(compiler, formula, ['fairness', 'temporal']);
}

/** True if a formula contains one of these types, at a position that may hold a temporal formula. */
function mentions(compiler: Compiler, formula: Formula, types: readonly Expr['type'][]): boolean {
  const { expr, scope } = formula;
  if (types.includes(expr.type)) return true;
  const formulas = formulasIn(expr);
  if (formulas.some((part) => mentions(compiler, { expr: part, scope }, types))) return true;
  const inner = operatorBody(compiler, formula);
  const isCall = inner.expr !== expr;
  return isCall && mentions(compiler, inner, types);
}

/** Returns the direct parts that may be temporal formulas. Definitions of a LET count even if they are unused. */
function formulasIn(expr: Expr): readonly Expr[] {
  switch (expr.type) {
    case 'and':
    case 'or':
      return expr.items;
    case 'implies':
    case 'iff':
      return [expr.left, expr.right];
    case 'not':
    case 'always':
      return [expr.of];
    case 'forall':
    case 'exists':
      return [expr.body];
    case 'let':
      return [...expr.units.flatMap((unit) => ('body' in unit ? unit.body : [])), expr.body];
    case 'apply':
      return expr.args;
    case 'if':
      return [expr.yes, expr.no];
    case 'case':
      return [...expr.arms.map(({ value }) => value), ...(expr.other === null ? [] : [expr.other])];
    default:
      return [];
  }
}

/** True if a formula consists of fairness conditions only. */
function isFairness(compiler: Compiler, formula: Formula): boolean {
  const { expr, scope } = formula;
  switch (expr.type) {
    case 'fairness':
      return true;
    case 'and':
      return expr.items.every((item) => isFairness(compiler, { expr: item, scope }));
    case 'forall':
      return isFairness(compiler, { expr: expr.body, scope });
    default: {
      const inner = operatorBody(compiler, formula);
      const isCall = inner.expr !== expr;
      return isCall && isFairness(compiler, inner);
    }
  }
}

/** Returns the items of a tuple and of all tuples nested in it, with definitions expanded. */
export function itemsOf(compiler: Compiler, formula: Formula): Formula[] {
  const { expr, scope } = expandNames(compiler, formula);
  if (expr.type !== 'tuple') return [{ expr, scope }];
  return expr.items.flatMap((item) => itemsOf(compiler, { expr: item, scope }));
}

/** Replaces a name without arguments with its definition, repeatedly. Returns any other formula as it is. */
function expandNames(compiler: Compiler, { expr, scope }: Formula): Formula {
  if (expr.type !== 'apply' || expr.args.length > 0) return { expr, scope };
  const env: Env = { scope, primed: false, settled: true };
  const binding = resolve(compiler, expr, env);
  if (binding?.kind !== 'operator' || binding.params.length > 0 || binding.recursive) {
    return { expr, scope };
  }
  return expandNames(compiler, { expr: binding.body, scope: binding.scope });
}

/**
 * Returns the body of a called operator, or else the formula itself. The arguments are not substituted, so the result
 * can only be classified, and not evaluated.
 */
function operatorBody(compiler: Compiler, { expr, scope }: Formula): Formula {
  if (expr.type !== 'apply') return { expr, scope };
  const env: Env = { scope, primed: false, settled: true };
  const binding = resolve(compiler, expr, env);
  if (binding?.kind !== 'operator' || binding.recursive) return { expr, scope };
  return { expr: binding.body, scope: binding.scope };
}
