/**
 * Compiles a name, or a call such as `Op(a, b)`, to JavaScript. The code depends on what the name is bound to:
 *
 * - A variable reads the array `now` or `next`.
 * - A bound variable reads its register: a slot `r[n]` that holds its current value.
 * - A thunk is an argument or a LET definition. It is evaluated at its first use, and then cached in a register.
 * - An operator's body is inlined at the call, unless `sharing.ts` or `recursion.ts` makes it a function.
 * - A builtin is an operator that is written in TypeScript.
 *
 * `code.ts` explains the fields of the resulting `Code`, which say what the value depends on.
 */
import type { Place } from '../error.ts';
import type { Expr } from '../syntax/ast.ts';
import type { ApplyOperator, Builtin } from './builtin.ts';
import {
  ACTION,
  ANY_REGISTER,
  ANY_VARIABLE,
  CONSTANT,
  type Code,
  type Compiler,
  combine,
  constant,
  contextKey,
  type Env,
  hideOwnRegisters,
  NO_REGISTER,
  primesOf,
  STATE,
} from './code.ts';
import { notDefined, wrongCount } from './defined.ts';
import { memoize } from './memo.ts';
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

/** The binding of a name that takes no arguments. */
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
      // A recursive operator gets its arguments as values, so `p'` cannot evaluate one again in the next state.
      if (primes !== undefined && primes !== primesOf(env)) {
        return compiler.refuse({
          at,
          message: 'a parameter of a recursive operator cannot be primed',
        });
      }
      return { text: `r[${register}]`, level: CONSTANT, outerRegister: register, lazy, reads: 0n };
    }
    case 'given': {
      // An argument of a shared action. The function in the register `maker` computes it at its first use.
      const { register, maker } = binding;
      const text = `(r[${register}] ??= r[${maker}]())`;
      return { text, level: STATE, outerRegister: register, lazy: false, reads: ANY_VARIABLE };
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
  const outerRegister = NO_REGISTER;
  if (!env.primed) {
    const reads = 1n << BigInt(index);
    return { text: `now[${index}]`, level: STATE, outerRegister, lazy: false, reads };
  }
  const text = `(next[${index}] ?? noValue(${program.constant(variables[index])}, ${program.constant(at)}))`;
  const reads = 1n << BigInt(variables.length + index);
  return { text, level: ACTION, outerRegister, lazy: false, reads };
}

/** Compiled thunks and compiled operators without parameters, by `contextKey`. */
const codes = new WeakMap<Thunk | Operator, Map<string, Code>>();

/** Returns the code of a definition. Calls `make` only the first time that it is needed in a kind of context. */
function compileOnce(key: Thunk | Operator, env: Env, make: () => Code): Code {
  const known = codes.get(key) ?? new Map<string, Code>();
  codes.set(key, known);
  const context = contextKey(env);
  const code = known.get(context) ?? make();
  known.set(context, code);
  return code;
}

/**
 * Compiles a use of an argument or a LET definition. Its value is cached in a register, except in three cases: the
 * context does not allow it, the value is a constant and so cached already, or it reads a next state that an action is
 * still assigning.
 */
