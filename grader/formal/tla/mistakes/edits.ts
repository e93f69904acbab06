/**
 * Finds the small edits of a TLA+ module's text that put one mistake into it, for mutation testing. There are four
 * kinds:
 *
 * - dropped: `A /\ B` becomes `A /\ TRUE`.
 * - comparison: `a < b` becomes `a <= b`.
 * - off by one: `log[n]` becomes `log[n + 1]`.
 * - swapped: `a - b` becomes `b - a`.
 */
import type { Expr, Module } from '../syntax/ast.ts';
import { actionTest, childrenOf, numberTest, ORDERINGS } from './expressions.ts';

export const MISTAKE_KINDS = ['dropped', 'comparison', 'off by one', 'swapped'] as const;
export type MistakeKind = (typeof MISTAKE_KINDS)[number];

/** A part of the module's text, by offsets. */
interface TextRange {
  readonly start: number;
  readonly end: number;
}

export interface SpecEdit extends TextRange {
  readonly kind: MistakeKind;
  readonly text: string;
}

/** The replacements of each comparison. An ordering is not reversed here, because swapped operands do that. */
const COMPARISONS: Readonly<Record<string, readonly string[]>> = {
  '<': ['<='],
  '<=': ['<', '='],
  '>': ['>='],
  '>=': ['>', '='],
  '=': ['#'],
  '#': ['='],
  '\\in': ['\\notin'],
  '\\notin': ['\\in'],
};

/** The infix operators for which the order of the operands matters. */
const ORDERED: readonly string[] = [...ORDERINGS, '-', '..', '\\', '\\o', '\\subseteq'];

/**
 * Splits the text between two operands, such as `) <= (`. It captures the closing parentheses of the left operand, the
 * space before the sign, the sign, and the space after it.
 */
const BETWEEN_OPERANDS = /^((?:\s*\))*)(\s*)([^\s(),]+)(\s*)/;

export class Editor {
  readonly #text: string;
  readonly #lineStarts: readonly number[];
  readonly #variables: ReadonlySet<string>;
  readonly #isAction: (expr: Expr) => boolean;
  readonly #isNumber: (expr: Expr) => boolean;

