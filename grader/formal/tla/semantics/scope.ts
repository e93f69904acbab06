/** Scopes: the bindings of names. */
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
  /** The `shifts` of the contexts that may cache it; `null` if nothing clears its registers. */
  readonly keptAt: number | null;
  readonly registers: number[];
}

/** The meaning of a name. */
export type Binding =
  | Operator
  | Thunk
  | { readonly kind: 'value'; readonly value: Value }
  | { readonly kind: 'variable'; readonly index: number }
  | {
      readonly kind: 'register';
      readonly register: number;
      readonly lazy?: boolean;
      /** For a parameter of a recursive operator: the number of primes around the call that evaluated it. */
      readonly primes?: number;
    }
  /** An argument of a shared action: cached in `register`, and computed on first use by the function in `maker`. */
  | { readonly kind: 'given'; readonly register: number; readonly maker: number }
  | { readonly kind: 'builtin'; readonly builtin: Builtin }
  | Opener
  /** A name that cannot be used, such as a constant without a value. `why` is the error message. */
  | { readonly kind: 'missing'; readonly why: string };

/** A named instance of a module: `I` in `I!Op`. */
export interface Opener {
  readonly kind: 'instance';
  readonly params: readonly Param[];
  readonly open: (args: readonly Binding[]) => Scope;
}

/** A set of bindings inside an outer scope. */
export class Scope {
  readonly #names = new Map<string, Binding>();
  readonly #around: Scope | null;
  /** Definitions that the configuration replaces. */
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
    return this.#replaced.get(originOf(binding))?.(binding) ?? binding;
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

/** Returns the replacement for the binding that a definition has in one instance of its module. */
export type ReplacementOf = (own: Binding) => Binding;

type Replaced = Map<object, ReplacementOf>;

const origins = new WeakMap<Binding, object>();

function originOf(binding: Binding): object {
  return origins.get(binding) ?? binding;
}

/** Notes the definition of a binding. Each instance of a module binds it again, and a replacement applies to all. */
export function definedBy<Own extends Binding>(origin: Definition | Builtin, binding: Own): Own {
  origins.set(binding, origin);
  return binding;
}

/** Returns the operator of a definition. */
export function operatorOf(definition: Definition, scope: Scope, recursive: boolean): Operator {
  const { name, params, body, isFunction, at } = definition;
  return { kind: 'operator', name, params, body, scope, recursive, isFunction, at };
}
