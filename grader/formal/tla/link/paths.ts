/**
 * Splits the `Next` of Raft.tla into paths, by symbolic execution. A path is one way through the `\/`, `IF` and `\E` of
 * an action, such as "a server handles a vote request, and denies it". It has the guards that hold on that way, and a
 * value for each variable of the next state.
 *
 * The solver then proves, for each path, that the abstract Raft of Core.tla can follow it. For an action X, the
 * definition `ForX` in Link.tla lists the steps that Core takes.
 */
import type { Place } from '../error.ts';
import { conjuncts } from '../proof/modules.ts';
import { unsupported } from '../proof/symbolic.ts';
import type { Definition, Expr, ExprOf } from '../syntax/ast.ts';
import { conditionsOf, type ValueCondition } from './definedness.ts';
import { evaluate, formulaAt, placed, rangesOf } from './evaluate.ts';
import {
  isPrimed,
  type LinkedState,
  type LinkScope,
  unfold,
  variableOf,
  withLet,
  withLocal,
} from './scope.ts';
import { anyMember } from './sets.ts';
import { FALSE, not, type SmtTerm } from './terms.ts';
import {
  either,
  equal,
  type LinkSet,
  type LinkValue,
  type SetMember,
  unknownsNamed,
} from './values.ts';

export interface LinkedAction {
  readonly name: string;
  readonly at: Place;
  /** The definition `ForX` for this action, if Link.tla has one. */
  readonly steps: Definition | undefined;
  readonly args: readonly LinkValue[];
}

export interface ActionPath {
  /** The innermost action on the path that has a `ForX`. If none has, the outermost action, for the error message. */
  readonly action: LinkedAction | null;
  /** The last branch that it took. */
  readonly branch: Place | null;
  readonly guards: readonly SmtTerm[];
  readonly next: LinkedState;
  /** The number of values that `\E` has chosen. */
  readonly choices: number;
}

/** The empty path, with which the search begins. */
export const NO_PATH: ActionPath = {
  action: null,
  branch: null,
  guards: [],
  next: new Map(),
  choices: 0,
};

/**
 * Reads `x' = e` or `UNCHANGED vars`. Returns each variable with the expression for its next value, and the scope of
 * that expression. Returns `null` for any other conjunct.
 */
export function assignmentsIn(
  expr: Expr,
  scope: LinkScope,
): (readonly [string, Expr, LinkScope])[] | null {
  if (expr.type === 'unchanged') return variablesIn(expr.of, scope);
  if (expr.type !== 'equal' || expr.left.type !== 'prime') return null;
  const name = variableOf(expr.left.of, scope);
  return name === undefined ? null : [[name, expr.right, scope]];
}

/** Lists the variables in an expression such as `vars`, each as an assignment of its current value. */
export function variablesIn(expr: Expr, scope: LinkScope): (readonly [string, Expr, LinkScope])[] {
  if (expr.type === 'tuple') return expr.items.flatMap((item) => variablesIn(item, scope));
  const name = variableOf(expr, scope);
  if (name !== undefined) return [[name, expr, scope]];
  const inner = unfold(expr, scope) ?? unsupported(expr, 'anything but variables here');
  return variablesIn(inner.body, inner.scope);
}

export class PathFinder {
  readonly #need: (path: ActionPath, conditions: readonly ValueCondition[]) => void;

  /**
   * @param need - Called with the conditions under which an expression is well defined, for each expression that a path
   *   evaluates. It is called even if the path then turns out to be impossible.
   */
  constructor(need: (path: ActionPath, conditions: readonly ValueCondition[]) => void) {
    this.#need = need;
  }

  /** Returns the ways in which a path can continue through an expression. */
  through(expr: Expr, outer: LinkScope, path: ActionPath): ActionPath[] {
    const scope = { ...outer, next: path.next };
    // An expression without a prime is only a guard, so it does not split the path.
    if (!isPrimed(expr, scope)) return guarded(path, this.#test(expr, scope, path));
    const branch = (part: Expr, from: readonly ActionPath[]): ActionPath[] =>
      from.flatMap((each) => this.through(part, scope, { ...each, branch: part.at }));
    switch (expr.type) {
      case 'and': {
        // The guards come first, wherever they are written.
        const parts = conjuncts(expr).sort(
          (a, b) => Number(isPrimed(a, scope)) - Number(isPrimed(b, scope)),
        );
        return parts.reduce(
          (paths, part) => paths.flatMap((each) => this.through(part, scope, each)),
          [path],
        );
      }
      case 'or':
        return expr.items.flatMap((item) => branch(item, [path]));
      case 'if': {
        const test = this.#test(expr.test, scope, path);
        const yes = branch(expr.yes, guarded(path, test));
        const no = branch(expr.no, guarded(path, not(test)));
        return placed(expr, () => merged(path, test, yes, no)) ?? [...yes, ...no];
      }
      case 'let':
        return this.through(expr.body, withLet(expr, scope), path);
      case 'exists':
        for (const { set } of expr.bounds) this.#need(path, conditionsOf(set, scope));
        return placed(expr, () =>
          this.#choose(rangesOf(expr.bounds, scope), expr.body, scope, path),
        );
      case 'apply':
        return this.#enter(expr, scope, path);
      default:
        return this.#assign(expr, scope, path);
    }
  }

  /** Evaluates a guard, and reports the conditions under which it is well defined. */
  #test(expr: Expr, scope: LinkScope, path: ActionPath): SmtTerm {
    const test = formulaAt(expr, scope);
    this.#need(path, conditionsOf(expr, scope));
    return test;
  }

