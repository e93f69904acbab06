/**
 * Looks up names for the symbolic evaluation of TLA+ (`evaluate.ts`).
 *
 * As in TLA+, an argument is evaluated where it is used: with `Op(x) == x'`, `Op(log)` reads `log` in the next state.
 * So arguments and definitions are closures, which hold an expression and its `home`, the names at the place where it
 * is written. Equal closures are one object, so that the evaluator can cache their values.
 */
import { unsupported } from '../proof/symbolic.ts';
import type { Definition, Expr, ExprOf, Unit } from '../syntax/ast.ts';
import { IdentityCache } from './cache.ts';
import type { LogSorts } from './sequences.ts';
import type { LinkValue } from './values.ts';

/** The values of variables, by their names in Link.tla. A state never changes. */
export type LinkedState = ReadonlyMap<string, LinkValue>;

/** The names of a module and of those that it extends. */
export interface LinkNames {
  readonly definitions: ReadonlyMap<string, Definition>;
  /**
   * Maps each variable to its key in a state. They differ where Link.tla renames one of Core.tla: `log` is `coreLog`.
   */
  readonly variables: ReadonlyMap<string, string>;
  /**
   * The values of the constants. `Entry` is here too, although it is a definition, because it is a type of the solver.
   */
  readonly constants: ReadonlyMap<string, LinkValue>;
  /** For `C == INSTANCE M`: the names of M, under the key `C`. */
  readonly instances: ReadonlyMap<string, LinkNames>;
  /**
   * The solver's types for entries and logs. They are built from `Entry`, so this is `null` while that is evaluated.
   */
  readonly sorts: LogSorts | null;
}

interface LinkEnvironment {
  readonly names: LinkNames;
  /** Bound variables, parameters, and the definitions of `LET`. */
  readonly locals: ReadonlyMap<string, LinkValue | LinkClosure>;
}

/** The names, and the states in which variables without and with a prime are read. */
export interface LinkScope extends LinkEnvironment {
  readonly now: LinkedState;
  readonly next: LinkedState | null;
}

/** An expression with all that it needs to be evaluated. */
export interface Unfolded {
  readonly body: Expr;
  readonly scope: LinkScope;
}

/** An argument or a definition. */
interface LinkClosure extends LinkEnvironment {
  readonly kind: 'closure';
  readonly params: Definition['params'];
  readonly body: Expr;
  /** True if the body may read the next state. */
  readonly isPrimed: boolean;
}

export const scopeOf = (
  names: LinkNames,
  now: LinkedState = new Map(),
  next: LinkedState | null = null,
): LinkScope => ({ names, locals: new Map(), now, next });

export const withLocal = (
  scope: LinkScope,
  name: string,
  local: LinkValue | LinkClosure,
): LinkScope => ({ ...scope, locals: new Map(scope.locals).set(name, local) });

function closure(params: Definition['params'], body: Expr, home: LinkEnvironment): LinkClosure {
  const { names, locals } = home;
  return { kind: 'closure', params, body, names, locals, isPrimed: isPrimed(body, home) };
}

const lets = new IdentityCache<LinkScope['locals']>();

/** Returns the scope for the body of a `LET`. */
export function withLet(expr: ExprOf<'let'>, outer: LinkScope): LinkScope {
  const define = (scope: LinkScope, unit: Unit): LinkScope => {
    if (unit.type !== 'definition' || unit.isFunction) unsupported(unit, 'this form of LET');
    return withLocal(scope, unit.name, closure(unit.params, unit.body, scope));
  };
  const locals = lets.get(
    [outer.locals, outer.names, expr],
    () => expr.units.reduce(define, outer).locals,
  );
  return { ...outer, locals };
}

/** Returns the names in which a use is looked up: those of the instance for `C!Op`, and otherwise the current ones. */
export function namesOfUse(use: ExprOf<'apply'>, { names }: LinkEnvironment): LinkNames {
  if (use.prefix.length === 0) return names;
  const instance = names.instances.get(use.prefix.map(({ name }) => name).join('!'));
  return instance ?? unsupported(use, 'this instance');
}

const closures = new IdentityCache<LinkClosure>();

