/**
 * Finds the expressions that copy data, such as `[...log]`, and estimates their costs.
 *
 * The loop guard (`instrument.ts`) stops an endless loop by counting ticks: one for each iteration and each call. But
 * one copy can take as long as thousands of ticks. So an endless loop that copies would run out of time or memory
 * before it runs out of ticks. The guard therefore also adds up the costs of the copies in each call of a handler.
 */
import type { AnyNode, CallExpression, NewExpression, Node, Program } from 'acorn';
import { simple } from 'acorn-walk';

/** The maximum cost of the copies in one call of a handler. One element of an array costs 1. */
export const COPY_COST_MAX = 20_000_000;
/** The first copies of each call are free, so that most calls measure nothing. */
export const FREE_COPIES = 16;

/**
 * JavaScript that the guard puts in front of a submission. It creates an object with a cost function for each {@link
 * CopyKind}. Each function gets the value of the copying expression, and returns its cost.
 *
 * Small objects are cheap, because correct code may copy each entry of a long log many times. The built-ins are
 * parameters, because global names are slow to read in the sandbox.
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

/**
 * The kinds of copies:
 *
 * - `elements`: a shallow copy of an array.
 * - `fields`: a shallow copy of an object, a `Map` or a `Set`.
 * - `nested`: a deep copy, or a conversion from or to a string.
 * - `push`, `add` and `unshift`: a collection grows, for which V8 sometimes copies it. The value of a call of `push` or
 *   `unshift` is the new length.
 */
type CopyKind = 'elements' | 'fields' | 'nested' | 'push' | 'add' | 'unshift';

/**
 * The built-ins that copy. Each pattern matches the name of a called function, such as `Array.from` or `log.slice`.
 * Those with a callback, such as `map`, are left out: they already count a tick for each element.
 */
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

/** A place in the code that copies data. */
export interface CopySite {
  /** The expression whose value decides the cost. For `const [first, ...rest] = log`, it is the declaration. */
  readonly node: Node;
  readonly kind: CopyKind;
  /** Only for such a declaration: the name of the variable that gets the copy. */
  readonly rest?: string;
}

/** Returns all places in a script that copy data. Of two nested ones, the inner one comes first. */
export function copiesIn(program: Program): readonly CopySite[] {
  const sites: CopySite[] = [];
  const isSpread = (node: AnyNode | null): boolean => node?.type === 'SpreadElement';
  const addIfCopying = (node: CallExpression | NewExpression): void => {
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
      for (const [at, argument] of node.arguments.entries()) {
        if (argument.type === 'SpreadElement') {
          sites.push({ node: argument.argument, kind: 'elements' });
        } else if (at > 0 && nameOf(node.callee) === 'Object.assign') {
          // `Object.assign` copies all its arguments but the first, which is the target.
          sites.push({ node: argument, kind: 'fields' });
        }
      }
      if (!isOptional(node)) addIfCopying(node);
    },
    NewExpression: addIfCopying,
    // A call that ends a chain, as in `log?.slice()`, can be wrapped after all.
    ChainExpression({ expression }) {
      if (expression.type === 'CallExpression') addIfCopying(expression);
    },
    // `const [first, ...rest] = log` and `const { term, ...rest } = message`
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

/** Returns the name of a called function, such as `JSON.parse`. For `f().slice`, it is `.slice`. */
function nameOf(node: AnyNode): string {
  if (node.type === 'Identifier') return node.name;
  const isNamed = node.type === 'MemberExpression' && !node.computed;
  return isNamed ? `${nameOf(node.object)}.${nameOf(node.property)}` : '';
}

/**
 * True if the node follows a `?.`, as `log?.slice()` does in `log?.slice().length`. The guard must not wrap such a
 * call, because `(log?.slice()).length` throws if `log` is undefined.
 */
function isOptional(node: AnyNode): boolean {
  if (node.type === 'CallExpression') return node.optional || isOptional(node.callee);
  return node.type === 'MemberExpression' && (node.optional || isOptional(node.object));
}
