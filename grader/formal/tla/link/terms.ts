/**
 * Terms of first-order logic with integers, from which the questions for the solver Z3 are built. A formula is a term
 * of the sort (type) `Bool`.
 *
 * Terms are interned: equal terms are one object, so `===` compares them. The functions that build terms also simplify
 * them. For example, `and(p, TRUE)` is `p`, and `(x + 1) - x` is `1`, because each sum has one normal form.
 */

export type SmtSort = 'Bool' | 'Int' | 'Server' | 'Log' | 'Entry' | 'Group' | 'Text' | 'Value';

export interface SmtType {
  readonly sort: SmtSort;
  /** True only for an integer that is never negative. Such a variable ranges over `Nat`. */
  readonly isNatural: boolean;
}

/** A function of the solver. */
export interface SmtSymbol extends SmtType {
  readonly name: string;
  /** Tells apart the symbols of one name and type. */
  readonly key: string;
  /**
   * A formula that describes the function, and holds for all values of `params`. Some function must satisfy it.
   * Otherwise the axioms contradict each other, and Z3 proves everything.
   */
  axiom?: { readonly params: readonly SmtTerm[]; readonly body: SmtTerm };
}

export type Summand = readonly [factor: number, term: SmtTerm];

/**
 * The top of a term. `text` is a string literal. `>=0` and `=0` compare a number with 0. `ite` is if-then-else. There
 * is no "for all": it is written with `not` and `exists`.
 */
type SmtNode =
  | { readonly op: 'true' | 'false' | 'and' | 'or' }
  | { readonly op: 'variable' | 'text'; readonly name: string }
  | { readonly op: 'call'; readonly symbol: SmtSymbol }
  | { readonly op: 'sum'; readonly summands: readonly Summand[]; readonly constant: number }
  | { readonly op: '>=0' | '=0' | 'not'; readonly of: SmtTerm }
  | { readonly op: '='; readonly left: SmtTerm; readonly right: SmtTerm }
  | { readonly op: 'ite'; readonly test: SmtTerm; readonly yes: SmtTerm; readonly no: SmtTerm }
  | { readonly op: 'exists'; readonly bound: readonly SmtTerm[]; readonly body: SmtTerm };

export type SmtTerm = SmtNode &
  SmtType & {
    readonly id: number;
    /** A hash of its structure. It orders operands, so that an edit elsewhere does not change the solver's input. */
    readonly rank: number;
    readonly args: readonly SmtTerm[];
    /** Its free variables. */
    readonly free: readonly SmtTerm[];
    /** The depth of its quantifiers. */
    readonly height: number;
  };

/** Thrown for a value that no term can express. `placed` in `evaluate.ts` adds the place in the module. */
export class Untranslatable extends Error {}

export const ofSort = (sort: SmtSort, isNatural = false): SmtType => ({ sort, isNatural });
export const BOOL = ofSort('Bool');
export const NAT = ofSort('Int', true);

const terms = new Map<string, SmtTerm>();
/** The number of terms that have been made, which is the next id. */
let count = 0;

/**
 * Returns two texts for the data of a node other than its operands. Both decide which terms are equal. Only `stable`
 * goes into the rank, because `unstable` can depend on what was translated before.
 */
function labelsOf(node: SmtNode): { readonly stable?: string; readonly unstable?: string } {
  if (node.op === 'variable') return { unstable: node.name };
  if (node.op === 'text') return { stable: node.name };
  if (node.op === 'call') return { stable: node.symbol.name, unstable: node.symbol.key };
  if (node.op === 'sum') return { stable: `${node.summands.map(([n]) => n)} ${node.constant}` };
  if (node.op === 'exists') return { unstable: node.bound.map(({ id }) => id).join() };
  return {};
}

/** The 32-bit hash FNV-1a. */
function hash(text: string): number {
  let sum = 0x811c9dc5;
  for (let n = 0; n < text.length; n++) sum = Math.imul(sum ^ text.charCodeAt(n), 0x01000193);
  return sum >>> 0;
}

/** Returns the one term with this node and these operands. It simplifies nothing. */
export function make(node: SmtNode, type: SmtType, args: readonly SmtTerm[] = []): SmtTerm {
  const { sort, isNatural } = type;
  const { stable = '', unstable = '' } = labelsOf(node);
  const head = `${node.op} ${sort} ${isNatural}`;
  const key = `${head} ${args.map(({ id }) => id)} ${unstable}:${stable}`;
  const old = terms.get(key);
  if (old !== undefined) return old;
  const bound = node.op === 'exists' ? node.bound : [];
  const free = [...new Set(args.flatMap((arg) => arg.free))].filter((v) => !bound.includes(v));
  const height = Math.max(0, ...args.map((arg) => arg.height)) + (bound.length > 0 ? 1 : 0);
  const rank = hash(`${head} ${args.map((arg) => arg.rank)} ${stable}`);
  const term = Object.assign(node, { sort, isNatural, id: count++, rank, args, free, height });
  // A variable is its own free variable. It can be added only now that the term exists.
  if (node.op === 'variable') free.push(term);
  terms.set(key, term);
  return term;
}

