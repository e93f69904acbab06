/**
 * Takes the steps by which Core.tla, the abstract Raft, follows an action of Raft.tla. The states are symbolic, so each
 * guard of a step becomes a claim for the solver.
 *
 * For each action X, Link.tla has a list `ForX`, such as `ForHeartbeatTimeout(i) == <<C!Send(i)>>`. Its items can be:
 *
 * - `C!Step(…)`, which takes a step of Core.
 * - `C!Lemma`, which assumes a lemma of Proof.tla.
 * - The name of a clause that an extension adds to the coupling, which is the invariant that relates Raft to Core. It
 *   assumes that clause for the state before the action.
 * - `When(condition, list)`, which takes the steps only if the condition holds.
 * - `Have(formula)`, which claims the formula, and then assumes it.
 * - `\E x \in S : list`, a `LET`, or another list.
 *
 * A list is not trusted: each step must be allowed by Core's `Next`.
 */
import type { Place } from '../error.ts';
import { conjuncts, nameOf, required } from '../proof/modules.ts';
import { refuse } from '../proof/symbolic.ts';
import type { Bound, Expr, ExprOf } from '../syntax/ast.ts';
import { conditionsOf, provided } from './definedness.ts';
import { evaluate, formulaAt, placed, rangesOf, setAt } from './evaluate.ts';
import type { LinkProof } from './hypotheses.ts';
import type { LinkModules } from './modules.ts';
import { assignmentsIn } from './paths.ts';
import {
  type LinkedState,
  type LinkScope,
  namesOfUse,
  scopeOf,
  unfold,
  variableOf,
  withLet,
  withLocal,
} from './scope.ts';
import { anyMember } from './sets.ts';
import { and, FALSE, implies, type SmtTerm, TRUE } from './terms.ts';
import { either, type LinkValue, some } from './values.ts';

export class CoreRun {
  /** Raft's variables keep their values, and Core's change with each step. */
  state: LinkedState;
  readonly #modules: LinkModules;
  readonly #lemmas: ReadonlySet<string>;
  readonly #clauseBefore: (clause: string) => SmtTerm | undefined;
  readonly #proof: LinkProof;

  /**
   * @param lemmas - The names of the lemmas that hold in every state that Core can reach.
   * @param clauseBefore - Returns what the clause with this name says before the action; `undefined` if a list cannot
   *   name it.
   * @param proof - Receives all claims and hypotheses.
   */
  constructor(
    modules: LinkModules,
    lemmas: ReadonlySet<string>,
    clauseBefore: (clause: string) => SmtTerm | undefined,
    proof: LinkProof,
    state: LinkedState,
  ) {
    this.#modules = modules;
    this.#lemmas = lemmas;
    this.#clauseBefore = clauseBefore;
    this.#proof = proof;
    this.state = state;
  }

  /** Gives Core's variables the values of its `Init`, and claims the other conjuncts of `Init`. */
  start(): void {
    const { proof, coreNames } = this.#modules;
    for (const part of conjuncts(required(proof.core, 'Init').body)) {
      const scope = scopeOf(coreNames);
      if (part.type === 'equal') {
        const variable = String(variableOf(part.left, scope));
        this.state = new Map(this.state).set(variable, evaluate(part.right, scope));
      } else {
        this.#proof.claim('a guard of Init in Core', part.at, formulaAt(part, scope));
      }
    }
  }

  /** Assumes the lemmas that `For${name}` lists, if Link.tla defines it. */
  recall(name: string): void {
    const { names } = this.#modules;
    const list = names.definitions.get(`For${name}`);
    if (list === undefined) return;
    const before = this.state;
    this.play(list.body, scopeOf(names));
    if (this.state !== before) refuse(list, `${list.name} may list only lemmas`);
  }

