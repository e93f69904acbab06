/**
 * The compiler usually inlines the body of an operator at each call. Where it is safe, this file compiles the operator
 * to one JavaScript function instead, which all calls share. V8 then compiles and optimizes it only once.
 *
 * `sharedCall` does this for an operator that returns a value, and `sharedStep` for an action. A shared function first
 * copies its parameters into registers: the slots `r[n]` from which compiled code reads bound names. Nothing is shared
 * while coverage is measured (`compiler.reach`).
 */
import type { Expr } from '../syntax/ast.ts';
import {
  ACTION,
  CONSTANT,
  type Code,
  type CompiledAction,
  type Compiler,
  combine,
  contextKey,
  type Env,
  hideOwnRegisters,
  primesOf,
} from './code.ts';
import { memoize } from './memo.ts';
import { resolve } from './resolve.ts';
import type { Operator, Scope } from './scope.ts';
import { bodyScope, buildsASet, needs, takesValues, usesEnabled } from './usage.ts';

/** The arguments of an operator, and their context. */
interface SharedCall {
  readonly args: readonly Expr[];
  readonly env: Env;
}

interface SharedFunction {
  readonly name: string;
  readonly code: Code;
}

/** The functions of each operator, by their context and by which arguments may be a `LazySet`. */
const functions = new WeakMap<Operator, Map<string, SharedFunction>>();

/**
 * Compiles a call of a shared function; `null` if the operator must be inlined.
 *
 * JavaScript evaluates arguments before the call, and TLA+ only when they are used: in `IF n = 0 THEN 0 ELSE x`, an
 * invalid argument for `x` does no harm while `n` is 0. An operator is therefore shared only if each argument is either
 * always used or already a value.
 */
export function sharedCall(compiler: Compiler, operator: Operator, use: SharedCall): Code | null {
  if (compiler.reach !== null || !canBeShared(operator)) return null;
  const { args, env } = use;
  const inner = bodyScope(operator);
  const canEvaluateFirst = operator.params.every(({ name }, index) => {
    const arg = args[index];
    if (arg === undefined) return false;
    return isAlreadyValue(compiler, arg, env) || needs(operator.body, name, inner);
  });
  if (!canEvaluateFirst) return null;
  const values = args.map((arg) => compiler.code(arg, env));
  const { name, code } = findOrCompileFunction(compiler, operator, { env, values });
  const text = `${name}(${values.map((value) => value.text).join(', ')})`;
  return combine(compiler, [...values, code], text, { lazy: code.lazy, sort: code.sort });
}

const shareable = new WeakMap<Operator, boolean>();

/** Returns `takesValues(operator)`, from a cache: whether the operator works with arguments that are plain values. */
function canBeShared(operator: Operator): boolean {
  const answer = shareable.get(operator) ?? takesValues(operator);
  shareable.set(operator, answer);
  return answer;
}

/** True if an argument is already a value. */
function isAlreadyValue(compiler: Compiler, arg: Expr, env: Env): boolean {
  if (arg.type === 'number' || arg.type === 'boolean' || arg.type === 'string') return true;
  if (arg.type !== 'apply' || arg.args.length > 0) return false;
  const kind = resolve(compiler, arg, env)?.kind;
  // A primed variable does not count, because it may have no value yet.
  return kind === 'value' || kind === 'register' || (kind === 'variable' && !env.primed);
}

interface CompiledCall {
  readonly env: Env;
  readonly values: readonly Code[];
}

function findOrCompileFunction(
  compiler: Compiler,
  operator: Operator,
  given: CompiledCall,
): SharedFunction {
  const all = functions.get(operator) ?? new Map<string, SharedFunction>();
  functions.set(operator, all);
  const { env, values } = given;
  const key = [contextKey(env), ...values.map(({ lazy }) => lazy)].join();
  const shared = all.get(key) ?? compileFunction(compiler, operator, given);
  all.set(key, shared);
  return shared;
}

