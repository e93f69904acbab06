/**
 * Evaluates an expression of TLA+ symbolically: the variables have unknown values, so the result is a value made of the
 * solver's terms (`values.ts`). For example, `Len(log[i]) > 0` gives a formula about the length of an unknown log.
 *
 * It expands every definition, and refuses what it cannot translate. It does not check that an expression is well
 * defined, for example that an index is in range; `definedness.ts` does that.
 */
import { nameOf, operands } from '../proof/modules.ts';
import { type Located, refuse, unsupported } from '../proof/symbolic.ts';
import type { Bound, Expr, ExprOf, Field, Update } from '../syntax/ast.ts';
import { IdentityCache } from './cache.ts';
import { applyStandard, fieldName, partOf, withPart } from './operators.ts';
import { type LinkScope, namesOfUse, unfold, withLet, withLocal } from './scope.ts';
import { notBelowZero, sequenceOf, tupleOf } from './sequences.ts';
import { extreme, functionsTo, listed, mapped, records, SERVERS } from './sets.ts';
import {
  FALSE,
  not,
  number,
  ONE,
  or,
  type SmtTerm,
  same,
  TRUE,
  text,
  truth,
  Untranslatable,
} from './terms.ts';
import {
  andThen,
  either,
  equal,
  equalParts,
  every,
  expectKind,
  filtered,
  ifThen,
  type LinkField,
  type LinkSet,
  type LinkValue,
  membersOf,
  recordOf,
  single,
  some,
  termOf,
} from './values.ts';

/** Runs a translation. If that throws `Untranslatable`, it reports the error at this place in the module. */
export function placed<Result>(where: Located, translate: () => Result): Result {
  try {
    return translate();
  } catch (error) {
    if (error instanceof Untranslatable) unsupported(where, error.message);
    throw error;
  }
}

export const evaluate = (expr: Expr, scope: LinkScope): LinkValue =>
  placed(expr, () => translate(expr, scope));
export const formulaAt = (expr: Expr, scope: LinkScope): SmtTerm =>
  placed(expr, () => termOf(translate(expr, scope), 'Bool'));
export const setAt = (expr: Expr, scope: LinkScope): LinkSet =>
  placed(expr, () => expectKind('set', translate(expr, scope)));

/** Returns each bound name with its set. */
export function rangesOf(
  bounds: readonly Bound[],
  scope: LinkScope,
): (readonly [string, LinkSet])[] {
  return bounds.flatMap((bound) => {
    if (bound.pattern) unsupported(bound, 'a tuple of bound names');
    const set = setAt(bound.set, scope);
    return bound.names.map((name) => [name, set] as const);
  });
}

function onlyRange(bounds: readonly Bound[], scope: LinkScope): readonly [string, LinkSet] {
  const [first, second] = rangesOf(bounds, scope);
  if (first === undefined || second !== undefined) throw new Untranslatable('several names here');
  return first;
}

/** Returns the scope under a prime, in which the variables have their next values. */
export function primed(expr: Expr, scope: LinkScope): LinkScope {
  return { ...scope, now: scope.next ?? unsupported(expr, 'a prime here'), next: null };
}

function translate(expr: Expr, scope: LinkScope): LinkValue {
  const value = (part: Expr): LinkValue => evaluate(part, scope);
  switch (expr.type) {
    case 'string':
      return single(text(expr.value));
    case 'number':
      return single(number(expr.value));
    case 'tuple':
      // A tuple can become part of a log, so `stored` turns each record in it into one term of the solver's type Entry.
      return tupleOf(expr.items.map(value).map((item) => scope.names.sorts?.stored(item) ?? item));
    case 'record':
      return recordOf(distinct(expr.fields, expr).map((field) => [field.name, value(field.value)]));
    case 'function':
      return functionOf(expr, scope);
    case 'field':
      return partOf(value(expr.of), single(text(expr.name)));
    case 'call':
      return partOf(value(expr.of), value(onlyArgument(expr)));
    case 'except':
      return expr.updates.reduce((whole, update) => updated(whole, update, scope), value(expr.of));
    case 'old':
      // The `@` of an `EXCEPT`. `updated` has bound it to the value that is replaced.
      return scope.locals.get('@') as LinkValue;
    case 'prime':
      return evaluate(expr.of, primed(expr, scope));
    case 'let':
      return evaluate(expr.body, withLet(expr, scope));
    case 'choose':
      return single(chosen(expr, scope));
    case 'apply':
      return applied(expr, scope);
    case 'if': {
      const test = formulaAt(expr.test, scope);
      if (test === TRUE || test === FALSE) return value(test === TRUE ? expr.yes : expr.no);
      return either(test, value(expr.yes), value(expr.no));
    }
    default:
      return translateSet(expr, scope) ?? single(translateFormula(expr, scope));
  }
}

