/**
 * Writes formulas as a script in SMT-LIB, the input language of the solver Z3. The script declares the sorts (types)
 * and functions that the formulas use, states the axioms of those functions, and asserts the formulas.
 *
 * Some quantifiers get a `:pattern`, also called a trigger. Z3 then tries only those values for the bound variables
 * with which the pattern matches a term that it already has.
 */
import { asSum, conjunctsOf, type SmtSymbol, type SmtTerm, subterms } from './terms.ts';

const SORTS = ['Server', 'Log', 'Entry', 'Group', 'Text', 'Value'];

/**
 * All that the solver knows of `Cardinality`, here `size`: a subset is not larger, and an empty set has size 0. A
 * `Group` is a set of servers. `extra` names a server that is in a but not in b, and `some` names a server in a.
 */
const CARDINALITY = `(declare-fun extra (Group Group) Server) (declare-fun some (Group) Server)
(assert (forall ((a Group) (b Group)) (! (or (<= (size a) (size b)) (and (in (extra a b) a) (not (in (extra a b) b)))) :pattern ((size a) (size b)))))
(assert (forall ((a Group)) (! (or (= (size a) 0) (in (some a) a)) :pattern ((size a)))))`;

/** A term of more characters than this is written only once, as a macro, if it occurs several times. */
const SHARED_LENGTH = 60;

const list = (head: string, args: readonly string[]): string =>
  args.length === 0 ? head : `(${head} ${args.join(' ')})`;

/** Matches the symbols of the variables `written` and `elections`, such as `$$written.0`. */
const HISTORY_SYMBOL = /^\$\$(written|elections)\./;

/**
 * True if a conjunct should be the pattern of its quantifier: it says that the bound variables are in `written` or
 * `elections`, two history variables of Core.tla. Without a pattern, Z3 would try every log for `l \in written`. Each
 * try brings in new logs, so it would never end.
 */
const isTrigger = (part: SmtTerm, bound: readonly SmtTerm[]): boolean =>
  part.op === 'call' &&
  HISTORY_SYMBOL.test(part.symbol.name) &&
  bound.every((v) => part.args.includes(v));

/**
 * Returns a script that asserts the formulas, without `check-sat`. Equal formulas give the same text, whatever was
 * translated before.
 *
 * @param withCardinality - False leaves out the axioms of `Cardinality`.
 */
export function script(formulas: readonly SmtTerm[], withCardinality = true): string {
  const seen = new Set<SmtTerm>();
  const all = subterms(formulas, seen);
  const calls = new Map<SmtSymbol, SmtTerm>();
  // Find one call of each function. An axiom can use further functions, so `all` grows during the loop.
  for (const term of all) {
    if (term.op !== 'call' || calls.has(term.symbol)) continue;
    calls.set(term.symbol, term);
    if (term.symbol.axiom) all.push(...subterms([term.symbol.axiom.body], seen));
  }
  const printer = new SmtPrinter(all);
  const declarations = [...calls].map(
    ([symbol, { args }]) =>
      `(declare-fun ${printer.name(symbol)} (${args.map(({ sort }) => sort).join(' ')}) ${symbol.sort})`,
  );
  const axioms = [...calls].flatMap(([symbol, { args }]) => printer.axioms(symbol, args));
  const claims = formulas.map((formula) => `(assert ${printer.show(formula)})`);
  const texts = all.filter(({ op }) => op === 'text').map((each) => printer.show(each));
  const uses = (name: string): boolean => [...calls.keys()].some((each) => each.name === name);
  return [
    ...SORTS.map((sort) => `(declare-sort ${sort} 0)`),
    ...texts.map((each) => `(declare-const ${each} Text)`),
    ...(texts.length > 1 ? [`(assert ${list('distinct', texts)})`] : []),
    ...declarations,
    ...(withCardinality && uses('size') && uses('in') ? [CARDINALITY] : []),
    ...printer.macros,
    ...axioms,
    ...claims,
  ].join('\n');
}

/**
 * Returns the first word of a name: `log` for `$$log.0`. Every variable gets `x`, because its own name can depend on
 * what was translated before.
 */
function stemOf(named: SmtSymbol | SmtTerm): string {
  const isVariable = 'op' in named && named.op === 'variable';
  if (isVariable || !('name' in named)) return 'x';
  return /[A-Za-z]+/.exec(named.name)?.[0] ?? 'x';
}

class SmtPrinter {
  readonly macros: string[] = [];
  readonly #names = new Map<SmtSymbol | SmtTerm, string>();
  readonly #shown = new Map<SmtTerm, string>();
  /** How often each term is an operand of another. */
  readonly #uses = new Map<SmtTerm, number>();