/** Compiles the body of an operator as a JavaScript function of its arguments. */
function compileFunction(
  compiler: Compiler,
  operator: Operator,
  { env, values }: CompiledCall,
): SharedFunction {
  const { machine, program } = compiler;
  const first = machine.free;
  let { scope } = operator;
  const params = operator.params.map(({ name }, index) => {
    const register = machine.register();
    const lazy = values[index]?.lazy ?? false;
    scope = scope.with(name, { kind: 'register', register, lazy });
    return { register, name: program.name() };
  });
  const body = compiler.code(operator.body, { ...env, scope });
  // A pure function depends on its arguments alone. If it builds a set, a cache of its results saves time.
  const isPure =
    body.level === CONSTANT && body.outerRegister >= first && !values.some(({ lazy }) => lazy);
  const registers = params.map(({ register }) => register);
  const code = isPure && buildsASet(operator) ? memoize(compiler, body, registers) : body;
  const binds = params.map(({ register, name }) => `r[${register}] = ${name};`);
  const name = program.function(
    `${binds.join(' ')} return ${code.text};`,
    params.map((param) => param.name),
  );
  return { name, code: hideOwnRegisters(code, first) };
}

/** The name of the JavaScript function of each shared action. */
const actionNames = new WeakMap<Operator, string>();

/**
 * Compiles a call of a shared action. Returns `null` if the action must be inlined.
 *
 * The arguments are passed as functions, so that they are evaluated only if they are used. So is `then`, the
 * continuation: the code that runs after the action has assigned its variables.
 *
 * The continuation may call the same action again and overwrite its registers. That is safe because a shared action
 * makes no choices: after the continuation returns, it evaluates nothing more. The arguments must not contain ENABLED,
 * because that could call the action while it still needs its registers.
 */
export function sharedStep(
  compiler: Compiler,
  operator: Operator,
  { args, env }: SharedCall,
  then: CompiledAction,
): CompiledAction | null {
  const { params, body } = operator;
  if (compiler.reach !== null || primesOf(env) > 0 || params.length === 0) return null;
  if (!canBeShared(operator) || !isDeterministic(body, bodyScope(operator))) return null;
  if (args.some((arg) => usesEnabled(arg, env.scope))) return null;
  const codes = args.map((arg) => compiler.code(arg, env));
  // An argument must be a plain value of the current state, which does not change while the action runs.
  if (codes.some(({ lazy, level }) => lazy || level === ACTION)) return null;
  const { program } = compiler;
  const name = actionNames.get(operator) ?? compileSharedAction(compiler, operator, env);
  actionNames.set(operator, name);
  const texts = [...codes.map(({ text }) => text), then];
  const functionNames = texts.map((text) => program.function(`return ${text};`));
  return `${name}(${functionNames.join(', ')})`;
}

/**
 * Compiles an action as a JavaScript function, and returns its name. Each parameter gets two registers: `maker` for the
 * function that computes the argument, and `register` for its value once it is computed.
 */
function compileSharedAction(compiler: Compiler, operator: Operator, env: Env): string {
  const { machine, program } = compiler;
  let { scope } = operator;
  const binds: string[] = [];
  const paramNames = operator.params.map(({ name }) => {
    const [register, maker, paramName] = [machine.register(), machine.register(), program.name()];
    binds.push(`r[${register}] = undefined; r[${maker}] = ${paramName};`);
    scope = scope.with(name, { kind: 'given', register, maker });
    return paramName;
  });
  const [thenRegister, then] = [machine.register(), program.name()];
  const body = compiler.action(operator.body, { ...env, scope }, `r[${thenRegister}]()`);
  binds.push(`r[${thenRegister}] = ${then};`);
  return program.function(`${binds.join(' ')} return ${body};`, [...paramNames, then]);
}

/** True if an action surely has at most one next state: it consists only of `/\`, IF, `=` and UNCHANGED. */
function isDeterministic(expr: Expr, scope: Scope): boolean {
  switch (expr.type) {
    case 'and':
      return expr.items.every((item) => isDeterministic(item, scope));
    case 'equal':
    case 'unchanged':
      return true;
    case 'if':
      return isDeterministic(expr.yes, scope) && isDeterministic(expr.no, scope);
    case 'apply': {
      const binding = expr.prefix.length > 0 ? undefined : scope.find(expr.name);
      return binding?.kind === 'operator' && isDeterministic(binding.body, bodyScope(binding));
    }
    default:
      return false;
  }
}
