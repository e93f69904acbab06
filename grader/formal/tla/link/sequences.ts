/**
 * Symbolic sequences and logs, for the solver. A sequence is a term for its length, and a function `at` from an index
 * to the item there (see `values.ts`). So `SubSeq` and `\o` only compute with indexes, and need no axioms: item k of
 * `SubSeq(s, first, last)` is item `first + k - 1` of s.
 */
import { IdentityCache } from './cache.ts';
import { describe } from './quantifiers.ts';
import { anyMember, everything, finiteSet, range } from './sets.ts';
import {
  atMost,
  call,
  implies,
  ite,
  literal,
  minus,
  NAT,
  number,
  ONE,
  ofSort,
  plus,
  type SmtTerm,
  same,
  TRUE,
  Untranslatable,
  variable,
  ZERO,
} from './terms.ts';
import {
  either,
  equalParts,
  everyIndex,
  expectKind,
  type LinkRecord,
  type LinkSequence,
  type LinkSet,
  type LinkValue,
  lacks,
  type SetShape,
  single,
  unknownsNamed,
} from './values.ts';

export function sequenceOf(length: SmtTerm, at: LinkSequence['at']): LinkSequence {
  return { kind: 'sequence', length, at, lengthMax: length === ZERO ? 0 : Infinity };
}

/** Returns `<<a, b, c>>`. At an unknown index, its item is `IF index = 1 THEN a ELSE IF index = 2 THEN b ELSE c`. */
export function tupleOf(items: readonly LinkValue[]): LinkSequence {
  const at = (index: SmtTerm): LinkValue => {
    if (items.length === 0) throw new Untranslatable('an item of <<>>');
    const position = literal(index);
    const knownItem = position === null ? undefined : items[position - 1];
    if (knownItem !== undefined) return knownItem;
    return items.reduceRight((later, item, n) => either(same(index, number(n + 1)), item, later));
  };
  return { kind: 'sequence', length: number(items.length), at, lengthMax: items.length };
}

export const notBelowZero = (n: SmtTerm): SmtTerm => ite(atMost(ZERO, n), n, ZERO);

/** Returns `SubSeq(s, first, last)`. It has `last - first + 1` items, and item k is item `first + k - 1` of s. */
export const subSequence = ({ at }: LinkSequence, first: SmtTerm, last: SmtTerm): LinkSequence =>
  sequenceOf(notBelowZero(minus(last, first, 1)), (index) => at(plus(first, index, -1)));

/** Returns `a \o b`. */
export function joined(a: LinkSequence, b: LinkSequence): LinkSequence {
  if (b.lengthMax === 0) return a;
  if (a.lengthMax === 0) return b;
  return sequenceOf(plus(a.length, b.length), (index) => {
    const later = b.at(minus(index, a.length));
    return lacks(a, index) ? later : either(atMost(index, a.length), a.at(index), later);
  });
}

/** Returns the `DOMAIN` of a sequence. */
export function indexesOf({ length, lengthMax }: LinkSequence): LinkSet {
  if (lengthMax === Infinity) return range(ONE, length);
  const indexes = Array.from({ length: lengthMax }, (_, n) => number(n + 1));
  return finiteSet(indexes.map((n) => () => ({ guard: atMost(n, length), value: single(n) })));
}

/** Returns `Seq(S)`. An arbitrary member has an unknown length, and its items are an unknown function of the index. */
export function sequencesOf(set: LinkSet): LinkSet {
  const shape: SetShape = (unknowns) => {
    const [length, items] = [unknowns.next(NAT), unknowns.functions()];
    const guard = everyIndex(length, Infinity, (index) => anyMember(set, items([index])).guard);
    return { guard, value: sequenceOf(length, (index) => anyMember(set, items([index])).value) };
  };
  const has = (value: LinkValue): SmtTerm => {
    const { length, lengthMax, at } = expectKind('sequence', value);
    return everyIndex(length, lengthMax, (index) => set.has(at(index)));
  };
  return { kind: 'set', shapes: [shape], has, isFinite: false };
}

/**
 * The solver's sorts (types) `Entry` and `Log`. They stand for the set `Entry` of the specification, and for
 * `Seq(Entry)`. With them, a whole entry or log is one term, which a quantifier can bind, and which is easy to compare.
 * Such a value has its term in the field `whole`.
 */
export class LogSorts {
  readonly entries: LinkSet;
  readonly logs: LinkSet;
  readonly #definition: LinkSet;
  /** The names of an entry's fields, sorted and joined with commas. */
  readonly #fields: string;
  readonly #views = new IdentityCache<LinkRecord>();

  /** @param definition - The set of records that the specification defines as `Entry`. */
  constructor(definition: LinkSet) {
    this.#definition = definition;
    this.#fields = fieldNames(this.#entry(variable(ofSort('Entry'))));
    // A record that is already one term of the sort `Entry` is in the set by its type.
    const isEntry = (value: LinkValue): SmtTerm =>
      expectKind('record', value).whole ? TRUE : definition.has(value);
    this.entries = everything(ofSort('Entry'), isEntry, this.#entry);
    this.logs = everything(ofSort('Log'), sequencesOf(this.entries).has, this.#log);
  }

  /**
   * True for a record that has the fields of an entry, but is not yet one term. Throws for a record with other fields,
   * because a sequence may contain no other records.
   */
  isNewEntry(value: LinkValue): boolean {
    if (value.kind !== 'record' || value.whole) return false;
    const hasAll = [...value.fields.values()].every(({ isThere }) => isThere === TRUE);
    if (hasAll && fieldNames(value) === this.#fields) return true;
    throw new Untranslatable('a sequence of other records than entries');
  }

  /**
   * Prepares a value to be an item of a sequence. A record becomes one term of the sort `Entry`, with the axiom that it
   * has the same fields, provided that the record is in the set `Entry`. Any other value stays as it is.
   */
  stored(value: LinkValue): LinkValue {
    if (!this.isNewEntry(value)) return value;
    const axiom = (self: SmtTerm): SmtTerm =>
      implies(this.entries.has(value), equalParts(this.#entry(self), value));
    return this.#entry(describe('entry', ofSort('Entry'), axiom));
  }

  /** Returns the record for a term of the sort `Entry`. Each field is an unknown function of that term. */
  readonly #entry = (term: SmtTerm): LinkRecord =>
    this.#views.get([term], () => {
      const { guard, value } = anyMember(this.#definition, unknownsNamed('Entry', [term]));
      if (guard !== TRUE) throw new Untranslatable('a set Entry with a condition');
      return { ...expectKind('record', value), whole: { term, view: this.#entry } };
    });

  /** Returns the sequence for a term of the sort `Log`. The solver's functions `length` and `at` give its parts. */
  readonly #log = (term: SmtTerm): LinkSequence => ({
    ...sequenceOf(call('length', NAT, [term]), (index) =>
      this.#entry(call('at', ofSort('Entry'), [term, index])),
    ),
    whole: { term, view: this.#log },
  });
}

const fieldNames = ({ fields }: LinkRecord): string => [...fields.keys()].sort().join();
