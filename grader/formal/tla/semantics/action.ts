/**
 * Compiles actions to JavaScript that generates next states. For example, `x' \in {1, 2} /\ y' = x'` works like this:
 *
 *     for (const value of [1, 2]) { next.x = value; next.y = next.x; then(); undo both assignments }
 *
 * `then` is the continuation: the code of the remaining conjuncts, and finally the code that hands the new state to the
 * search. Each function here gets it as text, and returns text that contains it. That text evaluates to `true` if the
 * search must stop, and to `false` if it should try the next choice. So `a || b` runs both `a` and `b`.
 *
 * As in TLC, each disjunct and each element of a set is a separate choice, even if two of them lead to the same state.
 */
import type { Place } from '../error.ts';
import type { BinaryExpr, Expr, ExprOf } from '../syntax/ast.ts';
import { assignedIn, variableOf } from './assigned.ts';
import { ACTION, type CompiledAction, type Compiler, type Env } from './code.ts';
import { compileLoops, type Loops, writeLoops } from './loops.ts';
import { withThunksCleared } from './names.ts';
import { enter, letIn, resolve } from './resolve.ts';
import { sharedStep } from './sharing.ts';

/** Compiles an action and its continuation. If coverage is measured (`reach`), the code also counts its runs. */
export function compileAction(
  compiler: Compiler,
  expr: Expr,
  env: Env,
  then: CompiledAction,
): CompiledAction {
  const step = actionStep(compiler, expr, env, compiler.program.short(then));
  return compiler.reach === null ? step : compiler.reach.counted(compiler.program, expr, step);
}

function actionStep(
  compiler: Compiler,
  expr: Expr,
  env: Env,
  then: CompiledAction,
): CompiledAction {
  switch (expr.type) {
    case 'and':
      // Compiles from the last conjunct to the first, because each one is part of the continuation of the one before.
      return expr.items.reduceRight<CompiledAction>((after, item, index) => {
        if (item.type !== 'forall') return compileAction(compiler, item, env, after);
        return universalStep(compiler, item, { env, before: expr.items.slice(0, index) }, after);
      }, then);
    case 'forall':
      return universalStep(compiler, expr, { env, before: [] }, then);
    case 'or':
      return anyOf(expr.items.map((item) => compileAction(compiler, item, env, then)));
    case 'exists': {
      const loops = compileLoops(compiler, expr.bounds, env);
      return someStep(compiler, loops, compileAction(compiler, expr.body, loops.inner, then));
    }
    case 'implies': {
      // As in TLC, the right side may assign variables.
      const test = compiler.test(expr.left, env);
      return `(${test.text} ? ${compileAction(compiler, expr.right, env, then)} : ${then})`;
    }
    case 'if': {
      const test = compiler.test(expr.test, env);
      const yes = compileAction(compiler, expr.yes, env, then);
      const no = compileAction(compiler, expr.no, env, then);
      return `(${test.text} ? ${yes} : ${no})`;
    }
    case 'case':
      return caseStep(compiler, expr, env, then);
    case 'let': {
      const entered = letIn(compiler, expr, env);
      const body = compileAction(compiler, expr.body, entered.env, then);
      return withThunksCleared(compiler, entered.thunks, body);
    }
    case 'apply':
      return appliedStep(compiler, expr, env, then);
    case 'equal':
      return equalStep(compiler, expr, env, then);
    case 'in':
      return memberStep(compiler, expr, env, then);
    case 'unchanged':
      return unchangedStep(compiler, expr.of, env, then);
    case 'box': {
      const action = compileAction(compiler, expr.action, env, then);
      return anyOf([action, unchangedStep(compiler, expr.subscript, env, then)]);
    }
    default:
      return guard(compiler, expr, env, then);
  }
}

function anyOf(steps: readonly CompiledAction[]): CompiledAction {
  return `(${steps.join(' || ')})`;
}

/** Compiles `\E`: runs a step for each combination of the bound values. */
function someStep(compiler: Compiler, { loops }: Loops, step: CompiledAction): CompiledAction {
  const visit = writeLoops(compiler, loops, () => `if (${step}) return true;`);
  return compiler.program.define(`${visit} return false;`);
}

