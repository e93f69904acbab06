/** Reads one file of a submission in a browser: Sucrase removes the types, and keeps every token on its line. */
import { decodedMappings, TraceMap } from '@jridgewell/trace-mapping';
import { type Program, parse } from 'acorn';
import { analyze, type Scope } from 'eslint-scope';
import { transform } from 'sucrase';
import type { CompileProblem } from '../../sandbox/compile/checked.ts';
import { FILE_MAX, tooDeep, tooLarge } from '../../sandbox/files/source-limits.ts';

export interface SourceText {
  readonly path: string;
  readonly text: string;
}

export interface ParsedModule extends SourceText {
  /** The JavaScript that the positions of the nodes refer to. */
  readonly code: string;
  /** The column of each token in `text`, by its position in `code`. Only TypeScript has these. */
  readonly columns: ReadonlyMap<number, number>;
  readonly program: Program;
  /** The scope of the module, and then all scopes in it. */
  readonly scopes: readonly Scope[];
}

/** Sucrase would drop a namespace with all its code. */
const NAMESPACE = /^[ \t]*(?:export\s+)?namespace\s+[\w$.]+\s*\{/m;
const NO_NAMESPACES =
  'this page cannot compile a namespace. Move its code into a file, and import that with `import * as`.';

export function parseModule(path: string, saved: string): ParsedModule | CompileProblem {
  const text = saved.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');
  const file = { path, text };
  const { length } = new TextEncoder().encode(saved);
  const refusal = length > FILE_MAX ? tooLarge(length) : tooDeep(text);
  if (refusal !== null) return { text: refusal, where: `${path}:1`, lineText: '' };
  const namespace = NAMESPACE.exec(text.replace(COMMENT_OR_STRING, blank));
  if (namespace !== null) return problemAt(file, lineAt(text, namespace.index), NO_NAMESPACES);
  let code = text;
  try {
    const compiled = javaScriptOf(file);
    code = compiled.code;
    const program = parse(code, { ecmaVersion: 'latest', sourceType: 'module', ranges: true });
    const { scopes } = analyze(program as never, { ecmaVersion: 2022, sourceType: 'module' });
    return { ...file, ...compiled, program, scopes: scopes.slice(1) };
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    const at = 'pos' in error && typeof error.pos === 'number' ? error.pos : 0;
    return problemAt(file, lineAt(code, at), inWordsOfEsbuild(error.message, code, at));
  }
}

function javaScriptOf({ path, text }: SourceText): Pick<ParsedModule, 'code' | 'columns'> {
  const columns = new Map<number, number>();
  if (path.endsWith('.json')) return { code: jsonModule(JSON.parse(text)), columns };
  if (!path.endsWith('ts')) return { code: text, columns };
  const { code, sourceMap } = transform(text, {
    transforms: ['typescript'],
    disableESTransforms: true,
    filePath: path,
    sourceMapOptions: { compiledFilename: path },
  });
  const mappings = decodedMappings(new TraceMap(JSON.stringify({ ...sourceMap, sources: [path] })));
  let start = 0;
  for (const [at, line] of code.split('\n').entries()) {
    for (const [offset, , , column = 0] of mappings[at] ?? []) columns.set(start + offset, column);
    start += line.length + 1;
  }
  return { code, columns };
}

/** A JSON file exports its value, and each of its fields. */
function jsonModule(value: unknown): string {
  const fields = Object.keys(Object(value))
    .filter((key) => key !== 'default' && /^[a-z_$][\w$]*$/i.test(key))
    .map((key) => `const json_${key} = json.${key}; export { json_${key} as ${key} };`);
  return `const json = ${JSON.stringify(value)}; export default json; ${fields.join(' ')}`;
}

/** The messages of Sucrase and acorn, and those of esbuild for the same mistakes. `$token` is the wrong token. */
const WORDS: readonly (readonly [RegExp, string])[] = [
  [/^Unexpected token, expected (".+")$/, 'Expected $1 but found $token'],
  [/^Unexpected token$/, 'Unexpected $token'],
  [/^Unterminated (string constant|template)$/, 'Unterminated string literal'],
  [/^Unterminated comment$/, 'Expected "*/" to terminate multi-line comment'],
  [/^Unexpected character '(.+)'$/, 'Unexpected "$1"'],
  [/^Identifier '(.+)' has already been declared$/, 'The symbol "$1" has already been declared'],
  [/^Duplicate export '(.+)'$/, 'Multiple exports with the same name "$1"'],
  [/^Export '(.+)' is not defined$/, '"$1" is not declared in this file'],
  [/^Assigning to rvalue$/, 'Invalid assignment target'],
  [/^Unsyntactic (\w+)$/, 'Cannot use "$1" here:'],
  [/^Cannot use keyword 'await' .*/, '"await" can only be used inside an "async" function'],
];

/** @param at - The position of the wrong token. */
function inWordsOfEsbuild(message: string, code: string, at: number): string {
  const [token] = /[\w$]+|=>|\.\.\.|[=!]==?|&&|\|\||\S/u.exec(code.slice(at)) ?? [];
  const plain = message
    .replace(/^Error transforming .*?ts: /, '')
    .replace(/ \(\d+:\d+\)$/, '')
    .replace('expected ","', `expected "${closingBracketAfter(code.slice(0, at))}"`);
  const [pattern, words = plain] = WORDS.find(([known]) => known.test(plain)) ?? [];
  return (pattern === undefined ? plain : plain.replace(pattern, words)).replace('$token', () =>
    token === undefined ? 'end of file' : JSON.stringify(token),
  );
}

const COMMENT_OR_STRING =
  /\/\/.*|\/\*[\s\S]*?\*\/|(['"])(?:\\.|(?!\1)[^\\\n])*\1|`(?:\\.|[^\\`])*`/g;

/** Where a list lacks a comma, esbuild asks for the end of the list. */
function closingBracketAfter(code: string): string {
  const open: string[] = [];
  for (const [bracket] of code.replace(COMMENT_OR_STRING, '').matchAll(/[([{}\])]/g)) {
    const closing = { '(': ')', '[': ']', '{': '}' }[bracket];
    if (closing === undefined) open.pop();
    else open.push(closing);
  }
  return open.at(-1) ?? ',';
}

export function problemIn(module: ParsedModule, at: number, text: string): CompileProblem {
  return problemAt(module, lineAt(module.code, at), text);
}

function problemAt(file: SourceText, line: number, text: string): CompileProblem {
  return { text, where: `${file.path}:${line}`, lineText: file.text.split('\n')[line - 1] ?? '' };
}

function lineAt(text: string, at: number): number {
  return text.slice(0, at).split('\n').length;
}

/** Replaces a text with spaces, except for its line breaks. */
export function blank(text: string): string {
  return text.replace(/[^\n]/g, ' ');
}
