/** Lists the guards of a file: the conditions that decide what a server does. */
import ts from 'typescript';
import type { Stretch } from './without.ts';

/** A condition without `&&`, `||` or `!`. */
export interface Condition extends Stretch {
  readonly text: string;
  /** The value of the constant, if the condition is a constant such as `voteFree`. */
  readonly definition: Stretch | null;
  /** The whole statement or expression that depends on the condition, such as its `if` statement. */
  readonly decision: Stretch;
}

/** Returns the guards in source order. Assertions are not guards: they are always true. */
export function guardsIn(name: string, text: string): readonly Condition[] {
  const file = ts.createSourceFile(name, text, ts.ScriptTarget.Latest, true);
  const guards = new Map<number, Condition>();
  const definitions = new Map<string, Stretch>();

  const visit = (node: ts.Node): void => {
    if (ts.isFunctionDeclaration(node)) definitions.clear();
    if (ts.isVariableDeclaration(node) && node.initializer !== undefined) {
      definitions.set(node.name.getText(file), stretchOf(node.initializer, file));
    }
    for (const condition of conditionsIn(node)) {
      const at = stretchOf(condition, file);
      guards.set(at.start, {
        text: condition.getText(file),
        ...at,
        definition: definitions.get(condition.getText(file)) ?? null,
        decision: guards.get(at.start)?.decision ?? stretchOf(node, file),
      });
    }
    ts.forEachChild(node, visit);
  };
  visit(file);
  return [...guards.values()].sort((a, b) => a.start - b.start);
}

/** The conditions that this node tests directly, excluding those in nested nodes. */
function conditionsIn(node: ts.Node): readonly ts.Expression[] {
  if (ts.isIfStatement(node)) return partsOf(node.expression);
  if (ts.isConditionalExpression(node)) return partsOf(node.condition);
  return isLogical(node) ? partsOf(node) : [];
}

function partsOf(node: ts.Expression): readonly ts.Expression[] {
  if (ts.isParenthesizedExpression(node)) return partsOf(node.expression);
  if (ts.isPrefixUnaryExpression(node)) return partsOf(node.operand);
  return isLogical(node) ? [...partsOf(node.left), ...partsOf(node.right)] : [node];
}

function isLogical(node: ts.Node): node is ts.BinaryExpression {
  if (!ts.isBinaryExpression(node)) return false;
  const { kind } = node.operatorToken;
  return kind === ts.SyntaxKind.AmpersandAmpersandToken || kind === ts.SyntaxKind.BarBarToken;
}

function stretchOf(node: ts.Node, file: ts.SourceFile): Stretch {
  return { start: node.getStart(file), end: node.end };
}
