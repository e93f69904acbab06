/**
 * The expressions that copy data, and their costs. Such an expression can take as long as thousands of ticks, so a loop
 * around it would meet a limit of time or memory before that of the ticks.
 */
import type { AnyNode, CallExpression, NewExpression, Node, Program } from 'acorn';
import { simple } from 'acorn-walk';

/** The maximum cost of the copies in one call of a handler. One element of an array costs 1. */
export const COPY_COST_MAX = 20_000_000;
/** The first copies of each call are free, so that most calls measure nothing. */
export const FREE_COPIES = 16;

/**
 * The code of an object with a cost function for each kind of copy. Small objects are cheap, because correct code may
 * copy each entry of a long log many times. A collection that grows is copied too; `push` and `unshift` get its new
 * length. The built-ins are parameters, because a compartment reads global names slowly.
 */
export const COSTS = `((Array, Map, Math, Object, Set) => {
  const isObject = (value) => typeof value === "object" && value !== null;
  const isCollection = (value) => value instanceof Map || value instanceof Set;
  const ofNested = (count) => count + Math.min(count * count, 1000);
  return {
    elements: (value) => Array.isArray(value) ? 20 + value.length : 0,
    fields(value) {
      if (!isObject(value)) return 0;
      const count = isCollection(value) ? value.size : (Array.isArray(value) ? value : Object.keys(value)).length;
      return 4 + count * Math.min(count, 16);
    },
    nested(value) {
      if (typeof value === "string") return ofNested(value.length >> 4);
      let count = 0;
      const objects = new Set(isObject(value) ? [value] : []);
      for (const object of objects) {
        for (const part of isCollection(object) ? object.values() : Object.values(object)) {
          count++;
          if (isObject(part)) objects.add(part);
        }
      }
      return ofNested(count);
    },
    push: (length) => typeof length === "number" ? Math.min(length >>> 12, 100) : 0,
    add: (value) => isCollection(value) ? 4 + (value.size >> 12) : 0,
    unshift: (length) => typeof length === "number" ? Math.min(length >>> 0, 1000) : 0,
  };
})(Array, Map, Math, Object, Set)`.replace(/\n */g, '');

type CopyKind = 'elements' | 'fields' | 'nested' | 'push' | 'add' | 'unshift';

/** The built-ins that copy. Those with a callback, such as `map`, already count a tick for each element. */
const CALLEES: readonly (readonly [CopyKind, RegExp])[] = [
  ['elements', /^Array\.from$|\.(concat|slice|splice|flat|split|with|sort|reverse)$/],
  ['elements', /\.to(Spliced|Sorted|Reversed|Array)$/],
  ['fields', /^(Map|Set|Object\.(keys|values|entries|fromEntries))$/],
  ['fields', /\.(union|intersection|difference|symmetricDifference)$/],
  ['nested', /^(structuredClone|JSON\.(parse|stringify))$|\.join$/],
  ['push', /\.push$/],
  ['add', /\.(add|set)$/],
  ['unshift', /\.unshift$/],
];

export interface CopySite {
  /** An expression whose value decides the cost, or the declaration of `rest`. */
  readonly node: Node;
  readonly kind: CopyKind;
  /** The last name in a pattern such as `[first, ...rest]`. */
  readonly rest?: string;
}

/** Returns inner copies before outer ones. */
export function copiesIn(program: Program): readonly CopySite[] {
  const sites: CopySite[] = [];
  const isSpread = (node: AnyNode | null): boolean => node?.type === 'SpreadElement';
  const call = (node: CallExpression | NewExpression): void => {
    const name = nameOf(node.callee);
    const [kind] = CALLEES.find(([, names]) => names.test(name)) ?? [];
    if (kind) sites.push({ node, kind });
  };
  simple(program, {
    ArrayExpression(node) {
      if (node.elements.some(isSpread)) sites.push({ node, kind: 'elements' });
    },
    ObjectExpression(node) {
      if (node.properties.some(isSpread)) sites.push({ node, kind: 'fields' });
    },
    CallExpression(node) {
      for (const [at, one] of node.arguments.entries()) {
        if (one.type === 'SpreadElement') sites.push({ node: one.argument, kind: 'elements' });
        else if (at > 0 && nameOf(node.callee) === 'Object.assign')
          sites.push({ node: one, kind: 'fields' });
      }
      if (!isOptional(node)) call(node);
    },
    NewExpression: call,
    ChainExpression({ expression }) {
      if (expression.type === 'CallExpression') call(expression);
    },
    VariableDeclarator(node) {
      const { id, init } = node;
      if (!init || (id.type !== 'ArrayPattern' && id.type !== 'ObjectPattern')) return;
      const isArray = id.type === 'ArrayPattern';
      const last = (isArray ? id.elements : id.properties).at(-1);
      if (last?.type === 'RestElement' && last.argument.type === 'Identifier')
        sites.push({ node, kind: isArray ? 'elements' : 'fields', rest: last.argument.name });
    },
  });
  return sites;
}

/** Such as `JSON.parse`, or `.slice` for `f().slice`. */
function nameOf(node: AnyNode): string {
  if (node.type === 'Identifier') return node.name;
  const isNamed = node.type === 'MemberExpression' && !node.computed;
  return isNamed ? `${nameOf(node.object)}.${nameOf(node.property)}` : '';
}

/** True if a `?.` can skip the node. Brackets around it would keep that `?.` from skipping the rest of the chain. */
function isOptional(node: AnyNode): boolean {
  if (node.type === 'CallExpression') return node.optional || isOptional(node.callee);
  return node.type === 'MemberExpression' && (node.optional || isOptional(node.object));
}