/** Evaluates an expression that builds a set. Returns `null` for any other expression. */
function translateSet(expr: Expr, scope: LinkScope): LinkSet | null {
  switch (expr.type) {
    case 'set':
      return listed(expr.items.map((item) => evaluate(item, scope)));
    case 'product':
      return mapped(
        expr.items.map((item) => setAt(item, scope)),
        tupleOf,
      );
    case 'records':
      return records(
        new Map(distinct(expr.fields, expr).map(({ name, value }) => [name, setAt(value, scope)])),
      );
    case 'functions':
      if (setAt(expr.from, scope) !== SERVERS) unsupported(expr.from, 'another domain than Server');
      return functionsTo(setAt(expr.to, scope));
    case 'filter': {
      const [name, set] = onlyRange([expr.bound], scope);
      return filtered(set, (member) => formulaAt(expr.body, withLocal(scope, name, member)));
    }
    case 'map': {
      const ranges = rangesOf(expr.bounds, scope);
      return mapped(
        ranges.map(([, set]) => set),
        (members) => {
          const bind = (inner: LinkScope, member: LinkValue, n: number): LinkScope =>
            withLocal(inner, String(ranges[n]?.[0]), member);
          const made = evaluate(expr.body, members.reduce(bind, scope));
          // A record remembers the member from which it was made, because a list of Core's steps can ask for it.
          return made.kind === 'record' && members[0] ? { ...made, origin: members[0] } : made;
        },
      );
    }
    default:
      return null;
  }
}

function translateFormula(expr: Expr, scope: LinkScope): SmtTerm {
  const value = (part: Expr): LinkValue => evaluate(part, scope);
  const test = (part: Expr): SmtTerm => formulaAt(part, scope);
  switch (expr.type) {
    case 'boolean':
      return truth(expr.value);
    case 'and':
      return expr.items.reduce((all, item) => andThen(all, () => test(item)), TRUE);
    case 'or':
      // `A \/ B` is `~(~A /\ ~B)`. So `andThen` skips the items after one that is plainly true.
      return not(expr.items.reduce((none, item) => andThen(none, () => not(test(item))), TRUE));
    case 'implies':
      return ifThen(test(expr.left), () => test(expr.right));
    case 'iff':
      return same(test(expr.left), test(expr.right));
    case 'equal':
      return equal(value(expr.left), value(expr.right));
    case 'in':
      return setAt(expr.right, scope).has(value(expr.left));
    case 'not': {
      if (expr.of.type !== 'equal') return not(test(expr.of));
      // For `a # b`, compare the parts: the solver does not know that two different logs differ in length or at an
      // index.
      const [left, right] = [value(expr.of.left), value(expr.of.right)];
      return not(left.kind === 'record' ? equal(left, right) : equalParts(left, right));
    }
    case 'forall':
    case 'exists': {
      const quantifier = expr.type === 'forall' ? every : some;
      /** Nests one quantifier for each bound name around the body. */
      const over = ([first, ...rest]: ReturnType<typeof rangesOf>, inner: LinkScope): SmtTerm => {
        if (first === undefined) return formulaAt(expr.body, inner);
        const [name, set] = first;
        return quantifier(set, (member) => over(rest, withLocal(inner, name, member)));
      };
      return over(rangesOf(expr.bounds, scope), scope);
    }
    default:
      return refuseExpression(expr);
  }
}

export function refuseExpression(expr: Expr): never {
  return unsupported(expr, 'what' in expr ? expr.what : `${expr.type.toUpperCase()} here`);
}

