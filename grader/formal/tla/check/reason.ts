/** Finds the part of a property that is false: the conjunct, and the values for which a quantifier fails. */
import { shortened } from '../../../base/text/shortened.ts';
import { type Place, SpecError, ValueError } from '../error.ts';
import type { Compiler, Env } from '../semantics/code.ts';
import { compileLoops, writeLoops } from '../semantics/loops.ts';
import { enter, letIn, resolve } from '../semantics/resolve.ts';
import type { Expr, ExprOf, Module } from '../syntax/ast.ts';
import { brief, show } from '../values/print.ts';
import type { Value } from '../values/value.ts';

/** The reason why a property does not hold. */
export interface Reason {
  /** The smallest part that is false. */
  readonly at: Place;
  /** The values of bound variables and parameters. */
  readonly values: ReadonlyMap<string, Value>;
}

/**
 * Returns the reason for a property that was just evaluated and is FALSE. For `\A i \in Server : A(i) /\ B(i)`, it may
 * be the body of `B`, with `i = s2`.
 *
 * @param isShown - Whether the user may see the definition at a place. If not, the reason stops at its call.
 */
export function reasonFor(
  compiler: Compiler,
  expr: Expr,
  env: Env,
  isShown: (at: Place) => boolean = () => true,
): Reason {
  const search = new ReasonSearch(compiler, expr.at, isShown);
  const valueOfProperty = false;
  search.visit(expr, env, valueOfProperty);
  return search;
}

const TEXT_MAX = 200;

/** A comment of TLA+: `\* to the end of the line`, or `(* between brackets *)`. */
const COMMENT = /\\\*.*|\(\*[\s\S]*?\*\)/g;
/** A bullet at the start of a text, which is `\/ ` or `/\ `, or a space at its end. */
const FIRST_BULLET_OR_LAST_SPACE = /^ ?(\\\/|\/\\) | $/g;

/** Leaves out the values that are too long to print whole. */
export function withShortValues({ at, values }: Reason): Reason {
  return { at, values: new Map([...values].filter(([, value]) => brief(value) === show(value))) };
}

/** Puts a reason into words, such as `log[i] = <<>> is false for i = s1`. */
export function reasonText({ at, values }: Reason, modules: Iterable<Module>): string {
  const text = [...modules].find((module) => module.at.file === at.file)?.text ?? '';
  // Lines and columns count from 1. Each line but the first begins after the line feed that ends the earlier lines.
  const earlierLines = text.split('\n', at.line - 1).join('\n');
  const lineStart = at.line === 1 ? 0 : earlierLines.length + 1;
  const start = lineStart + at.column - 1;
  // Cuts the expression out of its module, and puts it on one line, without comments and without a leading bullet.
  const part = text
    .slice(start, start + (at.length ?? 0))
    .replace(COMMENT, '')
    .replace(/\s+/g, ' ')
    .replace(FIRST_BULLET_OR_LAST_SPACE, '');
  const short = shortened(part, TEXT_MAX, { mark: '...', kept: TEXT_MAX });
  const pairs = [...values].map(([name, value]) => `${name} = ${brief(value)}`);
  const forValues = pairs.length === 0 ? '' : ` for ${pairs.join(', ')}`;
  return `${short || 'it'} is false${forValues}`;
}

/** Descends into a formula, and evaluates its parts again. `at` and `values` hold the reason found so far. */
class ReasonSearch implements Reason {
  at: Place;
  readonly values = new Map<string, Value>();
  readonly #compiler: Compiler;
  readonly #isShown: (at: Place) => boolean;

  constructor(compiler: Compiler, at: Place, isShown: (at: Place) => boolean) {
    this.#compiler = compiler;
    this.#isShown = isShown;
    this.at = at;
  }

  /**
   * Descends into the part that gives an expression its known `value`. That is FALSE at first, and flips inside each
   * `~`. The descent ends where no single part decides, as in a TRUE conjunction or a FALSE `\E`.
   */
  visit(expr: Expr, env: Env, value: boolean): void {
    if (!value) this.at = expr.at;
    switch (expr.type) {
      case 'and':
      case 'or': {
        const dependsOnAllItems = expr.type === 'and' ? value : !value;
        if (dependsOnAllItems) return;
        const decisive = expr.items.find((item) => this.#holds(item, env) === value);
        if (decisive !== undefined) this.visit(decisive, env, value);
        return;
      }
      case 'forall':
      case 'exists': {
        const hasDecisiveElement = expr.type === 'exists' ? value : !value;
        if (hasDecisiveElement) this.#quantified(expr, env, value);
        return;
      }
      case 'implies':
        if (!value) this.visit(expr.right, env, value);
        return;
      case 'not':
        this.visit(expr.of, env, !value);
        return;
      case 'if':
        this.visit(this.#holds(expr.test, env) ? expr.yes : expr.no, env, value);
        return;
      case 'let':
        this.visit(expr.body, letIn(this.#compiler, expr, env).env, value);
        return;
      case 'box':
        this.visit(expr.action, env, value);
        return;
      case 'apply':
        this.#applied(expr, env, value);
    }
  }

  #holds(expr: Expr, env: Env): boolean {
    return this.#compiler.run(this.#compiler.test(expr, env))() === true;
  }

  /**
   * Runs the loops of a quantifier until its body equals `value`. The bound names then keep the deciding elements, so
   * the descent can go on in the body.
   */
  #quantified({ bounds, body }: ExprOf<'exists' | 'forall'>, env: Env, value: boolean): void {
    const { program } = this.#compiler;
    const { loops, inner } = compileLoops(this.#compiler, bounds, env);
    const { text } = this.#compiler.test(body, inner);
    const visit = writeLoops(this.#compiler, loops, () => `if (${text} === ${value}) return true;`);
    const bindDecidingElements = program.run(program.define(`${visit} return false;`));
    bindDecidingElements();
    this.#note(
      bounds.flatMap(({ names }) => names),
      inner,
    );
    this.visit(body, inner, value);
  }

  /** Descends into the definition of a name: an operator, or a thunk, which is an argument or a LET definition. */
  #applied(expr: ExprOf<'apply'>, env: Env, value: boolean): void {
    const binding = resolve(this.#compiler, expr, env);
    if (binding?.kind === 'thunk') {
      this.visit(binding.expr, { ...env, scope: binding.scope }, value);
    } else if (binding?.kind === 'operator' && !binding.recursive && !binding.isFunction) {
      const { params, body } = binding;
      if (!this.#isShown(body.at)) return;
      const inner = enter(this.#compiler, binding, { args: expr.args, env }).env;
      this.#note(
        params.filter(({ arity }) => arity === 0).map(({ name }) => name),
        inner,
      );
      this.visit(body, inner, value);
    }
  }

  /** Remembers the values of names. Skips arguments that cannot be evaluated, since the operator may never use them. */
  #note(names: readonly string[], env: Env): void {
    for (const name of names) {
      const expr: Expr = { type: 'apply', prefix: [], name, args: [], at: this.at };
      try {
        this.values.set(name, this.#compiler.run(this.#compiler.value(expr, env))() as Value);
      } catch (error) {
        if (!(error instanceof ValueError || error instanceof SpecError)) throw error;
      }
    }
  }
}
