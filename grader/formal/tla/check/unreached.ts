/**
 * Finds the parts of a model that a check did not exercise: expressions that were never evaluated, and conditions with
 * the same result every time.
 */
import { shortened } from '../../../base/text/shortened.ts';
import type { Place } from '../error.ts';
import type { Reach, Tally } from '../semantics/reach.ts';
import type { Expr, Module, Unit } from '../syntax/ast.ts';

/** An expression or a definition that was not exercised. */
export interface Unreached {
  /** A definition or an expression that was never evaluated, or a condition with only one result. */
  readonly kind: 'definition' | 'never' | 'always TRUE' | 'always FALSE';
  readonly at: Place;
  /** The name of the definition that contains it. */
  readonly within: string;
  /** The first line of the expression, shortened if necessary. */
  readonly text: string;
}

/**
 * Returns all unexercised parts, in the order of the modules. Parts of an unevaluated expression are not listed again.
 */
export function unreached(modules: readonly Module[], reach: Reach): Unreached[] {
  return modules.flatMap(({ units, text }) => inUnits(units, text.split('\n'), reach));
}

function inUnits(units: readonly Unit[], lines: readonly string[], reach: Reach): Unreached[] {
  return units.flatMap((unit) => {
    if (unit.type === 'module') return inUnits(unit.module.units, lines, reach);
    if (unit.type !== 'definition') return [];
    const { name, body, at } = unit;
    if (reach.find(body)?.evaluated === 0) {
      return [{ kind: 'definition', at, within: name, text: name }];
    }
    const found: Unreached[] = [];
    const note = (expr: Expr, kind: Unreached['kind']) => {
      const text = excerpt(lines[expr.at.line - 1] ?? '', expr.at.column);
      found.push({ kind, at: expr.at, within: name, text });
    };
    visit(body, { reach, note });
    return found;
  });
}

const EXCERPT_MAX = 60;

function excerpt(line: string, column: number): string {
  const text = line.slice(column - 1).trim();
  return shortened(text, EXCERPT_MAX, { mark: '...' });
}

interface Visit {
  readonly reach: Reach;
  readonly note: (expr: Expr, kind: Unreached['kind']) => void;
}

/**
 * Reports the unexercised expressions in a part of the syntax tree. `reach` has a tally for each compiled expression:
 * how often it was evaluated, and how often it was TRUE (`held`) and FALSE (`failed`).
 */
function visit(part: unknown, given: Visit): void {
  if (Array.isArray(part)) {
    for (const item of part) visit(item, given);
    return;
  }
  if (typeof part !== 'object' || part === null) return;
  if (isExpr(part)) {
    const tally = given.reach.find(part);
    if (tally?.evaluated === 0) {
      given.note(part, 'never');
      return;
    }
    // Only the guards of actions are reported as constant. A literal TRUE or FALSE is constant on purpose.
    if (tally?.guards && part.type !== 'boolean') noteIfConstant(part, tally, given);
    if (part.type === 'and' || part.type === 'or') {
      visitItems(part.items, given);
      return;
    }
    if (part.type === 'implies') noteConstantAntecedent(part.left, given);
    // Skips the left side of `x' = e` and `x = e`. An assignment does not evaluate it, and that is no gap in coverage.
    if (part.type === 'in' || part.type === 'equal') {
      if (part.left.type === 'prime' || part.left.type === 'apply') {
        visit(part.right, given);
        return;
      }
    }
  }
  for (const inner of Object.values(part)) visit(inner, given);
}

/** Visits items up to the first one that was never evaluated: those after it were not evaluated either. */
function visitItems(items: readonly Expr[], given: Visit): void {
  for (const item of items) {
    visit(item, given);
    if (given.reach.find(item)?.evaluated === 0) return;
  }
}

function isExpr(part: object): part is Expr {
  return 'type' in part && 'at' in part;
}

/** Reports a condition that had the same result every time. */
function noteIfConstant(expr: Expr, { held, failed }: Tally, { note }: Visit): void {
  if (held > 0 && failed === 0) note(expr, 'always TRUE');
  if (held === 0 && failed > 0) note(expr, 'always FALSE');
}

/** Reports the `A` of `A => B` if it was always TRUE. If it was always FALSE, `B` is reported as never evaluated. */
function noteConstantAntecedent(left: Expr, given: Visit): void {
  const tally = given.reach.find(left);
  if (tally !== undefined && tally.held > 0) noteIfConstant(left, tally, given);
}
