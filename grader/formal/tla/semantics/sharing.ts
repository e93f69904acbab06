/**
 * Compiles an operator to one shared function instead of inlining it in each use. V8 then compiles and optimizes it
 * only once.
 */
import type { Expr } from '../syntax/ast.ts';
import {
  ACTION,
  CONSTANT,
  type Code,
  type CompiledAction,
  type Compiler,
  closed,
  combine,
  contextKey,
  type Env,
  primesOf,
} from './code.ts';
import { remembered } from './memo.ts';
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
  if (compiler.reach !== null || !isShared(operator)) return null;
  const { args, env } = use;
  const inner = bodyScope(operator);
  const early = operator.params.every(({ name }, index) => {
    const arg = args[index];
    return arg !== undefined && (isAtHand(compiler, arg, env) || needs(operator.body, name, inner));
  });
  if (!early) return null;
  const values = args.map((arg) => compiler.code(arg, env));
  const { name, code } = functionOf(compiler, operator, { env, values });
  const text = `${name}(${values.map((value) => value.text).join(', ')})`;
  return combine(compiler, [...values, code], text, { lazy: code.lazy, sort: code.sort });
}

const known = new WeakMap<Operator, boolean>();

function isShared(operator: Operator): boolean {
  const answer = known.get(operator) ?? takesValues(operator);
  known.set(operator, answer);
  return answer;
}

/** True if an argument is already a value. */
function isAtHand(compiler: Compiler, arg: Expr, env: Env): boolean {
  if (arg.type === 'number' || arg.type === 'boolean' || arg.type === 'string') return true;
  if (arg.type !== 'apply' || arg.args.length > 0) return false;
  const kind = resolve(compiler, arg, env)?.kind;
  return kind === 'value' || kind === 'register' || (kind === 'variable' && !env.primed);
}

interface CompiledCall {
  readonly env: Env;
  readonly values: readonly Code[];
}

function functionOf(compiler: Compiler, operator: Operator, given: CompiledCall): SharedFunction {
  const all = functions.get(operator) ?? new Map<string, SharedFunction>();
  functions.set(operator, all);
  const { env, values } = given;
  const place = [contextKey(env), ...values.map(({ lazy }) => lazy)].join();
  const shared = all.get(place) ?? compiled(compiler, operator, given);
  all.set(place, shared);
  return shared;
}

function compiled(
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
  const isPure = body.level === CONSTANT && body.low >= first && !values.some(({ lazy }) => lazy);
  const registers = params.map(({ register }) => register);
  const code = isPure && buildsASet(operator) ? remembered(compiler, body, registers) : body;
  const binds = params.map(({ register, name }) => `r[${register}] = ${name};`);
  const name = program.function(
    `${binds.join(' ')} return ${code.text};`,
    params.map((param) => param.name),
  );
  return { name, code: closed(code, first) };
}

const steps = new WeakMap<Operator, string>();

/**
 * Compiles a call of a shared action; `null` if the action must be inlined.
 *
 * The arguments and the continuation are passed as functions. The continuation may call the same action again and
 * overwrite its registers. That is safe because a shared action makes no choices: after the continuation returns, it
 * evaluates nothing more. The arguments must not contain ENABLED, because that could call the action as well.
 */
export function sharedStep(
  compiler: Compiler,
  operator: Operator,
  { args, env }: SharedCall,
  then: CompiledAction,
): CompiledAction | null {
  const { params, body } = operator;
  if (compiler.reach !== null || primesOf(env) > 0 || params.length === 0) return null;
  if (!isShared(operator) || !isDeterministic(body, bodyScope(operator))) return null;
  if (args.some((arg) => usesEnabled(arg, env.scope))) return null;
  const codes = args.map((arg) => compiler.code(arg, env));
  // An argument must be a plain value of the current state, which does not change while the action runs.
  if (codes.some(({ lazy, level }) => lazy || level === ACTION)) return null;
  const { program } = compiler;
  const name = steps.get(operator) ?? compiledStep(compiler, operator, env);
  steps.set(operator, name);
  const given = [...codes.map(({ text }) => text), then];
  return `${name}(${given.map((text) => program.function(`return ${text};`)).join(', ')})`;
}

function compiledStep(compiler: Compiler, operator: Operator, env: Env): string {
  const { machine, program } = compiler;
  let { scope } = operator;
  const binds: string[] = [];
  const heads = operator.params.map(({ name }) => {
    const [register, maker, head] = [machine.register(), machine.register(), program.name()];
    binds.push(`r[${register}] = undefined; r[${maker}] = ${head};`);
    scope = scope.with(name, { kind: 'given', register, maker });
    return head;
  });
  const [after, then] = [machine.register(), program.name()];
  const body = compiler.action(operator.body, { ...env, scope }, `r[${after}]()`);
  binds.push(`r[${after}] = ${then};`);
  return program.function(`${binds.join(' ')} return ${body};`, [...heads, then]);
}

/** True if an action makes no choices. */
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
