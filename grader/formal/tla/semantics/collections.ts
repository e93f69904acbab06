/**
 * Compiles quantifiers, CHOOSE, sets and tuples to JavaScript. The result is a `Code`: the JavaScript text, and facts
 * about what it depends on.
 *
 * Most of these expressions bind names, and are compiled in the same steps:
 *
 * - `compileLoops` compiles the sets, and gives each bound name a register: a slot for its current value.
 * - The body is compiled in the context `loops.inner`, which knows those names.
 * - `writeLoops` writes the `for` loops, and `program.define` wraps them in a function.
 * - `combine` adds up what the parts depend on. `hideOwnRegisters` leaves out the names that are bound here.
 *
 * `program.name()` returns a new name for a JavaScript variable. A `lazy` value may be a set that is not listed yet.
 */
import type { Expr, ExprOf } from '../syntax/ast.ts';
import {
  CONSTANT,
  type Code,
  type Compiler,
  combine,
  type Env,
  hideOwnRegisters,
  NO_REGISTER,
} from './code.ts';
import { compileLoops, writeLoops } from './loops.ts';

/** `\E x \in S : P` and `\A x \in S : P` */
export function quantifier(
  compiler: Compiler,
  { type, bounds, body }: ExprOf<'exists' | 'forall'>,
  env: Env,
): Code {
  const loops = compileLoops(compiler, bounds, env);
  const test = compiler.test(body, loops.inner);
  const exists = type === 'exists';
  // `\E` is TRUE at the first element that satisfies the body, and `\A` is FALSE at the first one that does not.
  const stops = exists ? test.text : `!${test.text}`;
  const loopText = writeLoops(compiler, loops.loops, () => `if (${stops}) return ${exists};`);
  const text = compiler.program.define(`${loopText} return ${!exists};`);
  return combine(compiler, [...loops.sets, hideOwnRegisters(test, loops.first)], text, {
    sort: 'truth',
  });
}

/** `CHOOSE x \in S : P`: the first element that satisfies `P`, in the order of `values/order.ts`. */
export function choice(
  compiler: Compiler,
  { bound, body, at }: ExprOf<'choose' | 'filter'>,
  env: Env,
): Code {
  const { program } = compiler;
  const loops = compileLoops(compiler, [bound], env);
  const test = compiler.test(body, loops.inner);
  const set = program.name();
  const place = program.constant(at);
  const [loop] = loops.loops;
  // The set is evaluated into a variable first, because the error message needs it too.
  const loopOverSet = loop === undefined ? [] : [{ ...loop, set, isSet: true }];
  const loopText = writeLoops(
    compiler,
    loopOverSet,
    ([element]) => `if (${test.text}) return ${element};`,
  );
  const text = program.define(
    `const ${set} = finiteSet(${loop?.set}, ${place}); ${loopText} return noChoice(${set}, ${place});`,
  );
  return combine(compiler, [...loops.sets, hideOwnRegisters(test, loops.first)], text);
}

/** `{x \in S : P}`. If `S` is infinite, the result stays lazy, and both `S` and `P` must be constant. */
export function filter(
  compiler: Compiler,
  { bound, body, at }: ExprOf<'choose' | 'filter'>,
  env: Env,
): Code {
  const { program } = compiler;
  const loops = compileLoops(compiler, [bound], env);
  const test = compiler.test(body, loops.inner);
  const parts = [...loops.sets, hideOwnRegisters(test, loops.first)];
  const [set, passed, value] = [program.name(), program.name(), program.name()];
  const [loop] = loops.loops;
  const [source] = loops.sets;
  // A lazy result runs `P` later, when variables and registers may have changed. So it must depend on neither.
  const isConstant = parts.every(
    ({ level, outerRegister }) => level === CONSTANT && outerRegister === NO_REGISTER,
  );
  const mayBeInfinite = source?.lazy && isConstant;
  const infiniteCase = mayBeInfinite
    ? `if (isInfinite(${loop?.set})) ` +
      `return filtered(${loop?.set}, (${value}) => { ${loop?.bind(value)} return ${test.text}; }); `
    : '';
  // A finite set is evaluated into a variable first, because it is itself the result if all its elements pass.
  const loopOverSet = loop === undefined ? [] : [{ ...loop, set, isSet: true }];
  const loopText = writeLoops(
    compiler,
    loopOverSet,
    ([element]) => `if (${test.text}) ${passed}.push(${element});`,
  );
  const text = program.define(
    `${infiniteCase}const ${set} = finiteSet(${loop?.set}, ${program.constant(at)}); ` +
      `const ${passed} = []; ${loopText} ` +
      `return ${passed}.length === ${set}.size ? ${set} : setOf(${passed}, ${program.constant(at)});`,
  );
  return combine(compiler, parts, text, { lazy: infiniteCase !== '' });
}

/** `{e : x \in S}` */
export function image(
  compiler: Compiler,
  { bounds, body, at }: ExprOf<'map' | 'function'>,
  env: Env,
): Code {
  const { program } = compiler;
  const loops = compileLoops(compiler, bounds, env);
  const element = compiler.code(body, loops.inner);
  const { lazy } = element;
  const values = program.name();
  const loopText = writeLoops(compiler, loops.loops, () => `${values}.push(${element.text});`);
  const text = program.define(
    `const ${values} = []; ${loopText} return ${setConstructor(lazy)}(${values}, ${program.constant(at)});`,
  );
  return combine(compiler, [...loops.sets, hideOwnRegisters(element, loops.first)], text, { lazy });
}

/** Returns the name of the function in `library.ts` that builds a set. Lazy elements need a special one. */
function setConstructor(lazy: boolean): string {
  return lazy ? 'setOfSets' : 'setOf';
}

/** `{a, b}` */
export function enumeration(compiler: Compiler, expr: Expr & Items, env: Env): Code {
  const items = expr.items.map((item) => compiler.code(item, env));
  const lazy = items.some((item) => item.lazy);
  const at = compiler.program.constant(expr.at);
  return combine(compiler, items, `${setConstructor(lazy)}([${textsOf(items)}], ${at})`, { lazy });
}

/** `<<a, b>>` */
export function tuple(compiler: Compiler, expr: Expr & Items, env: Env): Code {
  const items = expr.items.map((item) => compiler.value(item, env));
  return combine(compiler, items, `tupleOf([${textsOf(items)}])`);
}

/** `S \X T` */
export function cartesian(compiler: Compiler, expr: Expr & Items, env: Env): Code {
  const sets = expr.items.map((item) => compiler.code(item, env));
  const at = compiler.program.constant(expr.at);
  return combine(compiler, sets, `product([${textsOf(sets)}], ${at})`, { lazy: true });
}

function textsOf(codes: readonly Code[]): string {
  return codes.map(({ text }) => text).join(', ');
}

interface Items {
  readonly items: readonly Expr[];
}
