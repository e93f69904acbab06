/** Finds all paths through the actions of Raft. A path has guards, and one value for each variable of the next state. */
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
  /** Its steps in Core, from Link.tla. */
  readonly steps: Definition | undefined;
  readonly args: readonly LinkValue[];
}

export interface ActionPath {
  /** The innermost action that has steps in Core, or else the first one. */
  readonly action: LinkedAction | null;
  /** The last branch that it took. */
  readonly branch: Place | null;
  readonly guards: readonly SmtTerm[];
  readonly next: LinkedState;
  /** The number of values that `\E` has chosen. */
  readonly choices: number;
}

export const NO_PATH: ActionPath = {
  action: null,
  branch: null,
  guards: [],
  next: new Map(),
  choices: 0,
};

/** Returns the variables to which a conjunct gives values, with their expressions; `null` for anything else. */
export function assignmentsIn(
  expr: Expr,
  scope: LinkScope,
): (readonly [string, Expr, LinkScope])[] | null {
  if (expr.type === 'unchanged') return variablesIn(expr.of, scope);
  if (expr.type !== 'equal' || expr.left.type !== 'prime') return null;
  const name = variableOf(expr.left.of, scope);
  return name === undefined ? null : [[name, expr.right, scope]];
}

export function variablesIn(expr: Expr, scope: LinkScope): (readonly [string, Expr, LinkScope])[] {
  if (expr.type === 'tuple') return expr.items.flatMap((item) => variablesIn(item, scope));
  const name = variableOf(expr, scope);
  if (name !== undefined) return [[name, expr, scope]];
  const inner = unfold(expr, scope) ?? unsupported(expr, 'anything but variables here');
  return variablesIn(inner.body, inner.scope);
}

export class PathFinder {
  readonly #need: (path: ActionPath, conditions: readonly ValueCondition[]) => void;

  /** @param need - Gets the conditions of each expression that a path evaluates, even if the path ends there. */
  constructor(need: (path: ActionPath, conditions: readonly ValueCondition[]) => void) {
    this.#need = need;
  }

  /** Returns the ways in which a path can continue through an expression. */
  through(expr: Expr, outer: LinkScope, path: ActionPath): ActionPath[] {
    const scope = { ...outer, next: path.next };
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

  #test(expr: Expr, scope: LinkScope, path: ActionPath): SmtTerm {
    const test = formulaAt(expr, scope);
    this.#need(path, conditionsOf(expr, scope));
    return test;
  }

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

  #enter(use: ExprOf<'apply'>, scope: LinkScope, path: ActionPath): ActionPath[] {
    const inner = unfold(use, scope);
    if (inner === null) return guarded(path, this.#test(use, scope, path));
    const steps = scope.names.definitions.get(`For${use.name}`);
    const isAction = steps !== undefined || (path.action === null && inner.body.type !== 'or');
    if (!isAction) return this.through(inner.body, inner.scope, path);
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

  /** As in TLC, a second value for a variable is a guard. */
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

const guarded = (path: ActionPath, guard: SmtTerm): ActionPath[] =>
  guard === FALSE ? [] : [{ ...path, guards: [...path.guards, guard] }];

/** If both branches of an `IF` only give values to the same variables, they are one path. */
function merged(
  path: ActionPath,
  test: SmtTerm,
  [yes, ...moreYes]: readonly ActionPath[],
  [no, ...moreNo]: readonly ActionPath[],
): ActionPath[] | null {
  const onlyAssigns = ({ action, choices, guards }: ActionPath): boolean =>
    action === path.action && choices === path.choices && guards.length === path.guards.length + 1;
  const assigned = ({ next }: ActionPath): string => `${[...next.keys()].sort()}`;
  if (!yes || !no || moreYes.length + moreNo.length > 0) return null;
  if (!onlyAssigns(yes) || !onlyAssigns(no) || assigned(yes) !== assigned(no)) return null;
  const values = [...yes.next].map(
    ([name, value]) => [name, either(test, value, no.next.get(name) as LinkValue)] as const,
  );
  return [{ ...path, next: new Map(values) }];
}

/** Each shape gets its own path, except for a choice of sets: there are many of those, and they merge well. */
function casesOf(set: LinkSet, name: string): SetMember[] {
  const cases = set.shapes
    .map((shape) => shape(unknownsNamed(name)))
    .filter(({ guard }) => guard !== FALSE);
  return cases[0]?.value.kind === 'set' ? [anyMember(set, unknownsNamed(name))] : cases;
}