const inOrder = (a: SmtTerm, b: SmtTerm): number => a.rank - b.rank || a.id - b.id;

export const TRUE = make({ op: 'true' }, BOOL);
export const FALSE = make({ op: 'false' }, BOOL);
export const truth = (value: boolean): SmtTerm => (value ? TRUE : FALSE);
export const text = (name: string): SmtTerm => make({ op: 'text', name }, ofSort('Text'));

/** Returns a variable that no term has yet. */
export const variable = (type: SmtType): SmtTerm =>
  make({ op: 'variable', name: `v${count}` }, type);

export const apply = (symbol: SmtSymbol, args: readonly SmtTerm[]): SmtTerm =>
  make({ op: 'call', symbol }, symbol, args);

const symbols = new Map<string, SmtSymbol>();

/** Applies a function about which the solver knows only its type. `serial` tells apart functions of one name. */
export function call(
  name: string,
  { sort, isNatural }: SmtType,
  args: readonly SmtTerm[],
  serial = 0,
): SmtTerm {
  const key = `${name} ${serial} ${args.map((arg) => arg.sort)} ${sort} ${isNatural}`;
  const symbol = symbols.get(key) ?? { name, key, sort, isNatural };
  symbols.set(key, symbol);
  return apply(symbol, args);
}

/** Writes any integer as a sum. */
export function asSum(term: SmtTerm): { summands: readonly Summand[]; constant: number } {
  if (term.sort !== 'Int') throw new Untranslatable(`a ${term.sort} in the place of a number`);
  return term.op === 'sum' ? term : { summands: [[1, term]], constant: 0 };
}

function exact(n: number): number {
  if (!Number.isSafeInteger(n)) throw new Untranslatable('such a large number');
  return n + 0; // Adding 0 turns -0 into 0.
}

/** Returns the sum of the parts and `offset` in its normal form: flat, sorted, and with each term only once. */
export function sum(parts: readonly Summand[], offset = 0): SmtTerm {
  const factors = new Map<SmtTerm, number>();
  let constant = exact(offset);
  for (const [n, part] of parts) {
    const inner = asSum(part);
    for (const [k, t] of inner.summands)
      factors.set(t, exact((factors.get(t) ?? 0) + exact(n * k)));
    constant = exact(constant + exact(n * inner.constant));
  }
  const summands = [...factors]
    .filter(([, n]) => n !== 0)
    .sort(([a], [b]) => inOrder(a, b))
    .map(([t, n]): Summand => [n, t]);
  // `1 * t + 0` is just t.
  const [only] = summands;
  if (summands.length === 1 && only?.[0] === 1 && constant === 0) return only[1];
  const isNatural = constant >= 0 && summands.every(([n, t]) => n > 0 && t.isNatural);
  const args = summands.map(([, t]) => t);
  return make({ op: 'sum', summands, constant }, ofSort('Int', isNatural), args);
}

export const number = (n: number): SmtTerm => sum([], n);
export const ZERO = number(0);
export const ONE = number(1);

// biome-ignore format: One line reads better.
/** Returns `a + b + n`. */
export const plus = (a: SmtTerm, b: SmtTerm, n = 0): SmtTerm => sum([[1, a], [1, b]], n);
// biome-ignore format: One line reads better.
/** Returns `a - b + n`. */
export const minus = (a: SmtTerm, b: SmtTerm, n = 0): SmtTerm => sum([[1, a], [-1, b]], n);

/** Returns the value of a number that has no unknown. */
export const literal = (term: SmtTerm): number | null =>
  term.op === 'sum' && term.args.length === 0 ? term.constant : null;

/** True if `a > b` follows from the form of the terms alone: `a - b - 1` is never negative. */
const isAbove = (a: SmtTerm, b: SmtTerm): boolean => minus(a, b, -1).isNatural;

/** True if the first summand has a negative factor. */
const beginsNegative = (term: SmtTerm): boolean => (asSum(term).summands[0]?.[0] ?? 0) < 0;

/** Returns the formula `a <= b`. */
export function atMost(a: SmtTerm, b: SmtTerm): SmtTerm {
  const gap = minus(b, a);
  if (gap.isNatural) return TRUE;
  if (isAbove(a, b)) return FALSE;
  // The sign is normalized, so that `a <= b` and `~(b < a)` become the same term.
  return beginsNegative(gap)
    ? not(atMost(plus(b, ONE), a))
    : make({ op: '>=0', of: gap }, BOOL, [gap]);
}

export const between = (low: SmtTerm, n: SmtTerm, high: SmtTerm): SmtTerm =>
  and(atMost(low, n), atMost(n, high));

/**
 * Returns an arbitrary server other than this one, and the hypothesis that the two differ. The caller must assume that
 * hypothesis, because `same` simplifies their equation to false.
 */
