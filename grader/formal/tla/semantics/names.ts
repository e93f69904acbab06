/** Compiles names: variables, parameters, LET definitions and operators. An operator is inlined unless it is shared. */
import type { Place } from '../error.ts';
import type { Expr } from '../syntax/ast.ts';
import type { ApplyOperator, Builtin } from './builtin.ts';
import {
  ACTION,
  CONSTANT,
  type Code,
  type Compiler,
  closed,
  combine,
  constant,
  contextKey,
  type Env,
  OPEN,
  primesOf,
  STATE,
  UNKNOWN,
} from './code.ts';
import { notDefined, wrongCount } from './defined.ts';
import { remembered } from './memo.ts';
import { callRoutine } from './recursion.ts';
import { type Application, argumentOf, enter, resolve } from './resolve.ts';
import type { Binding, Operator, Thunk } from './scope.ts';
import { sharedCall } from './sharing.ts';

/** Compiles a name, or an operator and its arguments. */
export function named(compiler: Compiler, expr: Application, env: Env): Code {
  const binding = resolve(compiler, expr, env);
  const { args, at, name } = expr;
  if (binding === null) return compiler.refuse(notDefined(expr));
  switch (binding.kind) {
    case 'operator':
      return operator(compiler, binding, { expr, env });
    case 'builtin':
      return builtin(compiler, binding.builtin, { expr, env });
    case 'missing':
      return compiler.refuse({ at, message: binding.why });
    case 'instance':
      return compiler.refuse({ at, message: `${name} is an instance, not a value` });
    default:
      if (args.length > 0) return compiler.refuse(wrongCount(expr, 0));
      return atom(compiler, binding, { env, at });
  }
}

type Atom = Extract<
  Binding,
  { readonly kind: 'value' | 'variable' | 'register' | 'given' | 'thunk' }
>;

function atom(
  compiler: Compiler,
  binding: Atom,
  { env, at }: { readonly env: Env; readonly at: Place },
): Code {
  switch (binding.kind) {
    case 'value':
      return constant(compiler, binding.value);
    case 'variable':
      return variable(compiler, binding.index, { env, at });
    case 'register': {
      // The register always has a value before the expression runs.
      const { register, lazy = false, primes } = binding;
      if (primes !== undefined && primes !== primesOf(env)) {
        return compiler.refuse({
          at,
          message: 'a parameter of a recursive operator cannot be primed',
        });
      }
      return { text: `r[${register}]`, level: CONSTANT, low: register, lazy, reads: 0n };
    }
    case 'given': {
      const { register, maker } = binding;
      const text = `(r[${register}] ??= r[${maker}]())`;
      return { text, level: STATE, low: register, lazy: false, reads: UNKNOWN };
    }
    case 'thunk':
      return thunk(compiler, binding, env);
  }
}

function variable(
  { machine, program }: Compiler,
  index: number,
  { env, at }: { readonly env: Env; readonly at: Place },
): Code {
  const { variables } = machine;
  const low = Number.POSITIVE_INFINITY;
  if (!env.primed) {
    const reads = 1n << BigInt(index);
    return { text: `now[${index}]`, level: STATE, low, lazy: false, reads };
  }
  const text = `(next[${index}] ?? noValue(${program.constant(variables[index])}, ${program.constant(at)}))`;
  const reads = 1n << BigInt(variables.length + index);
  return { text, level: ACTION, low, lazy: false, reads };
}

/** Compiled thunks and compiled operators without parameters, by `contextKey`. */
const codes = new WeakMap<Thunk | Operator, Map<string, Code>>();

function shared(key: Thunk | Operator, env: Env, make: () => Code): Code {
  const known = codes.get(key) ?? new Map<string, Code>();
  codes.set(key, known);
  const place = contextKey(env);
  const code = known.get(place) ?? make();
  known.set(place, code);
  return code;
}

function thunk(compiler: Compiler, binding: Thunk, env: Env): Code {
  return shared(binding, env, () => {
    const code = compiler.code(binding.expr, { ...env, scope: binding.scope });
    const isConstant = code.level === CONSTANT && code.low === Number.POSITIVE_INFINITY;
    const changes = code.level === ACTION && !env.settled;
    const { program } = compiler;
    const isKept = binding.keptAt === (env.shifts ?? 0);
    // The text must be short, because it may be copied many times.
    if (!isKept || isConstant || changes) return { ...code, text: program.short(code.text) };
    const register = compiler.machine.register();
    binding.registers.push(register);
    const make = program.define(`return r[${register}] = ${code.text};`);
    return { ...code, text: `(r[${register}] ?? ${make})` };
  });
}

/** An application of an operator, and its context. */
interface Use {
  readonly expr: Application;
  readonly env: Env;
}

