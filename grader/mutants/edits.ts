/**
 * Finds the edits of mutants and variants that no longer fit the reference.
 *
 * An edit replaces a text in a file. After a change to the reference, that text may be gone, or the replacement may use
 * a name that no longer exists. This check only parses the edited files, which is much faster than bundling each Raft.
 */
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { runInNewContext } from 'node:vm';
import type { AnyNode, Program } from 'acorn';
import { parseModule } from '../lab-page/compiler/parse-module.ts';
import { applyEdit, type Edit } from '../sandbox/compile/bundle.ts';
import type { Habit, TestedRaft } from './mutant.ts';
import { allEditsOf, folderOf } from './mutation-test.ts';

/** An object with the global names of JavaScript, without those of Node.js. */
const GLOBALS: object = runInNewContext('globalThis');

interface CheckedModule {
  /** The syntax error, or the names without a declaration. */
  readonly problems: readonly string[];
  readonly imports: readonly (readonly [from: string, name: string])[];
  /** `null` if they are unknown, after a syntax error or with `export *`. */
  readonly exports: readonly string[] | null;
}

/** A cache of the unedited files, by path. */
const originals = new Map<string, string>();
/** A cache of the checked modules, by their text. Many Rafts share an edit. */
const checked = new Map<string, CheckedModule>();

/** Returns a line for each edit that does not apply, each syntax error and each undeclared name, with its Raft. */
export function findBrokenEdits(rafts: readonly (TestedRaft | Habit)[]): readonly string[] {
  return rafts.flatMap((raft) =>
    checkEdits(folderOf(raft), allEditsOf(raft)).map((text) => `${raft.kind} ${raft.id}: ${text}`),
  );
}

/** Returns the edited texts by their paths, or the error of the first edit that does not apply. */
export function applyEdits(
  folder: string,
  edits: readonly Edit[],
): ReadonlyMap<string, string> | Error {
  const texts = new Map<string, string>();
  for (const edit of edits) {
    const path = join(folder, edit.file);
    try {
      texts.set(path, applyEdit(texts.get(path) ?? readOnce(path), edit));
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      return error;
    }
  }
  return texts;
}

/** Returns the problems of a folder's edits. Only TypeScript is checked for names. */
export function checkEdits(folder: string, edits: readonly Edit[]): readonly string[] {
  const texts = applyEdits(folder, edits);
  if (texts instanceof Error) return [texts.message];
  const read = (path: string) => texts.get(path) ?? readOnce(path);
  const isExported = (path: string, name: string): boolean => {
    if (!existsSync(path)) return false;
    const exported = checkModule(path, read(path)).exports;
    // If the exports are unknown, report no problem.
    return exported === null || exported.includes(name);
  };
  return [...texts].flatMap(([path, text]) => {
    if (!path.endsWith('.ts')) return [];
    const { problems, imports } = checkModule(path, text);
    const missing = imports
      .filter(([from, name]) => !isExported(join(dirname(path), from), name))
      .map(([from, name]) => `${basename(path)}: ${from} does not export ${name}`);
    return [...problems, ...missing];
  });
}

function readOnce(path: string): string {
  const text = originals.get(path) ?? readFileSync(path, 'utf8').replaceAll('\r\n', '\n');
  originals.set(path, text);
  return text;
}

function checkModule(path: string, text: string): CheckedModule {
  const module = checked.get(text) ?? analyze(basename(path), text);
  checked.set(text, module);
  return module;
}

function analyze(file: string, text: string): CheckedModule {
  // Doc comments are a large part of the text, and slow the parsers down.
  const module = parseModule(file, text.replace(/^\/\*\*[\s\S]*?\*\//gm, ''));
  if (!('scopes' in module)) {
    return { problems: [`${file}: ${module.text}`], imports: [], exports: null };
  }
  const [top] = module.scopes;
  // `through` has the references that no declaration in the module resolves.
  const free = new Set(top?.through.map(({ identifier }) => identifier.name));
  return {
    problems: [...free].flatMap((name) =>
      name in GLOBALS ? [] : `${file}: ${name} is not declared`,
    ),
    imports: listImports(module.program),
    exports: listExports(module.program),
  };
}

function listImports({ body }: Program): CheckedModule['imports'] {
  return body
    .filter((node) => node.type === 'ImportDeclaration')
    .flatMap(({ source, specifiers }) =>
      specifiers.flatMap((specifier) => {
        // Only `import { name }` counts, not a default import or `import * as all`.
        if (!('imported' in specifier && 'name' in specifier.imported)) return [];
        return [[`${source.value}`, specifier.imported.name]];
      }),
    );
}

function listExports({ body }: Program): CheckedModule['exports'] {
  if (body.some(({ type }) => type === 'ExportAllDeclaration')) return null;
  return body
    .filter((node) => node.type === 'ExportNamedDeclaration')
    .flatMap<AnyNode>(({ declaration, specifiers }) => {
      // `export { a, b }`
      if (!declaration) return specifiers.map(({ exported }) => exported);
      // A function or a class has one name. `export const a = 1, b = 2` can have several.
      return 'id' in declaration ? [declaration.id] : declaration.declarations.map(({ id }) => id);
    })
    .flatMap((node) => (node.type === 'Identifier' ? node.name : []));
}
