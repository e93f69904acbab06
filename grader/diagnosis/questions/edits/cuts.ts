/**
 * Finds the pieces of a student's code that can be left out. Each such piece is a cut: a statement, a condition, an
 * operand of `&&` or `||`, a bound of `Math.min` or `Math.max`, a field that updates an object, or an element of a list.
 */
import type { AnyNode, CallExpression, LogicalExpression, Node, Property } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import { isGivenFile } from '../../given-files.ts';
import { namedFunctionIn } from '../../probes.ts';
import { type CodePlace, calleeOf, lastNameIn, type ParsedBundle } from '../../program.ts';

/** `never` and `always` replace a condition by `false` and `true`. The other kinds delete their node. */
export type CutKind = 'never' | 'always' | 'operand' | 'bound' | 'statement' | 'field' | 'element';

export interface Cut {
  /** Its position among all cuts of the code. */
  readonly id: number;
  readonly kind: CutKind;
  readonly node: AnyNode;
  readonly parent: AnyNode;
  readonly place: CodePlace;
  /** The name of the function around it; `null` if it has none. */
  readonly within: string | null;
}

type CutSite = Pick<Cut, 'kind' | 'node'>;

/** A longer branch does more than one thing. */
const BRANCH_STATEMENTS_MAX = 2;

/** True if the cut changes a decision. The others drop an action or some data. */
export function changesCondition({ kind }: Cut): boolean {
  return kind === 'never' || kind === 'always' || kind === 'operand' || kind === 'bound';
}

/**
 * True if the cut switches off a whole feature, such as all that a restart does with the disk. Such a cut explains
 * little about any one line.
 */
export function isBlunt({ kind, node, parent }: Cut): boolean {
  // A case that only calls a function is the dispatch of a whole handler.
  if (parent.type === 'SwitchCase')
    return node.type === 'ExpressionStatement' && calleeOf(node.expression) !== null;
  if (parent.type !== 'IfStatement') return false;
  // A guard that always leaves switches off all the code after it.
  if (endsWithJump(parent.consequent)) return kind === 'always';
  const skipped = kind === 'never' ? parent.consequent : parent.alternate;
  return skipped?.type === 'BlockStatement' && skipped.body.length > BRANCH_STATEMENTS_MAX;
}

function endsWithJump(statement: AnyNode | undefined): boolean {
  if (statement?.type === 'BlockStatement') return endsWithJump(statement.body.at(-1));
  return ['ReturnStatement', 'BreakStatement', 'ContinueStatement'].includes(statement?.type ?? '');
}

/** Returns the cuts of the student's own files. An assertion has none, because it is no part of the algorithm. */
export function findCuts(parsed: ParsedBundle): readonly Cut[] {
  const variadic = variadicFunctionsIn(parsed);
  const cuts: Cut[] = [];
  for (const statement of parsed.statements) {
    fullAncestor(statement, (parent, _, ancestors) => {
      if (ancestors.some(isAssertion)) return;
      for (const { kind, node } of sitesIn(parent, variadic)) {
        const place = parsed.placeAfterBrackets(node);
        if (place === null || isGivenFile(place.file)) continue;
        const name = namedFunctionIn(ancestors)?.id;
        const within = name ? parsed.nameOf(name) : null;
        cuts.push({ id: cuts.length, kind, node, parent, place, within });
      }
    });
  }
  return cuts;
}

/** The children of a node that can be left out. */
function sitesIn(node: AnyNode, variadic: ReadonlySet<string>): readonly CutSite[] {
  switch (node.type) {
    case 'IfStatement':
    case 'ConditionalExpression':
      return [
        { kind: 'never', node: node.test },
        { kind: 'always', node: node.test },
      ];
    case 'LogicalExpression':
      return operandsOf(node).map((one) => ({ kind: 'operand', node: one }));
    case 'BlockStatement':
      return node.body.filter(isAction).map((one) => ({ kind: 'statement', node: one }));
    case 'SwitchCase':
      return node.consequent.filter(isAction).map((one) => ({ kind: 'statement', node: one }));
    case 'ObjectExpression': {
      // In `{ ...state, votedFor: null }`, a field is an assignment.
      const isUpdate = node.properties[0]?.type === 'SpreadElement';
      const fields = node.properties.filter(
        (one) => one.type === 'Property' && (isUpdate || isReset(one)),
      );
      return fields.map((one) => ({ kind: 'field', node: one }));
    }
    case 'ArrayExpression':
      return elementsAmong(node.elements);
    case 'CallExpression':
      if (isMinOrMax(node)) return node.arguments.map((one) => ({ kind: 'bound', node: one }));
      return variadic.has(calleeOf(node) ?? '') ? elementsAmong(node.arguments) : [];
    default:
      return [];
  }
}

/** In `a && b && c`, the left operand is `a && b`. Its own operands are cut instead, one at a time. */
function operandsOf({ operator, left, right }: LogicalExpression): readonly AnyNode[] {
  if (operator === '??') return [];
  const isChain = left.type === 'LogicalExpression' && left.operator === operator;
  return isChain ? [right] : [left, right];
}

function elementsAmong(nodes: readonly (AnyNode | null)[]): readonly CutSite[] {
  return nodes.flatMap((node) => (node && mayBeEffect(node) ? [{ kind: 'element', node }] : []));
}

/** True for a field such as `votedFor: null` in `update({ votedFor: null })`, which a helper may spread into the state. */
function isReset({ key, value }: Property): boolean {
  return value.type === 'Literal' && ['role', 'votedFor'].includes(lastNameIn(key) ?? '');
}

function mayBeEffect(node: AnyNode): boolean {
  if (node.type !== 'ObjectExpression')
    return node.type === 'CallExpression' || node.type === 'Identifier';
  return node.properties.some((one) => one.type === 'Property' && lastNameIn(one.key) === 'type');
}

function isAction(node: AnyNode): boolean {
  if (node.type !== 'ExpressionStatement') return false;
  return node.expression.type !== 'Literal' && !isAssertion(node.expression);
}

function isAssertion(node: Node): boolean {
  return calleeOf(node as AnyNode) === 'assert';
}

function isMinOrMax({ callee, arguments: values }: CallExpression): boolean {
  const isOfMath = callee.type === 'MemberExpression' && lastNameIn(callee.object) === 'Math';
  const hasTwo = values.length === 2 && values.every(({ type }) => type !== 'SpreadElement');
  return isOfMath && hasTwo && ['min', 'max'].includes(lastNameIn(callee) ?? '');
}

/** The names of functions such as `seq(...steps)`, whose arguments are in effect the elements of a list. */
function variadicFunctionsIn({ statements }: ParsedBundle): ReadonlySet<string> {
  const named = statements.flatMap((statement): (readonly [AnyNode, AnyNode | null])[] => {
    if (statement.type === 'FunctionDeclaration') return [[statement.id, statement]];
    if (statement.type !== 'VariableDeclaration') return [];
    return statement.declarations.map(({ id, init }) => [id, init ?? null]);
  });
  const variadic = named.filter(
    ([, value]) => value !== null && 'params' in value && value.params[0]?.type === 'RestElement',
  );
  return new Set(variadic.flatMap(([id]) => lastNameIn(id) ?? []));
}
