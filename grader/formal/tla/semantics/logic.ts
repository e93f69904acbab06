/** Connectives, comparisons, IF and CASE. */
import type { BinaryExpr, Expr, ExprOf } from '../syntax/ast.ts';
import { CONSTANT, type Code, type Compiler, closed, combine, type Env } from './code.ts';
import { loopsOf } from './loops.ts';
import { resolve } from './resolve.ts';

/** `a /\ b /\ c`: evaluation stops at the first FALSE. */
export function conjunction(compiler: Compiler, items: readonly Expr[], env: Env): Code {
  const tests = items.map((item) => compiler.test(item, env));
  return combine(compiler, tests, `(${tests.map(({ text }) => text).join(' && ')})`, {
    sort: 'truth',
  });
}

/** `a \/ b \/ c`: evaluation stops at the first TRUE. */
export function disjunction(compiler: Compiler, items: readonly Expr[], env: Env): Code {
  const tests = items.map((item) => compiler.test(item, env));
  return combine(compiler, tests, `(${tests.map(({ text }) => text).join(' || ')})`, {
    sort: 'truth',
  });
}

/** `a => b` */
export function implication(compiler: Compiler, { left, right }: BinaryExpr, env: Env): Code {
  const [one, other] = [compiler.test(left, env), compiler.test(right, env)];
  return combine(compiler, [one, other], `(!${one.text} || ${other.text})`, { sort: 'truth' });
}

/** `a <=> b` */
export function equivalence(compiler: Compiler, { left, right }: BinaryExpr, env: Env): Code {
  const [one, other] = [compiler.test(left, env), compiler.test(right, env)];
  return combine(compiler, [one, other], `(${one.text} === ${other.text})`, { sort: 'truth' });
}

/** `a = b` */
export function equality(compiler: Compiler, { left, right, at }: BinaryExpr, env: Env): Code {
  const [one, other] = [compiler.code(left, env), compiler.code(right, env)];
  const place = compiler.program.constant(at);
  const same = one.lazy || other.lazy ? 'alike' : 'same';
  return combine(compiler, [one, other], `${same}(${one.text}, ${other.text}, ${place})`, {
    sort: 'truth',
  });
}

/** `a \in S` */
export function membership(compiler: Compiler, { left, right, at }: BinaryExpr, env: Env): Code {
  const [element, set] = [compiler.value(left, env), compiler.code(right, env)];
  const isConstant = set.level === CONSTANT && set.low === Number.POSITIVE_INFINITY;
  const filter = isConstant || compiler.reach !== null ? null : filterIn(compiler, right, env);
  const direct = filter && filteredMembership(compiler, element, filter);
  if (direct !== null) return direct;
  const text = `isElement(${element.text}, ${set.text}, ${compiler.program.constant(at)})`;
  return combine(compiler, [element, set], text, { sort: 'truth' });
}

/** The expression `{x \in S : P}` behind a name, and its context. */
interface Filter {
  readonly expr: ExprOf<'choose' | 'filter'>;
  readonly env: Env;
}

function filterIn(compiler: Compiler, expr: Expr, env: Env): Filter | null {
  if (expr.type === 'filter') return { expr, env };
  const binding = expr.type === 'apply' ? resolve(compiler, expr, env) : null;
  if (binding?.kind !== 'operator' || binding.recursive || binding.params.length > 0) return null;
  return filterIn(compiler, binding.body, { ...env, scope: binding.scope });
}

/** `a \in {x \in S : P}` without listing `S`, which may have millions of elements. */
function filteredMembership(compiler: Compiler, element: Code, { expr, env }: Filter): Code | null {
  const { program } = compiler;
  const { loops, sets, inner, first } = loopsOf(compiler, [expr.bound], env);
  const [loop] = loops;
  if (loop === undefined || !sets.some(({ lazy }) => lazy)) return null;
  const test = compiler.test(expr.body, inner);
  const value = program.name();
  const text = program.define(
    `const ${value} = ${element.text}; ` +
      `if (!isElement(${value}, ${loop.set}, ${program.constant(loop.at)})) return false; ` +
      `${loop.bind(value)} return ${test.text};`,
  );
  return combine(compiler, [element, ...sets, closed(test, first)], text, { sort: 'truth' });
}

/** `IF test THEN yes ELSE no` */
export function conditional(compiler: Compiler, expr: ExprOf<'if'>, env: Env): Code {
  const test = compiler.test(expr.test, env);
  const [yes, no] = [compiler.code(expr.yes, env), compiler.code(expr.no, env)];
  const text = `(${test.text} ? ${yes.text} : ${no.text})`;
  const sort = yes.sort === no.sort ? yes.sort : undefined;
  return combine(compiler, [test, yes, no], text, { lazy: yes.lazy || no.lazy, sort });
}

/** `CASE test -> value [] test -> value [] OTHER -> value`: the value of the first test that is TRUE, as in TLC. */
export function cases(compiler: Compiler, { arms, other, at }: ExprOf<'case'>, env: Env): Code {
  const tests = arms.map(({ test }) => compiler.test(test, env));
  const values = arms.map(({ value }) => compiler.code(value, env));
  const otherwise = other === null ? null : compiler.code(other, env);
  const last = otherwise === null ? [] : [otherwise];
  const text = tests.reduceRight(
    (rest, test, index) => `${test.text} ? ${values[index]?.text} : ${rest}`,
    otherwise?.text ?? `noArm(${compiler.program.constant(at)})`,
  );
  const lazy = [...values, ...last].some((code) => code.lazy);
  return combine(compiler, [...tests, ...values, ...last], `(${text})`, { lazy });
}
