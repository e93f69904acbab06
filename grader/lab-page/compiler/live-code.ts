/**
 * Finds the code that stays in the bundle ("tree shaking"). A statement is live if it has an effect, or if live code
 * uses a variable that it declares. esbuild drops all other statements, and so must the page. Otherwise a forbidden
 * name in an unused function would be refused only here.
 */
import type { AnyNode } from 'acorn';
import { exportsOf, isWithin, type NameUse, type TopLevel, variablesIn } from './bindings.ts';
import type { GraphModule } from './module-graph.ts';

/** Returns the top-level statements that have effects or are used, and the modules that are used as objects. */
export function liveCode(
  main: GraphModule,
  uses: ReadonlyMap<GraphModule, readonly NameUse[]>,
): ReadonlySet<TopLevel> {
  const live = new Set<TopLevel>([main]);
  // A module needs its exports, a statement needs the values that it uses, and a variable needs its declarations.
  const needs = new Map<TopLevel, TopLevel[]>();
  for (const [module, used] of uses) {
    needs.set(module, [...exportsOf(module).values()]);
    for (const statement of module.program.body) {
      const targets = used.filter(({ node }) => isWithin(node, statement)).map((one) => one.target);
      needs.set(statement, targets);
      for (const variable of variablesIn(statement, module)) {
        needs.set(variable, [...(needs.get(variable) ?? []), statement]);
      }
      if (!isPure(statement)) live.add(statement);
    }
  }
  // The loop also visits the items that it adds, so it finds everything that is needed indirectly.
  for (const one of live) for (const needed of needs.get(one) ?? []) live.add(needed);
  return live;
}

/** True if evaluating the node certainly has no effect. In doubt, it returns false. */
function isPure(node: AnyNode | null | undefined): boolean {
  switch (node?.type) {
    case undefined:
    case 'Literal':
    case 'FunctionDeclaration':
    case 'FunctionExpression':
    case 'ArrowFunctionExpression':
      return true;
    case 'ExportNamedDeclaration':
    case 'ExportDefaultDeclaration':
      return isPure(node.declaration);
    case 'VariableDeclaration':
      return node.declarations.every(({ id, init }) => id.type === 'Identifier' && isPure(init));
    case 'ArrayExpression':
      return node.elements.every(isPure);
    case 'ObjectExpression':
      return node.properties.every(isPure);
    case 'ClassDeclaration':
      return !node.superClass && node.body.body.every(isPure);
    case 'Property':
    case 'MethodDefinition':
      return !node.computed && isPure(node.value);
    case 'PropertyDefinition':
      return !node.computed && (!node.static || isPure(node.value));
    default:
      return false;
  }
}