  /** Continues through `\E x \in S, y \in T : body`, with arbitrary members of the sets. */
  #choose(
    [first, ...rest]: ReturnType<typeof rangesOf>,
    body: Expr,
    scope: LinkScope,
    path: ActionPath,
  ): ActionPath[] {
    if (first === undefined) return this.through(body, scope, path);
    const [name, set] = first;
    return casesOf(set, `chosen${path.choices}`).flatMap(({ guard, value }) =>
      guarded({ ...path, choices: path.choices + 1 }, guard).flatMap((each) =>
        this.#choose(rest, body, withLocal(scope, name, value), each),
      ),
    );
  }

  /** Continues through the body of a definition. If the definition is an action, the path records it. */
  #enter(use: ExprOf<'apply'>, scope: LinkScope, path: ActionPath): ActionPath[] {
    const inner = unfold(use, scope);
    if (inner === null) return guarded(path, this.#test(use, scope, path));
    const steps = scope.names.definitions.get(`For${use.name}`);
    // Without a `ForX`, the outermost definition that is no disjunction counts as the action, for the error message.
    const isOutermost = path.action === null && inner.body.type !== 'or';
    const isAction = steps !== undefined || isOutermost;
    if (!isAction) return this.through(inner.body, inner.scope, path);
    // Only a `ForX` needs the arguments.
    const given = steps === undefined ? [] : use.args;
    for (const arg of given) this.#need(path, conditionsOf(arg, scope));
    const args = given.map((arg) => evaluate(arg, scope));
    const at = scope.names.definitions.get(use.name)?.at ?? use.at;
    return this.through(inner.body, inner.scope, {
      ...path,
      action: { name: use.name, at, steps, args },
      branch: null,
    });
  }

  /**
   * Continues through an assignment or a guard. As in TLC, a second value for a variable is a guard: both must be
   * equal.
   */
  #assign(expr: Expr, scope: LinkScope, path: ActionPath): ActionPath[] {
    const assignments = assignmentsIn(expr, scope);
    if (assignments === null) return guarded(path, this.#test(expr, scope, path));
    return assignments.reduce(
      (paths, [name, part, home]) =>
        paths.flatMap((each) => {
          const [old, value] = [each.next.get(name), evaluate(part, home)];
          this.#need(each, conditionsOf(part, home));
          if (old === undefined) return [{ ...each, next: new Map(each.next).set(name, value) }];
          return guarded(
            each,
            placed(expr, () => equal(old, value)),
          );
        }),
      [path],
    );
  }
}

/** Adds a guard to a path. Returns no path if the guard is plainly false. */
const guarded = (path: ActionPath, guard: SmtTerm): ActionPath[] =>
  guard === FALSE ? [] : [{ ...path, guards: [...path.guards, guard] }];

/**
 * Joins the two branches of an `IF` into one path, whose values are `IF test THEN … ELSE …`. That saves questions for
 * the solver. It returns `null` unless each branch is one path that only assigns, and both assign the same variables.
 */
function merged(
  path: ActionPath,
  test: SmtTerm,
  [yes, ...moreYes]: readonly ActionPath[],
  [no, ...moreNo]: readonly ActionPath[],
): ActionPath[] | null {
  // The one further guard of such a branch is the test of the `IF`.
  const onlyAssigns = ({ action, choices, guards }: ActionPath): boolean =>
    action === path.action && choices === path.choices && guards.length === path.guards.length + 1;
  const assigned = ({ next }: ActionPath): string => [...next.keys()].sort().join();
  if (!yes || !no || moreYes.length + moreNo.length > 0) return null;
  if (!onlyAssigns(yes) || !onlyAssigns(no) || assigned(yes) !== assigned(no)) return null;
  const values = [...yes.next].map(
    ([name, value]) => [name, either(test, value, no.next.get(name) as LinkValue)] as const,
  );
  return [{ ...path, next: new Map(values) }];
}

/**
 * Returns arbitrary members of a set, each of which gets its own path. There is one for each shape (see `SetShape`),
 * such as each type of message. If the members are sets, there are many shapes, so one member stands for them all.
 */
function casesOf(set: LinkSet, name: string): SetMember[] {
  const cases = set.shapes
    .map((shape) => shape(unknownsNamed(name)))
    .filter(({ guard }) => guard !== FALSE);
  return cases[0]?.value.kind === 'set' ? [anyMember(set, unknownsNamed(name))] : cases;
}
