/**
 * Parses one file of a submission in a browser. Sucrase removes the types, and keeps every token on its line. Then
 * acorn parses the JavaScript, and eslint-scope finds its variables. Errors are worded as esbuild words them, so that
 * the page and the terminal say the same.
 */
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
  /** For the source map: a token's offset in `code` gives its column in `text`. It is empty except for TypeScript. */
  readonly columns: ReadonlyMap<number, number>;
  readonly program: Program;
  /** The scope of the module, and then all scopes in it. */
  readonly scopes: readonly Scope[];
}

/** Matches `namespace Log {`. A namespace is refused, because Sucrase would silently drop it with all its code. */
const NAMESPACE = /^[ \t]*(?:export\s+)?namespace\s+[\w$.]+\s*\{/m;
const NO_NAMESPACES =
  'this page cannot compile a namespace. Move its code into a file, and import that with `import * as`.';

/** Returns the parsed file, or its first problem. `saved` is the text as the student has saved it. */
export function parseModule(path: string, saved: string): ParsedModule | CompileProblem {
  // Drops a byte order mark, and turns all line breaks into `\n`.
  const text = saved.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');
  const file = { path, text };
  const { length } = new TextEncoder().encode(saved);
  const refusal = length > FILE_MAX ? tooLarge(length) : tooDeep(text);
  if (refusal !== null) return { text: refusal, where: `${path}:1`, lineText: '' };
  const namespace = NAMESPACE.exec(text.replace(COMMENT_OR_STRING, blank));
  if (namespace !== null) return problemAt(file, lineAt(text, namespace.index), NO_NAMESPACES);
  // The text that an error's position refers to: the student's for Sucrase, and the compiled one for acorn.
  let code = text;
  try {
    const compiled = javaScriptOf(file);
    code = compiled.code;
    const program = parse(code, { ecmaVersion: 'latest', sourceType: 'module', ranges: true });
    const { scopes } = analyze(program as never, { ecmaVersion: 2022, sourceType: 'module' });
    // The first scope is the global one.
    return { ...file, ...compiled, program, scopes: scopes.slice(1) };
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    const at = 'pos' in error && typeof error.pos === 'number' ? error.pos : 0;
    return problemAt(file, lineAt(code, at), inWordsOfEsbuild(error.message, code, at));
  }
}

/** Compiles a TypeScript or JSON file to JavaScript. Any other file stays as it is. */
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
  let lineStart = 0;
  for (const [at, line] of code.split('\n').entries()) {
    // A mapping has a token's column in `code`, and then its file, line and column in the source.
    for (const [offset, , , column = 0] of mappings[at] ?? [])
      columns.set(lineStart + offset, column);
    lineStart += line.length + 1;
  }
  return { code, columns };
}

const IDENTIFIER = /^[a-z_$][\w$]*$/i;

/** Returns the code of a module for a JSON file. It exports the value as its default, and each field by name. */
function jsonModule(value: unknown): string {
  const fields = Object.keys(Object(value))
    .filter((key) => key !== 'default' && IDENTIFIER.test(key))
    .map((key) => `const json_${key} = json.${key}; export { json_${key} as ${key} };`);
  return `const json = ${JSON.stringify(value)}; export default json; ${fields.join(' ')}`;
}

/** The messages of Sucrase and acorn, and those of esbuild for the same mistakes. `$token` is the wrong token. */
const ESBUILD_MESSAGES: readonly (readonly [RegExp, string])[] = [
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

/** Matches a word, one of the operators `=>`, `...`, `==`, `!=`, `===`, `!==`, `&&` and `||`, or a single character. */
const TOKEN = /[\w$]+|=>|\.\.\.|[=!]==?|&&|\|\||\S/u;

/** Rewords an error of Sucrase or acorn as esbuild would word it. `at` is the offset of the wrong token. */
function inWordsOfEsbuild(message: string, code: string, at: number): string {
  const [token] = TOKEN.exec(code.slice(at)) ?? [];
  // `Error transforming raft.ts: Unexpected token (3:7)` becomes `Unexpected token`.
  const plain = message
    .replace(/^Error transforming .*?ts: /, '')
    .replace(/ \(\d+:\d+\)$/, '')
    .replace('expected ","', `expected "${closingBracketAfter(code.slice(0, at))}"`);
  const [pattern, words = plain] = ESBUILD_MESSAGES.find(([known]) => known.test(plain)) ?? [];
  const translated = pattern === undefined ? plain : plain.replace(pattern, words);
  const found = token === undefined ? 'end of file' : JSON.stringify(token);
  // With a function as the replacement, a `$` in the token has no special meaning.
  return translated.replace('$token', () => found);
}

/** Matches a line comment, a block comment, a string in single or double quotes, or a template literal. */
const COMMENT_OR_STRING =
  /\/\/.*|\/\*[\s\S]*?\*\/|(['"])(?:\\.|(?!\1)[^\\\n])*\1|`(?:\\.|[^\\`])*`/g;

/**
 * Returns the bracket that closes the innermost one that is open at the end of `code`, or a comma if none is open. For
 * `f(a b)`, Sucrase says that it expected ",", but esbuild says that it expected ")".
 */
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
