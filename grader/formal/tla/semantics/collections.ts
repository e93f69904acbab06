/** Quantifiers, CHOOSE, sets and tuples. */
import type { Expr, ExprOf } from '../syntax/ast.ts';
import { CONSTANT, type Code, type Compiler, closed, combine, type Env } from './code.ts';
import { each, loopsOf } from './loops.ts';

/** `\E x \in S : P` and `\A x \in S : P` */
export function quantifier(
  compiler: Compiler,
  { type, bounds, body }: ExprOf<'exists' | 'forall'>,
  env: Env,
): Code {
  const loops = loopsOf(compiler, bounds, env);
  const test = compiler.test(body, loops.inner);
  const exists = type === 'exists';
  const stops = exists ? test.text : `!${test.text}`;
  const visit = each(compiler, loops.loops, () => `if (${stops}) return ${exists};`);
  const text = compiler.program.define(`${visit} return ${!exists};`);
  return combine(compiler, [...loops.sets, closed(test, loops.first)], text, { sort: 'truth' });
}

/** `CHOOSE x \in S : P`: the first element that satisfies `P`, in the order of `values/order.ts`. */
export function choice(
  compiler: Compiler,
  { bound, body, at }: ExprOf<'choose' | 'filter'>,
  env: Env,
): Code {
  const { program } = compiler;
  const loops = loopsOf(compiler, [bound], env);
  const test = compiler.test(body, loops.inner);
  const set = program.name();
  const [place, found] = [program.constant(at), `if (${test.text}) return`];
  const [loop] = loops.loops;
  const only = loop === undefined ? [] : [{ ...loop, set, isSet: true }];
  const visit = each(compiler, only, ([element]) => `${found} ${element};`);
  const text = program.define(
    `const ${set} = finiteSet(${loop?.set}, ${place}); ${visit} return noChoice(${set}, ${place});`,
  );
  return combine(compiler, [...loops.sets, closed(test, loops.first)], text);
}

/** `{x \in S : P}`. If `S` is infinite, the result stays lazy, and both `S` and `P` must be constant. */
export function filter(
  compiler: Compiler,
  { bound, body, at }: ExprOf<'choose' | 'filter'>,
  env: Env,
): Code {
  const { program } = compiler;
  const loops = loopsOf(compiler, [bound], env);
  const test = compiler.test(body, loops.inner);
  const parts = [...loops.sets, closed(test, loops.first)];
  const [set, passed, value] = [program.name(), program.name(), program.name()];
  const [loop] = loops.loops;
  const [source] = loops.sets;
  const mayBeInfinite =
    source?.lazy && parts.every(({ level, low }) => level === CONSTANT && !Number.isFinite(low));
  const infinite = mayBeInfinite
    ? `if (isInfinite(${loop?.set})) ` +
      `return filtered(${loop?.set}, (${value}) => { ${loop?.bind(value)} return ${test.text}; }); `
    : '';
  const only = loop === undefined ? [] : [{ ...loop, set, isSet: true }];
  const visit = each(
    compiler,
    only,
    ([element]) => `if (${test.text}) ${passed}.push(${element});`,
  );
  const text = program.define(
    `${infinite}const ${set} = finiteSet(${loop?.set}, ${program.constant(at)}); ` +
      `const ${passed} = []; ${visit} ` +
      `return ${passed}.length === ${set}.size ? ${set} : setOf(${passed}, ${program.constant(at)});`,
  );
  return combine(compiler, parts, text, { lazy: infinite !== '' });
}

/** `{e : x \in S}` */
export function image(
  compiler: Compiler,
  { bounds, body, at }: ExprOf<'map' | 'function'>,
  env: Env,
): Code {
  const { program } = compiler;
  const loops = loopsOf(compiler, bounds, env);
  const element = compiler.code(body, loops.inner);
  const { lazy } = element;
  const values = program.name();
  const visit = each(compiler, loops.loops, () => `${values}.push(${element.text});`);
  const text = program.define(
    `const ${values} = []; ${visit} return ${makerOf(lazy)}(${values}, ${program.constant(at)});`,
  );
  return combine(compiler, [...loops.sets, closed(element, loops.first)], text, { lazy });
}

/** Returns the function that makes a set of elements, some of which may be a `LazySet`. */
function makerOf(lazy: boolean): string {
  return lazy ? 'setOfSets' : 'setOf';
}

/** `{a, b}` */
export function enumeration(compiler: Compiler, expr: Expr & Items, env: Env): Code {
  const items = expr.items.map((item) => compiler.code(item, env));
  const lazy = items.some((item) => item.lazy);
  const at = compiler.program.constant(expr.at);
  return combine(compiler, items, `${makerOf(lazy)}([${textsOf(items)}], ${at})`, { lazy });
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
