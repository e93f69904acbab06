/**
 * Compiles bound variables, such as `x, y \in S, <<a, b>> \in T`, to nested JavaScript loops. Each variable gets a
 * register: a slot `r[n]` that holds its current value, and that the code of the body reads.
 *
 * A caller first calls `compileLoops`, then compiles the body in the context `inner`, and then calls `writeLoops`.
 */
import { type Place, ValueError } from '../error.ts';
import type { Bound } from '../syntax/ast.ts';
import { brief } from '../values/print.ts';
import { isTuple, type Result, type Value } from '../values/value.ts';
import type { Code, Compiler, Env } from './code.ts';

/** One bound variable or pattern, and its set. */
export interface Loop {
  /** JavaScript for the set. */
  readonly set: string;
  /** True if `set` is known to evaluate to a `FiniteSet`. */
  readonly isSet?: boolean;
  readonly at: Place;
  /** Returns statements that assign a value, given as JavaScript, to the variable or the pattern. */
  readonly bind: (value: string) => string;
}

export interface Loops {
  readonly loops: readonly Loop[];
  /** The sets, which are evaluated outside the loops. */
  readonly sets: readonly Code[];
  /** The context of the body. */
  readonly inner: Env;
  /** The first register that these loops bind. */
  readonly first: number;
}

/** Compiles the sets, and gives each bound variable a register. The sets cannot use the bound variables. */
export function compileLoops(compiler: Compiler, bounds: readonly Bound[], env: Env): Loops {
  const { machine, program } = compiler;
  const sets = bounds.map(({ set }) => compiler.code(set, env));
  const first = machine.free;
  let { scope } = env;
  const loops: Loop[] = [];
  bounds.forEach(({ names, pattern, at }, index) => {
    const set = sets[index]?.text;
    if (set === undefined) return;
    const registers = names.map((name) => {
      const register = machine.register();
      scope = scope.with(name, { kind: 'register', register });
      return register;
    });
    if (pattern) {
      const bind = program.constant(tupleUnpacker(machine.registers, registers, at));
      loops.push({ set, at, bind: (value) => `${bind}(${value});` });
    } else {
      for (const register of registers) {
        loops.push({ set, at, bind: (value) => `r[${register}] = ${value};` });
      }
    }
  });
  return { loops, sets, inner: { ...env, scope }, first };
}

/** Returns a function for a pattern such as `<<a, b>>`, which stores the items of a tuple in their registers. */
function tupleUnpacker(
  memory: (Result | undefined)[],
  registers: readonly number[],
  at: Place,
): (value: Value) => void {
  return (value) => {
    if (!isTuple(value) || value.values.length !== registers.length) {
      throw new ValueError(at, `${brief(value)} is not a tuple of length ${registers.length}`);
    }
    registers.forEach((register, index) => {
      memory[register] = value.values[index];
    });
  };
}

/**
 * Returns nested loops as JavaScript. They visit each set in the fixed order of `values/order.ts`, so that results can
 * be repeated. The order matters if the body draws random numbers, or if it throws for some elements: a quantifier may
 * stop before it reaches those.
 *
 * @param body - Returns the statements of the innermost loop. Gets JavaScript for the current element of each loop.
 */
export function writeLoops(
  { program }: Compiler,
  given: readonly Loop[],
  body: (elements: readonly string[]) => string,
): string {
  const loops = given.map((loop) => ({ ...loop, list: program.name(), index: program.name() }));
  const inner = body(loops.map(({ list, index }) => `${list}[${index}]`));
  return loops.reduceRight((statements, { set, isSet = false, at, bind, list, index }) => {
    const finite = isSet ? set : `finiteSet(${set}, ${program.constant(at)})`;
    return (
      `const ${list} = inOrder(${finite}); for (let ${index} = 0; ${index} < ${list}.length; ${index} += 1) ` +
      `{ ${bind(`${list}[${index}]`)} ${statements} }`
    );
  }, inner);
}
