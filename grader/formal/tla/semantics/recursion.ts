/**
 * Recursive operators and functions. They cannot be inlined, so each becomes a routine. A recursive call saves the
 * registers of the routine and restores them afterwards.
 */
import { isStackOverflow, type Place, ValueError } from '../error.ts';
import type { Expr } from '../syntax/ast.ts';
import { brief } from '../values/print.ts';
import { isElement } from '../values/sets.ts';
import type { Result, Value } from '../values/value.ts';
import {
  ACTION,
  CONSTANT,
  type Code,
  type Compiler,
  closed,
  combine,
  contextKey,
  type Env,
  type Level,
  primesOf,
  UNKNOWN,
} from './code.ts';
import { tabulate } from './functions.ts';
import { loopsOf } from './loops.ts';
import type { Operator } from './scope.ts';
import { bodyScope, isMutual, readsNext, usesEnabled } from './usage.ts';

interface Routine {
  /** Assigns the parameters and evaluates the body. */
  readonly call: (args: readonly Value[]) => Result;
  readonly first: number;
  /** The level of a call while the body is being compiled. */
  readonly level: Level;
  /** The code of the body; `null` while it is being compiled. */
  code: Code | null;
}

const routines = new WeakMap<Operator, Map<string, Routine>>();

/** The maximum depth of a recursion. A deeper one counts as endless. */
const DEPTH_MAX = 3000;

/** Compiles a call of a recursive operator, or a recursive function that is used as a value. */
export function callRoutine(
  compiler: Compiler,
  operator: Operator,
  { args, env }: { readonly args: readonly Expr[]; readonly env: Env },
): Code {
  if (operator.isFunction) return wholeFunction(compiler, operator, env);
  const routine = routineOf(compiler, operator, env);
  const values = args.map((arg) => compiler.value(arg, env));
  const action = env.primed ? undefined : args.find((_, index) => values[index]?.level === ACTION);
  if (action !== undefined && usesEnabled(operator.body, bodyScope(operator))) {
    const message = 'a primed argument of a recursive operator that uses ENABLED is not supported';
    return compiler.refuse({ at: action.at, message });
  }
  const call = compiler.program.constant((...given: readonly Value[]) => routine.call(given));
  const text = `${call}(${values.map((value) => value.text).join(', ')})`;
  return combine(compiler, [bodyOf(routine), ...values], text, {
    lazy: routine.code?.lazy ?? true,
  });
}

/** Compiles `f[x]` for a recursive function `f`. Computes only this value, and not the whole function. */
export function callFunction(
  compiler: Compiler,
  operator: Operator,
  { key, env, at }: { readonly key: Code; readonly env: Env; readonly at: Place },
): Code {
  const { body } = operator;
  const [bound] = body.type === 'function' ? body.bounds : [];
  if (bound === undefined) return compiler.refuse({ at, message: 'a function has no domain' });
  const routine = routineOf(compiler, operator, env);
  const domain = compiler.code(bound.set, { ...env, scope: operator.scope });
  const call = (value: Value, set: Result): Result => {
    if (!isElement(value, set, at)) {
      throw new ValueError(at, `${brief(value)} is not in the domain ${brief(set)}`);
    }
    return routine.call([value]);
  };
  const text = `${compiler.program.constant(call)}(${key.text}, ${domain.text})`;
  return combine(compiler, [bodyOf(routine), key, domain], text, {
    lazy: routine.code?.lazy ?? true,
  });
}

function bodyOf(routine: Routine): Code {
  const { level, first } = routine;
  return routine.code ?? { text: '', level, low: first, lazy: true, reads: UNKNOWN };
}

function wholeFunction(compiler: Compiler, operator: Operator, env: Env): Code {
  const { body, at } = operator;
  if (body.type !== 'function') return compiler.refuse({ at, message: 'this is not a function' });
  const loops = loopsOf(compiler, body.bounds, { ...env, scope: operator.scope });
  const routine = routineOf(compiler, operator, env);
  const [name] = body.bounds.flatMap(({ names }) => names);
  const arg: Expr = { type: 'apply', prefix: [], name: name ?? '', args: [], at };
  const key = compiler.value(arg, loops.inner);
  const call = compiler.program.constant((value: Value) => routine.call([value]));
  const text = tabulate(compiler, loops, {
    value: `listed(${call}(${key.text}), ${compiler.program.constant(at)})`,
    at,
  });
  return combine(compiler, [bodyOf(routine), ...loops.sets], text);
}

function routineOf(compiler: Compiler, operator: Operator, env: Env): Routine {
  const known = routines.get(operator) ?? new Map<string, Routine>();
  routines.set(operator, known);
  const place = contextKey(env);
  const routine = known.get(place);
  if (routine !== undefined) return routine;
  const { machine } = compiler;
  const first = machine.free;
  const { names, body } = headOf(compiler, operator);
  let { scope } = operator;
  const primes = operator.isFunction ? {} : { primes: primesOf(env) };
  const params = names.map((name) => {
    const register = machine.register();
    scope = scope.with(name, { kind: 'register', register, ...primes });
    return register;
  });
  const frame = { params, first, end: machine.free, depth: 0 };
  // With mutual recursion, other definitions keep the level that they find now, so it must not be too low.
  const level =
    !env.settled && isMutual(operator) && readsNext(operator, env.primed) ? ACTION : CONSTANT;
  const fresh: Routine = { first, level, code: null, call: (args) => call(args) };
  known.set(place, fresh);
  const code = compiler.code(body, { ...env, scope });
  frame.end = machine.free;
  fresh.code = closed(code, first);
  const run = compiler.run(code);
  const { registers } = machine;
  const call = (args: readonly Value[]): Result => {
    const saved = frame.depth === 0 ? [] : registers.slice(frame.first, frame.end);
    frame.depth += 1;
    try {
      if (frame.depth > DEPTH_MAX) throw endless(operator);
      frame.params.forEach((register, index) => {
        registers[register] = args[index];
      });
      return run();
    } catch (error) {
      // Only the outermost call has room on the stack to make an error.
      throw frame.depth === 1 && isStackOverflow(error) ? endless(operator) : error;
    } finally {
      frame.depth -= 1;
      saved.forEach((value, index) => {
        registers[frame.first + index] = value;
      });
    }
  };
  return fresh;
}

/** The stack can be full before the limit, depending on what V8 has optimized so far. Both give this error. */
function endless({ name, at }: Operator): ValueError {
  return new ValueError(at, `the recursion of ${name} is endless, or too deep`, 'recursion');
}

/** Returns the names of the parameters, and the body. */
function headOf(compiler: Compiler, operator: Operator): { names: string[]; body: Expr } {
  const { params, body, at, isFunction } = operator;
  if (isFunction && body.type === 'function') {
    const names = body.bounds.flatMap((bound) => bound.names);
    if (names.length !== 1) {
      compiler.refuse({
        at,
        message: 'a recursive function of several arguments is not supported',
      });
    }
    return { names, body: body.body };
  }
  if (params.some(({ arity }) => arity > 0)) {
    const message = 'a recursive operator whose parameter is an operator is not supported';
    compiler.refuse({ at, message });
  }
  return { names: params.map(({ name }) => name), body };
}
