/**
 * Translates expressions of TLA+ to first-order logic in SMT-LIB, the language of solvers. It supports the small part
 * of TLA+ that the proof of Core.tla needs, and refuses the rest.
 *
 * For example, `\A t \in Term : 0 <= t` becomes `(forall ((?t!1 $Term)) (=> true (atMostTerm zero ?t!1)))`. Here `Term`
 * is a sort, that is, a type of the solver. A definition is replaced by its body, unless `Signatures` in Logs.tla lists
 * it. Such an operator is opaque: the solver gets only its name and its type.
 */
import { wrongCount } from '../semantics/defined.ts';
import type { Bound, Definition, Expr, ExprOf } from '../syntax/ast.ts';
import { nameOf } from './modules.ts';
import {
  alike,
  all,
  atom,
  atoms,
  contains,
  equal,
  type Located,
  ofKind,
  record,
  refuse,
  type SmtAtom,
  type SmtFunction,
  type SmtSet,
  type Symbolic,
  set,
  smtSort,
  some,
  unsupported,
  variableLike,
} from './symbolic.ts';
import type { SymbolicState, Vocabulary } from './vocabulary.ts';

/** The meaning of the names at one place. */
export interface ProofScope {
  /** The global names: sorts, variables, opaque operators and definitions. */
  readonly words: Vocabulary;
  /** Bound variables and parameters. */
  readonly locals: ReadonlyMap<string, NameMeaning>;
  /** The variables without and with a prime; `null` where they have no value. */
  readonly now: SymbolicState | null;
  readonly next: SymbolicState | null;
}

/** Translates one use of a name, with its arguments. */
type NameMeaning = (use: ExprOf<'apply'>, scope: ProofScope) => Symbolic;

/** The variables of `x \in S, y \in T`, the formulas that keep them in their sets, and the scope that has them. */
export interface BoundVariables {
  readonly variables: readonly SmtAtom[];
  readonly guards: readonly string[];
  readonly scope: ProofScope;
}

const truth = (smt: string): SmtAtom => atom('BOOLEAN', smt);

/** How an error message writes some kinds of expression that are not supported. */
const SPELLINGS: Partial<Record<Expr['type'], string>> = {
  always: '[]',
  box: '[A]_v',
  functions: '[S -> T]',
  map: '{e : x \\in S}',
  old: '@',
  product: '\\X',
};

/** Translates an expression that must be true or false, and returns its text in SMT-LIB. */
export function formula(expr: Expr, scope: ProofScope): string {
  return alike(translate(expr, scope), atom('BOOLEAN'), expr).smt;
}

export function translate(expr: Expr, scope: ProofScope): Symbolic {
  const value = (part: Expr): Symbolic => translate(part, scope);
  const test = (part: Expr): string => formula(part, scope);
  switch (expr.type) {
    case 'boolean':
      return truth(String(expr.value));
    case 'string':
      return scope.words.string(expr.value);
    case 'number': {
      const zero = expr.value === 0 ? scope.words.literals.get('zero') : undefined;
      return zero ?? unsupported(expr, `the number ${expr.value}`);
    }
    case 'tuple': {
      const empty = expr.items.length === 0 ? scope.words.literals.get('empty') : undefined;
      return empty ?? unsupported(expr, 'this tuple');
    }
    case 'apply':
      return meaningOf(expr, scope)(expr, scope);
    case 'prime':
      if (scope.next === null) unsupported(expr, 'a prime here');
      return translate(expr.of, { ...scope, now: scope.next, next: null });
    case 'not':
      return truth(`(not ${test(expr.of)})`);
    case 'and':
      return truth(all(expr.items.map(test)));
    case 'or':
      return truth(some(expr.items.map(test)));
    case 'implies':
      return truth(`(=> ${test(expr.left)} ${test(expr.right)})`);
    case 'iff':
      return truth(`(= ${test(expr.left)} ${test(expr.right)})`);
    case 'equal':
      return truth(equal(value(expr.left), value(expr.right), expr));
    case 'in':
      return truth(contains(setOf(expr.right, scope), value(expr.left), expr));
    case 'forall':
    case 'exists':
      return quantified(expr, scope);
    case 'set':
      return listed(expr.items.map(value), expr);
    case 'filter':
      return filtered(expr.bound, expr.body, scope);
    case 'records':
      return recordsOf(expr, scope);
    case 'record':
      return record(
        expr.fields.map((field) => [field.name, value(field.value)]),
        expr,
      );
    case 'field':
      return fieldOf(value(expr.of), expr.name, expr);
    case 'function':
      return functionOf(only(expr.bounds, expr), expr.body, scope);
    case 'except':
      return updated(expr, scope);
    case 'call': {
      const { domain, of } = ofKind('function', value(expr.of), expr);
      return of(alike(value(only(expr.args, expr)), atom(domain), expr));
    }
    case 'temporal':
    case 'unsupported':
      return unsupported(expr, expr.what);
    default:
      return unsupported(expr, `${SPELLINGS[expr.type] ?? expr.type.toUpperCase()} here`);
  }
}

