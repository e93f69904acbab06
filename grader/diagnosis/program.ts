/** The syntax tree of a bundle, with the places of its nodes in the student's files. */
import { originalPositionFor, TraceMap } from '@jridgewell/trace-mapping';
import { type AnyNode, type Node, type Options, parse, type Statement } from 'acorn';
import { findNodeAfter, findNodeAt, full } from 'acorn-walk';
import type { Bundle } from '../sandbox/compile/bundle.ts';
import { isOwnFile } from '../sandbox/compile/import-rules.ts';
import { withoutGuard } from '../sandbox/compile/insertions.ts';
import { declaredVariables, topStatements } from '../sandbox/compile/top-level.ts';

/** A place in a file of the submission. */
export interface CodePlace {
  /** Relative to the folder of the submission. */
  readonly file: string;
  /** From 1. */
  readonly line: number;
  /** From 0. */
  readonly column: number;
}

export type FileLine = Omit<CodePlace, 'column'>;

/** A name or a keyword of JavaScript, in any alphabet. */
const WORD = /[\p{ID_Continue}$]+/gu;
/**
 * The remains of a layout on several lines: a space inside brackets or before `,` or `.name`, a trailing comma, and a
 * space at the end. Without these, `f( a, ) .b` becomes `f(a).b`.
 */
const LAYOUT_REMAINS = /(?<=[([]) | (?=[)\],]|\.\w)|,(?= ?[)\]}])| $/g;

export class ParsedBundle {
  /** The bundled code without the loop guard. */
  readonly script: string;
  /** The top-level statements of all files, and those of the bundler, in the order in which they run. */
  readonly statements: readonly Statement[];
  readonly sources: Bundle['sources'];
  readonly #map: TraceMap;
  readonly #codes = new Map<Node, string>();

  constructor({ code, insertions, sourceMap, sources }: Bundle, options: Partial<Options> = {}) {
    this.script = withoutGuard(code, insertions);
    this.#map = new TraceMap(sourceMap);
    this.sources = sources;
    const program = parse(this.script, { ...options, ecmaVersion: 'latest', locations: true });
    const statements = topStatements(program);
    if (statements === null) throw new Error('the bundle is not one function call');
    this.statements = statements;
  }

  /** The place at which a node or token starts; `null` for code of the bundler or the contract. */
  placeOf(node: Pick<Node, 'loc'>): CodePlace | null {
    if (!node.loc) return null;
    const { source: file, line, column } = originalPositionFor(this.#map, node.loc.start);
    return file === null || !isOwnFile(file) ? null : { file, line, column };
  }

  /**
   * The place of the first name or literal in `(a ?? b) - 1`, and otherwise that of the node. The source map has no entry
   * for such a bracket, and would give the place of the code before it, which can be on another line.
   */
  placeAfterBrackets(node: AnyNode): CodePlace | null {
    const hasBracket = this.script[node.start] === '(' && node.type !== 'ArrowFunctionExpression';
    const inner = hasBracket ? findNodeAfter(node, node.start + 1)?.node : undefined;
    return inner ? this.placeAfterBrackets(inner as AnyNode) : this.placeOf(node);
  }

  /** The last line of a node in its file, as far as the source map knows it. */
  lastLineOf({ loc }: Node): number | null {
    if (!loc) return null;
    return originalPositionFor(this.#map, { line: loc.end.line, column: loc.end.column - 1 }).line;
  }

  /** The name in the bundle of the top-level function or constant that has a node. */
  declaredNameAround({ start }: Node): string | undefined {
    const statement = this.statements.find((one) => one.start <= start && start < one.end);
    if (statement?.type === 'FunctionDeclaration') return statement.id.name;
    return statement && declaredVariables(statement)[0]?.name;
  }

  /** An expression on one line, with the names that the student wrote. Both compilers give the same text. */
  codeOf(node: Node): string {
    const code = this.#codes.get(node) ?? this.#spell(node);
    this.#codes.set(node, code);
    return code;
  }

  #spell(node: Node): string {
    const names = new Map<string, string>();
    full(node, (one) => {
      if (one.type === 'Identifier') names.set(one.name, this.nameOf(one));
    });
    return this.script
      .slice(node.start, node.end)
      .replace(WORD, (name) => names.get(name) ?? name)
      .replaceAll('"', "'")
      .replace(/\s+/g, ' ')
      .replace(LAYOUT_REMAINS, '');
  }

  /** The name that the student wrote. The bundler renames a variable if two files use its name. */
  nameOf(identifier: Node): string {
    const name = identifier.loc ? originalPositionFor(this.#map, identifier.loc.start).name : null;
    return name ?? this.script.slice(identifier.start, identifier.end);
  }
}

/** The name of a variable, or the last name in `a.b.c`. */
export function lastNameIn(node: AnyNode): string | null {
  const named = node.type === 'MemberExpression' && !node.computed ? node.property : node;
  return 'name' in named ? named.name : null;
}

/** The name of the function or method that a node calls; `null` if it is no call. */
export function calleeOf(node: AnyNode): string | null {
  return node.type === 'CallExpression' ? lastNameIn(node.callee) : null;
}

/** True if some code has a node that passes the test. */
export function contains(code: AnyNode, test: (node: AnyNode) => boolean): boolean {
  return findNodeAt(code, undefined, undefined, (_, node) => test(node as AnyNode)) !== undefined;
}

/** `log.ts:6` */
export function placeText({ file, line }: FileLine): string {
  return `${file}:${line}`;
}