export function otherThan(server: SmtTerm): readonly [SmtTerm, SmtTerm] {
  const other = call('other', server, [server]);
  return [other, not(make({ op: '=', left: server, right: other }, BOOL, [server, other]))];
}

/** True if `a` is the server that `otherThan(b)` returns. */
const isOther = (a: SmtTerm, b: SmtTerm): boolean =>
  a.op === 'call' && a.symbol.name === 'other' && a.args[0] === b;

/** Returns the formula `a = b`. */
export function same(a: SmtTerm, b: SmtTerm): SmtTerm {
  if (a.sort !== b.sort) throw new Untranslatable(`a comparison of ${a.sort} and ${b.sort}`);
  if (a === b) return TRUE;
  if (a.sort === 'Int') {
    if (isAbove(a, b) || isAbove(b, a)) return FALSE;
    // The sign is normalized, so that `a = b` and `b = a` become the same term.
    const gap = beginsNegative(minus(a, b)) ? minus(b, a) : minus(a, b);
    return gap === ZERO ? TRUE : make({ op: '=0', of: gap }, BOOL, [gap]);
  }
  // Two different string literals are never equal. A single literal goes to the right, for the case of `ite` below.
  if (a.op === 'text') return b.op === 'text' ? FALSE : same(b, a);
  if (isOther(a, b) || isOther(b, a)) return FALSE;
  if (a.op === 'ite' && b.op === 'text') return ite(a.test, same(a.yes, b), same(a.no, b));
  const [left, right] = inOrder(a, b) < 0 ? [a, b] : [b, a];
  return make({ op: '=', left, right }, BOOL, [left, right]);
}

const negations = new WeakMap<SmtTerm, SmtTerm>().set(TRUE, FALSE).set(FALSE, TRUE);

/** Negates a formula. It moves the negation inside each `and` and `or`, by De Morgan's laws. */
export function not(term: SmtTerm): SmtTerm {
  const known = negations.get(term);
  if (known !== undefined) return known;
  const isJunction = term.op === 'and' || term.op === 'or';
  const negation = isJunction
    ? junction(term.op === 'and' ? 'or' : 'and', term.args.map(not))
    : make({ op: 'not', of: term }, BOOL, [term]);
  negations.set(term, negation).set(negation, term);
  return negation;
}

/** Builds a flat `and` or `or` without repetitions. It simplifies `TRUE`, `FALSE`, and a part beside its negation. */
function junction(op: 'and' | 'or', parts: readonly SmtTerm[]): SmtTerm {
  const [neutral, decisive] = op === 'and' ? [TRUE, FALSE] : [FALSE, TRUE];
  const flat = new Set(parts.flatMap((part) => (part.op === op ? part.args : [part])));
  flat.delete(neutral);
  const args = [...flat];
  if (args.some((arg) => arg === decisive || (arg.op === 'not' && flat.has(arg.of))))
    return decisive;
  return args.length < 2 ? (args[0] ?? neutral) : make({ op }, BOOL, args);
}

export const and = (...parts: SmtTerm[]): SmtTerm => junction('and', parts);
export const or = (...parts: SmtTerm[]): SmtTerm => junction('or', parts);
export const implies = (a: SmtTerm, b: SmtTerm): SmtTerm => or(not(a), b);

export function conjunctsOf(term: SmtTerm): readonly SmtTerm[] {
  if (term === TRUE) return [];
  return term.op === 'and' ? term.args : [term];
}

/** Returns `IF test THEN yes ELSE no`. */
export function ite(test: SmtTerm, yes: SmtTerm, no: SmtTerm): SmtTerm {
  if (yes.sort !== no.sort) throw new Untranslatable(`a choice of ${yes.sort} or ${no.sort}`);
  if (test === TRUE || yes === no) return yes;
  if (test === FALSE) return no;
  if (yes === TRUE) return or(test, no);
  if (yes === FALSE) return and(not(test), no);
  if (no === TRUE) return implies(test, yes);
  if (no === FALSE) return and(test, yes);
  const type = ofSort(yes.sort, yes.isNatural && no.isNatural);
  return make({ op: 'ite', test, yes, no }, type, [test, yes, no]);
}

/** The constants of this file, such as `TRUE` and `ZERO`. They must stay interned after `forgetTerms`. */
const lasting = [...terms];

/** Frees the memory of a finished translation. */
export function forgetTerms(): void {
  terms.clear();
  for (const [key, term] of lasting) terms.set(key, term);
}

/** Lists each subterm that is not in `seen`, after its own subterms. */
export function subterms(roots: readonly SmtTerm[], seen = new Set<SmtTerm>()): SmtTerm[] {
  const list: SmtTerm[] = [];
  const visit = (term: SmtTerm): void => {
    if (seen.has(term)) return;
    seen.add(term);
    term.args.forEach(visit);
    list.push(term);
  };
  roots.forEach(visit);
  return list;
}