  constructor(terms: readonly SmtTerm[]) {
    for (const arg of terms.flatMap(({ args }) => args))
      this.#uses.set(arg, (this.#uses.get(arg) ?? 0) + 1);
  }

  /**
   * Returns the name of a function, variable or string in the script, such as `log!3`. The number makes it unique, so
   * it cannot clash with a name of the solver. `in` and `size` keep their names, because `CARDINALITY` uses them.
   */
  name(named: SmtSymbol | SmtTerm): string {
    const isFunction = !('op' in named);
    if (isFunction && ['in', 'size'].includes(named.name)) return named.name;
    const name = this.#names.get(named) ?? `${stemOf(named)}!${this.#names.size}`;
    this.#names.set(named, name);
    return name;
  }

  /**
   * Returns the text of a term. For a long term that is used several times, it defines a macro, and returns its call.
   */
  show(term: SmtTerm): string {
    const known = this.#shown.get(term);
    if (known !== undefined) return known;
    let shown = this.#spell(term);
    if (shown.length > SHARED_LENGTH && (this.#uses.get(term) ?? 0) > 1) {
      const name = `t${this.macros.length}`;
      this.macros.push(`(define-fun ${name} (${this.#declare(term.free)}) ${term.sort} ${shown})`);
      shown = list(
        name,
        term.free.map((v) => this.name(v)),
      );
    }
    this.#shown.set(term, shown);
    return shown;
  }

  /** Returns the assertions about a function: that its result is not negative, if it is natural, and its own axiom. */
  axioms(symbol: SmtSymbol, args: readonly SmtTerm[]): string[] {
    /** Asserts `body` for all values of the parameters, with the call `use` as the pattern. */
    const whenever = (params: string, use: string, body: string): string =>
      params === ''
        ? `(assert ${body})`
        : `(assert (forall (${params}) (! ${body} :pattern (${use}))))`;
    const lines: string[] = [];
    if (symbol.isNatural) {
      const use = list(
        this.name(symbol),
        args.map((_, n) => `y${n}`),
      );
      lines.push(
        whenever(args.map(({ sort }, n) => `(y${n} ${sort})`).join(' '), use, `(<= 0 ${use})`),
      );
    }
    if (symbol.axiom !== undefined) {
      const { params, body } = symbol.axiom;
      const use = list(
        this.name(symbol),
        params.map((v) => this.name(v)),
      );
      lines.push(whenever(this.#declare(params), use, this.#ifNatural('=>', params, body)));
    }
    return lines;
  }

  #declare(variables: readonly SmtTerm[]): string {
    return variables.map((v) => `(${this.name(v)} ${v.sort})`).join(' ');
  }

  /** Writes the body of a quantifier, with the guard `0 <= v` for each variable that ranges over `Nat`. */
  #ifNatural(sign: 'and' | '=>', variables: readonly SmtTerm[], body: SmtTerm): string {
    const guards = variables.filter((v) => v.isNatural).map((v) => `(<= 0 ${this.name(v)})`);
    return guards.length === 0 ? this.show(body) : list(sign, [...guards, this.show(body)]);
  }

  /**
   * Writes the positive summands of a sum, or the negative ones without their sign. SMT-LIB has no negative literals.
   */
  #side(term: SmtTerm, sign: 1 | -1): string {
    const { summands, constant } = asSum(term);
    const parts = summands
      .filter(([n]) => n * sign > 0)
      .map(([n, t]) => (n === sign ? this.show(t) : `(* ${n * sign} ${this.show(t)})`));
    if (constant * sign > 0) parts.push(String(constant * sign));
    return parts.length < 2 ? (parts[0] ?? '0') : list('+', parts);
  }

  /** Writes the top operator of a term, applied to its operands. */
  #spell(term: SmtTerm): string {
    const args = (): string[] => term.args.map((arg) => this.show(arg));
    switch (term.op) {
      case 'variable':
      case 'text':
        return this.name(term);
      case 'call':
        return list(this.name(term.symbol), args());
      case 'sum': {
        const [added, taken] = [this.#side(term, 1), this.#side(term, -1)];
        return taken === '0' ? added : `(- ${added} ${taken})`;
      }
      case '>=0':
      case '=0':
        // `a - b >= 0` is written as `(<= b a)`.
        return list(term.op === '=0' ? '=' : '<=', [
          this.#side(term.of, -1),
          this.#side(term.of, 1),
        ]);
      case 'exists': {
        const body = this.#ifNatural('and', term.bound, term.body);
        const trigger = conjunctsOf(term.body).find((part) => isTrigger(part, term.bound));
        const marked = trigger ? `(! ${body} :pattern (${this.show(trigger)}))` : body;
        return `(exists (${this.#declare(term.bound)}) ${marked})`;
      }
      default:
        return list(term.op, args());
    }
  }
}
