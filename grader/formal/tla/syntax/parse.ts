/**
 * Parses the text of a module. The grammar is the TLA+ community's grammar for tree-sitter. It runs as WebAssembly, in
 * Node and in browsers.
 */
import type { Node } from 'web-tree-sitter';
import { type Place, SpecError, specError } from '../error.ts';
import type { Definition, Expr, Instance, Module, Param, Unit } from './ast.ts';
import { boundsOf, expressionOf, operatorName } from './expression.ts';
import { checkLists } from './nesting.ts';
import { conflictsIn } from './precedence.ts';
import { Source } from './source.ts';
import { Tree } from './tree.ts';

/** Parses a file and returns its first module. */
export type Parse = (text: string, file: string) => Module;

/**
 * The number of characters that the parser gets per read. It asks for text again whenever it backtracks, which happens
 * thousands of times with this grammar. Larger pieces would only be copied more often.
 */
const PIECE = 128;

/**
 * Loads the parser.
 *
 * @param grammar - The path of the grammar's `.wasm` file, or its bytes.
 * @param runtime - The bytes of `web-tree-sitter.wasm`. By default, tree-sitter looks for it beside its own code.
 */
export async function openParser(
  grammar: string | Uint8Array,
  runtime?: Uint8Array,
): Promise<Parse> {
  // Imported only here, because it loads slowly and is not needed if all modules are in the cache.
  const { Language, Parser } = await import('web-tree-sitter');
  await Parser.init(runtime && { wasmBinary: runtime });
  const parser = new Parser();
  parser.setLanguage(await Language.load(grammar));
  return (text, file) => {
    if (text.trim() === '') throw specError({ file, line: 1, column: 1 }, 'this file is empty');
    const source = new Source(text, file);
    checkLists(source);
    const tree = parser.parse((index) => source.copy.slice(index, index + PIECE));
    if (tree === null)
      throw specError({ file, line: 1, column: 1 }, 'the parser gave up on this file');
    const cursor = tree.walk();
    try {
      const { rootNode } = tree;
      if (rootNode.hasError)
        throw invisibleError(rootNode, source) ?? syntaxError(rootNode, source);
      const root = new Tree(cursor, source);
      const conflicts = conflictsIn(root);
      if (conflicts.length > 0) throw new SpecError(conflicts);
      return firstModule(root, source.text);
    } finally {
      cursor.delete(); // Must precede tree.delete(), or the cursor's finalizer accesses freed memory.
      tree.delete();
    }
  };
}

function firstModule(root: Tree, text: string): Module {
  const module = root.all('module')[0];
  if (module === undefined) throw specError(root.at, 'this file contains no module');
  return moduleOf(module, text);
}

/** Control characters and spaces, except the white space of ASCII. Text that was copied from a page often has some. */
const INVISIBLE = /(?![ \t-\r])[\p{Cc}\p{Cf}\p{Z}]/u;

/** Names the first invisible character that the grammar has refused. Returns `null` if there is none. */
function invisibleError(root: Node, source: Source): Error | null {
  // A module ends with a line `====`. Characters after it do not matter.
  const footer = source.copy.lastIndexOf('====');
  for (const node of root.descendantsOfType('ERROR')) {
    const [first = ''] = source.slice(node.startIndex, node.endIndex);
    const isInModule = footer < 0 || node.startIndex < footer;
    if (!isInModule || !INVISIBLE.test(first)) continue;
    const code = first.codePointAt(0)?.toString(16).toUpperCase().padStart(4, '0');
    return specError(
      source.placeOf(node.startIndex, node.startPosition),
      `syntax error: there is an invisible character here (U+${code}); delete it, or type a plain space`,
    );
  }
  return null;
}

function syntaxError(root: Node, source: Source): Error {
  const node = firstError(root);
  const at = source.placeOf(node.startIndex, node.startPosition);
  const refusedText = source.slice(node.startIndex, node.endIndex).trim();
  const [line = ''] = refusedText.split(/\r?\n/);
  const detail = node.isMissing ? `: ${node.type} is missing` : ` at: ${line.slice(0, 60)}`;
  return new SpecError([{ at, message: `syntax error${detail}`, kind: 'syntax' }]);
}

/** Returns the first node with a syntax error, as deep in the tree as possible. */
function firstError(root: Node): Node {
  let node = root;
  for (;;) {
    const inner = node.children.find((child) => child.hasError || child.isMissing);
    if (inner === undefined) return node;
    node = inner;
  }
}

