/**
 * Builds one TLA+ module that contains many mistakes (mutants), each behind a switch. So the model checker compiles and
 * optimizes the module only once for all of them.
 *
 * The correct expression `e` becomes `IF IsRight(e, wrong) THEN e ELSE wrong`, where `IsRight` is false only while that
 * mistake is switched on. While all switches are off, `IsRight` also compares the two values. A mistake whose value is
 * always the correct one changes no step and no property of the model, so the model need not be checked with it.
 */
import { evaluationError } from '../check/outcome.ts';
import type { Builtin, EvaluateNow } from '../semantics/builtin.ts';
import type { Definition, Expr, Module } from '../syntax/ast.ts';
import { childrenOf, definitionsOf } from './expressions.ts';

/** A wrong expression in place of a correct one. */
interface Rival {
  readonly id: string;
  readonly wrong: Expr;
}

export class Switchboard {
  /** The module with the switches. It needs the operators in `builtins`. */
  readonly module: Module;
  readonly builtins: Builtin[] = [];
  /** The ids of the mistakes whose value has differed from the correct one so far. */
  readonly differing = new Set<string>();
  /** The mistake that is switched on. */
  #active: Rival | undefined;
  readonly #isAction: (expr: Expr) => boolean;
  /** The rivals of each node of the correct syntax tree. */
  readonly #rivals = new Map<unknown, Rival[]>();

  /**
   * @param mistakes - For the id of each mistake, the definition that contains it.
   * @param isAction - True for expressions that are never evaluated twice: actions, and those that may be random.
   */
  constructor(
    right: Module,
    mistakes: ReadonlyMap<string, Definition>,
    isAction: (expr: Expr) => boolean,
  ) {
    this.#isAction = isAction;
    const bodies = new Map(definitionsOf(right).map(({ name, body }) => [name, body]));
    for (const [id, { name, body }] of mistakes) {
      const [place, wrong] = this.#narrowed(bodies.get(name) ?? body, body);
      this.#rivals.set(place, [...(this.#rivals.get(place) ?? []), { id, wrong }]);
    }
    this.module = this.#wired(right) as Module;
  }

  /** Switches one mistake on and all others off. */
  select(id: string | null): void {
    this.#active = [...this.#rivals.values()].flat().find((rival) => rival.id === id);
  }

  /**
   * Chooses the place for a switch, and returns the correct and the wrong expression there. An action has no value to
   * compare, so it descends through actions, to the largest other expression that contains the change. The larger that
   * is, the more often a difference inside it has no effect on its value.
   */
  #narrowed(right: Expr, wrong: Expr): readonly [Expr, Expr] {
    if (!this.#isAction(right) || headOf(right) !== headOf(wrong)) return [right, wrong];
    // Descend only if exactly one child has changed.
    const others = childrenOf(wrong);
    const [only, second] = childrenOf(right)
      .map((child, index) => [child, others[index] ?? wrong] as const)
      .filter(([child, other]) => shapeOf(child) !== shapeOf(other));
    return only === undefined || second !== undefined ? [right, wrong] : this.#narrowed(...only);
  }

  /** Copies a part of the syntax tree, with a switch at each place that has rivals. */
  #wired(part: unknown): unknown {
    if (typeof part !== 'object' || part === null) return part;
    if (Array.isArray(part)) return part.map((item) => this.#wired(item));
    const copy: unknown = Object.fromEntries(
      Object.entries(part).map(([key, value]) => [key, this.#wired(value)]),
    );
    const rivals = this.#rivals.get(part);
    return rivals === undefined ? copy : this.#switched(copy as Expr, rivals);
  }

  /** Returns the switch for one place: an `IF` that chooses between the correct expression and its rivals. */
  #switched(right: Expr, rivals: readonly Rival[]): Expr {
    const { at } = right;
    /** Adds a built-in operator that `make` implements, and returns a call of it. */
    const test = (args: readonly Expr[], make: NonNullable<Builtin['make']>): Expr => {
      const name = `switch ${this.builtins.length}`; // No module can define this name.
      this.builtins.push({ name, arity: args.length, sort: 'truth', everyTime: true, make });
      return { type: 'apply', prefix: [], name, args, at };
    };
    // A chain of IFs selects the active rival. The first rival is the last ELSE, and needs no test.
    const activeRival = rivals.reduce((others: Expr, rival): Expr => {
      const { wrong } = rival;
      if (others === right) return wrong;
      const isActive = (): boolean => this.#active === rival;
      return { type: 'if', test: test([], () => isActive), yes: wrong, no: others, at };
    }, right);
    // An action has no value to compare, so its rivals count as differing as soon as it is evaluated.
    const compared = this.#isAction(right) ? [] : [right, ...rivals.map(({ wrong }) => wrong)];
    return {
      type: 'if',
      test: test(compared, (runs) => this.#isRight(runs, rivals)),
      yes: right,
      no: activeRival,
      at,
    };
  }

  /**
   * Returns the test of a switch, which is true unless one of its rivals is switched on. While no mistake is on, the
   * test also compares each rival with the correct value, until that rival has differed once.
   */
  #isRight([right, ...wrongs]: readonly EvaluateNow[], rivals: readonly Rival[]): EvaluateNow {
    let stillEqual = rivals.map(({ id }, index) => ({ id, wrong: wrongs[index] }));
    return () => {
      if (this.#active !== undefined) return !rivals.includes(this.#active);
      if (stillEqual.length === 0) return true;
      const value = attempt(right);
      for (const { id, wrong } of stillEqual) {
        // If the correct expression has no value, as for an action, every rival counts as differing.
        const isEqual = value !== undefined && !this.differing.has(id) && attempt(wrong) === value;
        if (isEqual) continue;
        this.differing.add(id);
        stillEqual = stillEqual.filter((rival) => rival.id !== id);
      }
      return true;
    };
  }
}

/** Returns the top operator of an expression. */
function headOf(expr: Expr): string {
  return expr.type === 'apply' ? expr.name : expr.type;
}

/** Returns a text that is equal for equal syntax trees, wherever they are written. */
function shapeOf(expr: Expr): string {
  return JSON.stringify(expr, (key, value) => (key === 'at' ? undefined : value));
}

/** Evaluates an expression; `undefined` if it has no value. Equal values are the same object. */
function attempt(evaluate: EvaluateNow | undefined): unknown {
  try {
    return evaluate?.();
  } catch (error) {
    evaluationError(error); // Rethrows any error that is not about a value.
    return undefined;
  }
}