/** Returns the local or the definition that a use names, with its parameters still unbound. */
function lookUp(use: ExprOf<'apply'>, home: LinkEnvironment): LinkValue | LinkClosure | undefined {
  const names = namesOfUse(use, home);
  const local = use.prefix.length === 0 ? home.locals.get(use.name) : undefined;
  if (local !== undefined) return local;
  // `Entry` is both a definition and a constant. The constant wins.
  if (names.constants.has(use.name)) return undefined;
  const definition = names.definitions.get(use.name);
  if (definition === undefined) return undefined;
  return closures.get([names, definition], () =>
    closure(definition.params, definition.body, scopeOf(names)),
  );
}

/**
 * Looks up the local or the definition that an expression such as `Op(a, b)` names, and binds its parameters to the
 * arguments. Returns `undefined` for anything else, such as a variable, a constant or a standard operator.
 */
function meaningOf(use: Expr, home: LinkEnvironment): LinkValue | LinkClosure | undefined {
  if (use.type !== 'apply') return undefined;
  const found = lookUp(use, home);
  if (found?.kind !== 'closure') return found;
  if (found.params.length === 0 && use.args.length === 0) return found;
  if (found.params.length !== use.args.length || found.params.some(({ arity }) => arity > 0)) {
    unsupported(use, 'an operator as an argument');
  }
  // An argument that names a local or a definition is passed as that. Any other becomes a closure of its own.
  const args = use.args.map(
    (arg) =>
      meaningOf(arg, home) ??
      closures.get([home.locals, home.names, arg], () => closure([], arg, home)),
  );
  return closures.get([found, ...args], () => {
    const given = args.map((arg, n) => [String(found.params[n]?.name), arg] as const);
    return closure([], found.body, {
      names: found.names,
      locals: new Map([...found.locals, ...given]),
    });
  });
}

const uses = new IdentityCache<Unfolded>();

/** Returns the body of the definition or argument that an expression applies, or `null` if it is something else. */
export function unfold(use: Expr, { now, next, ...home }: LinkScope): Unfolded | null {
  const found = meaningOf(use, home);
  if (found?.kind !== 'closure') return null;
  const { body, names, locals, isPrimed } = found;
  // A body without a prime does not get the next state, so all paths through an action share its cached result.
  const scope = { names, locals, now, next: isPrimed ? next : null };
  // A key of the cache must be an object, so `found` stands in for a missing next state.
  const nextKey = scope.next ?? found;
  return uses.get([found, now, nextKey], () => ({ body, scope }));
}

/** If an expression is just a variable, returns the key of that variable in a state. */
export function variableOf(expr: Expr, { names, locals }: LinkEnvironment): string | undefined {
  const isName = expr.type === 'apply' && expr.prefix.length === 0 && !locals.has(expr.name);
  return isName ? names.variables.get(expr.name) : undefined;
}

const applied = new IdentityCache<ReadonlySet<string>>();

/** Returns the names that a part of a syntax tree uses. A prime or `UNCHANGED` counts as the name `'`. */
export function appliedIn(part: unknown): ReadonlySet<string> {
  if (typeof part !== 'object' || part === null) return new Set();
  return applied.get([part], () => {
    const names = new Set(Object.values(part).flatMap((each) => [...appliedIn(each)]));
    const expr = part as Expr;
    if (expr.type === 'prime' || expr.type === 'unchanged') names.add("'");
    return expr.type === 'apply' ? names.add(expr.name) : names;
  });
}

/** For each definition, whether it may read the next state. The name `'` is the prime itself (see `appliedIn`). */
const primedDefinitions = new WeakMap<LinkNames, Map<string, boolean>>();

/**
 * True if an expression may read the next state, directly or through a definition. If it misses a prime, the evaluator
 * refuses that prime later, so no wrong proof can result.
 */
export function isPrimed(expr: Expr, { names, locals }: LinkEnvironment): boolean {
  const known = primedDefinitions.get(names) ?? new Map([["'", true]]);
  primedDefinitions.set(names, known);
  return [...appliedIn(expr)].some((name) => {
    const local = locals.get(name);
    if (local !== undefined) return local.kind === 'closure' && local.isPrimed;
    const definition = names.definitions.get(name);
    if (definition !== undefined && !known.has(name)) {
      // This first answer ends the recursion if the body mentions `name` again. That can happen without RECURSIVE,
      // because a parameter can have the name of a later definition.
      known.set(name, false);
      known.set(name, isPrimed(definition.body, scopeOf(names)));
    }
    return known.get(name) === true;
  });
}
