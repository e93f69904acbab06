/**
 * Finds the declaration that each name in a submission refers to, across its files.
 *
 * For example, after `import { entryAt as at } from './log.js'`, each `at` refers to the function `entryAt` in
 * `log.ts`. That function is the target of the name. `link.ts` removes all imports, and writes the target's name in
 * place of `at`.
 *
 * The syntax trees come from acorn, and the variables from eslint-scope. `scopes[0]` is the top level of a module.
 */
import type { AnyNode, Identifier, Literal, Node } from 'acorn';
import { full } from 'acorn-walk';
import type { Variable } from 'eslint-scope';
import type { CompileProblem } from '../../sandbox/compile/checked.ts';
import { type GraphModule, refuseAll } from './module-graph.ts';
import { problemIn } from './parse-module.ts';

/**
 * A value that a module can export: a top-level variable, an `export default` statement whose value has no name, or a
 * whole module, which stands for the object that `import * as` gives.
 */
export type TopLevel = Variable | AnyNode | GraphModule;

/** A place that uses a top-level value. `node` is an identifier, or `log.entryAt` after `import * as log`. */
export interface NameUse {
  readonly node: Node;
  readonly target: TopLevel;
}

/** Returns the exports of a module by their names. It leaves out re-exported types, which have no value. */
export function exportsOf(module: GraphModule): ReadonlyMap<string, TopLevel> {
  const entries = [...new Set(exportNames(module, new Set()))].sort().flatMap((name) => {
    const target = findExport(module, name, new Set());
    return target === undefined ? [] : [[name, target] as const];
  });
  return new Map(entries);
}

/** Lists the names that a module exports, also through `export * from`. `seen` ends a cycle of modules. */
function exportNames(module: GraphModule, seen: Set<GraphModule>): readonly string[] {
  if (seen.has(module)) return [];
  seen.add(module);
  const passedOn = starExportedModules(module).flatMap((other) => exportNames(other, seen));
  return [...namedExports(module).keys(), ...passedOn.filter((name) => name !== 'default')];
}

/**
 * Finds the value that a module exports under a name. It follows re-exports to the declaration.
 *
 * @param seen - The exports that were already visited. Modules can re-export each other's names in a cycle.
 */
function findExport(module: GraphModule, name: string, seen: Set<string>): TopLevel | undefined {
  const key = `${module.path} ${name}`;
  if (seen.has(key)) return undefined;
  seen.add(key);
  const findNamed = namedExports(module).get(name);
  if (findNamed !== undefined) return findNamed(seen);
  // `export * from` does not pass a default export on.
  if (name === 'default') return undefined;
  return starExportedModules(module)
    .map((other) => findExport(other, name, seen))
    .find(Boolean);
}

/** The modules that a module re-exports with `export * from`. */
function starExportedModules(module: GraphModule): readonly GraphModule[] {
  return module.program.body.flatMap((node) =>
    node.type === 'ExportAllDeclaration' && !node.exported ? importedBy(module, node.source) : [],
  );
}

/** Finds the value of one export when it is needed. For `seen`, see {@link findExport}. */
type ExportFinder = (seen: Set<string>) => TopLevel | undefined;

/** The exports that a module names itself, which are all but those of `export * from`. */
function namedExports(module: GraphModule): ReadonlyMap<string, ExportFinder> {
  const found = new Map<string, ExportFinder>();
  /** The finder for a top-level variable of this module, which may itself be an import. */
  const local = (name: string): ExportFinder => {
    const variable = module.scopes[0]?.set.get(name);
    return (seen) => variable && targetOf(variable, module, seen);
  };
  for (const node of module.program.body) {
    if (node.type === 'ExportAllDeclaration' && node.exported) {
      // `export * as log from './log.js'`
      found.set(getName(node.exported), () => importedBy(module, node.source));
    } else if (node.type === 'ExportDefaultDeclaration') {
      const name = declaredName(node.declaration);
      found.set('default', name === null ? () => node : local(name));
    } else if (node.type === 'ExportNamedDeclaration') {
      // `export const a = 1` declares variables. `export { a as b }` has specifiers, and may have a source.
      const { source, specifiers } = node;
      for (const { name } of variablesIn(node, module)) found.set(name, local(name));
      for (const specifier of specifiers) {
        const name = getName(specifier.local);
        const passedOn: ExportFinder = (seen) => findExport(importedBy(module, source), name, seen);
        found.set(getName(specifier.exported), source ? passedOn : local(name));
      }
    }
  }
  return found;
}

/** The name of a function or class after `export default`. */
export function declaredName(node: AnyNode): string | null {
  const isDeclaration = node.type === 'FunctionDeclaration' || node.type === 'ClassDeclaration';
  return isDeclaration ? (node.id?.name ?? null) : null;
}

