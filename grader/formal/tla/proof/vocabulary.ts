/**
 * Declares the names that the solver knows in the proof of Core.tla. There are three kinds:
 *
 * - Sorts, which are the solver's types. A definition of Logs.tla such as `Log == Seq(Entry)` gives one.
 * - Opaque operators. `Signatures` in Logs.tla lists them, as in `\A l \in Log : TermOf(l) \in Term`.
 * - Variables. `Types` in Core.tla lists them, as in `term \in [Server -> Term]`.
 *
 * The solver sees only the types of these names, and not their definitions. It proves a formula for every meaning of
 * them that satisfies `Facts` in Logs.tla. The real definitions satisfy `Facts`, so the formula holds for them too.
 */
import type { Definition, Expr } from '../syntax/ast.ts';
import {
  conjuncts,
  definitionsOf,
  nameOf,
  operands,
  type ProofModules,
  required,
} from './modules.ts';
import {
  alike,
  atom,
  atoms,
  type Located,
  record,
  refuse,
  type SmtAtom,
  type SmtSet,
  type Symbolic,
  set,
  smtSort,
  unsupported,
} from './symbolic.ts';

/** The values of the variables. */
export type SymbolicState = ReadonlyMap<string, Symbolic>;

/** An operator whose definition the solver does not see. */
export interface OpaqueOperator {
  readonly params: readonly SmtAtom[];
  readonly apply: (args: readonly Symbolic[]) => Symbolic;
}

export class Vocabulary {
  readonly definitions: ReadonlyMap<string, Definition>;
  readonly operators = new Map<string, OpaqueOperator>();
  /** An arbitrary state: each variable has an unknown value of its type. */
  readonly state = new Map<string, Symbolic>();
  readonly sorts = new Set(['BOOLEAN']);
  /** The sorts that are defined as `Nat`. */
  readonly numbers = new Set<string>();
  /** The constants for `0` and `<<>>`. They belong to the first sort of numbers, and to the first sort of sequences. */
  readonly literals = new Map<'zero' | 'empty', SmtAtom>();
  /** For a sort that is defined as `SUBSET S`: the sort `S`. */
  readonly #members = new Map<string, string>();
  readonly #strings = new Map<string, SmtAtom>();
  /** The declarations in SMT-LIB. */
  readonly #lines: string[] = [];
  /** The number of bound variables that have got a name. */
  #names = 0;

