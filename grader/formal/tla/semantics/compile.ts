/**
 * The entry of the compiler, which turns TLA+ expressions into JavaScript text. It chooses a function for each type of
 * expression; most of them are in the files beside this one. `code.ts` explains the result (`Code`), the context
 * (`Env`) and the methods of `Compiler`.
 *
 * The generated code works on a `Memory`, called the machine. Its arrays `now` and `next` hold the current and the next
 * state.
 */
import { type Complaint, SpecError } from '../error.ts';
import type { Expr } from '../syntax/ast.ts';
import { internText } from '../values/table.ts';
import { compileAction } from './action.ts';
import type { EvaluateNow } from './builtin.ts';
import {
  ACTION,
  ANY_REGISTER,
  ANY_VARIABLE,
  type Code,
  type CompiledAction,
  type Compiler,
  combine,
  constant,
  type Env,
  NO_REGISTER,
  primesOf,
  STATE,
} from './code.ts';
import { cartesian, choice, enumeration, filter, image, quantifier, tuple } from './collections.ts';
import {
  application,
  except,
  fieldOf,
  functions,
  lambdaFunction,
  record,
  records,
} from './functions.ts';
import {
  cases,
  conditional,
  conjunction,
  disjunction,
  equality,
  equivalence,
  implication,
} from './logic.ts';
import { membership } from './membership.ts';
import { memoize } from './memo.ts';
import type { Memory } from './memory.ts';
import { named, withThunksCleared } from './names.ts';
import { Program } from './program.ts';
import type { Reach } from './reach.ts';
import { callFunction } from './recursion.ts';
import { letIn, resolve } from './resolve.ts';

/** Types of expressions that are always TRUE or FALSE. */
const BOOLEAN_TYPES: ReadonlySet<Expr['type']> = new Set([
  'and',
  'or',
  'not',
  'implies',
  'iff',
  'equal',
  'in',
  'exists',
  'forall',
  'unchanged',
  'box',
  'enabled',
]);

/** Creates a compiler whose code works on a machine. It adds errors to `complaints`. */
export function compilerFor(
  machine: Memory,
  complaints: Complaint[],
  reach: Reach | null = null,
): Compiler {
  return new ExpressionCompiler(machine, complaints, reach);
}

class ExpressionCompiler implements Compiler {
  readonly machine: Memory;
  readonly program: Program;
  readonly reach: Reach | null;
  readonly #complaints: Complaint[];

  constructor(machine: Memory, complaints: Complaint[], reach: Reach | null) {
    this.machine = machine;
    this.program = new Program(machine);
    this.reach = reach;
    this.#complaints = complaints;
  }

  refuse(complaint: Complaint): Code {
    this.#complaints.push(complaint);
    const fail = () => {
      throw new SpecError([complaint]);
    };
    // Only the facts of the constant are used. Its value does not matter, because the text throws.
    return { ...constant(this, false), text: `${this.program.constant(fail)}()` };
  }

  value(expr: Expr, env: Env): Code {
    const code = this.code(expr, env);
    if (!code.lazy) return code;
    return {
      ...code,
      text: `listed(${code.text}, ${this.program.constant(expr.at)})`,
      lazy: false,
    };
  }

  test(expr: Expr, env: Env): Code {
    const { program, reach } = this;
    const code = this.code(expr, env);
    const { text } = code;
    const isTruth = code.sort === 'truth' || BOOLEAN_TYPES.has(expr.type);
    const test = isTruth ? text : `truth(${text}, ${program.constant(expr.at)})`;
    return { ...code, text: reach === null ? test : reach.weighed(program, expr, test) };
  }

  action(expr: Expr, env: Env, then: CompiledAction): CompiledAction {
    return compileAction(this, expr, env, then);
  }

  run(code: Code): EvaluateNow {
    return this.program.run(code.text);
  }

  /**
   * Compiles `ENABLED action`. The code empties the next state, and runs the action until it finds one successor. Then
   * it restores both states. Each change of `versions[0]` discards the values that were cached for the current state.
   */
  enabled(action: Expr, env: Env): Code {
    const { now, next, versions } = this.machine;
    const inner: Env = { ...env, primed: false, settled: false, shifts: primesOf(env) };
    const stopAtFirstSuccessor: CompiledAction = 'true';
    const step = this.program.run(compileAction(this, action, inner, stopAtFirstSuccessor));
    const run = () => {
      const [before, after] = [now.slice(), next.slice()];
      // `(ENABLED A)'` asks whether `A` is enabled in the next state.
      if (env.primed) copy(after, now);
      versions[0] += 1;
      next.fill(undefined);
      try {
        return step() === true;
      } finally {
        copy(before, now);
        copy(after, next);
        versions[0] += 1;
      }
    };
    const text = `${this.program.constant(run)}()`;
    return {
      text,
      level: env.primed ? ACTION : STATE,
      outerRegister: ANY_REGISTER,
      lazy: false,
      reads: ANY_VARIABLE,
    };
  }

  code(expr: Expr, env: Env): Code {
    const code = this.#code(expr, env);
    const { reach } = this;
    return reach === null ? code : { ...code, text: reach.counted(this.program, expr, code.text) };
  }