/** Compiles a condition that assigns nothing. The continuation runs only if it is TRUE. */
function guard(compiler: Compiler, expr: Expr, env: Env, then: CompiledAction): CompiledAction {
  const { text } = compiler.test(expr, env);
  if (compiler.reach !== null) compiler.reach.of(expr).guards = true;
  return `(${text} && ${then})`;
}

/**
 * Compiles `\A x \in S : P` as a test. It may compare variables that earlier conjuncts have assigned. It cannot assign
 * any itself, because each element would assign the variable again.
 */
function universalStep(
  compiler: Compiler,
  expr: ExprOf<'exists' | 'forall'>,
  { env, before }: { readonly env: Env; readonly before: readonly Expr[] },
  then: CompiledAction,
): CompiledAction {
  const known = before.flatMap((item) => assignedIn(compiler, item, env));
  const newlyAssigned = assignedIn(compiler, expr, env).filter((index) => !known.includes(index));
  if (newlyAssigned.length > 0) {
    const names = [...new Set(newlyAssigned)]
      .map((index) => compiler.machine.variables[index])
      .join(', ');
    const message = `an action under \\A is not supported: it assigns ${names} once for each element`;
    compiler.refuse({ at: expr.at, message });
  }
  return guard(compiler, expr, env, then);
}

function caseStep(
  compiler: Compiler,
  expr: ExprOf<'case'>,
  env: Env,
  then: CompiledAction,
): CompiledAction {
  const tests = expr.arms.map(({ test }) => compiler.test(test, env));
  const steps = expr.arms.map(({ value }) => compileAction(compiler, value, env, then));
  const other =
    expr.other === null
      ? `noArm(${compiler.program.constant(expr.at)})`
      : compileAction(compiler, expr.other, env, then);
  const text = tests.reduceRight(
    (rest, test, index) => `${test.text} ? ${steps[index]} : ${rest}`,
    other,
  );
  return `(${text})`;
}

/**
 * Compiles a name or a call inside an action. If its definition could assign variables, it is compiled as an action: as
 * a call of a shared function (`sharing.ts`), or else inline. Anything else is a guard.
 */
function appliedStep(
  compiler: Compiler,
  expr: ExprOf<'apply'>,
  env: Env,
  then: CompiledAction,
): CompiledAction {
  const binding = resolve(compiler, expr, env);
  if (binding?.kind === 'operator' && !binding.recursive && !binding.isFunction) {
    // Compiling the call as a guard reports the wrong number of arguments.
    if (binding.params.length !== expr.args.length) return guard(compiler, expr, env, then);
    const call = sharedStep(compiler, binding, { args: expr.args, env }, then);
    if (call !== null) return call;
    const entered = enter(compiler, binding, { args: expr.args, env });
    const body = compileAction(compiler, binding.body, entered.env, then);
    return withThunksCleared(compiler, entered.thunks, body);
  }
  // A thunk is an argument or a LET definition. It is an action if it mentions the next state.
  if (binding?.kind === 'thunk' && expr.args.length === 0) {
    const { level } = compiler.code(expr, env);
    const inner = { ...env, scope: binding.scope };
    if (level === ACTION) return compileAction(compiler, binding.expr, inner, then);
  }
  return guard(compiler, expr, env, then);
}

/** Compiles `x' = e` as an assignment, and any other equation as a guard. */
function equalStep(
  compiler: Compiler,
  expr: BinaryExpr,
  env: Env,
  then: CompiledAction,
): CompiledAction {
  const index = variableOf(compiler, expr.left, env);
  if (index === null) return guard(compiler, expr, env, then);
  const { text } = compiler.value(expr.right, env);
  return assign(compiler, index, { value: text, at: expr.at }, then);
}

/**
 * Returns code that assigns a value to the variable at `index`, runs the continuation, and undoes the assignment. If an
 * earlier conjunct has assigned the variable, the code only compares the two values.
 */
function assign(
  { program }: Compiler,
  index: number,
  { value, at }: { readonly value: string; readonly at: Place },
  then: CompiledAction,
): CompiledAction {
  return program.define(
    `const known = next[${index}]; const fresh = ${value}; ` +
      `if (known !== undefined) return same(known, fresh, ${program.constant(at)}) && ${then}; ` +
      `next[${index}] = fresh; const stop = ${then}; next[${index}] = undefined; return stop;`,
  );
}