/** The top-level variables that a statement declares. */
export function variablesIn(statement: Node, module: GraphModule): readonly Variable[] {
  return (module.scopes[0]?.variables ?? []).filter(({ identifiers }) =>
    identifiers.some((one) => isWithin(one as Identifier, statement)),
  );
}

export function isWithin(
  inner: Pick<Node, 'start' | 'end'>,
  outer: Pick<Node, 'start' | 'end'>,
): boolean {
  return outer.start <= inner.start && inner.end <= outer.end;
}

/** Returns the value that an imported variable refers to. Any other variable is its own target. */
function targetOf(
  variable: Variable,
  module: GraphModule,
  seen: Set<string>,
): TopLevel | undefined {
  const imported = importOf(variable, module);
  if (imported === null) return variable;
  return imported.name === null ? imported.from : findExport(imported.from, imported.name, seen);
}

/** The origin of an imported variable. `name` is `null` for `import * as`. */
function importOf(
  { defs: [definition] }: Variable,
  module: GraphModule,
): { readonly from: GraphModule; readonly name: string | null; readonly node: Node } | null {
  if (definition?.type !== 'ImportBinding') return null;
  const from = importedBy(module, definition.parent.source as Literal);
  const node = definition.node as AnyNode;
  if (node.type === 'ImportSpecifier') return { from, name: getName(node.imported), node };
  return { from, name: node.type === 'ImportDefaultSpecifier' ? 'default' : null, node };
}

function importedBy(module: GraphModule, source: Literal | null | undefined): GraphModule {
  const found = module.imported.get(`${source?.value}`);
  if (found === undefined) throw new Error(`${module.path} does not import ${source?.value}`);
  return found;
}

function getName(name: Identifier | Literal): string {
  return name.type === 'Identifier' ? name.name : `${name.value}`;
}

/**
 * Returns the uses of top-level values in each module.
 *
 * @throws SubmissionError if a module imports a name that is not exported, or assigns to a constant.
 */
export function usesIn(
  modules: readonly GraphModule[],
): ReadonlyMap<GraphModule, readonly NameUse[]> {
  refuseAll(modules.flatMap(constantAssignments));
  const problems: CompileProblem[] = [];
  const uses = new Map(modules.map((module) => [module, usesOf(module, problems)]));
  refuseAll(problems);
  return uses;
}

/** Lists the uses of a module's top-level variables and imports. Adds a problem if a used import does not exist. */
function usesOf(module: GraphModule, problems: CompileProblem[]): readonly NameUse[] {
  // The identifiers in `export { a, b }`. Such a statement is removed, so they need no new name.
  const inExports = new Set<unknown>();
  // Each expression `object.name`, by the node of its object.
  const members = new Map<unknown, { readonly node: Node; readonly name: string }>();
  full(module.program, (node) => {
    if (node.type === 'ExportNamedDeclaration') {
      for (const { local } of node.specifiers) inExports.add(local);
    } else if (node.type === 'MemberExpression' && !node.computed) {
      members.set(node.object, { node, name: (node.property as Identifier).name });
    }
  });
  return (module.scopes[0]?.variables ?? []).flatMap((variable): readonly NameUse[] => {
    // A reference with `init` is the declaration that gives the variable its first value, and so no use.
    const nodes = variable.references
      .filter(({ identifier, init }) => !init && !inExports.has(identifier))
      .map(({ identifier }) => identifier as Identifier);
    const imported = importOf(variable, module);
    const target = targetOf(variable, module, new Set());
    if (target === undefined && imported !== null && nodes.length > 0) {
      const text = `No matching export in "${imported.from.path}" for import "${imported.name}"`;
      problems.push(problemIn(module, imported.node.start, text));
    }
    if (target === undefined) return [];
    return nodes.map((node) => {
      const member = members.get(node);
      const isModule = 'program' in target;
      // After `import * as log`, the whole of `log.entryAt` is a use of `entryAt`.
      if (member !== undefined && isModule) {
        const exported = findExport(target, member.name, new Set());
        if (exported !== undefined) return { node: member.node, target: exported };
      }
      return { node, target };
    });
  });
}

/** Reports each assignment to a constant or an import. esbuild refuses these even in code that never runs. */
function constantAssignments(module: GraphModule): readonly CompileProblem[] {
  const references = module.scopes.flatMap((scope) => scope.references);
  return references.flatMap((reference) => {
    const [definition] = reference.resolved?.defs ?? [];
    if (!reference.isWrite() || reference.init || definition === undefined) return [];
    const { name, start } = reference.identifier as Identifier;
    if (definition.type === 'ImportBinding') {
      return [problemIn(module, start, `Cannot assign to import "${name}"`)];
    }
    const isConstant = definition.type === 'Variable' && definition.parent.kind === 'const';
    const text = `Cannot assign to "${name}" because it is a constant`;
    return isConstant ? [problemIn(module, start, text)] : [];
  });
}