  constructor(module: Module) {
    this.#text = module.text;
    this.#lineStarts = [0, ...[...module.text.matchAll(/\n/g)].map(({ index }) => index + 1)];
    this.#variables = new Set(
      module.units.flatMap((unit) => (unit.type === 'variables' ? unit.names : [])),
    );
    this.#isAction = actionTest(module);
    this.#isNumber = numberTest(module);
  }

  /** Returns the edits of an expression and of all expressions inside it. */
  edits(expr: Expr, parent: Expr | null = null): SpecEdit[] {
    // `[]P`, `x'` and `UNCHANGED x` get no edits.
    if (['always', 'prime', 'unchanged'].includes(expr.type)) return [];
    // `a # b` is stored as `~(a = b)`, and both have the same place.
    const isRepeated = parent?.at === expr.at;
    const here = isRepeated
      ? []
      : [
          ...this.#dropped(expr),
          ...this.#compared(expr),
          ...this.#offByOne(expr, parent),
          ...this.#swapped(expr),
        ];
    return [...here, ...childrenOf(expr).flatMap((child) => this.edits(child, expr))];
  }

  /**
   * Replaces a conjunct with TRUE, or a disjunct with FALSE. A conjunct that assigns a variable stays, because the next
   * state would be incomplete without it.
   */
  #dropped(expr: Expr): SpecEdit[] {
    if (expr.type !== 'and' && expr.type !== 'or') return [];
    const text = expr.type === 'and' ? 'TRUE' : 'FALSE';
    // A formula such as `Init /\ [][Next]_vars` stays whole.
    if (expr.items.some(({ type }) => type === 'always')) return [];
    return expr.items
      .filter((item) => expr.type === 'or' || !this.#assigns(item))
      .map((item) => ({ kind: 'dropped', ...this.#range(item), text }));
  }

  /** Replaces the sign of a comparison. An `=` between numbers becomes `<=` and `>=`. */
  #compared(expr: Expr): SpecEdit[] {
    const infix = this.#infix(expr);
    if (infix === null || this.#assigns(expr)) return [];
    const sign = this.#slice(infix.sign);
    const isEquationOfNumbers = sign === '=' && infix.operands.some(this.#isNumber);
    const signs = isEquationOfNumbers ? ['<=', '>='] : COMPARISONS[sign];
    return (signs ?? []).map((text) => ({ kind: 'comparison', ...infix.sign, text }));
  }

  /**
   * Adds 1 to a number, or subtracts 1. It skips edits that would mostly repeat others: those of an operand of an infix
   * operator other than `..`, and those of an expression such as `n + 1`, whose literal gets its own edits.
   */
  #offByOne(expr: Expr, parent: Expr | null): SpecEdit[] {
    if (!this.#isNumber(expr)) return [];
    const range = this.#range(expr);
    const edit = (text: string): SpecEdit => ({ kind: 'off by one', ...range, text });
    if (expr.type === 'number') {
      return [expr.value + 1, expr.value - 1]
        .filter((value) => value >= 0)
        .map(String)
        .map(edit);
    }
    const around = parent === null ? null : this.#infix(parent);
    const isOperand = around !== null && this.#slice(around.sign) !== '..';
    const hasLiteral = this.#infix(expr)?.operands.some(({ type }) => type === 'number') ?? false;
    if (isOperand || hasLiteral) return [];
    return ['+', '-'].map((sign) => edit(`${this.#slice(range)} ${sign} 1`));
  }

  /** Swaps the operands of an infix operator, or two numbers that follow each other in the arguments of an operator. */
  #swapped(expr: Expr): SpecEdit[] {
    if (expr.type !== 'apply') return [];
    const infix = this.#infix(expr);
    if (infix !== null)
      return ORDERED.includes(expr.name) ? [this.#swap(infix.left, infix.right)] : [];
    return expr.args.flatMap((one, index) => {
      const other = expr.args[index + 1];
      if (other === undefined || !this.#isNumber(one) || !this.#isNumber(other)) return [];
      return [this.#swap(this.#range(one), this.#range(other))];
    });
  }

  #swap(one: TextRange, other: TextRange): SpecEdit {
    const text = this.#slice(other) + this.#text.slice(one.end, other.start) + this.#slice(one);
    return { kind: 'swapped', start: one.start, end: other.end, text };
  }

  /** True for an action, and for `variable = value` in an initial predicate. */
  #assigns(expr: Expr): boolean {
    if (this.#isAction(expr)) return true;
    return (
      expr.type === 'equal' && expr.left.type === 'apply' && this.#variables.has(expr.left.name)
    );
  }

  /** Returns the parts of `left sign right`, with the parentheses of its operands; `null` for other expressions. */
  #infix(expr: Expr) {
    // For `a # b`, take the operands of the `a = b` inside it.
    const inner = expr.type === 'not' && expr.of.at === expr.at ? expr.of : expr;
    const [first, second, third] = ['apply', 'equal', 'in'].includes(inner.type)
      ? childrenOf(inner)
      : [];
    if (first === undefined || second === undefined || third !== undefined) return null;
    const { start, end } = this.#range(expr);
    // The syntax tree has no place for the sign. It lies between the operands, after the left one's closing
    // parentheses.
    const gap = { start: this.#range(first).end, end: this.#range(second).start };
    const [, closing = '', before = '', sign, after = ''] =
      BETWEEN_OPERANDS.exec(this.#slice(gap)) ?? [];
    if (sign === undefined) return null;
    const at = gap.start + closing.length + before.length;
    return {
      operands: [first, second],
      left: { start, end: gap.start + closing.length },
      sign: { start: at, end: at + sign.length },
      right: { start: at + sign.length + after.length, end },
    };
  }

  #range({ at: { line, column, length = 0 } }: Expr): TextRange {
    const start = (this.#lineStarts[line - 1] ?? 0) + column - 1;
    return { start, end: start + length };
  }

  #slice({ start, end }: TextRange): string {
    return this.#text.slice(start, end);
  }
}
