/**
 * Compiles `a \in S` to JavaScript. Usually the code evaluates `S`, and looks for `a` in it. That is too slow for a
 * filter of a lazy set, such as `{x \in SUBSET T : P(x)}`, which would list millions of subsets. As in TLC, such a test
 * is rewritten:
 *
 *     a \in {x \in SUBSET T : P(x)}    becomes    a \in SUBSET T /\ P(a)
 *
 * The filter may be hidden inside IF, CASE, LET, a definition, or an operator such as `\cup`. Each `in...` function
 * below rewrites the test for one of these forms. It returns `null` if it finds no such filter, so that the set is
 * evaluated as usual.
 */
import type { BinaryExpr, Expr, ExprOf } from '../syntax/ast.ts';
import { CONSTANT, type Code, type Compiler, combine, type Env, hideOwnRegisters } from './code.ts';
import { compileLoops } from './loops.ts';
import { withThunksCleared } from './names.ts';
import { type Application, type Entered, enter, letIn, resolve } from './resolve.ts';

/** The compiler, and the code of the `a` in `a \in S`. */
interface MembershipTest {
  readonly compiler: Compiler;
  readonly element: Code;
}

const TRUTH = { sort: 'truth' } as const;

/** The JavaScript that joins two tests: `a \in S \cup T` is `a \in S || a \in T`. */
const CONNECTIVES = new Map([
  ['\\cup', '||'],
  ['\\cap', '&&'],
  ['\\', '&& !'],
]);

/** `a \in S` */
export function membership(compiler: Compiler, { left, right, at }: BinaryExpr, env: Env): Code {
  const element = compiler.value(left, env);
  // A rewritten test uses `a` several times, so its value is first stored in a register, the slot `r[n]`.
  const register = compiler.machine.register();
  const stored: Code = {
    text: `r[${register}]`,
    level: CONSTANT,
    outerRegister: register,
    lazy: false,
    reads: 0n,
  };
  const test = rewriteTest({ compiler, element: stored }, right, env);
  if (test === null) return plainTest({ compiler, element }, compiler.code(right, env), at);
  const text = `(${stored.text} = ${element.text}, ${test.text})`;
  return combine(compiler, [element, hideOwnRegisters(test, register)], text, TRUTH);
}

/** Returns the usual test, which evaluates the set and looks for the element. */
function plainTest({ compiler, element }: MembershipTest, set: Code, at: Expr['at']): Code {
  const text = `isElement(${element.text}, ${set.text}, ${compiler.program.constant(at)})`;
  return combine(compiler, [element, set], text, TRUTH);
}

/** Returns the rewritten test for a set, or `null`. If coverage is measured, the set counts as evaluated. */
function rewriteTest(query: MembershipTest, set: Expr, env: Env): Code | null {
  const { reach, program } = query.compiler;
  const test = inExpression(query, set, env);
  if (test === null || reach === null) return test;
  return { ...test, text: reach.counted(program, set, test.text) };
}

function inExpression(query: MembershipTest, set: Expr, env: Env): Code | null {
  switch (set.type) {
    case 'filter':
      return inFilter(query, set, env);
    case 'if': {
      const arms = [{ test: set.test, value: set.yes }];
      return inCases(query, { arms, other: set.no, at: set.at }, env);
    }
    case 'case':
      return inCases(query, set, env);
    case 'let':
      return inBody(query, set.body, letIn(query.compiler, set, env));
    case 'apply':
      return inNamed(query, set, env);
    default:
      return null;
  }
}

/** Returns a test for each set, rewritten where possible. Returns `null` if none of them can be rewritten. */
function inEach(query: MembershipTest, sets: readonly Expr[], env: Env): readonly Code[] | null {
  const tests = sets.map((set) => rewriteTest(query, set, env));
  if (tests.every((test) => test === null)) return null;
  return sets.map((set, n) => tests[n] ?? plainTest(query, query.compiler.code(set, env), set.at));
}

/** Rewrites `a \in {x \in S : P}` as `a \in S`, followed by `P` with `a` for `x`. */
function inFilter(query: MembershipTest, set: ExprOf<'choose' | 'filter'>, env: Env): Code | null {
  const { compiler, element } = query;
  const { loops, sets, inner, first } = compileLoops(compiler, [set.bound], env);
  const [[loop], [source]] = [loops, sets];
  if (loop === undefined || source === undefined) return null;
  // The rewriting is only needed if `S` is lazy, or hides another such filter.
  let inSource = rewriteTest(query, set.bound.set, env);
  if (inSource === null && source.lazy) inSource = plainTest(query, source, loop.at);
  if (inSource === null) return null;
  const test = compiler.test(set.body, inner);
  const text = compiler.program.define(
    `if (!${inSource.text}) return false; ${loop.bind(element.text)} return ${test.text};`,
  );
  return combine(compiler, [inSource, hideOwnRegisters(test, first)], text, TRUTH);
}

/** Moves the test into each branch of a CASE, or of an IF, which is passed as a CASE with one arm. */
function inCases(
  query: MembershipTest,
  { arms, other, at }: Pick<ExprOf<'case'>, 'arms' | 'other' | 'at'>,
  env: Env,
): Code | null {
  const { compiler } = query;
  const sets = [...arms.map(({ value }) => value), ...(other === null ? [] : [other])];
  const answers = inEach(query, sets, env);
  if (answers === null) return null;
  const tests = arms.map(({ test }) => compiler.test(test, env));
  // The answer for OTHER comes after those of the arms.
  const otherwise = answers[arms.length]?.text ?? `noArm(${compiler.program.constant(at)})`;
  const text = tests.reduceRight(
    (rest, test, n) => `${test.text} ? ${answers[n]?.text} : ${rest}`,
    otherwise,
  );
  return combine(compiler, [...tests, ...answers], `(${text})`, TRUTH);
}

/** Follows a name into its definition, or splits the test over the operands of `\cup`, `\cap` or `\`. */
function inNamed(query: MembershipTest, set: Application, env: Env): Code | null {
  const { compiler } = query;
  const { args } = set;
  const binding = resolve(compiler, set, env);
  // A thunk is an argument or a LET definition.
  if (binding?.kind === 'thunk' && args.length === 0)
    return rewriteTest(query, binding.expr, { ...env, scope: binding.scope });
  if (binding?.kind === 'builtin') {
    const connective = CONNECTIVES.get(binding.builtin.name);
    const tests = connective === undefined ? null : inEach(query, args, env);
    if (tests === null) return null;
    const text = tests.map((test) => test.text).join(` ${connective} `);
    return combine(compiler, tests, `(${text})`, TRUTH);
  }
  if (binding?.kind !== 'operator' || binding.recursive || binding.isFunction) return null;
  if (binding.params.length !== args.length) return null;
  return inBody(query, binding.body, enter(compiler, binding, { args, env }));
}

/** Rewrites the test for the body of an operator or a LET, whose names are already bound in `env`. */
function inBody(query: MembershipTest, body: Expr, { env, thunks }: Entered): Code | null {
  const test = rewriteTest(query, body, env);
  return test && { ...test, text: withThunksCleared(query.compiler, thunks, test.text) };
}
