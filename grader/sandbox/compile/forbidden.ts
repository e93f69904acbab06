/**
 * Finds forbidden names in a submission before it runs.
 *
 * A server must be a function of its inputs. With a clock, its own random numbers or asynchronous code, each run would
 * be different, and no failure could be replayed.
 *
 * This helps honest students and tells them the alternative. It is not a security boundary, because names can be
 * hidden. The sandbox and the determinism check catch the rest.
 */
import {
  type Function as AnyFunction,
  type Identifier,
  type MemberExpression,
  type MetaProperty,
  type Node,
  type Pattern,
  type Program,
  parse,
} from 'acorn';
import { full } from 'acorn-walk';

/** A use of a forbidden name. */
export interface ForbiddenUse {
  /** `Math.random`, `Date` */
  readonly name: string;
  /** Advice on what to use instead. */
  readonly instead: string;
  /** 1-based line and 0-based column in the script. */
  readonly line: number;
  readonly column: number;
}

const RANDOM = 'Use env.random(), which gives the same numbers in a replay.';
const CLOCK = 'A handler has no clock. Set a timer with the effect setTimer.';
const WAITING = 'A handler cannot wait. Set a timer, or continue with the next input.';
const MACHINE = 'A server may use only its state, the input and env.';
const CODE = 'Code that is created at run time cannot be checked.';
const BYTES = 'States and messages are JSON. Use an array or a string instead of bytes.';
const SHARED = 'Keep all data of a server in its state. Nothing else survives a call.';

/** Global names and their alternatives. */
const GLOBALS: Readonly<Record<string, string>> = {
  Date: CLOCK,
  performance: CLOCK,
  Temporal: CLOCK,
  crypto: RANDOM,
  setTimeout: WAITING,
  setInterval: WAITING,
  setImmediate: WAITING,
  queueMicrotask: WAITING,
  Promise: WAITING,
  process: MACHINE,
  require: MACHINE,
  module: MACHINE,
  Buffer: MACHINE,
  fetch: MACHINE,
  navigator: MACHINE,
  Worker: MACHINE,
  MessageChannel: MACHINE,
  BroadcastChannel: MACHINE,
  WebAssembly: MACHINE,
  Atomics: MACHINE,
  SharedArrayBuffer: MACHINE,
  ...Object.fromEntries(
    [
      'ArrayBuffer',
      'DataView',
      'Int8Array',
      'Uint8Array',
      'Uint8ClampedArray',
      'Int16Array',
      'Uint16Array',
      'Int32Array',
      'Uint32Array',
      'Float16Array',
      'Float32Array',
      'Float64Array',
      'BigInt64Array',
      'BigUint64Array',
    ].map((name) => [name, BYTES]),
  ),
  Intl: 'Its results depend on the machine. Compare strings with < and ===.',
  globalThis: SHARED,
  global: SHARED,
  WeakRef: SHARED,
  FinalizationRegistry: SHARED,
  eval: CODE,
  Function: CODE,
};

/** Forbidden syntax and fields of global objects, with their alternatives. */
const FIELDS: Readonly<Record<string, string>> = {
  'Math.random': RANDOM,
  async: 'A handler cannot wait. Return `{ state, effects }`; answers arrive as later inputs.',
  'import()': CODE,
  'import.meta': MACHINE,
};

export function syntaxOf(script: string): Program {
  return parse(script, { ecmaVersion: 'latest', locations: true });
}

/**
 * Finds the uses of forbidden names, in source order. A global name is allowed if the script declares it anywhere. An
 * async function never is, because it would run code after the handler has returned.
 *
 * @param script - Plain JavaScript in which everything has been bundled.
 * @param program - Its syntax tree.
 */
export function forbiddenUses(
  script: string,
  program: Program = syntaxOf(script),
): readonly ForbiddenUse[] {
  const found: { readonly name: string; readonly node: Node }[] = [];
  const declared = new Set<string>();
  full(program, (node) => {
    for (const name of declaredBy(node)) declared.add(name);
    const name = nameUsedBy(node);
    if (name !== null) found.push({ name, node });
  });
  // For `Math.random`, the name that the script could declare is `Math`.
  const isDeclared = (name: string): boolean => declared.has(name.replace(/\..*/, ''));
  return found
    .filter(({ name }) => name === 'async' || !isDeclared(name))
    .map(({ name, node }) => ({
      name,
      instead: GLOBALS[name] ?? FIELDS[name] ?? '',
      line: node.loc?.start.line ?? 1,
      column: node.loc?.start.column ?? 0,
    }))
    .sort((a, b) => a.line - b.line || a.column - b.column);
}

function nameUsedBy(node: Node): string | null {
  if (node.type === 'ImportExpression') return 'import()';
  if (isFunction(node) && node.async) return 'async';
  if (node.type === 'MetaProperty') {
    return (node as MetaProperty).meta.name === 'import' ? 'import.meta' : null;
  }
  if (node.type === 'Identifier') {
    const { name } = node as Identifier;
    return Object.hasOwn(GLOBALS, name) ? name : null;
  }
  if (node.type !== 'MemberExpression') return null;
  const { object, property } = node as MemberExpression;
  const field = getPropertyName(property);
  if (object.type !== 'Identifier' || field === null) return null;
  const name = `${object.name}.${field}`;
  return Object.hasOwn(FIELDS, name) ? name : null;
}

function isFunction(node: Node): node is AnyFunction {
  return /^(FunctionDeclaration|FunctionExpression|ArrowFunctionExpression)$/.test(node.type);
}

/** The field of `Math.random` and of `Math['random']`. */
function getPropertyName(property: Node): string | null {
  if (property.type === 'Identifier') return (property as Identifier).name;
  const { value } = property as { value?: unknown };
  return property.type === 'Literal' && typeof value === 'string' ? value : null;
}

/** The names that a declaration, a function or a `catch` declares. */
function declaredBy(node: Node): readonly string[] {
  switch (node.type) {
    case 'VariableDeclarator':
      return namesIn((node as unknown as { id: Pattern }).id);
    case 'FunctionDeclaration':
    case 'FunctionExpression':
    case 'ArrowFunctionExpression': {
      const { id, params } = node as unknown as { id?: Pattern | null; params: Pattern[] };
      return [...(id ? namesIn(id) : []), ...params.flatMap(namesIn)];
    }
    case 'ClassDeclaration':
    case 'ClassExpression': {
      const { id } = node as unknown as { id?: Pattern | null };
      return id ? namesIn(id) : [];
    }
    case 'CatchClause': {
      const { param } = node as unknown as { param?: Pattern | null };
      return param ? namesIn(param) : [];
    }
    default:
      return [];
  }
}

function namesIn(pattern: Pattern): readonly string[] {
  switch (pattern.type) {
    case 'Identifier':
      return [pattern.name];
    case 'ObjectPattern':
      return pattern.properties.flatMap((property) =>
        namesIn(property.type === 'Property' ? property.value : property.argument),
      );
    case 'ArrayPattern':
      return pattern.elements.flatMap((element) => (element === null ? [] : namesIn(element)));
    case 'RestElement':
      return namesIn(pattern.argument);
    case 'AssignmentPattern':
      return namesIn(pattern.left);
    default:
      return [];
  }
}
