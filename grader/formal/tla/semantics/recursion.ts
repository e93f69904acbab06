/**
 * Compiles recursive operators and functions to JavaScript. Other operators can be inlined at each call. A recursive
 * one cannot, so its body is compiled once, into a routine.
 *
 * Compiled code keeps parameters and bound variables in registers: numbered slots of one global array. There is no
 * stack of them, so a recursive call would overwrite the values of its caller. It therefore saves the routine's
 * registers first, and restores them afterwards.
 */
import { isStackOverflow, type Place, ValueError } from '../error.ts';
import type { Expr } from '../syntax/ast.ts';
import { brief } from '../values/print.ts';
import { isElement } from '../values/sets.ts';
import type { Result, Value } from '../values/value.ts';
import {
  ACTION,
  ANY_VARIABLE,
  CONSTANT,
  type Code,
  type Compiler,
  combine,
  contextKey,
  type Env,
  hideOwnRegisters,
  type Level,
  primesOf,
} from './code.ts';
import { tabulate } from './functions.ts';
import { compileLoops } from './loops.ts';
import type { Operator } from './scope.ts';
import { bodyScope, isMutual, readsNext, usesEnabled } from './usage.ts';

interface Routine {
  /** Assigns the parameters and evaluates the body. */
  readonly call: (args: readonly Value[]) => Result;
  /** The first register of the routine. */
  readonly first: number;
  /**
   * Whether the body depends on constants only, or on a state. This is a guess for the calls inside the body, which are
   * compiled before the true answer is known.
   */
  readonly level: Level;
  /** The code of the body; `null` while it is being compiled. */
  code: Code | null;
}

/** The routines of each operator, by `contextKey`: a primed call needs other code than a plain one. */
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
  const routine = compileRoutine(compiler, operator, env);
  const values = args.map((arg) => compiler.value(arg, env));
  // If the whole call is primed, all arguments read the next state, and none counts as primed itself.
  const primedArg = env.primed
    ? undefined
    : args.find((_, index) => values[index]?.level === ACTION);
  if (primedArg !== undefined && usesEnabled(operator.body, bodyScope(operator))) {
    const message = 'a primed argument of a recursive operator that uses ENABLED is not supported';
    return compiler.refuse({ at: primedArg.at, message });
  }
  const call = compiler.program.constant((...given: readonly Value[]) => routine.call(given));
  const text = `${call}(${values.map((value) => value.text).join(', ')})`;
  return combine(compiler, [dependenciesOf(routine), ...values], text, {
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
  const routine = compileRoutine(compiler, operator, env);
  const domain = compiler.code(bound.set, { ...env, scope: operator.scope });
  const call = (value: Value, set: Result): Result => {
    if (!isElement(value, set, at)) {
      throw new ValueError(at, `${brief(value)} is not in the domain ${brief(set)}`);
    }
    return routine.call([value]);
  };
  const text = `${compiler.program.constant(call)}(${key.text}, ${domain.text})`;
  return combine(compiler, [dependenciesOf(routine), key, domain], text, {
    lazy: routine.code?.lazy ?? true,
  });
}

/** Returns a `Code` that tells `combine` what a call depends on: the body, or a guess while it is being compiled. */
function dependenciesOf(routine: Routine): Code {
  const { level, first } = routine;
  return routine.code ?? { text: '', level, outerRegister: first, lazy: true, reads: ANY_VARIABLE };
}

/** Compiles a recursive function that is used as a value. The code calls the routine for each key of the domain. */
function wholeFunction(compiler: Compiler, operator: Operator, env: Env): Code {
  const { body, at } = operator;
  if (body.type !== 'function') return compiler.refuse({ at, message: 'this is not a function' });
  const loops = compileLoops(compiler, body.bounds, { ...env, scope: operator.scope });
  const routine = compileRoutine(compiler, operator, env);
  const [name] = body.bounds.flatMap(({ names }) => names);
  const arg: Expr = { type: 'apply', prefix: [], name: name ?? '', args: [], at };
  const key = compiler.value(arg, loops.inner);
  const call = compiler.program.constant((value: Value) => routine.call([value]));
  const text = tabulate(compiler, loops, {
    value: `listed(${call}(${key.text}), ${compiler.program.constant(at)})`,
    at,
  });
  return combine(compiler, [dependenciesOf(routine), ...loops.sets], text);
}

/** Returns the routine of an operator, and compiles it at the first request. */
function compileRoutine(compiler: Compiler, operator: Operator, env: Env): Routine {
  const known = routines.get(operator) ?? new Map<string, Routine>();
  routines.set(operator, known);
  const context = contextKey(env);
  const routine = known.get(context);
  if (routine !== undefined) return routine;

  // Gives each parameter a register.
  const { machine } = compiler;
  const first = machine.free;
  const { names, body } = paramsAndBody(compiler, operator);
  let { scope } = operator;
  const primes = operator.isFunction ? {} : { primes: primesOf(env) };
  const params = names.map((name) => {
    const register = machine.register();
    scope = scope.with(name, { kind: 'register', register, ...primes });
    return register;
  });

  // With mutual recursion, the other definitions are compiled now, and keep this guess. If it wrongly said that the
  // next state is not read, they would cache values that can still change.
  const mayStillChange = !env.settled && isMutual(operator) && readsNext(operator, env.primed);
  const level = mayStillChange ? ACTION : CONSTANT;
  // The routine is stored before its body is compiled, so that the recursive calls in the body find it. The arrow
  // function is needed because `call` exists only after that.
  const created: Routine = { first, level, code: null, call: (args) => call(args) };
  known.set(context, created);
  const code = compiler.code(body, { ...env, scope });
  created.code = hideOwnRegisters(code, first);
  const call = makeCall(compiler, operator, code, { params, first, end: machine.free });
  return created;
}

/** The registers of a routine. It owns those from `first` to before `end`, and `params` hold its parameters. */
interface Frame {
  readonly params: readonly number[];
  readonly first: number;
  readonly end: number;
}

/** Returns the `call` of a routine. It assigns the parameters, runs the body, and restores the caller's registers. */
function makeCall(
  compiler: Compiler,
  operator: Operator,
  body: Code,
  frame: Frame,
): Routine['call'] {
  const run = compiler.run(body);
  const { registers } = compiler.machine;
  // The number of calls of this routine that are running. The outermost one has no caller's values to save.
  let depth = 0;
  return (args) => {
    const saved = depth === 0 ? [] : registers.slice(frame.first, frame.end);
    depth += 1;
    try {
      if (depth > DEPTH_MAX) throw tooDeepError(operator);
      frame.params.forEach((register, index) => {
        registers[register] = args[index];
      });
      return run();
    } catch (error) {
      // Only the outermost call has room on the stack to make an error.
      throw depth === 1 && isStackOverflow(error) ? tooDeepError(operator) : error;
    } finally {
      depth -= 1;
      saved.forEach((value, index) => {
        registers[frame.first + index] = value;
      });
    }
  };
}

/**
 * The error for a recursion beyond {@link DEPTH_MAX}. JavaScript's stack can overflow earlier, depending on what V8 has
 * optimized. That gives the same error, so that the message does not depend on chance.
 */
function tooDeepError({ name, at }: Operator): ValueError {
  return new ValueError(at, `the recursion of ${name} is endless, or too deep`, 'recursion');
}

/** Returns the names of the parameters, and the body. */
function paramsAndBody(compiler: Compiler, operator: Operator): { names: string[]; body: Expr } {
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
