/**
 * Finds expressions that need parentheses.
 *
 * In TLA+ an operator has a range of precedences. If an operand is between two operators, it belongs to the one with
 * the higher range. If the ranges overlap, the expression is invalid, unless both are the same left-associative
 * operator. So `a \/ b /\ c` is invalid. The grammar accepts it: it uses the highest precedence of each operator.
 */
import type { Complaint } from '../error.ts';
import { spellingAdvice } from './spellings.ts';
import type { Tree } from './tree.ts';

/** The range of precedences of an operator. */
interface Precedence {
  readonly low: number;
  readonly high: number;
  /** True if `a + b + c` is `(a + b) + c`. */
  readonly associates: boolean;
}

/**
 * The precedences in SANY, the official TLA+ parser. They differ from Table 6 of "Specifying Systems" for a few
 * operators. Each row has a range, its left-associative operators, and its other operators, by their names in the
 * grammar.
 */
const TABLE: readonly (readonly [low: number, high: number, left: string, none: string])[] = [
  [1, 1, '', 'implies'],
  [2, 2, '', 'equiv iff leads_to plus_arrow'],
  [3, 3, 'land lor', ''],
  [4, 4, '', 'lnot'],
  [4, 15, '', 'always enabled eventually unchanged'],
  [5, 5, '', 'assign bnf_rule eq neq lt gt leq geq in notin'],
  [5, 5, '', 'approx asymp cong doteq gg ll propto sim simeq'],
  [5, 5, '', 'ld_ttile ls_ttile rd_ttile rs_ttile prec preceq succ succeq'],
  [5, 5, '', 'sqsubset sqsubseteq sqsupset sqsupseteq subset subseteq supset supseteq'],
  [5, 14, 'cdot', ''],
  [6, 6, 'compose', ''],
  [7, 7, '', 'map_from map_to'],
  [8, 8, 'cap cup', 'setminus'],
  [9, 9, '', 'dots_2 dots_3'],
  [9, 13, 'dol doldol hashhash qq sqcap sqcup uplus', 'excl'],
  [9, 14, '', 'wr'],
  [10, 10, 'oplus plus plusplus', ''],
  [10, 11, 'modmod vert vertvert', 'mod'],
  [10, 13, 'times', 'domain powerset union'],
  [11, 11, 'minus minusminus ominus', ''],
  [12, 12, '', 'negative'],
  [13, 13, 'amp ampamp bigcirc bullet circ mul mulmul odot otimes star', ''],
  [13, 13, '', 'div oslash slash slashslash'],
  [14, 14, '', 'pow powpow'],
  [15, 15, '', 'asterisk prime sup_hash sup_plus'],
];

const precedences = new Map<string, Precedence>(
  TABLE.flatMap(([low, high, left, none]) => [
    ...left.split(' ').map((sign) => [sign, { low, high, associates: true }] as const),
    ...none.split(' ').map((sign) => [sign, { low, high, associates: false }] as const),
  ]),
);

/** The precedence of `=`, `<`, `\in` and the other relations. */
const RELATION = 5;

const APPLICATIONS = new Set(['bound_prefix_op', 'bound_infix_op', 'bound_postfix_op']);

/** An application of a symbolic operator, such as `+`. */
interface SignApplication {
  readonly sign: Tree;
  readonly left: Tree | null;
  readonly right: Tree | null;
}

/** Returns a complaint for each place that needs parentheses. */
export function conflictsIn(tree: Tree): Complaint[] {
  const conflicts: Complaint[] = [];
  const visit = (each: Tree): void => {
    each.parts.forEach(visit);
    const applied = asSignApplication(each);
    if (applied !== null) conflicts.push(...conflictsOf(applied));
  };
  visit(tree);
  // Keeps one complaint for each place: an operator such as `||` can be blamed for several conflicts.
  return [...new Map(conflicts.map((conflict) => [conflict.at, conflict])).values()];
}

function asSignApplication(tree: Tree | null): SignApplication | null {
  if (tree === null || !APPLICATIONS.has(tree.type)) return null;
  const [left = null] = tree.fields('lhs');
  const [right = null] = tree.fields('rhs');
  return { sign: tree.field('symbol'), left, right };
}

/**
 * Checks an operator against its neighbours in the text. Two operators compete for the operand between them: in
 * `a \/ b /\ c`, both want `b`.
 */
function conflictsOf(applied: SignApplication): Complaint[] {
  const { left, right } = applied;
  const found = [
    ...endingWith(left).map((before) => complaint(before, before.right, applied)),
    ...beginningWith(right).map((after) => complaint(applied, after.left, after)),
    right === null ? null : minusComplaint(applied, right),
  ];
  return found.filter((conflict) => conflict !== null);
}

/**
 * Returns the operators along the right edge of an expression, outermost first. They compete with an operator that
 * follows the expression. For `a + b * c`, they are `+` and `*`.
 */
