/**
 * Finds imports with a computed path, such as `import('./' + name)`.
 *
 * esbuild resolves these without asking a plugin. It lists folders anywhere on the machine, reads their `package.json`
 * and quotes it in errors. So a file with such an import must never reach the bundler.
 */
import { type AnyNode, parse } from 'acorn';
import { full } from 'acorn-walk';

/**
 * True if a script has such an import, or may have one and cannot be parsed.
 *
 * @param script - One file, which esbuild has compiled to plain JavaScript.
 */
export function hasComputedImport(script: string): boolean {
  if (!/\brequire\b|\bimport\s*[.(/]/.test(script)) return false;
  let isFound = false;
  try {
    full(parse(script, { ecmaVersion: 'latest', sourceType: 'module' }), (node) => {
      isFound ||= isComputedImport(node);
    });
    return isFound;
  } catch {
    return true;
  }
}

function isComputedImport(node: AnyNode): boolean {
  if (node.type === 'ImportExpression') return node.source.type !== 'Literal';
  if (node.type !== 'CallExpression') return false;
  // esbuild also knows `module.require`.
  const name = node.callee.type === 'MemberExpression' ? node.callee.property : node.callee;
  const isRequire = ('name' in name ? name.name : 'value' in name && name.value) === 'require';
  return isRequire && node.arguments.slice(0, 1).some(mayBePattern);
}

/** A student's own function can be called `require`, so only arguments that build a text count. */
function mayBePattern(node: AnyNode): boolean {
  switch (node.type) {
    case 'TemplateLiteral':
      return true;
    case 'BinaryExpression':
      return node.operator === '+';
    case 'ConditionalExpression':
      return [node.consequent, node.alternate].some(mayBePattern);
    case 'SequenceExpression':
      return node.expressions.some(mayBePattern);
    default:
      return false;
  }
}