  /** Takes the steps of a list, or of one item. They have an effect only if the formula `when` holds. */
  play(list: Expr, outer: LinkScope, when = TRUE): void {
    const scope = { ...outer, now: this.state };
    if (when === FALSE) return;
    if (list.type === 'tuple') for (const item of list.items) this.play(item, scope, when);
    else if (list.type === 'let') this.play(list.body, withLet(list, scope), when);
    else if (list.type === 'exists') this.play(list.body, this.#pick(list, scope, when), when);
    else if (list.type === 'apply') this.#playNamed(list, scope, when);
    else refuse(list, 'expected a step of Core, a lemma, When or Have');
  }

  /** Handles an item that begins with a name: a clause, `C!Name(…)`, `When`, `Have`, or another list. */
  #playNamed(item: ExprOf<'apply'>, scope: LinkScope, when: SmtTerm): void {
    const [formula, steps] = item.args;
    const clause = this.#clauseBefore(item.name);
    if (clause !== undefined) {
      this.#proof.assume(clause);
    } else if (namesOfUse(item, scope) === this.#modules.coreNames) {
      this.#ofCore(item, scope, when);
    } else if (item.name === 'When' && formula && steps) {
      this.play(steps, scope, and(when, formulaAt(formula, scope)));
    } else if (item.name === 'Have' && formula) {
      const goal = implies(when, formulaAt(formula, scope));
      this.#proof.claim('Have', item.at, goal);
      this.#proof.assume(goal);
    } else {
      const inner = unfold(item, scope) ?? refuse(item, `${item.name} is no list of steps`);
      this.play(inner.body, inner.scope, when);
    }
  }

  /** For `\E x \in S : list`, claims that S has a member. Returns a scope in which x is an arbitrary member. */
  #pick(
    { bounds, at }: { bounds: readonly Bound[]; at: Place },
    scope: LinkScope,
    when: SmtTerm,
  ): LinkScope {
    for (const { set } of bounds) this.#proof.needs(provided(when, () => conditionsOf(set, scope)));
    return placed({ at }, () =>
      rangesOf(bounds, scope).reduce((inner, [name, set]) => {
        const hasMember = some(set, () => TRUE);
        this.#proof.claim(`${name} exists`, at, implies(when, hasMember));
        const { guard, value } = anyMember(set, this.#proof.newUnknowns());
        this.#proof.assume(implies(when, guard));
        return withLocal(inner, name, value);
      }, scope),
    );
  }

  /**
   * Handles `C!Name(…)`. It assumes a lemma. For a step, it claims that the arguments are in their sets and that the
   * guards hold, and then updates the state.
   */
  #ofCore(use: ExprOf<'apply'>, scope: LinkScope, when: SmtTerm): void {
    const { proof, coreNames } = this.#modules;
    if (this.#lemmas.has(use.name)) {
      this.#proof.assume(formulaAt(use, scope));
      return;
    }
    const ranges = rangesInNext(use.name, required(proof.core, 'Next').body);
    const step = coreNames.definitions.get(use.name);
    if (ranges === null || step === undefined)
      refuse(use, `${use.name} is neither a step of Core nor a proved lemma`);
    const claim = (at: Place, goal: SmtTerm): void =>
      this.#proof.claim(`Core's step ${use.name}`, at, implies(when, goal));

    // Each argument must be in the set from which `Next` takes it. `inner` binds the step's parameters.
    let inner = scopeOf(coreNames, this.state);
    for (const [n, arg] of use.args.entries()) {
      const value = evaluate(arg, scope);
      this.#proof.needs(provided(when, () => conditionsOf(arg, scope)));
      const isInRange = placed(arg, () => setAt(ranges[n] as Expr, inner).has(value));
      claim(arg.at, isInRange);
      inner = withLocal(inner, String(step.params[n]?.name), value);
    }

    // Each conjunct of the step is a guard, or assigns variables. Unless `when` holds, they keep their old values.
    const next = new Map(this.state);
    for (const part of conjuncts(step.body)) {
      const assignments = assignmentsIn(part, inner);
      if (assignments === null) claim(part.at, formulaAt(part, inner));
      for (const [name, value, home] of assignments ?? []) {
        const oldValue = this.state.get(name) as LinkValue;
        const newValue = placed(use, () => either(when, evaluate(value, home), oldValue));
        next.set(name, newValue);
      }
    }
    this.state = next;
  }
}

/**
 * Returns the set from which `Next` takes each argument of a step, or `null` if `Next` lacks the step. `proof/steps.ts`
 * has checked the form of `Next`.
 *
 * @param sets - The set of each name that an enclosing `\E` binds.
 */
function rangesInNext(
  step: string,
  expr: Expr,
  sets: ReadonlyMap<string, Expr> = new Map(),
): (Expr | undefined)[] | null {
  if (expr.type === 'or')
    return (
      expr.items.map((item) => rangesInNext(step, item, sets)).find((found) => found !== null) ??
      null
    );
  if (expr.type === 'exists') {
    const more = expr.bounds.flatMap(({ names, set }) => names.map((name) => [name, set] as const));
    return rangesInNext(step, expr.body, new Map([...sets, ...more]));
  }
  return expr.type === 'apply' && expr.name === step
    ? expr.args.map((arg) => sets.get(nameOf(arg)))
    : null;
}
