/**
 * Finds the variables that an action may assign, without running it. `x' = 1 /\ UNCHANGED y` assigns `x` and `y`. A
 * variable is identified by its index in the state.
 *
 * The analysis follows names into their definitions: operators, and thunks, which are arguments and LET definitions.
 */
import type { Expr, ExprOf } from '../syntax/ast.ts';
import type { Compiler, Env } from './code.ts';
import { compileLoops } from './loops.ts';
import { enter, letIn, resolve } from './resolve.ts';

/**
 * Returns the index of the variable that the left side of `=` or `\in` can assign; `null` if it is no such variable.
 * The left side must be `x'`, or a name that is defined as `x'`. The initial predicate is compiled with `env.primed`,
 * so a plain `x` counts there.
 */
export function variableOf(compiler: Compiler, expr: Expr, env: Env): number | null {
  if (expr.type === 'prime') {
    return env.primed ? null : variableOf(compiler, expr.of, { ...env, primed: true });
  }
  if (expr.type !== 'apply' || expr.args.length > 0) return null;
  const binding = resolve(compiler, expr, env);
  switch (binding?.kind) {
    case 'variable':
      return env.primed ? binding.index : null;
    case 'thunk':
      return variableOf(compiler, binding.expr, { ...env, scope: binding.scope });
    case 'operator':
      if (binding.recursive || binding.params.length > 0) return null;
      return variableOf(compiler, binding.body, { ...env, scope: binding.scope });
    default:
      return null;
  }
}

/** Returns the variables that an action assigns in at least one of its branches. */
export function assignedIn(compiler: Compiler, expr: Expr, env: Env): readonly number[] {
  const all = (items: readonly Expr[], inside = env) =>
    items.flatMap((item) => assignedIn(compiler, item, inside));
  switch (expr.type) {
    case 'and':
    case 'or':
      return all(expr.items);
    case 'exists':
    case 'forall':
      return all([expr.body], compileLoops(compiler, expr.bounds, env).inner);
    case 'implies':
      return all([expr.right]);
    case 'if':
      return all([expr.yes, expr.no]);
    case 'case': {
      const values = expr.arms.map(({ value }) => value);
      return all(expr.other === null ? values : [...values, expr.other]);
    }
    case 'let':
      return all([expr.body], letIn(compiler, expr, env).env);
    case 'apply':
      return assignedInApplied(compiler, expr, env);
    case 'equal':
    case 'in': {
      const index = variableOf(compiler, expr.left, env);
      return index === null ? [] : [index];
    }
    case 'unchanged':
      return unchangedIn(compiler, expr.of, env);
    case 'box':
      return all([expr.action]);
    default:
      return [];
  }
}

/** Returns the variables that the definition of a name assigns. */
function assignedInApplied(compiler: Compiler, expr: ExprOf<'apply'>, env: Env): readonly number[] {
  const binding = resolve(compiler, expr, env);
  if (binding?.kind === 'thunk') {
    return assignedIn(compiler, binding.expr, { ...env, scope: binding.scope });
  }
  if (binding?.kind !== 'operator' || binding.recursive || binding.isFunction) return [];
  if (binding.params.length !== expr.args.length) return [];
  const entered = enter(compiler, binding, { args: expr.args, env });
  return assignedIn(compiler, binding.body, entered.env);
}

/** Returns the variables that `UNCHANGED expr` assigns. */
function unchangedIn(compiler: Compiler, expr: Expr, env: Env): readonly number[] {
  if (expr.type === 'tuple') {
    return expr.items.flatMap((item) => unchangedIn(compiler, item, env));
  }
  const binding = expr.type === 'apply' ? resolve(compiler, expr, env) : null;
  if (binding?.kind === 'operator' && binding.params.length === 0 && !binding.recursive) {
    return unchangedIn(compiler, binding.body, { ...env, scope: binding.scope });
  }
  const index = variableOf(compiler, expr, { ...env, primed: true });
  return index === null ? [] : [index];
}