  /** Compiles literals, names and logic. The switch over all types goes on in `#collection`, and then in `#rest`. */
  #code(expr: Expr, env: Env): Code {
    switch (expr.type) {
      case 'number':
      case 'boolean':
        return constant(this, expr.value);
      case 'string':
        return constant(this, internText(expr.value));
      case 'apply':
        return named(this, expr, env);
      case 'and':
        return conjunction(this, expr.items, env);
      case 'or':
        return disjunction(this, expr.items, env);
      case 'implies':
        return implication(this, expr, env);
      case 'iff':
        return equivalence(this, expr, env);
      case 'equal':
        return equality(this, expr, env);
      case 'in':
        return membership(this, expr, env);
      case 'if':
        return conditional(this, expr, env);
      case 'case':
        return cases(this, expr, env);
      case 'exists':
      case 'forall':
        return quantifier(this, expr, env);
      default:
        return this.#collection(expr, env);
    }
  }

  #collection(expr: Expr, env: Env): Code {
    switch (expr.type) {
      case 'choose':
        return choice(this, expr, env);
      case 'filter':
        return filter(this, expr, env);
      case 'map':
        return image(this, expr, env);
      case 'set':
        return enumeration(this, expr, env);
      case 'tuple':
        return tuple(this, expr, env);
      case 'product':
        return cartesian(this, expr, env);
      case 'function':
        return lambdaFunction(this, expr, env);
      case 'functions':
        return functions(this, expr, env);
      case 'record':
        return record(this, expr, env);
      case 'records':
        return records(this, expr, env);
      case 'field':
        return fieldOf(this, expr, env);
      case 'except':
        return except(this, expr, env);
      case 'call':
        return this.#call(expr, env);
      default:
        return this.#rest(expr, env);
    }
  }

  /** Compiles `f[x]`. For a recursive function, it computes only the value for `x`. */
  #call(expr: Extract<Expr, { type: 'call' }>, env: Env): Code {
    const { of, args, at } = expr;
    const binding = of.type === 'apply' ? resolve(this, of, env) : null;
    const [only] = args;
    if (binding?.kind === 'operator' && binding.isFunction && binding.recursive) {
      if (only !== undefined && args.length === 1) {
        return callFunction(this, binding, { key: this.value(only, env), env, at });
      }
    }
    return application(this, expr, env);
  }

  #rest(expr: Expr, env: Env): Code {
    const { at } = expr;
    switch (expr.type) {
      case 'not': {
        const test = this.test(expr.of, env);
        return combine(this, [test], `(!${test.text})`, { sort: 'truth' });
      }
      case 'old':
        // The `@` of an EXCEPT is bound like any other name.
        return named(this, { type: 'apply', prefix: [], name: '@', args: [], at }, env);
      case 'let': {
        const entered = letIn(this, expr, env);
        const body = this.code(expr.body, entered.env);
        return { ...body, text: withThunksCleared(this, entered.thunks, body.text) };
      }
      case 'prime': {
        if (!env.primed) return this.code(expr.of, { ...env, primed: true });
        return this.refuse({ at, message: 'a prime is not allowed here: there is no next state' });
      }
      case 'unchanged':
        return this.#unchanged(expr.of, env);
      case 'box':
        return this.#box(expr, env);
      case 'enabled':
        return this.enabled(expr.of, env);
      case 'lambda':
        return this.refuse({
          at,
          message: 'LAMBDA is only allowed as the argument of an operator',
        });
      case 'always':
        return this.refuse({ at, message: '[] is only allowed in SPECIFICATION and PROPERTIES' });
      case 'temporal': {
        const message = `${expr.what} is only allowed in SPECIFICATION and PROPERTIES`;
        return this.refuse({ at, message });
      }
      case 'fairness':
        return this.refuse({ at, message: 'fairness is not supported here' });
      case 'unsupported':
        return this.refuse({ at, message: `${expr.what} is not supported` });
      default:
        return this.refuse({ at, message: `${expr.type} is not supported here` });
    }
  }

  /** Compiles `UNCHANGED e` as the test `e' = e`. In an action it assigns instead; see `action.ts`. */
  #unchanged(expr: Expr, env: Env): Code {
    const { at } = expr;
    if (env.primed)
      return this.refuse({ at, message: 'UNCHANGED is not allowed here: there is no next state' });
    const [old, fresh] = [this.value(expr, env), this.value(expr, { ...env, primed: true })];
    return combine(
      this,
      [old, fresh],
      `same(${old.text}, ${fresh.text}, ${this.program.constant(at)})`,
    );
  }

  /** Compiles `[A]_v` as the test `A \/ UNCHANGED v`. */
  #box(expr: Extract<Expr, { type: 'box' }>, env: Env): Code {
    const same = this.#unchanged(expr.subscript, env);
    const test = this.test(expr.action, env);
    const dependsOnlyOnStep = env.settled && test.outerRegister === NO_REGISTER;
    const action = dependsOnlyOnStep ? memoize(this, test) : test;
    return combine(this, [action, same], `(${action.text} || ${same.text})`);
  }
}

/** Copies the contents, because compiled code holds references to the arrays of a machine. */
function copy<Item>(from: readonly Item[], to: Item[]): void {
  to.splice(0, to.length, ...from);
}