function endingWith(tree: Tree | null): SignApplication[] {
  const applied = asSignApplication(tree);
  if (applied === null || applied.right === null) return [];
  return [applied, ...endingWith(applied.right)];
}

/** Returns the operators along the left edge of an expression, which compete with an operator before it. */
function beginningWith(tree: Tree | null): SignApplication[] {
  if (tree === null) return [];
  // `f[x]` and `r.name` bind tighter than any operator.
  if (tree.type === 'function_evaluation' || tree.type === 'record_value')
    return beginningWith(tree.part(0));
  const applied = asSignApplication(tree);
  if (applied === null || applied.left === null) return [];
  return [applied, ...beginningWith(applied.left)];
}

/** Returns a complaint if the precedences do not decide which of two operators gets the operand between them. */
function complaint(
  before: SignApplication,
  operand: Tree | null,
  after: SignApplication,
): Complaint | null {
  const [first, second] = [precedenceOf(before), precedenceOf(after)];
  const isOneTighter = first.low > second.high || first.high < second.low;
  const isAssociativeChain = before.sign.type === after.sign.type && first.associates;
  if (isOneTighter || isAssociativeChain) return null;
  const signs = [before.sign, ...signsIn(operand), after.sign];
  const foreign = signs.map(foreignOperatorComplaint).find((found) => found !== null);
  if (foreign !== undefined) return foreign;
  const [one, other] = [before.sign.text, after.sign.text];
  const areRelations = first.high === RELATION && second.high === RELATION;
  const suggestion = areRelations
    ? suggestForRelations(before, after)
    : suggestParentheses(before, after);
  return {
    at: after.sign.at,
    message: `${one} and ${other} need parentheses, because neither binds tighter: write ${suggestion}`,
  };
}

/** Returns the operators of an expression that are outside any brackets. */
function signsIn(tree: Tree | null): Tree[] {
  const applied = asSignApplication(tree);
  if (applied === null) return [];
  return [...signsIn(applied.left), applied.sign, ...signsIn(applied.right)];
}

/**
 * Returns a complaint if a sign comes from another language, and otherwise `null`. In `a = b || c = d`, the two `=`
 * compete for `b || c`. But the real mistake is probably `||` for `\/`, and advice on parentheses would mislead.
 */
function foreignOperatorComplaint({ text, at }: Tree): Complaint | null {
  const advice = spellingAdvice(text);
  // The standard module Reals defines `/`, and `a * b / c` does need parentheses.
  if (advice === undefined || text === '/') return null;
  return { at, message: `${advice}; if you have defined ${text} yourself, add parentheses` };
}

/**
 * Suggests a fix for a chain of relations. `a < b < c` probably means `(a < b) /\ (b < c)`. If one relation is `=` or
 * `#`, the author may also want to compare Booleans, so parentheses are suggested too.
 */
function suggestForRelations(before: SignApplication, after: SignApplication): string {
  const both = `(a ${before.sign.text} b) /\\ (b ${after.sign.text} c)`;
  const hasEquality = [before, after].some(({ sign }) => ['eq', 'neq'].includes(sign.type));
  return hasEquality
    ? `${both} for two conditions, otherwise ${suggestParentheses(before, after)}`
    : both;
}

/** Shows both ways to add parentheses, such as `(a \/ b) /\ c or a \/ (b /\ c)`. */
function suggestParentheses(before: SignApplication, after: SignApplication): string {
  const [one, other] = [before.sign.text, after.sign.text];
  // A prefix operator has no `a` on its left, and a postfix operator has no `c` on its right.
  const applyFirst = (operand: string) =>
    before.left === null ? `${one} ${operand}` : `a ${one} ${operand}`;
  const applySecond = (operand: string) =>
    after.right === null ? `${operand}${other}` : `${operand} ${other} c`;
  const groupedLeft = applySecond(`(${applyFirst('b')})`);
  const groupedRight = applyFirst(`(${applySecond('b')})`);
  return `${groupedLeft} or ${groupedRight}`;
}

/** Refuses `a * -b`: after an operator that binds tighter, a minus sign could also be the infix minus. */
function minusComplaint(applied: SignApplication, right: Tree): Complaint | null {
  const minus = asSignApplication(right);
  if (minus?.sign.type !== 'negative') return null;
  if (precedenceOf(applied).low <= precedenceOf(minus).high) return null;
  const { text } = applied.sign;
  return {
    at: minus.sign.at,
    message: `${text} binds tighter than the minus sign after it: write a ${text} (-b)`,
  };
}

function precedenceOf({ sign }: SignApplication): Precedence {
  const precedence = precedences.get(sign.type);
  if (precedence === undefined) throw sign.odd('its precedence is unknown');
  return precedence;
}
