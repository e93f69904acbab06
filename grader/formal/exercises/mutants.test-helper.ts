/** Makes every small change of a formula, from its syntax tree. */
import type { Expr } from '../tla/syntax/ast.ts';

interface ChangedFormula {
  readonly expr: Expr;
  /** `12:5 < to <=`: line, column and change. */
  readonly change: string;
}

const ORDERS = ['<', '<=', '>', '>='];
const ALIKE: readonly (readonly string[])[] = [
  ORDERS,
  ['+', '-'],
  ['\\cup', '\\cap', '\\'],
  ['Min', 'Max'],
  ['BaseIndex', 'LastIndex', 'LastTerm'],
  ['Follower', 'Candidate', 'Leader'],
  ['from', 'to'],
  ['matchIndex', 'nextIndex'],
  ['currentTerm', 'commitIndex'],
  ['term', 'lastLogTerm', 'lastLogIndex'],
  ['prevLogIndex', 'leaderCommit'],
  ['lastIncludedIndex', 'lastIncludedTerm'],
  ['i', 'j'],
];

/** All formulas that differ from this one in one place. */
export function changesOf(part: unknown): ChangedFormula[] {
  if (typeof part !== 'object' || part === null) return [];
  const own = 'type' in part && 'at' in part ? changesAtRoot(part as Expr) : [];
  const inner = Object.entries(part).flatMap(([key, value]) =>
    changesOf(value).map(({ expr, change }) => {
      const whole: unknown = Array.isArray(part)
        ? part.with(Number(key), expr)
        : { ...part, [key]: expr };
      return { expr: whole as Expr, change };
    }),
  );
  return [...own, ...inner];
}

function changesAtRoot(expr: Expr): ChangedFormula[] {
  const { at } = expr;
  const applied = (name: string, ...args: Expr[]): Expr => {
    return { type: 'apply', prefix: [], name, args, at };
  };
  const offByOne = (args: readonly Expr[], make: (args: Expr[]) => Expr) =>
    args.flatMap((arg, n) =>
      ['+', '-'].map((sign) => {
        const moved = applied(sign, arg, { type: 'number', value: 1, at });
        return [`operand ${n + 1} ${sign} 1`, make(args.with(n, moved))] as const;
      }),
    );
  const changes: (readonly [string, Expr])[] = [];
  if (expr.type === 'and' || expr.type === 'or') {
    changes.push([`other than ${expr.type}`, { ...expr, type: expr.type === 'or' ? 'and' : 'or' }]);
    expr.items.forEach((_, n) => {
      changes.push([`without part ${n + 1}`, { ...expr, items: expr.items.toSpliced(n, 1) }]);
    });
  }
  if (expr.type === 'apply' || expr.type === 'field') {
    const others = ALIKE.find((names) => names.includes(expr.name)) ?? [];
    for (const name of others.filter((other) => other !== expr.name)) {
      changes.push([`${expr.name} to ${name}`, { ...expr, name }]);
    }
  }
  if (expr.type === 'apply' && expr.args.length > 1) {
    changes.push(...offByOne(expr.args, (args) => ({ ...expr, args })));
    if (!['+', '*', '\\cup', '\\cap'].includes(expr.name)) {
      changes.push(['operands swapped', { ...expr, args: expr.args.toReversed() }]);
    }
  }
  if (expr.type === 'equal') {
    for (const name of ORDERS) changes.push([`= to ${name}`, applied(name, expr.left, expr.right)]);
  }
  if (expr.type === 'if') changes.push(['only THEN', expr.yes], ['only ELSE', expr.no]);
  if (expr.type === 'implies') changes.push(['no condition', expr.right]);
  if (expr.type === 'forall') changes.push(['\\A to \\E', { ...expr, type: 'exists' }]);
  if (expr.type === 'except' && expr.updates.length > 1) {
    expr.updates.forEach((_, n) => {
      changes.push([`without update ${n + 1}`, { ...expr, updates: expr.updates.toSpliced(n, 1) }]);
    });
  }
  return changes.map(([change, changed]) => ({
    expr: changed,
    change: `${at.line}:${at.column} ${change}`,
  }));
}
