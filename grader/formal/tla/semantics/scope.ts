/**
 * Scopes, which tell the compiler what each name of a module means. The meaning of a name is its `Binding`. Scopes are
 * nested: a look-up tries the innermost one first.
 *
 * Scopes exist only during compilation. The compiled code keeps the values of bound names in registers, which are
 * numbered slots of an array (see `memory.ts`).
 *
 * A model's configuration can replace a definition, as in `Nat <- SmallNat`. `find` then returns the replacement.
 */
import type { Place } from '../error.ts';
import type { Definition, Expr, Param } from '../syntax/ast.ts';
import type { Value } from '../values/value.ts';
import type { Builtin } from './builtin.ts';

/** An operator that a module, a LET or a LAMBDA defines, with the scope of its body. */
export interface Operator {
  readonly kind: 'operator';
  readonly name: string;
  readonly params: readonly Param[];
  readonly body: Expr;
  readonly scope: Scope;
  /** True if it is declared with RECURSIVE, or is a function that uses itself. */
  readonly recursive: boolean;
  /** True if it was written `f[x \in S] == e`. */
  readonly isFunction: boolean;
  readonly at: Place;
}

/**
 * An argument or a LET definition. It is evaluated on first use and then cached in registers, which are cleared when
 * the name is bound again. The arguments and substitutions of an INSTANCE are thunks as well, but are never cached.
 */
export interface Thunk {
  readonly kind: 'thunk';
  readonly expr: Expr;
  readonly scope: Scope;
  /**
   * Says where the value may be cached: only in contexts with this `Env.shifts`, the number of enclosing
   * `(ENABLED A)'`. Inside a further one, the variables have other values. It is `null` if the value is never cached.
   */
  readonly cachedAtShifts: number | null;
  /** The registers that cache its value. The compiler adds them as it compiles the uses of the name. */
  readonly registers: number[];
}

/** The meaning of a name. */
export type Binding =
  | Operator
  | Thunk
  | { readonly kind: 'value'; readonly value: Value }
  /** A variable of the specification, by its index in a state. */
  | { readonly kind: 'variable'; readonly index: number }
  /** A bound variable or a parameter, whose value is in a register. If `lazy`, the value may be a `LazySet`. */
  | {
      readonly kind: 'register';
      readonly register: number;
      readonly lazy?: boolean;
      /**
       * For a parameter of a recursive operator: the number of primes around the call. The argument was evaluated for
       * that state, so a use with more primes is refused.
       */
      readonly primes?: number;
    }
  /**
   * A parameter of an action that is compiled as a function (see `sharing.ts`). The register `maker` holds a function
   * that computes the argument. Its first use calls that, and stores the value in `register`.
   */
  | { readonly kind: 'given'; readonly register: number; readonly maker: number }
  | { readonly kind: 'builtin'; readonly builtin: Builtin }
  | Opener
  /** A name that cannot be used, such as a constant without a value. `why` is the error message. */
  | { readonly kind: 'missing'; readonly why: string };

/** A named instance of a module: `I` in `I!Op`. */
export interface Opener {
  readonly kind: 'instance';
  readonly params: readonly Param[];
  /** Returns the scope with the definitions of the instance, for the arguments in `I(a, b)!Op`. */
  readonly open: (args: readonly Binding[]) => Scope;
}

/** A set of bindings inside an outer scope. */
export class Scope {
  readonly #names = new Map<string, Binding>();
  readonly #around: Scope | null;
  /** The configuration's replacements. All scopes inside one outermost scope share this map. */
  readonly #replaced: Replaced;

  constructor(
    around: Scope | null,
    replaced: Replaced = around === null ? new Map() : around.#replaced,
  ) {
    this.#around = around;
    this.#replaced = replaced;
  }

  find(name: string): Binding | undefined {
    const binding = this.#names.get(name);
    if (binding === undefined) return this.#around?.find(name);
    const chooseReplacement = this.#replaced.get(originOf(binding));
    return chooseReplacement === undefined ? binding : chooseReplacement(binding);
  }

  bind(name: string, binding: Binding): void {
    this.#names.set(name, binding);
  }

  /** Returns an inner scope with one more name. */
  with(name: string, binding: Binding): Scope {
    const inner = new Scope(this);
    inner.bind(name, binding);
    return inner;
  }

  /** Replaces a binding in this scope and in all scopes that share its outermost scope. */
  replace(binding: Binding, by: Binding | ReplacementOf): void {
    this.#replaced.set(originOf(binding), typeof by === 'function' ? by : () => by);
  }
}

/**
 * Chooses a replacement when a name is looked up. It gets the binding that was found, because a definition has a
 * different binding in each instance of its module.
 */
export type ReplacementOf = (own: Binding) => Binding;

/** Replacements, by the origin of the binding that they replace. */
type Replaced = Map<object, ReplacementOf>;

/** The origin of a binding is the definition from which it was made. A binding without an entry is its own origin. */
const origins = new WeakMap<Binding, object>();

function originOf(binding: Binding): object {
  return origins.get(binding) ?? binding;
}

/**
 * Records the origin of a binding, and returns the binding. Each instance of a module makes new bindings from the same
 * definitions. Their common origin lets one replacement apply to all of them.
 */
export function definedBy<Own extends Binding>(origin: Definition | Builtin, binding: Own): Own {
  origins.set(binding, origin);
  return binding;
}

/** Returns the operator of a definition. */
export function operatorOf(definition: Definition, scope: Scope, recursive: boolean): Operator {
  const { name, params, body, isFunction, at } = definition;
  return { kind: 'operator', name, params, body, scope, recursive, isFunction, at };
}
