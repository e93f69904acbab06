/**
 * Recognizes copied code after it was renamed, reformatted, bundled or minified.
 *
 * The code is minified, so that two copies have the same syntax tree. The tree becomes a list of its nodes. The list
 * contains operators, field names and strings. It omits variable names and numbers, because people who copy code change
 * them.
 *
 * A "run" is a window of consecutive nodes in that list. If two texts have a run in common, one probably has code from
 * the other.
 */
import { hash } from 'node:crypto';
import { SourceMap } from 'node:module';
import { type Node, parse } from 'acorn';
import { full } from 'acorn-walk';
import { type TransformResult, transform } from 'esbuild';

/** The number of nodes in a run. With 24, the kit's engine and its mutation tests have runs in common by chance. */
export const RUN_LENGTH = 26;

const MODULE = { ecmaVersion: 'latest', sourceType: 'module' } as const;
/**
 * Matches a text that begins with `import x`, `import {`, `export *` or the like. Such a text is no expression. The
 * first group skips white space and block comments.
 */
const MODULE_START = /^(?:\s|\/\*[^*]*\*+(?:[^*/][^*]*\*+)*\/)*(?:import|export)(?:\s+\w|\s*[{*])/;

/** A run of consecutive syntax nodes, or of tokens of Go. */
export interface SyntaxRun {
  readonly hash: string;
  /** The 1-based source line of each node. */
  readonly lines: readonly number[];
}

/**
 * Returns all runs of syntax nodes; `null` if the text is not JavaScript or TypeScript. Short code has no runs, and
 * neither have types.
 *
 * @throws RangeError if the code is nested too deeply.
 */
export async function syntaxRuns(text: string): Promise<readonly SyntaxRun[] | null> {
  const result = await minified(text, { sourcemap: 'external' });
  if (result === null) return null;
  const map = new SourceMap(JSON.parse(result.map));
  const nodes: string[] = [];
  const lines: number[] = [];
  full(parse(result.code, { ...MODULE, locations: true }), (node: Node & Partial<Details>) => {
    nodes.push(labelOf(node));
    // Nodes are visited in post-order, so each is located by its end.
    const { line = 1, column = 1 } = node.loc?.end ?? {};
    const place = map.findEntry(line - 1, column - 1);
    lines.push('originalLine' in place ? place.originalLine + 1 : 1);
  });
  return hashedRuns(nodes, RUN_LENGTH).map((run, at) => ({
    hash: run,
    lines: lines.slice(at, at + RUN_LENGTH),
  }));
}

/** Returns the syntax nodes without their lines, which is much faster than {@link syntaxRuns}. */
export async function syntaxNodes(text: string): Promise<readonly string[]> {
  const result = await minified(text, { sourcemap: false });
  if (result === null) return [];
  const program = parsedAs('module', result.code) ?? parsedAs('commonjs', result.code);
  const nodes: string[] = [];
  if (program !== null) full(program, (node) => nodes.push(labelOf(node)));
  return nodes;
}

/** Returns `null` for code that only esbuild accepts, such as an invalid regular expression. */
function parsedAs(sourceType: 'module' | 'commonjs', code: string): Node | null {
  try {
    return parse(code, { ...MODULE, sourceType });
  } catch {
    return null;
  }
}

/** Returns the hash of each run of `length` consecutive parts, in their order. */
export function hashedRuns(parts: readonly string[], length: number): readonly string[] {
  // Maps each part to a number, so that there is less to hash. Most parts are in many runs, and occur many times.
  const known = new Map<string, number>();
  const numbers = Uint32Array.from(parts, (part) => {
    // The first 8 hexadecimal digits of the hash are 32 bits.
    const number = known.get(part) ?? Number.parseInt(hash('sha256', part).slice(0, 8), 16);
    known.set(part, number);
    return number;
  });
  return parts.slice(length - 1).map((_, at) => hash('sha256', numbers.subarray(at, at + length)));
}

/** Returns `null` if the text is not JavaScript or TypeScript. */
async function minified(
  text: string,
  { sourcemap }: { readonly sourcemap: 'external' | false },
): Promise<TransformResult | null> {
  // esbuild turns newer syntax, such as a decorator, into syntax that acorn can read.
  const options = { loader: 'ts', target: 'es2023', minify: true, logLevel: 'silent' } as const;
  // The minifier would delete a call with a `@__PURE__` comment, although the call runs.
  const attempt = (code: string): Promise<TransformResult | null> =>
    transform(code, { ...options, sourcemap, ignoreAnnotations: true }).catch(() => null);
  if (MODULE_START.test(text)) return attempt(text);
  // The text may be a single expression, which the minifier would drop because it has no effect. So try to export it.
  return (await attempt(`export default (${text})`)) ?? (await attempt(text));
}

/** The fields of some nodes that tell them apart from others of their type. */
interface Details {
  readonly operator: string;
  readonly computed: boolean;
  readonly value: unknown;
  readonly key: Node & { readonly name?: string };
  readonly property: Node & { readonly name?: string };
}

/** Returns the text that stands for a node in the list: its type, and its operator, field name or string. */
function labelOf(node: Node & Partial<Details>): string {
  const { type, operator = '', computed = false, value, key, property } = node;
  const field = computed ? '' : (property?.name ?? key?.name ?? '');
  const text = type === 'Literal' && typeof value === 'string' ? value : '';
  return [type, operator, field, text].join(' ');
}