function moduleOf(tree: Tree, text: string): Module {
  const imports = tree.all('extends').flatMap((list) => list.parts);
  return {
    name: tree.field('name').text,
    text,
    at: tree.at,
    extends: imports.map(({ text, at }) => ({ name: text, at })),
    units: tree.parts.flatMap((part) => unitsOf(part)),
  };
}

/** Converts one part of a module or of a LET. Returns nothing for separator lines and proofs. */
function unitsOf(tree: Tree, { local = false }: { readonly local?: boolean } = {}): Unit[] {
  switch (tree.type) {
    case 'local_definition':
      return tree.parts.flatMap((part) => unitsOf(part, { local: true }));
    case 'operator_definition':
      return [operatorOf(tree, local)];
    case 'function_definition':
      return [functionOf(tree, local)];
    case 'instance':
      return [instanceOf(tree, { name: null, params: [], local, at: tree.at })];
    case 'module_definition': {
      // `I(x) == INSTANCE M`. The last two parts are the `==` and the instance.
      const [name, ...params] = tree.parts.slice(0, -2);
      if (name === undefined) throw tree.odd('it has no name');
      const head = { name: name.text, params: params.map(paramOf), local, at: tree.at };
      return [instanceOf(tree.field('definition'), head)];
    }
    case 'constant_declaration':
      return [{ type: 'constants', params: tree.parts.map(paramOf), at: tree.at }];
    case 'recursive_declaration':
      return [{ type: 'recursive', params: tree.parts.map(paramOf), at: tree.at }];
    case 'variable_declaration':
      return [{ type: 'variables', names: tree.parts.map(({ text }) => text), at: tree.at }];
    case 'assumption': {
      const body = expressionOf(tree.part(-1), letUnits);
      const isAxiom = tree.text.startsWith('AXIOM');
      return [...namedFormula(tree, body), { type: 'assume', body, isAxiom, at: tree.at }];
    }
    case 'theorem': {
      const statement = tree.field('statement');
      const body = expressionOf(statement, letUnits);
      // `ASSUME ... PROVE ...` is no formula, so its name is not defined.
      const named = statement.type === 'assume_prove' ? [] : namedFormula(tree, body);
      return [...named, { type: 'theorem', body, at: tree.at }];
    }
    case 'module':
      // Only the outermost module keeps the text of the file.
      return [{ type: 'module', module: moduleOf(tree, ''), at: tree.at }];
    default:
      return [];
  }
}

/** `ASSUME Name == P` and `THEOREM Name == P` also define `Name`. */
function namedFormula({ parts, at }: Tree, body: Expr): Unit[] {
  const name = parts.find(({ role }) => role === 'name')?.text;
  if (name === undefined) return [];
  return [{ type: 'definition', name, params: [], body, local: false, isFunction: false, at }];
}

const letUnits = (tree: Tree): Unit[] => unitsOf(tree);

function operatorOf(tree: Tree, local: boolean): Definition {
  const params = tree.fields('parameter').map(paramOf);
  return {
    type: 'definition',
    name: operatorName(tree.field('name'), params.length),
    params,
    body: expressionOf(tree.field('definition'), letUnits),
    local,
    isFunction: false,
    at: tree.at,
  };
}

function functionOf(tree: Tree, local: boolean): Definition {
  const body: Expr = {
    type: 'function',
    bounds: boundsOf(tree.all('quantifier_bound'), letUnits),
    body: expressionOf(tree.field('definition'), letUnits),
    at: tree.at,
  };
  const name = tree.field('name').text;
  return { type: 'definition', name, params: [], body, local, isFunction: true, at: tree.at };
}

/** The part of an instance before INSTANCE: `I(x) ==`. */
interface Head {
  readonly name: string | null;
  readonly params: readonly Param[];
  readonly local: boolean;
  readonly at: Place;
}

function instanceOf(tree: Tree, head: Head): Instance {
  return {
    type: 'instance',
    ...head,
    module: tree.part(0).text,
    substitutions: tree.all('substitution').map((substitution) => ({
      // The arity 2 makes a `-` the infix minus.
      name: operatorName(substitution.part(0), 2),
      value: expressionOf(substitution.part(-1), letUnits),
    })),
  };
}

/** `x`, `Op(_, _)` or `_ + _`. */
function paramOf(tree: Tree): Param {
  if (tree.type !== 'operator_declaration') return { name: tree.text, arity: 0 };
  const arity = tree.all('placeholder').length;
  return { name: operatorName(tree.field('name'), arity), arity };
}
