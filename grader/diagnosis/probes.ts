/**
 * Inserts probes into a submission in TypeScript. A probe is a call that records that a statement ran, or the value of
 * an expression. The statement or expression is the probe's site. For example, `return a;` becomes:
 *
 *     ;probe(0);return probe(1,(a));
 *
 * The probes are part of the script. So they work in the sandbox, call no code of the engine, and record the same on
 * every machine. `probed-code.ts` defines the probe function.
 */
import type {
  Function as AnyFunction,
  AnyNode,
  Identifier,
  Node,
  PrivateIdentifier,
  Statement,
} from 'acorn';
import { fullAncestor } from 'acorn-walk';
import { declaredVariables } from '../sandbox/compile/top-level.ts';
import { type CodePlace, contains, lastNameIn, type ParsedBundle } from './program.ts';

/** The use that the code makes of the value at a site. For example, in `{ term: t }` the site `t` is a `field`. */
export type ValueUse =
  | { readonly kind: 'statement' | 'return' | 'branch' | 'element' | 'operand' }
  /** The array that `sort()` orders without a comparison, and the right side of `in`. See `traps.ts`. */
  | { readonly kind: 'sorted' | 'keys' }
  /** Only for the values of a quoted line: the `a` of `a.b`, and any other value that the code reads. */
  | { readonly kind: 'owner' | 'read' }
  /** The condition of `owner`, an `if` or a `?:`. */
  | { readonly kind: 'test'; readonly owner: Node }
  | { readonly kind: 'variable'; readonly name: string }
  /** `owner` is the object literal; `null` for an assignment. */
  | { readonly kind: 'field'; readonly name: string; readonly owner: Node | null }
  | { readonly kind: 'argument'; readonly callee: string; readonly position: number };

/** A statement or an expression with a probe. */
export interface ProbeSite {
  readonly node: AnyNode;
  readonly use: ValueUse;
  readonly place: CodePlace;
  /** The innermost function that has a name; `null` at the top level of a file. */
  readonly within: NamedFunction | null;
  /** The innermost loop or function whose body has the node. */
  readonly scope: AnyNode | undefined;
}

export interface NamedFunction {
  readonly id: Identifier | PrivateIdentifier;
  readonly node: AnyFunction;
}

/** A variable at the top level of a file. */
export interface ModuleVariable {
  readonly id: Identifier;
  readonly place: CodePlace;
}

export interface ProbedScript {
  readonly script: string;
  /** The probes pass an index into this list. */
  readonly sites: readonly ProbeSite[];
  /**
   * More sites, for operands such as `a` in `a + 1`, and for empty methods. Only a watched call records them
   * (`probed-code.ts`). Their indexes are -1, -2 and so on.
   */
  readonly reads: readonly ProbeSite[];
  readonly variables: readonly ModuleVariable[];
}

/** A text that goes before or after a node. */
interface ProbeText {
  readonly node: Node;
  readonly isBefore: boolean;
  readonly text: string;
}

/**
 * Returns the script of a bundle with probes in the student's code, and the list of their sites.
 *
 * @param probe - The name of a function `(site, value) => value`. Its method `variable(index, read)` gets a function
 *   that reads a module variable.
 */
export function withProbes(parsed: ParsedBundle, probe: string): ProbedScript {
  const sites: ProbeSite[] = [];
  const reads: ProbeSite[] = [];
  const variables: ModuleVariable[] = [];
  const texts: ProbeText[] = [];
  for (const statement of parsed.statements) {
    if (parsed.placeOf(statement) === null) continue;
    // A probe's bracket must not continue a statement that has no semicolon.
    texts.push({ node: statement, isBefore: true, text: ';' });
    fullAncestor(statement, (parent, _, ancestors) => {
      for (const [node, use] of probedChildren(parent as AnyNode)) {
        const place = parsed.placeAfterBrackets(node);
        if (place === null) continue;
        const callStart = `${probe}(${sites.length}`;
        const [before, after] = textsAround(node, parent as AnyNode, use, callStart);
        texts.push({ node, isBefore: true, text: before }, { node, isBefore: false, text: after });
        sites.push({ node, use, place, ...surroundings(node, ancestors as AnyNode[]) });
      }
      for (const [node, use] of readChildren(parent as AnyNode, ancestors.at(-2) as AnyNode)) {
        // In `new Leader(server).start()`, the probe shows that the constructor has ended before the method begins.
        const place =
          (isRead(node) || node.type === 'NewExpression') && parsed.placeAfterBrackets(node);
        if (!place) continue;
        reads.push({ node, use, place, ...surroundings(node, ancestors as AnyNode[]) });
        const text = `(${probe}(-${reads.length},`;
        texts.push({ node, isBefore: true, text }, { node, isBefore: false, text: '))' });
      }
      // Without a probe, the call of an empty method would leave no trace.
      const body = emptyBodyOf(parent as AnyNode);
      const place = body && parsed.placeOf(body);
      if (!body || !place) return;
      reads.push({
        node: body,
        use: { kind: 'statement' },
        place,
        ...surroundings(body, ancestors as AnyNode[]),
      });
      const inside = { ...body, start: body.start + 1, end: body.start + 1 };
      texts.push({ node: inside, isBefore: true, text: `${probe}(-${reads.length});` });
    });
    for (const id of declaredVariables(statement)) {
      const place = parsed.placeOf(id);
      if (place === null) continue;
      const text = `;${probe}.variable(${variables.length},()=>${id.name});`;
      texts.push({ node: statement, isBefore: false, text });
      variables.push({ id, place });
    }
  }
  return { script: inserted(parsed.script, texts), sites, reads, variables };
}

