/**
 * The conditions under which an expression has a value that TLA+ defines. As in TLC, they follow the order of
 * evaluation: in `A /\ B`, B needs a value only if A holds.
 */
import type { Place } from '../error.ts';
import type { Bound, Expr, ExprOf, Update } from '../syntax/ast.ts';
import { IdentityCache } from './cache.ts';
import {
  evaluate,
  formulaAt,
  onlyArgument,
  placed,
  primed,
  rangesOf,
  refuseExpression,
  setAt,
  updated,
} from './evaluate.ts';
import { domainOf, partOf } from './operators.ts';
import { exists, forall } from './quantifiers.ts';
import { type LinkScope, unfold, withLet, withLocal } from './scope.ts';
import { extremes } from './sets.ts';
import {
  and,
  atMost,
  conjunctsOf,
  FALSE,
  implies,
  not,
  ONE,
  type SmtTerm,
  subterms,
  TRUE,
  text,
} from './terms.ts';
import { expectKind, type LinkValue, membersOf, single, some, termOf } from './values.ts';

export interface ValueCondition {
  readonly guard: SmtTerm;
  /** It must be true wherever the guard is. */
  readonly holds: SmtTerm;
  readonly what: string;
  readonly at: Place;
}

type ValueConditions = readonly ValueCondition[];

const condition = (holds: SmtTerm, what: string, at: Place): ValueCondition => ({
  guard: TRUE,
  holds,
  what,
  at,
});

export function conditionsOf(expr: Expr, scope: LinkScope): ValueConditions {
  const all = placed(expr, () => collect(expr, scope)).filter(
    ({ guard, holds }) => guard !== FALSE && holds !== TRUE,
  );
  const covers = (weaker: ValueCondition, { guard, holds }: ValueCondition): boolean =>
    weaker.holds === holds &&
    conjunctsOf(weaker.guard).every((part) => conjunctsOf(guard).includes(part));
  const kept: ValueCondition[] = [];
  for (const each of all) if (!kept.some((old) => covers(old, each))) kept.push(each);
  return kept;
}

function collect(expr: Expr, scope: LinkScope): ValueConditions {
  const of = (...parts: readonly Expr[]): ValueConditions =>
    parts.flatMap((part) => conditionsOf(part, scope));
  const test = (part: Expr): SmtTerm => formulaAt(part, scope);
  switch (expr.type) {
    case 'boolean':
    case 'number':
    case 'string':
    case 'old':
      return [];
    case 'set':
    case 'product':
      return of(...expr.items);
    case 'tuple':
      return [...of(...expr.items), ...expr.items.flatMap((item) => asEntry(item, scope))];
    case 'record':
    case 'records':
      return of(...expr.fields.map(({ value }) => value));
    case 'functions':
      return of(expr.from, expr.to);
    case 'not':
      return of(expr.of);
    case 'iff':
    case 'equal':
    case 'in':
      return of(expr.left, expr.right);
    case 'prime':
      return conditionsOf(expr.of, primed(expr, scope));
    case 'let':
      return conditionsOf(expr.body, withLet(expr, scope));
    case 'implies':
      return [...of(expr.left), ...provided(test(expr.left), () => of(expr.right))];
    case 'if':
      return [
        ...of(expr.test),
        ...provided(test(expr.test), () => of(expr.yes)),
        ...provided(not(test(expr.test)), () => of(expr.no)),
      ];
    case 'and':
    case 'or': {
      const goesOn = (item: Expr): SmtTerm => (expr.type === 'and' ? test(item) : not(test(item)));
      const from = ([first, ...rest]: readonly Expr[]): ValueConditions =>
        first === undefined ? [] : [...of(first), ...provided(goesOn(first), () => from(rest))];
      return from(expr.items);
    }
    case 'forall':
    case 'exists':
    case 'map':
    case 'function':
      return forEach(expr.bounds, expr.body, scope);
    case 'filter':
      return forEach([expr.bound], expr.body, scope);
    case 'choose': {
      const holds = some(setAt(expr.bound.set, scope), () => TRUE);
      return [...of(expr.bound.set), condition(holds, 'CHOOSE has a member to choose', expr.at)];
    }
    case 'field':
      return [...of(expr.of), hasPart(evaluate(expr.of, scope), single(text(expr.name)), expr.at)];
    case 'call':
      return [
        ...of(expr.of, ...expr.args),
        hasPart(evaluate(expr.of, scope), evaluate(onlyArgument(expr), scope), expr.at),
      ];
    case 'except':
      return [...of(expr.of), ...ofUpdates(evaluate(expr.of, scope), expr.updates, scope)];
    case 'apply':
      return ofApplication(expr, scope);
    default:
      return refuseExpression(expr);
  }
}

