/** Facts about the expressions of a module that the syntax tree alone tells. */
import type { Definition, Expr, Module } from '../syntax/ast.ts';

export function definitionsOf({ units }: Module): Definition[] {
  return units.filter((unit) => unit.type === 'definition');
}

/** Returns a module with the declarations of all that it extends, so that their actions and numbers are known. */
export function withParents(module: Module, library: (name: string) => Module | null): Module {
  const parents = module.extends.flatMap(({ name }) => library(name) ?? []);
  const units = parents.flatMap((parent) => withParents(parent, library).units);
  return { ...module, units: [...units, ...module.units] };
}

/** Types of nodes that have a place, but are no expressions. */
const UNITS: readonly unknown[] = ['definition', 'instance', 'recursive'];

function isExpr(part: object): part is Expr {
  return 'type' in part && !UNITS.includes(part.type);
}

/** Returns the expressions directly inside an expression, including the bodies of LET definitions. */
export function childrenOf(expr: Expr): Expr[] {
  const inside = (part: unknown): Expr[] => {
    if (typeof part !== 'object' || part === null) return [];
    return isExpr(part) ? [part] : Object.values(part).flatMap(inside);
  };
  return Object.values(expr).flatMap(inside);
}

/** Returns an expression and all expressions inside it, the outer ones first. */
function allOf(expr: Expr): Expr[] {
  return [expr, ...childrenOf(expr).flatMap(allOf)];
}

/**
 * Returns a test for actions: expressions that mention the next state, directly or through a definition.
 *
 * @param others - The names of further operators that count as actions.
 */
export function actionTest(
  module: Module,
  others: readonly string[] = [],
): (expr: Expr) => boolean {
  const names = new Set(others);
  const isAction = (expr: Expr): boolean =>
    ['prime', 'unchanged', 'box'].includes(expr.type) ||
    (expr.type === 'apply' && names.has(expr.name)) ||
    childrenOf(expr).some(isAction);
  for (const { name, body } of definitionsOf(module)) if (isAction(body)) names.add(name);
  return isAction;
}

export const ORDERINGS: readonly string[] = ['<', '<=', '>', '>='];
const ARITHMETIC: readonly string[] = ['+', '-', '*', '\\div', '%'];

/**
 * Returns a test for numbers. TLA+ has no types, so it goes by names: if the module computes with `m.term` anywhere,
 * every field `term` is a number, unless the module also applies that field as a function.
 */
export function numberTest(module: Module): (expr: Expr) => boolean {
  const all = definitionsOf(module).flatMap(({ body }) => allOf(body));
  const operands = all.flatMap((expr) =>
    expr.type === 'apply' && [...ORDERINGS, ...ARITHMETIC, '..'].includes(expr.name)
      ? expr.args
      : [],
  );
  // The names of numbers: the operators that return one, and the operands of those that take one.
  const names = new Set([...ARITHMETIC, 'Len', 'Cardinality', ...operands.map(nameOf)]);
  const functions = new Set(all.flatMap((expr) => (expr.type === 'call' ? [pathOf(expr.of)] : [])));
  names.delete(''); // `nameOf` returns this for an expression without a name.
  const isNumber = (expr: Expr): boolean =>
    expr.type === 'number' || (names.has(nameOf(expr)) && !functions.has(pathOf(expr)));
  // A definition or a field that is given a number is one, too.
  const assignments = [
    ...definitionsOf(module).map(({ name, body }) => ({ name, value: body })),
    ...all
      .flatMap((expr) => (expr.type === 'record' ? expr.fields : []))
      .map(({ name, value }) => ({ name: `.${name}`, value })),
  ];
  // Each new name can reveal further ones, so repeat until a pass adds none.
  let sizeBefore = 0;
  while (names.size > sizeBefore) {
    sizeBefore = names.size;
    for (const { name, value } of assignments) {
      const results = value.type === 'if' ? [value.yes, value.no] : [value];
      if (results.some(isNumber)) names.add(name);
    }
  }
  return isNumber;
}

/** `Len` for `Len(x)`, `.term` for `m.term`, and `.nextIndex[]` for `s.nextIndex[j]`. */
function nameOf(expr: Expr): string {
  if (expr.type === 'call') return `${nameOf(expr.of)}[]`;
  if (expr.type === 'field') return `.${expr.name}`;
  return expr.type === 'apply' ? expr.name : '';
}

/** Like `nameOf`, but with the record: `m.term`. */
function pathOf(expr: Expr): string {
  return expr.type === 'field' ? `${nameOf(expr.of)}.${expr.name}` : nameOf(expr);
}
