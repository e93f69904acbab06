/**
 * Builds the solver's terms that bind variables: `exists`, `forall`, and functions that an axiom defines. It also
 * substitutes terms for variables.
 */
import { IdentityCache } from './cache.ts';
import {
  and,
  apply,
  asSum,
  atMost,
  BOOL,
  conjunctsOf,
  ite,
  make,
  minus,
  not,
  ofSort,
  or,
  type SmtSymbol,
  type SmtTerm,
  type SmtType,
  same,
  sum,
  TRUE,
  variable,
  ZERO,
} from './terms.ts';

type Substitution = ReadonlyMap<SmtTerm, SmtTerm>;

const named = (name: string, type: SmtType): SmtTerm => make({ op: 'variable', name }, type);

/**
 * Replaces free variables with terms, and simplifies the result. A variable that ranges over `Nat` is known not to be
 * negative, so the caller must make sure that its replacement is not negative either.
 */
function replaced(root: SmtTerm, values: Substitution): SmtTerm {
  const done = new Map(values);
  function visit(term: SmtTerm): SmtTerm {
    if (!term.free.some((v) => values.has(v))) return term;
    const result = done.get(term) ?? rebuilt(term);
    done.set(term, result);
    return result;
  }
  function rebuilt(term: SmtTerm): SmtTerm {
    switch (term.op) {
      case 'exists': {
        const fresh = new Map(term.bound.map((v) => [v, variable(v)]));
        return exists([...fresh.values()], replaced(term.body, new Map([...values, ...fresh])));
      }
      case 'call':
        return apply(term.symbol, term.args.map(visit));
      case 'sum':
        return sum(
          term.summands.map(([n, t]) => [n, visit(t)]),
          term.constant,
        );
      case '>=0':
        return atMost(ZERO, visit(term.of));
      case '=0':
        return same(visit(term.of), ZERO);
      case '=':
        return same(visit(term.left), visit(term.right));
      case 'not':
        return not(visit(term.of));
      case 'ite':
        return ite(visit(term.test), visit(term.yes), visit(term.no));
      default:
        // Only `and` and `or` remain: `visit` has handled the variables, and the terms that have none.
        return (term.op === 'and' ? and : or)(...term.args.map(visit));
    }
  }
  return visit(root);
}

/** Replaces the variable `v` with `value` in a term. */
export const put = (term: SmtTerm, v: SmtTerm, value: SmtTerm): SmtTerm =>
  replaced(term, new Map([[v, value]]));

/**
 * Returns the formula `\E variables : body`, in a form that suits Z3.
 *
 * Z3 finds values for a bound variable by matching terms, and cannot solve for one inside a sum. So two rewritings come
 * first:
 *
 * - A variable that an equation fixes is removed: `\E n : n = k + 1 /\ P(n)` becomes `P(k + 1)`.
 * - An index is shifted until a log is read at the variable itself: `\E n : P(log[n + c])` becomes `\E m : P(log[m])`.
 */
export function exists(variables: readonly SmtTerm[], body: SmtTerm): SmtTerm {
  const bound = variables.filter((v) => body.free.includes(v));
  if (bound.length === 0) return body;
  /** Replaces `v` with `value`, and quantifies over the remaining variables and `more`. */
  const assign = (v: SmtTerm, value: SmtTerm, more: readonly SmtTerm[]): SmtTerm =>
    exists(
      [...bound.filter((other) => other !== v), ...more],
      and(v.isNatural ? atMost(ZERO, value) : TRUE, put(body, v, value)),
    );
  // Remove a variable that an equation fixes.
  for (const part of conjunctsOf(body)) {
    for (const v of bound) {
      const value = solved(part, v);
      if (value !== null && !value.free.includes(v)) return assign(v, value, []);
    }
  }
  // Shift an index, unless the body already reads a log at the variable itself. The offset must not depend on a
  // variable that is bound here or further inside.
  const outer = body.free.filter((v) => !bound.includes(v));
  for (const v of bound.filter(({ sort }) => sort === 'Int')) {
    const offsets = offsetsOf(v, body).filter(({ free }) => free.every((w) => outer.includes(w)));
    if (offsets[0] === undefined || offsets.includes(ZERO)) continue;
    const index = variable(ofSort('Int'));
    return assign(v, minus(index, offsets[0]), [index]);
  }
  return quantify(bound, body, body.height);
}