/** Returns the fields, and refuses a name that occurs twice. */
function distinct(fields: readonly Field[], where: Located): readonly Field[] {
  if (new Set(fields.map(({ name }) => name)).size < fields.length)
    refuse(where, 'this record has a field twice');
  return fields;
}

export function onlyArgument(expr: ExprOf<'call'>): Expr {
  const [first, second] = expr.args;
  if (first === undefined || second !== undefined) unsupported(expr, 'several arguments here');
  return first;
}

const known = new IdentityCache<LinkValue>();

/**
 * Evaluates the use of a name: a definition or argument, a bound name, a variable, a constant or a standard operator.
 */
function applied(use: ExprOf<'apply'>, scope: LinkScope): LinkValue {
  const unfolded = unfold(use, scope);
  if (unfolded !== null)
    return known.get([unfolded], () => evaluate(unfolded.body, unfolded.scope));
  const local = use.prefix.length === 0 ? scope.locals.get(use.name) : undefined;
  if (local !== undefined && local.kind !== 'closure') return local;
  const { variables, constants, sorts } = namesOfUse(use, scope);
  const name = variables.get(use.name);
  if (name !== undefined)
    return scope.now.get(name) ?? refuse(use, `${use.name} has no value here`);
  return (
    constants.get(use.name) ??
    applyStandard(
      use.name,
      use.args.map((arg) => evaluate(arg, scope)),
      sorts,
    )
  );
}

/** Applies one `![a].b = value` of an `EXCEPT`. */
export function updated(
  whole: LinkValue,
  { path: [first, ...path], value, at }: Update,
  scope: LinkScope,
): LinkValue {
  if (first === undefined) return evaluate(value, withLocal(scope, '@', whole));
  const key = evaluate(first, scope);
  return withPart(whole, key, updated(partOf(whole, key), { path, value, at }, scope));
}

/**
 * Evaluates `[x \in S |-> e]`. It is a function if S is `Server`, a sequence if S is `1..n`, and a record if S has
 * strings.
 */
function functionOf(
  { bounds, body }: { bounds: readonly Bound[]; body: Expr },
  scope: LinkScope,
): LinkValue {
  const [name, set] = onlyRange(bounds, scope);
  const result = (key: SmtTerm): LinkValue => evaluate(body, withLocal(scope, name, single(key)));
  if (set === SERVERS) return { kind: 'function', of: result };
  const interval = set.within?.isAll ? set.within : undefined;
  if (interval?.low === ONE) return sequenceOf(notBelowZero(interval.high), result);
  // Each member must be a fixed string. It can occur with several guards, and the field is there if any of them holds.
  const fields = new Map<string, LinkField>();
  for (const { variables, guard, value } of membersOf(set)) {
    if (variables.length > 0) throw new Untranslatable('a function on this set');
    const field = fieldName(value);
    fields.set(field, {
      isThere: or(fields.get(field)?.isThere ?? FALSE, guard),
      value: result(text(field)),
    });
  }
  return { kind: 'record', fields };
}

/**
 * Evaluates a `CHOOSE`. It accepts only a maximum, `CHOOSE n \in S : \A k \in S : k <= n`, or a minimum, with `n <= k`.
 * S must be a name.
 */
function chosen({ bound, body }: { bound: Bound; body: Expr }, scope: LinkScope): SmtTerm {
  const [n, set] = onlyRange([bound], scope);
  const [inner, ...more] = body.type === 'forall' ? body.bounds : [];
  if (body.type === 'forall' && inner?.names.length === 1 && !inner.pattern && more.length === 0) {
    const [k] = inner.names;
    // The two compared names, the smaller first: `k,n` for both `k <= n` and `n >= k`.
    const ascending = operands(body.body, '<=').map(nameOf);
    const descending = operands(body.body, '>=').map(nameOf);
    const order = [...ascending, ...descending.toReversed()].join();
    const isSameSet = nameOf(inner.set) === nameOf(bound.set);
    if (isSameSet && order === `${k},${n}`) return extreme(set, 'max');
    if (isSameSet && order === `${n},${k}`) return extreme(set, 'min');
  }
  throw new Untranslatable('another CHOOSE than a maximum or a minimum');
}