  constructor({ logs, core, proof }: ProofModules) {
    const definitions = [logs, core, proof].flatMap(definitionsOf);
    this.definitions = new Map(definitions.map((each) => [each.name, each]));

    // The sorts and the opaque operators come from Logs.tla.
    this.#addSort('STRING');
    for (const { name, params, body } of definitionsOf(logs)) {
      if (params.length === 0 && this.#isSort(body)) this.#defineSort(name, body);
    }
    for (const each of conjuncts(required(logs, 'Signatures').body)) this.#addOperator(each);

    // The variables come from Core.tla. Each is declared like an operator without parameters.
    const variables = core.units.flatMap((unit) => (unit.type === 'variables' ? unit.names : []));
    const types = required(core, 'Types');
    for (const type of conjuncts(types.body)) {
      const name = nameOf(sidesOf(type)[0]);
      if (!variables.includes(name)) refuse(type, `${name} is not a variable`);
      const apply = this.#declareTyped(name, [], type);
      this.state.set(name, apply([]));
    }
    const untyped = variables.find((name) => !this.state.has(name));
    if (untyped !== undefined) refuse(types, `the variable ${untyped} has no type; add it here`);
  }

  /** Returns the declarations for all that has been translated so far. */
  declarations(): string[] {
    const strings = [...this.#strings.values()].map(({ smt }) => smt);
    const distinct = strings.length < 2 ? [] : [`(assert (distinct ${strings.join(' ')}))`];
    return [...this.#lines, ...distinct];
  }

  /** Returns a new name for a bound variable, so that no quantifier captures the variable of another. */
  freshName(name: string): string {
    this.#names += 1;
    return `?${name}!${this.#names}`;
  }

  /** Returns the constant that stands for a string, and declares it at its first use. */
  string(text: string): SmtAtom {
    const value =
      this.#strings.get(text) ?? this.#constant(`string${this.#strings.size}`, 'STRING');
    this.#strings.set(text, value);
    return value;
  }

  sortNamed(expr: Expr): string {
    const name = nameOf(expr);
    if (this.sorts.has(name)) return name;
    return refuse(expr, `expected one of the sorts ${[...this.sorts].join(', ')}, found ${name}`);
  }

  /** Returns the formula for `left <= right`. Each sort of numbers has its own opaque order. */
  atMost(left: SmtAtom, right: Symbolic, where: Located): string {
    const { sort, smt } = left;
    if (!this.numbers.has(sort)) refuse(where, `wrong type: expected a number, found ${sort}`);
    return `(atMost${sort} ${smt} ${alike(right, left, where).smt})`;
  }

  /** Returns an element of `SUBSET S` as a set. */
  membersOf({ sort, smt }: SmtAtom, where: Located): SmtSet {
    const memberSort = this.#members.get(sort);
    if (memberSort === undefined) refuse(where, `wrong type: expected a set, found ${sort}`);
    const like = atom(memberSort);
    return set(like, (member) => `(in${sort} ${alike(member, like, where).smt} ${smt})`);
  }

  /**
   * True if a definition with this body becomes a sort. A solver assumes that no sort is empty, so the form of the body
   * must guarantee an element.
   */
  #isSort(expr: Expr): boolean {
    if (expr.type === 'product') return expr.items.every((item) => this.#isSort(item));
    if (expr.type !== 'apply') return false;
    if (expr.name === '\\cup') return expr.args.some((arg) => this.#isSort(arg));
    return ['Nat', 'Seq', 'SUBSET', ...this.sorts].includes(expr.name);
  }

  /** Declares a sort with its own symbols: membership for `SUBSET S`, order and `0` for `Nat`, and `<<>>` for `Seq`. */
  #defineSort(name: string, body: Expr): void {
    this.#addSort(name);
    const [base] = operands(body, 'SUBSET');
    if (base !== undefined) {
      // `Server` is a constant, so no definition shows that it has an element. The proof assumes that it has one.
      if (nameOf(base) === 'Server' && !this.definitions.has('Server')) this.#addSort('Server');
      const member = this.sortNamed(base);
      this.#members.set(name, member);
      this.#declare(`in${name}`, [member, name], 'BOOLEAN');
    } else if (body.type === 'apply' && body.name === 'Nat') {
      this.numbers.add(name);
      this.#declare(`atMost${name}`, [name, name], 'BOOLEAN');
      if (!this.literals.has('zero')) this.literals.set('zero', this.#constant('zero', name));
    } else if (operands(body, 'Seq').length > 0 && !this.literals.has('empty')) {
      this.literals.set('empty', this.#constant('noEntries', name));
    }
  }

  #addSort(name: string): void {
    if (!this.sorts.has(name)) this.#lines.push(`(declare-sort ${smtSort(name)} 0)`);
    this.sorts.add(name);
  }

  /** Declares the opaque operator of one conjunct of `Signatures`. */
  #addOperator(signature: Expr): void {
    const advice = 'write a signature as \\A x \\in S, y \\in T : Op(x, y) \\in U';
    if (signature.type !== 'forall') refuse(signature, advice);
    const { bounds, body } = signature;
    const [call] = sidesOf(body);
    // The operator must be a word, not a sign such as `+`, and its arguments must be the bound names in their order.
    const isPlain =
      call.type === 'apply' &&
      /^\w+$/.test(call.name) &&
      bounds.every(({ pattern }) => !pattern) &&
      call.args.map(nameOf).join() === bounds.flatMap(({ names }) => names).join();
    if (!isPlain) refuse(signature, advice);
    const params = bounds.flatMap((each) => each.names.map(() => atom(this.sortNamed(each.set))));
    this.operators.set(call.name, { params, apply: this.#declareTyped(call.name, params, body) });
  }

  /**
   * Declares an operator or a variable, and returns the function that applies it to arguments.
   *
   * @param type - `name \in S`, `name \in [S -> T]` or `name \subseteq S`. A function gets its argument as a further
   *   parameter. A set becomes a predicate, whose further parameters are the parts of an element.
   */
  #declareTyped(name: string, params: readonly SmtAtom[], type: Expr): OpaqueOperator['apply'] {
    if (this.state.has(name) || this.operators.has(name)) refuse(type, `${name} has two types`);
    /** Declares the symbol `$name` with the further parameters `more`, and returns the function that writes a call. */
    const declareSymbol = (more: readonly SmtAtom[], result: string) => {
      this.#declare(
        `$${name}`,
        [...params, ...more].map(({ sort }) => sort),
        result,
      );
      return (args: readonly Symbolic[]): SmtAtom => {
        const terms = args.flatMap((arg) => atoms(arg, type)).map(({ smt }) => smt);
        return atom(result, terms.length === 0 ? `$${name}` : `($${name} ${terms.join(' ')})`);
      };
    };
    const [, range] = sidesOf(type);
    if (type.type !== 'in') {
      // The type is `name \subseteq S`.
      const like = this.#elementOf(range);
      const holds = declareSymbol(atoms(like, type), 'BOOLEAN');
      return (args) => set(like, (element) => holds([...args, element]).smt);
    }
    if (range.type !== 'functions') return declareSymbol([], this.sortNamed(range));
    const domain = this.sortNamed(range.from);
    const result = declareSymbol([atom(domain)], this.sortNamed(range.to));
    return (args) => ({ kind: 'function', domain, of: (key) => result([...args, key]) });
  }

  /** Returns an example value with the type of the elements of a sort, or of a set of records. */
  #elementOf(range: Expr): Symbolic {
    if (range.type !== 'records') return atom(this.sortNamed(range));
    return record(
      range.fields.map(({ name, value }) => [name, this.#elementOf(value)]),
      range,
    );
  }

  #constant(symbol: string, sort: string): SmtAtom {
    this.#declare(symbol, [], sort);
    return atom(sort, symbol);
  }

  #declare(symbol: string, params: readonly string[], result: string): void {
    this.#lines.push(
      `(declare-fun ${symbol} (${params.map(smtSort).join(' ')}) ${smtSort(result)})`,
    );
  }
}

/** Returns the two sides of `x \in S` or `x \subseteq S`. */
function sidesOf(type: Expr): readonly [Expr, Expr] {
  const [left, right] = type.type === 'in' ? [type.left, type.right] : operands(type, '\\subseteq');
  return left && right ? [left, right] : unsupported(type, 'a type without \\in or \\subseteq');
}
