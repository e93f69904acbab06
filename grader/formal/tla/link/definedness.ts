/**
 * Finds the conditions under which an expression of TLA+ is well defined. For example, `log[n]` has a value only if n
 * is an index of the log. The solver must prove these conditions, because `evaluate.ts` gives such an expression an
 * arbitrary value otherwise.
 *
 * As in TLC, the conditions follow the order of evaluation: in `A /\ B`, B needs a value only if A holds. A is then the
 * guard of B's conditions.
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

/** The claim `guard => holds`. */
export interface ValueCondition {
  readonly guard: SmtTerm;
  /** It must be true wherever the guard is. */
  readonly holds: SmtTerm;
  /** The claim in words, for the report. */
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

/** Returns the conditions of an expression. It leaves out those that are trivial, or follow from an earlier one. */
export function conditionsOf(expr: Expr, scope: LinkScope): ValueConditions {
  const all = placed(expr, () => collect(expr, scope)).filter(
    ({ guard, holds }) => guard !== FALSE && holds !== TRUE,
  );
  /** True if `earlier` claims the same under a part of the guard, and so implies the other condition. */
  const covers = (earlier: ValueCondition, { guard, holds }: ValueCondition): boolean =>
    earlier.holds === holds &&
    conjunctsOf(earlier.guard).every((part) => conjunctsOf(guard).includes(part));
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
      return [...of(...expr.items), ...expr.items.flatMap((item) => entryConditions(item, scope))];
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
      // The later items are evaluated only if this one is true (in `/\`), or false (in `\/`).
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

/**
 * Adds the guard `outer` to some conditions, and drops the parts that then need no solver.
 *
 * A part needs none if the guard has it as a conjunct. Nor does it if it only says that a maximum or a minimum is in
 * its set, and the guard says that the set has a member, as in `IF S = {} THEN 0 ELSE log[Max(S)]`.
 */
export function provided(outer: SmtTerm, conditions: () => ValueConditions): ValueConditions {
  if (outer === FALSE) return [];
  return conditions().flatMap(({ holds, ...rest }) => {
    const guard = and(outer, rest.guard);
    const given = conjunctsOf(guard);
    const memberships = subterms([holds]).flatMap((term) => {
      const extreme = extremes.get(term);
      if (extreme === undefined) return [];
      const hasMember = conjunctsOf(extreme.hasAny).every((part) => given.includes(part));
      return hasMember ? conjunctsOf(extreme.isMember) : [];
    });
    const unproved = conjunctsOf(holds).filter(
      (part) => !given.includes(part) && !memberships.includes(part),
    );
    return unproved.length === 0 ? [] : [{ ...rest, guard, holds: and(...unproved) }];
  });
}

/** Returns the conditions of the sets in `x \in S, y \in T`, and those of `body` for all their members. */
function forEach(bounds: readonly Bound[], body: Expr, scope: LinkScope): ValueConditions {
  const over = (
    [first, ...rest]: ReturnType<typeof rangesOf>,
    inner: LinkScope,
  ): ValueConditions => {
    if (first === undefined) return conditionsOf(body, inner);
    const [name, set] = first;
    return membersOf(set).flatMap(({ variables, guard, value }) =>
      provided(guard, () => over(rest, withLocal(inner, name, value))).map((each) =>
        forAllValues(variables, each),
      ),
    );
  };
  return [
    ...bounds.flatMap(({ set }) => conditionsOf(set, scope)),
    ...over(rangesOf(bounds, scope), scope),
  ];
}

/**
 * Quantifies a condition over all values of some variables. The conjuncts of its guard that do not mention them stay
 * outside the quantifier, where `provided` can still compare them.
 */
function forAllValues(
  variables: readonly SmtTerm[],
  { guard, holds, ...rest }: ValueCondition,
): ValueCondition {
  const usesVariables = ({ free }: SmtTerm): boolean => free.some((v) => variables.includes(v));
  const outer = and(...conjunctsOf(guard).filter((part) => !usesVariables(part)));
  const inner = and(...conjunctsOf(guard).filter(usesVariables));
  if (usesVariables(holds))
    return { ...rest, guard: outer, holds: forall(variables, implies(inner, holds)) };
  // The claim is the same for all values, so it must hold as soon as any of them satisfies the guard.
  return { ...rest, guard: and(outer, exists(variables, inner)), holds };
}

function hasPart(whole: LinkValue, key: LinkValue, at: Place): ValueCondition {
  return condition(domainOf(whole).has(key), 'the field or index exists', at);
}

/** Returns the conditions of the updates of an `EXCEPT`. Each update sees the result of those before it. */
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

/**
 * Returns the condition that a record which goes into a sequence is in `Entry`. The evaluator turns the record into one
 * term (`LogSorts.stored`), which has the record's fields only under that condition.
 */
function entryConditions(item: Expr, scope: LinkScope): ValueConditions {
  const { sorts } = scope.names;
  const value = evaluate(item, scope);
  return sorts?.isNewEntry(value)
    ? [condition(sorts.entries.has(value), 'the item is in Entry', item.at)]
    : [];
}

const known = new IdentityCache<ValueConditions>();

/** Returns the conditions of a use of a name. Of the standard operators, only `Append` and `SubSeq` add their own. */
function ofApplication(use: ExprOf<'apply'>, scope: LinkScope): ValueConditions {
  const unfolded = unfold(use, scope);
  if (unfolded !== null)
    return known.get([unfolded], () => conditionsOf(unfolded.body, unfolded.scope));
  const ofArguments = use.args.flatMap((arg) => conditionsOf(arg, scope));
  if (use.name === 'Append')
    return [...ofArguments, ...use.args.flatMap((arg) => entryConditions(arg, scope))];
  if (use.name !== 'SubSeq') return ofArguments;
  const [whole, from, to] = use.args.map((arg) => evaluate(arg, scope));
  if (whole === undefined || from === undefined || to === undefined) return ofArguments;
  const [first, last] = [termOf(from, 'Int'), termOf(to, 'Int')];
  const holds = implies(
    atMost(first, last),
    and(atMost(ONE, first), atMost(last, expectKind('sequence', whole).length)),
  );
  return [...ofArguments, condition(holds, 'SubSeq stays inside its sequence', use.at)];
}