/** Looks up a name: as a local, a sort, a variable, an opaque operator, a definition, and last as a built-in one. */
function meaningOf(expr: ExprOf<'apply'>, { words, locals }: ProofScope): NameMeaning {
  const { name } = expr;
  if (expr.prefix.length > 0) unsupported(expr, 'instances');
  const local = locals.get(name);
  if (local !== undefined) return local;
  // As a set, a sort contains every value of its type.
  if (words.sorts.has(name)) return plain(() => set(atom(name), () => 'true'));
  if (words.state.has(name)) {
    return plain(({ now }) => now?.get(name) ?? unsupported(expr, `the variable ${name} here`));
  }
  const opaque = words.operators.get(name);
  if (opaque !== undefined) {
    return (use, scope) =>
      opaque.apply(
        paired(opaque.params, use).map(([like, arg]) => alike(translate(arg, scope), like, arg)),
      );
  }
  const definition = words.definitions.get(name);
  if (definition === undefined) return (use, scope) => builtIn({ ...use, name }, scope);
  return (use, scope) => translate(definition.body, enter(definition, use, scope));
}

/** The meaning of a name that takes no arguments. */
function plain(value: (scope: ProofScope) => Symbolic): NameMeaning {
  return (use, scope) => {
    paired([], use); // Refuses any argument.
    return value(scope);
  };
}

/** Pairs each parameter with its argument. */
function paired<Param>(params: readonly Param[], use: ExprOf<'apply'>): [Param, Expr][] {
  const mismatch = (): never => refuse(use, wrongCount(use, params.length).message);
  if (use.args.length > params.length) mismatch();
  return params.map((param, n) => [param, use.args[n] ?? mismatch()]);
}

/**
 * Returns the scope for the body of a definition, in which each parameter stands for its argument. An argument is
 * translated where the body uses it. So, as in TLA+, a prime in the body also applies to the argument.
 */
export function enter(
  { params }: Definition,
  use: ExprOf<'apply'>,
  caller: ProofScope,
): ProofScope {
  const locals = paired(params, use).map(([{ name, arity }, arg]): [string, NameMeaning] => {
    if (arity === 0) {
      // The argument sees the caller's local names, but the states of the place where the body uses it.
      return [name, plain((atUse) => translate(arg, { ...atUse, locals: caller.locals }))];
    }
    // This parameter is an operator, such as `P(_)`, so the argument is the name of one.
    return [name, meaningOf({ ...use, name: nameOf(arg), at: arg.at }, caller)];
  });
  return { ...caller, locals: new Map(locals) };
}

/** Translates the supported infix operators. All comparisons are written with `<=`. */
function builtIn(use: ExprOf<'apply'>, scope: ProofScope): Symbolic {
  const [left, right, third] = use.args;
  if (!left || !right || third) unsupported(use, use.name);
  const single = (part: Expr): SmtAtom => ofKind('single value', translate(part, scope), part);
  const atMost = (a: Expr, b: Expr): string => scope.words.atMost(single(a), single(b), use);
  switch (use.name) {
    case '<=':
      return truth(atMost(left, right));
    case '>=':
      return truth(atMost(right, left));
    case '<':
      return truth(`(not ${atMost(right, left)})`);
    case '>':
      return truth(`(not ${atMost(left, right)})`);
    case '..': {
      if (left.type !== 'number' || left.value !== 0)
        unsupported(left, 'a range that does not start at 0');
      const last = single(right);
      return set(last, (n) => scope.words.atMost(alike(n, last, use), last, use));
    }
    case '\\cup': {
      const first = setOf(left, scope);
      // The left side is `{}`.
      if (first.like === null) return setOf(right, scope);
      const second = alike(setOf(right, scope), first, right);
      return set(first.like, (element) => some([first.has(element), second.has(element)]));
    }
    default:
      return unsupported(use, use.name);
  }
}

