/**
 * Parses the main file of a submission, and all files that it imports, directly or not. The files are in memory. The
 * rules for imports are those of `sandbox/compile/resolve.ts`.
 */
import type { AnyNode } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import {
  COMPUTED_IMPORT,
  type CompileProblem,
  compileError,
} from '../../sandbox/compile/checked.ts';
import {
  candidatesFor,
  dynamicImport,
  isRelative,
  noSuchFile,
  notRelative,
  outside,
} from '../../sandbox/compile/import-rules.ts';
import type { SourceFiles } from '../lab-site.ts';
import { type ParsedModule, parseModule, problemIn } from './parse-module.ts';

export interface GraphModule extends ParsedModule {
  /** The modules that it imports, by the text in the quotes. */
  readonly imported: Map<string, GraphModule>;
}

/** The modules of Node.js that students try. All others are reported as packages. */
const NODE_MODULE =
  /^(node:.*|assert|buffer|child_process|crypto|events|fs|https?|net|os|path|perf_hooks|process|stream|timers|url|util|worker_threads)(\/|$)/;
/** Captures the end of a path from `contract` on: `contract/index.js` in `../skeleton/contract/index.js`. */
const CONTRACT_PATH = /(?:^|\/)(contract(?:\/[^/]+)?)$/;
const TOP_LEVEL_AWAIT = 'Top-level await is currently not supported with the "iife" output format';

/**
 * Returns the modules in the order in which they run, so the main one is the last.
 *
 * @param files - The files of the submission and of the contract.
 * @throws SubmissionError for syntax errors, and for imports that are forbidden or not found.
 */
export function modulesFrom(main: string, files: SourceFiles): readonly GraphModule[] {
  // The visited files by their paths. A file that cannot be parsed has `null`.
  const known = new Map<string, GraphModule | null>();
  const ordered: GraphModule[] = [];
  const problems: CompileProblem[] = [];
  /** Parses a file, visits the files that it imports, and then adds it to `ordered`. */
  function visit(path: string): void {
    // The result is a module, which has `code`, or a problem, which has `where`.
    const parsed = parseModule(path, files[path] ?? '');
    const module = 'code' in parsed ? { ...parsed, imported: new Map() } : null;
    known.set(path, module);
    if ('where' in parsed) problems.push(parsed);
    if (module === null) return;
    const refuse = ({ start }: AnyNode, text: string): void => {
      problems.push(problemIn(module, start, text));
    };
    fullAncestor(module.program, (node, _, ancestors) => {
      const refusal = refusalOf(node, ancestors as AnyNode[]);
      if (refusal !== null) return refuse(node, refusal);
      const source = sourceOf(node);
      if (source?.type !== 'Literal' || typeof source.value !== 'string') return;
      const found = resolveImport(source.value, path, files);
      if ('problem' in found) return refuse(source, found.problem);
      if (!known.has(found.path)) visit(found.path);
      module.imported.set(source.value, known.get(found.path));
    });
    ordered.push(module);
  }
  visit(main);
  refuseAll(problems);
  return ordered;
}

/** Throws a `SubmissionError` that lists the problems by file and line. Does nothing if there are none. */
export function refuseAll(problems: readonly CompileProblem[]): void {
  const { compare } = new Intl.Collator('en', { numeric: true });
  if (problems.length === 0) return;
  throw compileError(problems.toSorted((a, b) => compare(a.where ?? '', b.where ?? '')));
}

/** Returns the error message for an `import()` or a top-level `await`, and `null` for any other node. */
function refusalOf(node: AnyNode, ancestors: readonly AnyNode[]): string | null {
  if (node.type === 'ImportExpression') {
    return node.source.type === 'Literal' ? dynamicImport(`${node.source.value}`) : COMPUTED_IMPORT;
  }
  const waits = node.type === 'AwaitExpression' || (node.type === 'ForOfStatement' && node.await);
  return waits && !ancestors.some(({ type }) => type.includes('Function')) ? TOP_LEVEL_AWAIT : null;
}

/** The path in an import, in an export from another file, or in `require`. */
function sourceOf(node: AnyNode): AnyNode | null | undefined {
  if (node.type !== 'CallExpression') return 'source' in node ? node.source : null;
  const isRequire = node.callee.type === 'Identifier' && node.callee.name === 'require';
  return isRequire ? node.arguments[0] : null;
}

/** Finds the file that an import means. `specifier` is the text in its quotes, such as `./log.js`. */
function resolveImport(
  specifier: string,
  importer: string,
  files: SourceFiles,
): { readonly path: string } | { readonly problem: string } {
  if (!isRelative(specifier))
    return { problem: notRelative(specifier, NODE_MODULE.test(specifier)) };
  // Applies the specifier to the importer's folder. A `..` that leaves the submission stays at the start of the path.
  const parts = importer.split('/').slice(0, -1);
  for (const part of specifier.split('/')) {
    if (part === '..' && parts.length > 0 && parts.at(-1) !== '..') parts.pop();
    else if (part !== '.' && part !== '') parts.push(part);
  }
  const wanted = parts.join('/');
  // Any folder named `contract` means the contract, as `../skeleton/contract` does in the reference.
  const [, inContract] = CONTRACT_PATH.exec(wanted) ?? [];
  const meanings = inContract === undefined ? [wanted] : [wanted, inContract];
  const path = meanings
    .flatMap(candidatesFor)
    // For the top folder, `wanted` is empty, and `/index.ts` must become `index.ts`.
    .map((candidate) => candidate.replace(/^\//, ''))
    .find((candidate) => Object.hasOwn(files, candidate));
  if (path !== undefined) return { path };
  return { problem: parts[0] === '..' ? outside(specifier) : noSuchFile(specifier) };
}
