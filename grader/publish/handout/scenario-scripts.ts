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
import { API, type Checker, ModuleKind, type Program, SymbolFlags } from '@typescript/native/sync';
import { allLabs } from '../../../labs/optional.ts';
import { ROOT } from '../../sandbox/root.ts';
import { anchorOf, type LabScripts } from './scenario-page.ts';

/** The files whose declarations a page explains: `labs/`, `grader/run/scenario.ts` and `grader/service/`. */
const EXPLAINED = /^(labs\/|grader\/(run\/scenario\.ts|service\/))/;

/** Returns the scripts by the ids of their labs. */
export function readScripts(): Readonly<Record<string, LabScripts>> {
  // The native compiler runs in a process of its own.
  const compiler = new API({ cwd: ROOT });
  try {
    const options = { module: ModuleKind.Preserve, lib: ['lib.es2023.d.ts'], types: [] };
    return scriptsIn(compiler.createProgram([join(ROOT, 'labs/optional.ts')], options));
  } finally {
    compiler.close();
  }
}

function scriptsIn(program: Program): Readonly<Record<string, LabScripts>> {
  const { checker } = program.getProject();
  const rows = program
    .getSourceFileNames()
    .filter((name) => inKit(name).startsWith('labs/'))
    .flatMap((name) => program.getSourceFile(name) ?? [])
    .flatMap(nodesIn)
    .filter(ts.isPropertyAssignment);
  // The key of a row begins with its lab, as in `'2A.1'`.
  const rowsOf = (lab: string) =>
    rows.filter(({ name }) => ts.isStringLiteral(name) && name.text.startsWith(`${lab}.`));
  return Object.fromEntries(allLabs.map(({ id }) => [id, formatScripts(rowsOf(id), checker)]));
}

/** Formats the scripts of one lab's rows, and all helpers that they use. */
function formatScripts(rows: readonly ts.PropertyAssignment[], checker: Checker): LabScripts {
  const usedHelpers = new Set<ts.Declaration>();
  /**
   * Returns a code block with links to the helpers that it uses, and adds those to `usedHelpers`.
   *
   * @param end - The position at which to cut the code, to hide a body. Cut code gets no links.
   */
  const format = (nodes: readonly ts.Node[], end?: number): string => {
    const searched = end === undefined ? nodes.flatMap(nodesIn) : [];
    const used = helpersAt(searched, checker).filter((helper) => !nodes.includes(helper));
    for (const helper of used) usedHelpers.add(helper);
    const links = [...new Set(used.map(nameOf))].map((name) => `[${name}](#${anchorOf(name)})`);
    const code = nodes.map((node) => codeOf(node, end)).join(',\n');
    const block = `\`\`\`ts\n${code}\n\`\`\``;
    return links.length === 0 ? block : `${block}\n\nUses ${links.join(', ')}.`;
  };
  const scripts = rows.map((row) => {
    const quotedId = row.name.getText();
    return [quotedId.slice(1, -1), format(scriptFields(row, checker))];
  });
  const helpers: string[] = [];
  // The loop also visits the helpers that it adds.
  for (const helper of usedHelpers) {
    const keepsBody = rows.some((row) => row.getSourceFile() === helper.getSourceFile());
    const end = keepsBody ? undefined : bodyStart(helper);
    helpers.push(`### ${nameOf(helper)}\n\n${format([helper], end)}`);
  }
  helpers.sort(new Intl.Collator('en').compare);
  return { scripts: Object.fromEntries(scripts), helpers };
}

/** Returns the definitions of a row's `setup` and `play`. */
function scriptFields(
  { initializer: row, parent: table }: ts.PropertyAssignment,
  checker: Checker,
): readonly ts.Node[] {
  // The defaults are the first argument in `scenarios(defaults, table)`. Without such a call, only the row counts.
  const [defaults = row] = ts.isCallExpression(table.parent) ? table.parent.arguments : [];
  // The last definition of a field counts, so a row overrides the defaults of its table.
  return ['setup', 'play'].flatMap((field) =>
    [defaults, row].flatMap((object) => fieldsIn(object, field, checker)).slice(-1),
  );
}

/**
 * Returns the definitions of a field in an object, and in the objects that it spreads. If an expression is no object
 * literal but has the field, such as a call, the whole expression counts as the definition.
 */
function fieldsIn(node: ts.Node, name: string, checker: Checker): readonly ts.Node[] {
  const [helper] = helpersAt([node], checker);
  // If the node names a constant, look at that constant's value.
  const constant = helper !== undefined && ts.isVariableDeclaration(helper) ? helper : undefined;
  const value = constant?.initializer ?? node;
  if (!ts.isObjectLiteralExpression(value))
    return checker.getPropertyOfType(checker.getTypeAtLocation(value), name) ? [value] : [];
  return value.properties.flatMap((property) => {
    if (ts.isSpreadAssignment(property)) return fieldsIn(property.expression, name, checker);
    return property.name.getText() === name ? [property] : [];
  });
}

/** Returns the declarations of the helpers that these nodes name. It asks the compiler once, and not for each node. */
function helpersAt(nodes: readonly ts.Node[], checker: Checker): readonly ts.Declaration[] {
  const names = nodes.filter(ts.isIdentifier);
  const symbols = checker.getSymbolAtLocation(names);
  return names.flatMap(({ parent }, at) => {
    // In `{ play }`, we want the variable `play`, and not the property.
    const symbol = ts.isShorthandPropertyAssignment(parent)
      ? checker.getShorthandAssignmentValueSymbol(parent)
      : symbols[at];
    if (symbol === undefined) return [];
    // An imported name is an alias of the exported one.
    const isAlias = (symbol.flags & SymbolFlags.Alias) !== 0;
    const found = (isAlias ? checker.getAliasedSymbol(symbol) : symbol).valueDeclaration?.resolve();
    return found !== undefined && isHelper(found) ? [found] : [];
  });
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

/** Returns a node and all its descendants. */
function nodesIn(node: ts.Node): readonly ts.Node[] {
  const nodes = [node];
  // `forEachChild` stops when its callback returns a truthy value, so `void` drops the result of `push`.
  node.forEachChild((child) => void nodes.push(...nodesIn(child)));
  return nodes;
}

function inKit(path: string): string {
  return relative(ROOT, path).replaceAll(sep, '/');
}
