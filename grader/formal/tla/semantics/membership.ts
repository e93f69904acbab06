/** Compiles `a \in S`. As in TLC, `a \in {x \in S : P}` does not list a lazy `S`, which may have millions of elements. */
import type { BinaryExpr, Expr, ExprOf } from '../syntax/ast.ts';
import { CONSTANT, type Code, type Compiler, closed, combine, type Env } from './code.ts';
import { loopsOf } from './loops.ts';
import { emptied } from './names.ts';
import { type Application, type Entered, enter, letIn, resolve } from './resolve.ts';

/** The element that is looked for. */
interface MembershipTest {
  readonly compiler: Compiler;
  readonly element: Code;
}

const TRUTH = { sort: 'truth' } as const;

/** The connectives that stand for operators on sets. */
const CONNECTIVES = new Map([
  ['\\cup', '||'],
  ['\\cap', '&&'],
  ['\\', '&& !'],
]);

/** `a \in S` */
export function membership(compiler: Compiler, { left, right, at }: BinaryExpr, env: Env): Code {
  const element = compiler.value(left, env);
  const register = compiler.machine.register();
  const held: Code = {
    text: `r[${register}]`,
    level: CONSTANT,
    low: register,
    lazy: false,
    reads: 0n,
  };
  const test = unlisted({ compiler, element: held }, right, env);
  if (test === null) return lookUp({ compiler, element }, compiler.code(right, env), at);
  const text = `(${held.text} = ${element.text}, ${test.text})`;
  return combine(compiler, [element, closed(test, register)], text, TRUTH);
}

function lookUp({ compiler, element }: MembershipTest, set: Code, at: Expr['at']): Code {
  const text = `isElement(${element.text}, ${set.text}, ${compiler.program.constant(at)})`;
  return combine(compiler, [element, set], text, TRUTH);
}

/** Returns the test for a set, or `null` if no filter of a lazy set gives it its value. */
function unlisted(question: MembershipTest, set: Expr, env: Env): Code | null {
  const { reach, program } = question.compiler;
  const test = inExpression(question, set, env);
  return test && reach ? { ...test, text: reach.counted(program, set, test.text) } : test;
}

function inExpression(question: MembershipTest, set: Expr, env: Env): Code | null {
  switch (set.type) {
    case 'filter':
      return inFilter(question, set, env);
    case 'if':
      return inCases(question, { ...set, arms: [{ ...set, value: set.yes }], other: set.no }, env);
    case 'case':
      return inCases(question, set, env);
    case 'let':
      return inBody(question, set.body, letIn(question.compiler, set, env));
    case 'apply':
      return inNamed(question, set, env);
    default:
      return null;
  }
}

/** Returns a test for each set, or `null` if all can be evaluated as usual. */
function inEach(question: MembershipTest, sets: readonly Expr[], env: Env): readonly Code[] | null {
  const tests = sets.map((set) => unlisted(question, set, env));
  if (tests.every((test) => test === null)) return null;
  return sets.map(
    (set, n) => tests[n] ?? lookUp(question, question.compiler.code(set, env), set.at),
  );
}

function inFilter(
  question: MembershipTest,
  set: ExprOf<'choose' | 'filter'>,
  env: Env,
): Code | null {
  const { compiler, element } = question;
  const { loops, sets, inner, first } = loopsOf(compiler, [set.bound], env);
  const [[loop], [source]] = [loops, sets];
  if (loop === undefined || source === undefined) return null;
  const inSource =
    unlisted(question, set.bound.set, env) ??
    (source.lazy ? lookUp(question, source, loop.at) : null);
  if (inSource === null) return null;
  const test = compiler.test(set.body, inner);
  const text = compiler.program.define(
    `if (!${inSource.text}) return false; ${loop.bind(element.text)} return ${test.text};`,
  );
  return combine(compiler, [inSource, closed(test, first)], text, TRUTH);
}

function inCases(
  question: MembershipTest,
  { arms, other, at }: Pick<ExprOf<'case'>, 'arms' | 'other' | 'at'>,
  env: Env,
): Code | null {
  const { compiler } = question;
  const sets = [...arms.map(({ value }) => value), ...(other === null ? [] : [other])];
  const answers = inEach(question, sets, env);
  if (answers === null) return null;
  const tests = arms.map(({ test }) => compiler.test(test, env));
  const text = tests.reduceRight(
    (rest, test, n) => `${test.text} ? ${answers[n]?.text} : ${rest}`,
    answers[arms.length]?.text ?? `noArm(${compiler.program.constant(at)})`,
  );
  return combine(compiler, [...tests, ...answers], `(${text})`, TRUTH);
}

function inNamed(question: MembershipTest, set: Application, env: Env): Code | null {
  const { compiler } = question;
  const { args } = set;
  const binding = resolve(compiler, set, env);
  if (binding?.kind === 'thunk' && args.length === 0)
    return unlisted(question, binding.expr, { ...env, scope: binding.scope });
  if (binding?.kind === 'builtin') {
    const connective = CONNECTIVES.get(binding.builtin.name);
    const tests = connective === undefined ? null : inEach(question, args, env);
    if (tests === null) return null;
    const text = tests.map((test) => test.text).join(` ${connective} `);
    return combine(compiler, tests, `(${text})`, TRUTH);
  }
  if (binding?.kind !== 'operator' || binding.recursive || binding.isFunction) return null;
  if (binding.params.length !== args.length) return null;
  return inBody(question, binding.body, enter(compiler, binding, { args, env }));
}

function inBody(question: MembershipTest, body: Expr, { env, thunks }: Entered): Code | null {
  const test = unlisted(question, body, env);
  return test && { ...test, text: emptied(question.compiler, thunks, test.text) };
}
