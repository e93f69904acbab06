/**
 * Extracts the code of each scenario from `labs/` as Markdown, for the page on which students read the scenarios. Only
 * a clone of the kit has these sources.
 *
 * A lab defines its scenarios in a table, with a "row" for each:
 *
 *     scenarios(defaults, { '2A.1': { name, title, setup, play }, … })
 *
 * The "script" of a scenario is its `setup` and its `play`. The "helpers" are the functions, constants and methods that
 * a script uses, directly or through other helpers.
 *
 * A helper keeps its body only if its file has scenarios. Other files contain parts of a solution, such as the code
 * with which a puppet votes.
 */
import { join, relative, sep } from 'node:path';
import * as ts from '@typescript/native/ast';
import {
  API,
  type Checker,
  type Symbol as CodeSymbol,
  ModuleKind,
  type Program,
  SymbolFlags,
} from '@typescript/native/async';
import { allLabs } from '../../../labs/optional.ts';
import { ROOT } from '../../sandbox/root.ts';
import { anchorOf, type LabScripts } from './scenario-page.ts';

/** The files whose declarations a page explains: `labs/`, `grader/run/scenario.ts` and `grader/service/`. */
const EXPLAINED = /^(labs\/|grader\/(run\/scenario\.ts|service\/))/;

/** Matches the key of a row, such as `'2A.1'`, and captures its lab. */
const ROW_KEY = /['"]([\dA-Z]+)\.\w+['"]/;

/** Returns the scripts by the ids of their labs. */
export async function readScripts(): Promise<Readonly<Record<string, LabScripts>>> {
  // The native compiler runs in a process of its own. Its synchronous interface hangs under Wine.
  const compiler = new API({ cwd: ROOT });
  try {
    const options = { module: ModuleKind.Preserve, lib: ['lib.es2023.d.ts'], types: [] };
    return await scriptsIn(await compiler.createProgram([join(ROOT, 'labs/optional.ts')], options));
  } finally {
    await compiler.close();
  }
}

async function scriptsIn(program: Program): Promise<Readonly<Record<string, LabScripts>>> {
  const { checker } = program.getProject();
  // Each file is fetched here, and only once. So a helper is always the same object.
  const names = (await program.getSourceFileNames()).filter((name) => EXPLAINED.test(inKit(name)));
  const files = await Promise.all(names.map((name) => program.getSourceFile(name)));
  const rows = files.flatMap((file) =>
    file && inKit(file.fileName).startsWith('labs/') ? rowsIn(file) : [],
  );
  const rowsByLab = Map.groupBy(rows, ({ name }) => ROW_KEY.exec(name.getText())?.[1]);
  const labs = allLabs.map(async ({ id }) => [
    id,
    await formatScripts(rowsByLab.get(id) ?? [], checker),
  ]);
  return Object.fromEntries(await Promise.all(labs));
}

/** Returns the rows below a node. It skips code without a key, because fetching each node takes time. */
function rowsIn(node: ts.Node): readonly ts.PropertyAssignment[] {
  if (!ROW_KEY.test(node.getSourceFile().text.slice(node.pos, node.end))) return [];
  if (ts.isPropertyAssignment(node) && ROW_KEY.test(node.name.getText())) return [node];
  return childrenOf(node).flatMap(rowsIn);
}

/** Formats the scripts of one lab's rows, and all helpers that they use. */
async function formatScripts(
  rows: readonly ts.PropertyAssignment[],
  checker: Checker,
): Promise<LabScripts> {
  const usedHelpers = new Set<ts.Declaration>();
  /**
   * Returns a code block with links to the helpers that it uses, and adds those to `usedHelpers`.
   *
   * @param end - The position at which to cut the code, to hide a body. Cut code gets no links.
   */
  const format = async (nodes: readonly ts.Node[], end?: number): Promise<string> => {
    const searched = end === undefined ? nodes : [];
    const named = await flatMapAsync(searched, (node) => helpersIn(node, checker));
    const used = named.filter((helper) => !nodes.includes(helper));
    for (const helper of used) usedHelpers.add(helper);
    const links = [...new Set(used.map(nameOf))].map((name) => `[${name}](#${anchorOf(name)})`);
    const code = nodes.map((node) => codeOf(node, end)).join(',\n');
    const block = `\`\`\`ts\n${code}\n\`\`\``;
    return links.length === 0 ? block : `${block}\n\nUses ${links.join(', ')}.`;
  };
  const scripts = await Promise.all(
    rows.map(async (row) => {
      const quotedId = row.name.getText();
      return [quotedId.slice(1, -1), await format(await scriptFields(row, checker))];
    }),
  );
  const helpers: string[] = [];
  // The loop also visits the helpers that it adds.
  for (const helper of usedHelpers) {
    const keepsBody = rows.some((row) => row.getSourceFile() === helper.getSourceFile());
    const end = keepsBody ? undefined : bodyStart(helper);
    helpers.push(`### ${nameOf(helper)}\n\n${await format([helper], end)}`);
  }
  helpers.sort(new Intl.Collator('en').compare);
  return { scripts: Object.fromEntries(scripts), helpers };
}

/** Returns the definitions of a row's `setup` and `play`. */
async function scriptFields(
  { initializer: row, parent: table }: ts.PropertyAssignment,
  checker: Checker,
): Promise<readonly ts.Node[]> {
  // The defaults are the first argument in `scenarios(defaults, table)`. Without such a call, only the row counts.
  const [defaults = row] = ts.isCallExpression(table.parent) ? table.parent.arguments : [];
  return flatMapAsync(['setup', 'play'], async (field) => {
    const all = await flatMapAsync([defaults, row], (object) => fieldsIn(object, field, checker));
    // The last definition of a field counts, so a row overrides the defaults of its table.
    return all.slice(-1);
  });
}

/**
 * Returns the definitions of a field in an object, and in the objects that it spreads. If an expression is no object
 * literal but has the field, such as a call, the whole expression counts as the definition.
 */
async function fieldsIn(
  node: ts.Node,
  name: string,
  checker: Checker,
): Promise<readonly ts.Node[]> {
  const [helper] = await helpersAt([node], checker);
  // If the node names a constant, look at that constant's value.
  const constant = helper !== undefined && ts.isVariableDeclaration(helper) ? helper : undefined;
  const value = constant?.initializer ?? node;
  if (!ts.isObjectLiteralExpression(value)) {
    const field = await checker.getPropertyOfType(await checker.getTypeAtLocation(value), name);
    return field === undefined ? [] : [value];
  }
  return flatMapAsync(value.properties, async (property) => {
    if (ts.isSpreadAssignment(property)) return fieldsIn(property.expression, name, checker);
    return property.name.getText() === name ? [property] : [];
  });
}

/** The helper behind each symbol, or none. Most symbols occur many times, and each question to the compiler is slow. */
const helperBySymbol = new WeakMap<CodeSymbol, Promise<readonly ts.Declaration[]>>();

/** Returns the declarations of the helpers that these nodes name. */
async function helpersAt(
  nodes: readonly ts.Node[],
  checker: Checker,
): Promise<readonly ts.Declaration[]> {
  const names = nodes.filter(ts.isIdentifier);
  if (names.length === 0) return [];
  const symbols = await checker.getSymbolAtLocation(names);
  return flatMapAsync(names, async ({ parent }, at) => {
    // In `{ play }`, we want the variable `play`, and not the property.
    const symbol = ts.isShorthandPropertyAssignment(parent)
      ? await checker.getShorthandAssignmentValueSymbol(parent)
      : symbols[at];
    if (symbol === undefined) return [];
    const helper = helperBySymbol.get(symbol) ?? helperOf(symbol, checker);
    helperBySymbol.set(symbol, helper);
    return helper;
  });
}

async function helperOf(symbol: CodeSymbol, checker: Checker): Promise<readonly ts.Declaration[]> {
  // An imported name is an alias of the exported one.
  const isAlias = (symbol.flags & SymbolFlags.Alias) !== 0;
  const { valueDeclaration } = isAlias ? await checker.getAliasedSymbol(symbol) : symbol;
  // The files of TypeScript's library are large, and have no helper.
  if (valueDeclaration === undefined || valueDeclaration.path.endsWith('.d.ts')) return [];
  const found = await valueDeclaration.resolve();
  return found !== undefined && isHelper(found) ? [found] : [];
}

async function flatMapAsync<Item, Result>(
  items: readonly Item[],
  map: (item: Item, at: number) => Promise<readonly Result[]>,
): Promise<readonly Result[]> {
  return (await Promise.all(items.map(map))).flat();
}

/** True for a top-level function, constant or class, or a method, in a file that a page explains. */
function isHelper(declaration: ts.Declaration): boolean {
  const { parent } = statementOf(declaration);
  const isTopLevel =
    ts.isSourceFile(parent) || (ts.isFunctionLike(declaration) && ts.isSourceFile(parent.parent));
  return isTopLevel && EXPLAINED.test(inKit(declaration.getSourceFile().fileName));
}

/** The position at which a class, a function or an object with methods begins its body. */
function bodyStart(helper: ts.Node): number | undefined {
  // The members begin just after the `{`.
  if (ts.isClassDeclaration(helper)) return helper.members.pos - 1;
  const isBody = (node: ts.Node) => 'body' in node.parent && node.parent.body === node;
  const body = nodesIn(helper).find(isBody);
  const objectWithMethods = ts.findAncestor(body, ts.isObjectLiteralExpression);
  return (objectWithMethods ?? body)?.pos;
}

/** The text of a node with its comment, up to an optional position. */
function codeOf(node: ts.Node, end?: number): string {
  const whole = statementOf(node);
  const text = whole
    .getSourceFile()
    .text.slice(whole.pos, end ?? whole.end)
    .replaceAll('\r', '');
  // The text begins at the end of the previous line, which can have a `//` comment. The indentation follows it.
  const [, indent = ''] = /^(?: *\/\/.*)?\n+( *)/.exec(text) ?? [];
  const code = text
    .replaceAll(`\n${indent}`, '\n')
    .replace(/^export /m, '')
    .trim();
  return end === undefined ? code : `${code} { … }`;
}

/** Returns a helper's name. That of a method begins with its type, as in `World.reach`. */
function nameOf(helper: ts.Declaration): string {
  const { parent } = helper;
  const owner =
    ts.isClassDeclaration(parent) || ts.isInterfaceDeclaration(parent) ? `${nameOf(parent)}.` : '';
  return owner + ts.getNameOfDeclaration(helper)?.getText();
}

/** Returns the whole statement `const x = …` for the declaration of `x`. Any other node stays as it is. */
function statementOf(node: ts.Node): ts.Node {
  return ts.isVariableDeclaration(node) ? node.parent.parent : node;
}

/** The results of {@link helpersIn}. Most helpers appear on the pages of several labs. */
const helpersByNode = new WeakMap<ts.Node, Promise<readonly ts.Declaration[]>>();

/** Returns the declarations of the helpers that the code of a node names. */
function helpersIn(node: ts.Node, checker: Checker): Promise<readonly ts.Declaration[]> {
  const helpers = helpersByNode.get(node) ?? helpersAt(nodesIn(node), checker);
  helpersByNode.set(node, helpers);
  return helpers;
}

/** Returns a node and all its descendants. */
function nodesIn(node: ts.Node): readonly ts.Node[] {
  const nodes: ts.Node[] = [];
  const visit = (next: ts.Node): void => {
    nodes.push(next);
    next.forEachChild(visit);
  };
  visit(node);
  return nodes;
}

function childrenOf(node: ts.Node): readonly ts.Node[] {
  const children: ts.Node[] = [];
  // `forEachChild` stops when its callback returns a truthy value, so `void` drops the result of `push`.
  node.forEachChild((child) => void children.push(child));
  return children;
}

function inKit(path: string): string {
  return relative(ROOT, path).replaceAll(sep, '/');
}