type ProbedChild = readonly [AnyNode, ValueUse];

/** The children of a node that get a probe, each with its use. */
function probedChildren(node: AnyNode): readonly ProbedChild[] {
  const statements = innerStatements(node).flatMap((child): ProbedChild[] => {
    const isDirective = child.type === 'ExpressionStatement' && child.directive !== undefined;
    const doesNothingItself = ['BlockStatement', 'EmptyStatement', 'FunctionDeclaration'].includes(
      child.type,
    );
    return isDirective || doesNothingItself ? [] : [[child, { kind: 'statement' }]];
  });
  // A function gets no probe: in `const f = () => {}`, it would lose its name.
  const isValue = ([child]: ProbedChild): boolean =>
    !/(Function|Class)Expression$|^SpreadElement$/.test(child.type);
  return [...statements, ...innerValues(node).filter(isValue)];
}

function emptyBodyOf(node: AnyNode): AnyNode | null {
  const body = node.type === 'FunctionExpression' ? node.body : null;
  return body?.body.length === 0 ? body : null;
}

function innerStatements(node: AnyNode): readonly Statement[] {
  switch (node.type) {
    case 'BlockStatement':
    case 'StaticBlock':
      return node.body;
    case 'SwitchStatement':
      return node.cases.flatMap(({ consequent }) => consequent);
    case 'IfStatement':
      return node.alternate ? [node.consequent, node.alternate] : [node.consequent];
    case 'ForStatement':
    case 'ForInStatement':
    case 'ForOfStatement':
    case 'WhileStatement':
    case 'DoWhileStatement':
      return [node.body];
    default:
      return [];
  }
}

function innerValues(node: AnyNode): readonly ProbedChild[] {
  switch (node.type) {
    case 'ReturnStatement':
      return node.argument ? [[node.argument, { kind: 'return' }]] : [];
    case 'ArrowFunctionExpression':
      return node.expression ? [[node.body, { kind: 'return' }]] : [];
    case 'IfStatement':
      return [[node.test, { kind: 'test', owner: node }]];
    case 'ConditionalExpression':
      return [
        [node.test, { kind: 'test', owner: node }],
        [node.consequent, { kind: 'branch' }],
        [node.alternate, { kind: 'branch' }],
      ];
    case 'LogicalExpression':
      return [node.left, node.right].map((one) => [one, { kind: 'operand' }]);
    case 'ArrayExpression':
      return node.elements.flatMap((one): ProbedChild[] =>
        one ? [[one, { kind: 'element' }]] : [],
      );
    case 'CallExpression': {
      const callee = lastNameIn(node.callee) ?? '';
      if (node.arguments.length === 0 && /^(sort|toSorted)$/.test(callee))
        return sortedArray(node.callee);
      return node.arguments.map((one, position) => [one, { kind: 'argument', callee, position }]);
    }
    case 'ForInStatement': {
      // `for (at in list)` is a trap if the student expects elements. A body with `list[at]` uses it correctly.
      const isLookup = (one: AnyNode): boolean =>
        one.type === 'MemberExpression' &&
        one.computed &&
        lastNameIn(one.object) === lastNameIn(node.right);
      return contains(node.body, isLookup) ? [] : [[node.right, { kind: 'keys' }]];
    }
    case 'BinaryExpression':
      return node.operator === 'in' ? [[node.right, { kind: 'keys' }]] : [];
    case 'ObjectExpression':
      return node.properties.flatMap((one): ProbedChild[] => {
        if (one.type !== 'Property' || one.computed || one.key.type !== 'Identifier') return [];
        const { name } = one.key;
        return name === '__proto__' ? [] : [[one.value, { kind: 'field', name, owner: node }]];
      });
    case 'VariableDeclaration':
      return node.declarations.flatMap(({ id, init }) =>
        init ? [[init, useAs(id)] as const] : [],
      );
    case 'AssignmentExpression':
      return node.operator === '=' ? [[node.right, useAs(node.left)]] : [];
    default:
      return [];
  }
}

/** True for a variable, a field or a call: the code does not show its value. */
export function isRead({ type }: AnyNode): boolean {
  return /^(Identifier|(Member|Call|Chain)Expression)$/.test(type);
}