export const forall = (variables: readonly SmtTerm[], body: SmtTerm): SmtTerm =>
  not(exists(variables, not(body)));

/**
 * Builds the quantifier itself. It renames the variables to `b<level>.0`, `b<level>.1` and so on, so that formulas
 * which differ only in their bound names are one term. If such a name is already free in the body, it tries the next
 * level.
 */
function quantify(variables: readonly SmtTerm[], formula: SmtTerm, level: number): SmtTerm {
  const names = new Map(variables.map((v, n) => [v, named(`b${level}.${n}`, v)]));
  const bound = [...names.values()];
  if (bound.some((v) => formula.free.includes(v))) return quantify(variables, formula, level + 1);
  const body = replaced(formula, names);
  return make({ op: 'exists', bound, body }, BOOL, [body]);
}

/** Returns the factor of `v` in a sum: 2 for `2 * v + 1`, and 0 if `v` is no summand. */
const factorOf = (v: SmtTerm, term: SmtTerm): number =>
  asSum(term).summands.find(([, t]) => t === v)?.[0] ?? 0;

/**
 * Solves the equation `part` for `v`: returns the value that `v` must have if it holds. Otherwise it returns `null`.
 */
function solved(part: SmtTerm, v: SmtTerm): SmtTerm | null {
  if (part === v) return TRUE;
  if (part.op === '=' && part.args.includes(v)) return part.left === v ? part.right : part.left;
  if (part.op !== '=0') return null;
  const factor = factorOf(v, part.of);
  if (Math.abs(factor) !== 1) return null;
  // Multiplied by the factor, the equation is `v + rest = 0`. So v is `-rest`, which is `v - (v + rest)`.
  return minus(v, sum([[factor, part.of]]));
}

/** Returns each c for which the term reads a log at v + c. */
function offsetsOf(v: SmtTerm, term: SmtTerm, seen = new Set<SmtTerm>()): SmtTerm[] {
  if (seen.has(term) || !term.free.includes(v)) return [];
  seen.add(term);
  const inner = term.args.flatMap((arg) => offsetsOf(v, arg, seen));
  // The solver's function `at(log, index)` reads a log.
  const index = term.op === 'call' && term.symbol.name === 'at' ? term.args[1] : undefined;
  return index !== undefined && factorOf(v, index) === 1 ? [...inner, minus(index, v)] : inner;
}

const described = new IdentityCache<Map<string, SmtSymbol>>();

/**
 * Defines a value by a property, and returns a term for it. For example, the maximum of a set is "the `self` that is in
 * the set, and is at least each member".
 *
 * The term applies a function of the solver to the free variables of the property, and the property becomes the axiom
 * of that function. Calls with the same name and property share one function, so they must mean the same value.
 *
 * @param axiom - Returns the property, as a formula about `self`.
 */
export function describe(name: string, type: SmtType, axiom: (self: SmtTerm) => SmtTerm): SmtTerm {
  // This variable stands for the value until its function exists.
  const hole = variable(type);
  const body = axiom(hole);
  const params = body.free.filter((v) => v !== hole);
  // With standard names for the variables, equal properties are one term, which serves as the key.
  const standardNames = new Map([hole, ...params].map((v, n) => [v, named(`p${n}`, v)]));
  const standard = replaced(body, standardNames);
  const paramTypes = params.map(({ sort, isNatural }) => [sort, isNatural]).join();
  const key = `${name} ${standard.id} ${type.sort} ${type.isNatural} ${paramTypes}`;
  const symbols = described.get([standard], () => new Map());
  const known = symbols.get(key);
  if (known !== undefined) return apply(known, params);
  const symbol: SmtSymbol = {
    ...ofSort(type.sort, type.isNatural),
    name: `${name}.${standard.rank}`,
    key,
  };
  symbol.axiom = { params, body: put(body, hole, apply(symbol, params)) };
  symbols.set(key, symbol);
  return apply(symbol, params);
}