function operator(compiler: Compiler, binding: Operator, { expr, env }: Use): Code {
  const count = binding.isFunction ? 0 : binding.params.length;
  if (expr.args.length !== count) return compiler.refuse(wrongCount(expr, count));
  if (binding.recursive) return callRoutine(compiler, binding, { args: expr.args, env });
  if (count === 0) {
    return shared(binding, env, () => {
      const code = compiler.code(binding.body, { ...env, scope: binding.scope });
      return oncePerState(compiler, code, env);
    });
  }
  const call = sharedCall(compiler, binding, { args: expr.args, env });
  if (call !== null) return call;
  const entered = enter(compiler, binding, { args: expr.args, env });
  const body = compiler.code(binding.body, entered.env);
  return { ...body, text: emptied(compiler, entered.thunks, body.text) };
}

/** Caches the value of a definition without parameters for the current state, or for the current step. */
function oncePerState(compiler: Compiler, code: Code, env: Env): Code {
  const { level, low } = code;
  if (level === CONSTANT || low !== Number.POSITIVE_INFINITY) return code;
  if (level === ACTION && !env.settled) return code;
  const { program } = compiler;
  const { text } = remembered(compiler, code);
  const version = `versions[${level === ACTION ? 1 : 0}]`;
  const kept = program.constant({ version: -1, value: false });
  const make = program.define(
    `const value = ${text}; ${kept}.value = value; ${kept}.version = ${version}; return value;`,
  );
  return { ...code, text: `(${kept}.version === ${version} ? ${kept}.value : ${make})` };
}

/** Returns JavaScript that clears the thunks' registers and then evaluates `text`. */
export function emptied({ program }: Compiler, thunks: readonly Thunk[], text: string): string {
  const own = thunks.flatMap((each) => each.registers);
  if (own.length === 0) return text;
  const statements = own.map((register) => `r[${register}] = undefined;`);
  return program.define(`${statements.join(' ')} return ${text};`);
}

function builtin(compiler: Compiler, binding: Builtin, { expr, env }: Use): Code {
  const { args, at } = expr;
  if (args.length !== binding.arity) return compiler.refuse(wrongCount(expr, binding.arity));
  const values = args.filter((_, index) => index !== binding.operator);
  const parts = values.map((arg) => compiler.code(arg, env));
  const operator = binding.operator === undefined ? undefined : args[binding.operator];
  const applied =
    operator === undefined ? null : applier(compiler, operator, binding.operands ?? 1, env);
  const text = builtinText(compiler, binding, { parts, at, apply: applied?.apply ?? null });
  const all = applied === null ? parts : [...parts, applied.code];
  const { lazy = false, sort } = binding;
  const code = combine(compiler, all, text, { lazy, sort });
  if (binding.everyTime !== true) return code;
  return {
    ...code,
    text,
    level: code.level === ACTION ? ACTION : STATE,
    low: OPEN,
    reads: UNKNOWN,
  };
}

interface BuiltinUse {
  readonly parts: readonly Code[];
  readonly at: Place;
  readonly apply: ApplyOperator | null;
}

function builtinText(
  compiler: Compiler,
  { text, apply, make }: Builtin,
  { parts, at, apply: operator }: BuiltinUse,
): string {
  const { program } = compiler;
  const place = program.constant(at);
  if (text !== undefined) {
    return text(
      parts.map((part) => integerText(part, place)),
      place,
    );
  }
  if (apply !== undefined) {
    return `${program.constant(apply)}(${[...parts.map((part) => part.text), place].join(', ')})`;
  }
  const runs = parts.map((part) => compiler.run(part));
  return `${program.constant(make?.(runs, at, operator ?? (() => false), compiler.machine))}()`;
}

/** Returns JavaScript for an argument that must be an integer. */
function integerText({ text, sort }: Code, place: string): string {
  return sort === 'integer' ? text : `integer(${text}, ${place})`;
}

/** Turns an operator into a function. */
function applier(compiler: Compiler, expr: Expr, arity: number, env: Env) {
  const { machine } = compiler;
  const first = machine.free;
  const binding = argumentOf(compiler, { name: '_', arity }, { args: [expr], index: 0, env });
  let scope = env.scope.with('_operator', binding);
  const { at } = expr;
  const args = Array.from({ length: arity }, (_, index): Expr => {
    const name = `_value${index}`;
    scope = scope.with(name, { kind: 'register', register: machine.register() });
    return { type: 'apply', prefix: [], name, args: [], at };
  });
  const call: Expr = { type: 'apply', prefix: [], name: '_operator', args, at };
  const code = compiler.code(call, { ...env, scope });
  const run = compiler.run(code);
  const apply: ApplyOperator = (...values) => {
    values.forEach((value, index) => {
      machine.registers[first + index] = value;
    });
    return run();
  };
  return { apply, code: closed(code, first) };
}