/** The children of a node that get a probe only for quotes: the operands that {@link innerValues} leaves out. */
function readChildren(node: AnyNode, parent: AnyNode | undefined): readonly ProbedChild[] {
  const read = (...nodes: AnyNode[]): ProbedChild[] => nodes.map((one) => [one, { kind: 'read' }]);
  switch (node.type) {
    case 'BinaryExpression':
      return node.operator === 'in' ? read(node.left) : read(node.left, node.right);
    case 'UnaryExpression':
      return /^[!+-]$/.test(node.operator) ? read(node.argument) : [];
    case 'Property':
      return node.computed ? read(node.key, node.value) : [];
    case 'SpreadElement':
      return read(node.argument);
    case 'ForOfStatement':
      return read(node.right);
    case 'WhileStatement':
    case 'DoWhileStatement':
      return read(node.test);
    case 'SwitchStatement':
      return read(node.discriminant);
    case 'NewExpression':
      return read(...node.arguments);
    case 'TemplateLiteral':
      return read(...node.expressions);
    case 'AssignmentExpression':
      return node.operator === '=' ? [] : read(node.right);
    case 'MemberExpression': {
      const { object, computed, property } = node;
      const key = computed ? read(property) : [];
      if (isOptional(object) || /^(Math|JSON|Reflect)$/.test(lastNameIn(object) ?? '')) return key;
      const isMethod = parent?.type === 'CallExpression' && parent.callee === node;
      const isTarget = parent?.type === 'AssignmentExpression' && parent.left === node;
      // A quote shows `list` in `list.at(0)` and in `list[i]`. It shows a mere owner only if that is missing.
      const isShown = isMethod || (computed && !isTarget);
      return [[object, { kind: isShown ? 'read' : 'owner' }], ...key];
    }
    default:
      return [];
  }
}

/** True if some code has a `?.`. It gets no probe inside a chain: one around `a?.b` would make `a?.b.c` throw. */
function isOptional(node: AnyNode): boolean {
  return contains(node, (one) => 'optional' in one && one.optional);
}

/** The `list` of `list.sort`. */
function sortedArray(method: AnyNode): readonly ProbedChild[] {
  if (method.type !== 'MemberExpression' || method.object.type === 'Super') return [];
  return isOptional(method.object) ? [] : [[method.object, { kind: 'sorted' }]];
}

/** The use of a value that is assigned to a target. */
function useAs(target: AnyNode): ValueUse {
  if (target.type === 'Identifier') return { kind: 'variable', name: target.name };
  const name = lastNameIn(target);
  return name === null ? { kind: 'element' } : { kind: 'field', name, owner: null };
}

/**
 * Returns the texts that go before and after a site. A statement outside a block gets braces, and the shorthand `{ term
 * }` gets its key.
 *
 * @param call - The call of the probe, up to its first argument.
 */
function textsAround(node: Node, parent: AnyNode, use: ValueUse, call: string): [string, string] {
  if (use.kind === 'statement') {
    const isInList = /Block|Switch/.test(parent.type);
    return isInList ? [`;${call});`, ''] : [`{${call});`, '}'];
  }
  const isShorthand =
    parent.type === 'ObjectExpression' &&
    parent.properties.some((one) => one.type === 'Property' && one.shorthand && one.value === node);
  const key = isShorthand && use.kind === 'field' ? `${use.name}:` : '';
  return [` ${key}${call},(`, '))'];
}

function surroundings(node: Node, ancestors: AnyNode[]): Pick<ProbeSite, 'within' | 'scope'> {
  // The pattern matches the types of all loops and functions, such as `ForOfStatement` and `ArrowFunctionExpression`.
  const isScope = (one: AnyNode): boolean =>
    /^For|While|Function/.test(one.type) && (one as AnyFunction).body.start <= node.start;
  return { within: namedFunctionIn(ancestors), scope: ancestors.findLast(isScope) };
}

/** The innermost function with a name among the ancestors of a node. */
export function namedFunctionIn(ancestors: readonly AnyNode[]): NamedFunction | null {
  for (let at = ancestors.length - 1; at >= 0; at--) {
    const [node, parent] = [ancestors[at], ancestors[at - 1]];
    if (node?.type === 'FunctionDeclaration' && node.id) return { id: node.id, node };
    if (node?.type !== 'FunctionExpression' && node?.type !== 'ArrowFunctionExpression') continue;
    // A function expression has the name of its variable, or the key of its property or method.
    const key = parent && 'key' in parent ? parent.key : undefined;
    const id = parent?.type === 'VariableDeclarator' ? parent.id : key;
    if (id && 'name' in id) return { id, node };
  }
  return null;
}

/** Inserts the texts so that they nest like their nodes. */
function inserted(script: string, texts: readonly ProbeText[]): string {
  const offset = ({ node, isBefore }: ProbeText): number => (isBefore ? node.start : node.end);
  // At the same offset, closing texts come first, from the inside out. Opening texts follow, from the outside in.
  const rank = ({ node, isBefore }: ProbeText): number =>
    isBefore ? 2 * script.length - node.end : script.length - node.start;
  const ordered = texts.toSorted((a, b) => offset(a) - offset(b) || rank(a) - rank(b));
  const parts = ordered.map((one, at) => {
    const before = ordered[at - 1];
    return script.slice(before === undefined ? 0 : offset(before), offset(one)) + one.text;
  });
  const last = ordered.at(-1);
  return parts.join('') + script.slice(last === undefined ? 0 : offset(last));
}