/** Compiles `x' \in S`, which tries each element, unless `x'` already has a value. Any other `\in` is a guard. */
function memberStep(
  compiler: Compiler,
  expr: BinaryExpr,
  env: Env,
  then: CompiledAction,
): CompiledAction {
  const index = variableOf(compiler, expr.left, env);
  if (index === null) return guard(compiler, expr, env, then);
  const test = guard(compiler, expr, env, then);
  const set = compiler.code(expr.right, env);
  const { program } = compiler;
  return program.define(
    `if (next[${index}] !== undefined) return ${test}; ` +
      `for (const value of inOrder(finiteSet(${set.text}, ${program.constant(expr.at)}))) { ` +
      `next[${index}] = value; const stop = ${then}; next[${index}] = undefined; if (stop) return true; } ` +
      'return false;',
  );
}

/** Compiles `UNCHANGED e`. If `e` is a tuple of variables, each of them gets its old value. */
function unchangedStep(
  compiler: Compiler,
  expr: Expr,
  env: Env,
  then: CompiledAction,
): CompiledAction {
  if (expr.type === 'tuple') {
    return expr.items.reduceRight<CompiledAction>(
      (after, item) => unchangedStep(compiler, item, env, after),
      then,
    );
  }
  const { at } = expr;
  if (expr.type === 'apply' && expr.args.length === 0) {
    const binding = resolve(compiler, expr, env);
    if (binding?.kind === 'variable') {
      const { index } = binding;
      return assign(compiler, index, { value: `now[${index}]`, at }, then);
    }
    const isDefinition = binding?.kind === 'operator' && binding.params.length === 0;
    if (isDefinition && !binding.recursive) {
      return unchangedStep(compiler, binding.body, { ...env, scope: binding.scope }, then);
    }
    if (binding?.kind === 'thunk') {
      return unchangedStep(compiler, binding.expr, { ...env, scope: binding.scope }, then);
    }
  }
  // Any other expression cannot be assigned, so `e' = e` is only tested.
  const [old, fresh] = [compiler.code(expr, env), compiler.code(expr, { ...env, primed: true })];
  return `(alike(${fresh.text}, ${old.text}, ${compiler.program.constant(at)}) && ${then})`;
}

/** A named part of the next-state relation. */
export interface NamedAction {
  readonly name: string;
  readonly at: Place;
}

/** Collects the actions that {@link splitAction} finds, and lets a search know which one is running. */
export interface Split {
  readonly actions: NamedAction[];
  /** Called with the index of an action before it runs; returns whether to run it. */
  readonly begin: (action: number) => boolean;
}

/**
 * Splits a next-state relation into its disjuncts, including those inside `\E` and inside definitions. Each is named
 * after the definition that contains it.
 */
export function splitAction(
  compiler: Compiler,
  expr: Expr,
  { env, then, name, split }: Splitting,
): CompiledAction {
  if (expr.type === 'or') {
    return anyOf(expr.items.map((item) => splitAction(compiler, item, { env, then, name, split })));
  }
  if (expr.type === 'exists') {
    const loops = compileLoops(compiler, expr.bounds, env);
    const body = splitAction(compiler, expr.body, { env: loops.inner, then, name, split });
    return someStep(compiler, loops, body);
  }
  const binding = expr.type === 'apply' ? resolve(compiler, expr, env) : null;
  if (expr.type === 'apply' && binding?.kind === 'operator' && !binding.recursive) {
    if (binding.params.length === expr.args.length) {
      const entered = enter(compiler, binding, { args: expr.args, env });
      const inner = { env: entered.env, then, name: binding.name, split };
      const body = splitAction(compiler, binding.body, inner);
      return withThunksCleared(compiler, entered.thunks, body);
    }
  }
  // The expression cannot be split further, so it is one action.
  const action = split.actions.length;
  split.actions.push({ name, at: expr.at });
  const step = compileAction(compiler, expr, env, then);
  return `(${compiler.program.constant(split.begin)}(${action}) && ${step})`;
}

interface Splitting {
  readonly env: Env;
  readonly then: CompiledAction;
  /** The name of the innermost definition around the expression. */
  readonly name: string;
  readonly split: Split;
}
