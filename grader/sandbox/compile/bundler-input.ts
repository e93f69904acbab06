/**
 * Prepares a file so that it cannot make esbuild open other files.
 *
 * esbuild asks a plugin for each import, with two exceptions. It follows the comment that names a source map. And for a
 * computed path, such as `import('./' + name)`, it lists folders and reads their `package.json`. In both cases it can
 * quote any file of the machine in an error. The checks here use its `transform`, which opens no files.
 */
import { basename } from 'node:path';
import { type AnyNode, parse } from 'acorn';
import { full } from 'acorn-walk';
import { type Loader, transform } from 'esbuild';

/** The options that decide how esbuild reads a file. The submission's tsconfig.json must not change them. */
export const LANGUAGE = { target: 'es2023', tsconfigRaw: '{}', logLevel: 'silent' } as const;

/**
 * The words that a computed import needs. Each pattern matches only one letter of its word, so that `bundlerInput` can
 * replace that letter: `require` becomes `§equire`.
 */
const SUSPECTS: readonly RegExp[] = [
  // `import(name)`, or `import` before a comment; but not `import { a }`, `import a` or `import('./log.ts')`
  /\bi(?=mport\s*[^\s\w{*'"])(?!mport\(['"][\w./-]*['"]\))/,
  // `require(...)` and `module['require'](...)`, but not the tag `@module` at the end of a comment
  /\br(?=equire\b)|\bm(?=odule\b(?!\s*\*\/))/,
  // An escape such as `\u0065`, which can spell these words
  /(?<=\\)u/,
];
const SUSPECT = new RegExp(SUSPECTS.map(({ source }) => source).join('|'), 'g');

/**
 * Returns the text for the bundler; `null` if the file has a computed import.
 *
 * @throws esbuild's `TransformFailure` for a syntax error.
 */
export async function bundlerInput(
  path: string,
  text: string,
  loader: Loader,
): Promise<{ readonly contents: string; readonly loader: Loader } | null> {
  // esbuild ignores the comment with this spelling. The text keeps its length, so that positions in it stay correct.
  const contents = text.replace(/([#@]) sourceMappingURL=/g, '$1 sourceMappingUrl=');
  const options = { ...LANGUAGE, loader, sourcefile: basename(path) };
  // A quick test comes first: put `§` into each suspect word. `§` is a syntax error, except in comments and strings. So
  // if the marked text still compiles, no suspect word is in the code.
  const marked = contents.replace(SUSPECT, '§');
  const isHarmless =
    loader === 'json' ||
    marked === contents ||
    (await transform(marked, options).catch(() => null)) !== null;
  if (isHarmless) return { contents, loader };
  // Otherwise compile the file to JavaScript, and search its syntax tree. The bundler then gets this JavaScript and not
  // the original, because `transform` removes dead code, whose imports the bundler would still resolve.
  const { code } = await transform(contents, { ...options, sourcemap: 'inline' });
  return hasComputedImport(code) ? null : { contents: code, loader: 'js' };
}

/** True if a script has a computed import, or cannot be parsed. */
function hasComputedImport(script: string): boolean {
  let isFound = false;
  try {
    full(parse(script, { ecmaVersion: 'latest', sourceType: 'module' }), (node) => {
      isFound ||= isComputedImport(node, script);
    });
    return isFound;
  } catch {
    return true;
  }
}

function isComputedImport(node: AnyNode, script: string): boolean {
  if (node.type === 'ImportExpression') return node.source.type !== 'Literal';
  if (node.type !== 'CallExpression') return false;
  const [path] = node.arguments;
  if (path === undefined || path.type === 'Literal') return false;
  const [callee, argument] = [node.callee, path].map(({ start, end }) => script.slice(start, end));
  // A student's own function can be called `require`. esbuild resolves only paths that start with `./` or `../`.
  // So look for a slash, and for a dot that follows a quote or a `}`, as in `'./' + name`.
  const mayBePath = /["'`}]\./.test(argument ?? '') && argument?.includes('/') === true;
  return mayBePath && /\b(require|module)\b/.test(callee ?? '');
}