/** Most conditions repeat a part of their guard, as in `IF S = {} THEN 0 ELSE log[Max(S)]`. Those need no solver. */
export function provided(outer: SmtTerm, conditions: () => ValueConditions): ValueConditions {
  if (outer === FALSE) return [];
  return conditions().flatMap(({ holds, ...rest }) => {
    const guard = and(outer, rest.guard);
    const given = conjunctsOf(guard);
    const members = subterms([holds]).flatMap((term) => {
      const { hasAny, isMember } = extremes.get(term) ?? { hasAny: TRUE, isMember: TRUE };
      return conjunctsOf(hasAny).every((part) => given.includes(part)) ? conjunctsOf(isMember) : [];
    });
    const open = conjunctsOf(holds).filter(
      (part) => !given.includes(part) && !members.includes(part),
    );
    return open.length === 0 ? [] : [{ ...rest, guard, holds: and(...open) }];
  });
}

function forEach(bounds: readonly Bound[], body: Expr, scope: LinkScope): ValueConditions {
  const over = (
    [first, ...rest]: ReturnType<typeof rangesOf>,
    inner: LinkScope,
  ): ValueConditions => {
    if (first === undefined) return conditionsOf(body, inner);
    return membersOf(first[1]).flatMap(({ variables, guard, value }) =>
      provided(guard, () => over(rest, withLocal(inner, first[0], value))).map((each) =>
        closed(variables, each),
      ),
    );
  };
  return [
    ...bounds.flatMap(({ set }) => conditionsOf(set, scope)),
    ...over(rangesOf(bounds, scope), scope),
  ];
}

/** Says that a condition holds for all values of some variables. Parts without them stay visible to `provided`. */
function closed(
  variables: readonly SmtTerm[],
  { guard, holds, ...rest }: ValueCondition,
): ValueCondition {
  const isOpen = ({ free }: SmtTerm): boolean => free.some((v) => variables.includes(v));
  const outer = and(...conjunctsOf(guard).filter((part) => !isOpen(part)));
  const inner = and(...conjunctsOf(guard).filter(isOpen));
  if (isOpen(holds))
    return { ...rest, guard: outer, holds: forall(variables, implies(inner, holds)) };
  return { ...rest, guard: and(outer, exists(variables, inner)), holds };
}

function hasPart(whole: LinkValue, key: LinkValue, at: Place): ValueCondition {
  return condition(domainOf(whole).has(key), 'the field or index exists', at);
}

function ofUpdates(
  whole: LinkValue,
  [update, ...later]: readonly Update[],
  scope: LinkScope,
): ValueConditions {
  if (update === undefined) return [];
  const conditions: ValueCondition[] = [];
  let old = whole;
  for (const step of update.path) {
    const key = evaluate(step, scope);
    conditions.push(...conditionsOf(step, scope), hasPart(old, key, update.at));
    old = partOf(old, key);
  }
  const ofValue = conditionsOf(update.value, withLocal(scope, '@', old));
  return [...conditions, ...ofValue, ...ofUpdates(updated(whole, update, scope), later, scope)];
}

/** `LogSorts.stored` keeps a record only if it is in `Entry`. */
function asEntry(item: Expr, scope: LinkScope): ValueConditions {
  const { sorts } = scope.names;
  const value = evaluate(item, scope);
  return sorts?.isNewEntry(value)
    ? [condition(sorts.entries.has(value), 'the item is in Entry', item.at)]
    : [];
}

const known = new IdentityCache<ValueConditions>();

function ofApplication(use: ExprOf<'apply'>, scope: LinkScope): ValueConditions {
  const unfolded = unfold(use, scope);
  if (unfolded !== null)
    return known.get([unfolded], () => conditionsOf(unfolded.body, unfolded.scope));
  const ofArguments = use.args.flatMap((arg) => conditionsOf(arg, scope));
  if (use.name === 'Append')
    return [...ofArguments, ...use.args.flatMap((arg) => asEntry(arg, scope))];
  const [whole, from, to] =
    use.name === 'SubSeq' ? use.args.map((arg) => evaluate(arg, scope)) : [];
  if (whole === undefined || from === undefined || to === undefined) return ofArguments;
  const [first, last] = [termOf(from, 'Int'), termOf(to, 'Int')];
  const holds = implies(
    atMost(first, last),
    and(atMost(ONE, first), atMost(last, expectKind('sequence', whole).length)),
  );
  return [...ofArguments, condition(holds, 'SubSeq stays inside its sequence', use.at)];
}
