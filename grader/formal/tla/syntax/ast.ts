/**
 * The syntax tree of a module. Names are not resolved.
 *
 * Infix, prefix and postfix operators are ordinary applications: `a + b` is `+` applied to `a` and `b`. The unary minus
 * is called `-.`, as in "Specifying Systems".
 */
import type { Place } from '../error.ts';

interface Placed {
  readonly at: Place;
}

/** `x, y \in S` in a quantifier or a similar expression. `pattern` is true for the form `<<x, y>> \in S`. */
export interface Bound extends Placed {
  readonly names: readonly string[];
  readonly pattern: boolean;
  readonly set: Expr;
}

/** `name |-> value` in a record, or `name : set` in a set of records. */
export interface Field {
  readonly name: string;
  readonly value: Expr;
}

/** `![a].b = value`. The path consists of arguments and field names. */
export interface Update extends Placed {
  readonly path: readonly Expr[];
  readonly value: Expr;
}

/** `test -> value`. */
export interface Arm {
  readonly test: Expr;
  readonly value: Expr;
}

/** `I(x)!` before a name: the instance and its arguments. */
export interface Prefix {
  readonly name: string;
  readonly args: readonly Expr[];
}

/**
 * Any expression. The types with less obvious names are:
 *
 *     apply      x, Op(a), a + b        call       f[a]
 *     filter     {x \in S : P}          map        {e : x \in S}
 *     function   [x \in S |-> e]        functions  [S -> T]
 *     record     [a |-> e]              records    [a : S]
 *     old        the @ in an EXCEPT     box        [A]_v
 *     always     []P                    temporal   <>P, P ~> Q
 *
 * In `temporal` and `unsupported`, `what` describes the expression for an error message.
 */
export type Expr = Placed &
  (
    | { readonly type: 'number'; readonly value: number }
    | { readonly type: 'string'; readonly value: string }
    | { readonly type: 'boolean'; readonly value: boolean }
    | {
        readonly type: 'apply';
        readonly prefix: readonly Prefix[];
        readonly name: string;
        readonly args: readonly Expr[];
      }
    | { readonly type: 'lambda'; readonly params: readonly Param[]; readonly body: Expr }
    | { readonly type: 'and' | 'or' | 'tuple' | 'set' | 'product'; readonly items: readonly Expr[] }
    | {
        readonly type: 'implies' | 'iff' | 'equal' | 'in';
        readonly left: Expr;
        readonly right: Expr;
      }
    | { readonly type: 'not' | 'prime' | 'unchanged' | 'enabled' | 'always'; readonly of: Expr }
    | {
        readonly type: 'exists' | 'forall';
        readonly bounds: readonly Bound[];
        readonly body: Expr;
      }
    | { readonly type: 'choose' | 'filter'; readonly bound: Bound; readonly body: Expr }
    | { readonly type: 'map' | 'function'; readonly bounds: readonly Bound[]; readonly body: Expr }
    | { readonly type: 'call'; readonly of: Expr; readonly args: readonly Expr[] }
    | { readonly type: 'functions'; readonly from: Expr; readonly to: Expr }
    | { readonly type: 'record' | 'records'; readonly fields: readonly Field[] }
    | { readonly type: 'field'; readonly of: Expr; readonly name: string }
    | { readonly type: 'except'; readonly of: Expr; readonly updates: readonly Update[] }
    | { readonly type: 'old' }
    | { readonly type: 'if'; readonly test: Expr; readonly yes: Expr; readonly no: Expr }
    | { readonly type: 'case'; readonly arms: readonly Arm[]; readonly other: Expr | null }
    | { readonly type: 'let'; readonly units: readonly Unit[]; readonly body: Expr }
    | { readonly type: 'box'; readonly action: Expr; readonly subscript: Expr }
    | { readonly type: 'fairness'; readonly operands: readonly Expr[] }
    | { readonly type: 'temporal'; readonly what: string; readonly operands: readonly Expr[] }
    | { readonly type: 'unsupported'; readonly what: string }
  );

/** The expressions of one type. */
export type ExprOf<Type extends Expr['type']> = Extract<Expr, { readonly type: Type }>;

/** `a => b`, `a <=> b`, `a = b` or `a \in b`. */
export type BinaryExpr = ExprOf<'implies' | 'iff' | 'equal' | 'in'>;

/** A parameter of an operator. With an arity above 0 it is an operator itself. */
export interface Param {
  readonly name: string;
  readonly arity: number;
}

/** `Name(params) == body`; a function `f[x \in S] == e` has a body of type `function`. */
export interface Definition extends Placed {
  readonly type: 'definition';
  readonly name: string;
  readonly params: readonly Param[];
  readonly body: Expr;
  readonly local: boolean;
  /** True if it was written `f[x \in S] == e`, so that `e` may use `f`. */
  readonly isFunction: boolean;
}

/** `INSTANCE Module WITH a <- e`, with or without a name. */
export interface Instance extends Placed {
  readonly type: 'instance';
  readonly name: string | null;
  readonly params: readonly Param[];
  readonly module: string;
  readonly substitutions: readonly { readonly name: string; readonly value: Expr }[];
  readonly local: boolean;
}

/** A top-level unit of a module. The proofs below theorems are left out. */
export type Unit =
  | Definition
  | Instance
  | ({ readonly type: 'constants' | 'recursive'; readonly params: readonly Param[] } & Placed)
  | ({ readonly type: 'variables'; readonly names: readonly string[] } & Placed)
  | ({ readonly type: 'assume'; readonly body: Expr; readonly isAxiom: boolean } & Placed)
  | ({ readonly type: 'theorem'; readonly body: Expr } & Placed)
  | ({ readonly type: 'module'; readonly module: Module } & Placed);

export interface Module extends Placed {
  readonly name: string;
  /** The text of the whole file; empty for a module inside another one. */
  readonly text: string;
  readonly extends: readonly { readonly name: string; readonly at: Place }[];
  readonly units: readonly Unit[];
}