function thunk(compiler: Compiler, binding: Thunk, env: Env): Code {
  return compileOnce(binding, env, () => {
    const code = compiler.code(binding.expr, { ...env, scope: binding.scope });
    const isConstant = code.level === CONSTANT && code.outerRegister === NO_REGISTER;
    const mayStillChange = code.level === ACTION && !env.settled;
    const { program } = compiler;
    const mayCache = binding.cachedAtShifts === (env.shifts ?? 0);
    // The text must be short, because it may be copied many times.
    if (!mayCache || isConstant || mayStillChange)
      return { ...code, text: program.short(code.text) };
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
    return compileOnce(binding, env, () => {
      const code = compiler.code(binding.body, { ...env, scope: binding.scope });
      return oncePerState(compiler, code, env);
    });
  }
  const call = sharedCall(compiler, binding, { args: expr.args, env });
  if (call !== null) return call;
  const entered = enter(compiler, binding, { args: expr.args, env });
  const body = compiler.code(binding.body, entered.env);
  return { ...body, text: withThunksCleared(compiler, entered.thunks, body.text) };
}

/**
 * Caches the value of a definition without parameters, until the state or the step changes. The counters `versions`
 * show such a change. Code that uses a name from outside, or reads an incomplete next state, is not cached.
 */
function oncePerState(compiler: Compiler, code: Code, env: Env): Code {
  const { level, outerRegister } = code;
  if (level === CONSTANT || outerRegister !== NO_REGISTER) return code;
  if (level === ACTION && !env.settled) return code;
  const { program } = compiler;
  const { text } = memoize(compiler, code);
  const version = `versions[${level === ACTION ? 1 : 0}]`;
  // No counter is ever -1, so the first use replaces this placeholder.
  const cache = program.constant({ version: -1, value: false });
  const make = program.define(
    `const value = ${text}; ${cache}.value = value; ${cache}.version = ${version}; return value;`,
  );
  return { ...code, text: `(${cache}.version === ${version} ? ${cache}.value : ${make})` };
}

/**
 * Returns JavaScript that forgets the cached values of these thunks, and then evaluates `text`. Each entry into an
 * operator or a LET must do so, because the values belong to the previous entry.
 */
export function withThunksCleared(
  { program }: Compiler,
  thunks: readonly Thunk[],
  text: string,
): string {
  const registers = thunks.flatMap((each) => each.registers);
  if (registers.length === 0) return text;
  const statements = registers.map((register) => `r[${register}] = undefined;`);
  return program.define(`${statements.join(' ')} return ${text};`);
}

function builtin(compiler: Compiler, binding: Builtin, { expr, env }: Use): Code {
  const { args, at } = expr;
  if (args.length !== binding.arity) return compiler.refuse(wrongCount(expr, binding.arity));
  // `binding.operator` is the index of an argument that is itself an operator. That one is compiled separately.
  const values = args.filter((_, index) => index !== binding.operator);
  const parts = values.map((arg) => compiler.code(arg, env));
  const operator = binding.operator === undefined ? undefined : args[binding.operator];
  const applied =
    operator === undefined
      ? null
      : compileOperatorArgument(compiler, operator, binding.operands ?? 1, env);
  const text = builtinText(compiler, binding, { parts, at, apply: applied?.apply ?? null });
  const all = applied === null ? parts : [...parts, applied.code];
  const { lazy = false, sort } = binding;
  const code = combine(compiler, all, text, { lazy, sort });
  if (binding.everyTime !== true) return code;
  // An operator with an effect, such as Print, claims to depend on everything, so that nothing caches it.
  return {
    ...code,
    text,
    level: code.level === ACTION ? ACTION : STATE,
    outerRegister: ANY_REGISTER,
    reads: ANY_VARIABLE,
  };
}

interface BuiltinUse {
  readonly parts: readonly Code[];
  readonly at: Place;
  readonly apply: ApplyOperator | null;
}

/** Returns the JavaScript for a call of a builtin, which is implemented by one of `text`, `apply` and `make`. */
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
  // A builtin without an operator among its arguments never calls this placeholder.
  const applyOperator = operator ?? (() => false);
  const evaluate = make?.(runs, at, applyOperator, compiler.machine);
  return `${program.constant(evaluate)}()`;
}

/** Returns JavaScript for an argument that must be an integer. */
function integerText({ text, sort }: Code, place: string): string {
  return sort === 'integer' ? text : `integer(${text}, ${place})`;
}

/**
 * Turns an operator that is passed to a builtin, such as `Test` in `SelectSeq(s, Test)`, into a JavaScript function. It
 * compiles the made-up call `_operator(_value0, ...)`. The function puts its arguments into the registers of these
 * names, and runs that call.
 */
function compileOperatorArgument(compiler: Compiler, expr: Expr, arity: number, env: Env) {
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
  return { apply, code: hideOwnRegisters(code, first) };
}