/** Makes new variables of the solver for the names that `x \in S, y \in T` binds. */
export function bind(bounds: readonly Bound[], outer: ProofScope): BoundVariables {
  const variables: SmtAtom[] = [];
  const guards: string[] = [];
  let scope = outer;
  for (const bound of bounds) {
    const range = setOf(bound.set, outer);
    for (const name of namesOf(bound)) {
      const variable = variableLike(elementOf(range, bound), outer.words.freshName(name), bound);
      scope = withValue(scope, name, variable);
      variables.push(...atoms(variable, bound));
      guards.push(range.has(variable));
    }
  }
  return { variables, guards, scope };
}

function quantified(
  { type, bounds, body }: ExprOf<'exists' | 'forall'>,
  outer: ProofScope,
): SmtAtom {
  const { variables, guards, scope } = bind(bounds, outer);
  const names = variables.map(({ smt, sort }) => `(${smt} ${smtSort(sort)})`).join(' ');
  const sign = type === 'forall' ? '=>' : 'and';
  return truth(`(${type} (${names}) (${sign} ${all(guards)} ${formula(body, scope)}))`);
}

/** Translates a set. An element of a sort such as `SUBSET Server` is one too. */
function setOf(expr: Expr, scope: ProofScope): SmtSet {
  const value = translate(expr, scope);
  if (value.kind === 'single value') return scope.words.membersOf(value, expr);
  return ofKind('set', value, expr);
}

/** Translates `{a, b}`. */
function listed(items: readonly Symbolic[], where: Located): SmtSet {
  return set(items[0] ?? null, (element) => some(items.map((item) => equal(element, item, where))));
}

/** Translates `{x \in S : body}`. */
function filtered(bound: Bound, body: Expr, scope: ProofScope): SmtSet {
  const range = setOf(bound.set, scope);
  const name = only(namesOf(bound), bound);
  return set(elementOf(range, bound), (element) =>
    all([range.has(element), formula(body, withValue(scope, name, element))]),
  );
}

/** Translates `[a : S, b : T]`. */
function recordsOf(expr: ExprOf<'record' | 'records'>, scope: ProofScope): SmtSet {
  const ranges = expr.fields.map(({ name, value }) => ({ name, range: setOf(value, scope) }));
  const like = record(
    ranges.map(({ name, range }) => [name, elementOf(range, expr)]),
    expr,
  );
  return set(like, (element) =>
    all(ranges.map(({ name, range }) => range.has(fieldOf(element, name, expr)))),
  );
}

function fieldOf(value: Symbolic, name: string, where: Located): Symbolic {
  const { fields } = ofKind('record', value, where);
  return fields.get(name) ?? refuse(where, `this record has no field ${name}`);
}

/** Translates `[x \in S |-> body]`. */
function functionOf(bound: Bound, body: Expr, scope: ProofScope): SmtFunction {
  const name = only(namesOf(bound), bound);
  if (scope.locals.has(nameOf(bound.set))) unsupported(bound, 'a domain that is not a sort');
  return {
    kind: 'function',
    domain: scope.words.sortNamed(bound.set),
    of: (key) => ofKind('single value', translate(body, withValue(scope, name, key)), body),
  };
}

/** Translates `[f EXCEPT ![key] = value]`. */
function updated(expr: ExprOf<'except'>, scope: ProofScope): SmtFunction {
  const old = ofKind('function', translate(expr.of, scope), expr);
  const { path, value } = only(expr.updates, expr);
  const changed = alike(translate(only(path, expr), scope), atom(old.domain), expr);
  const { sort, smt } = alike(translate(value, scope), old.of(changed), value);
  return {
    ...old,
    of: (key) => atom(sort, `(ite ${equal(key, changed, expr)} ${smt} ${old.of(key).smt})`),
  };
}

function withValue(scope: ProofScope, name: string, value: Symbolic): ProofScope {
  const meaning = plain(() => value);
  return { ...scope, locals: new Map(scope.locals).set(name, meaning) };
}

/** Returns an example value with the type of a set's elements. */
function elementOf({ like }: SmtSet, where: Located): Symbolic {
  return like ?? unsupported(where, '{} here');
}

function namesOf(bound: Bound): readonly string[] {
  return bound.pattern ? unsupported(bound, 'a tuple of names') : bound.names;
}

/** Returns the one item of a list. Refuses any other length. */
function only<Part>([first, second]: readonly Part[], where: Located): Part {
  if (first !== undefined && second === undefined) return first;
  return unsupported(where, 'several arguments or updates here');
}
