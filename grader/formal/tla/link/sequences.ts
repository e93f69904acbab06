/** Sequences and logs. A sequence is a length and a function, so `SubSeq` and `\o` need no axioms. */
import { IdentityCache } from './cache.ts';
import { describe } from './quantifiers.ts';
import { anyMember, everything, range, setOfShapes } from './sets.ts';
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

export function tupleOf(items: readonly LinkValue[]): LinkSequence {
  const at = (index: SmtTerm): LinkValue => {
    if (items.length === 0) throw new Untranslatable('an item of <<>>');
    return (
      items[(literal(index) ?? 0) - 1] ??
      items.reduceRight((later, item, n) => either(same(index, number(n + 1)), item, later))
    );
  };
  return { kind: 'sequence', length: number(items.length), at, lengthMax: items.length };
}

export const notBelowZero = (n: SmtTerm): SmtTerm => ite(atMost(ZERO, n), n, ZERO);

export const subSequence = ({ at }: LinkSequence, first: SmtTerm, last: SmtTerm): LinkSequence =>
  sequenceOf(notBelowZero(minus(last, first, 1)), (index) => at(plus(first, index, -1)));

export function joined(a: LinkSequence, b: LinkSequence): LinkSequence {
  if (a.lengthMax === 0 || b.lengthMax === 0) return b.lengthMax === 0 ? a : b;
  return sequenceOf(plus(a.length, b.length), (index) => {
    const later = b.at(minus(index, a.length));
    return lacks(a, index) ? later : either(atMost(index, a.length), a.at(index), later);
  });
}

export function indexesOf({ length, lengthMax }: LinkSequence): LinkSet {
  if (lengthMax === Infinity) return range(ONE, length);
  const indexes = Array.from({ length: lengthMax }, (_, n) => number(n + 1));
  return setOfShapes(
    indexes.map((n) => () => ({ guard: atMost(n, length), value: single(n) })),
    true,
  );
}

/** `Seq(S)` */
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

/** The solver's sorts `Entry` and `Log`. They stand for the set `Entry` of the specification, and for `Seq(Entry)`. */
export class LogSorts {
  readonly entries: LinkSet;
  readonly logs: LinkSet;
  readonly #definition: LinkSet;
  readonly #fields: string;
  readonly #views = new IdentityCache<LinkRecord>();

  constructor(definition: LinkSet) {
    this.#definition = definition;
    this.#fields = fieldNames(this.#entry(variable(ofSort('Entry'))));
    const isEntry = (value: LinkValue): SmtTerm =>
      expectKind('record', value).whole ? TRUE : definition.has(value);
    this.entries = everything(ofSort('Entry'), isEntry, this.#entry);
    this.logs = everything(ofSort('Log'), sequencesOf(this.entries).has, this.#log);
  }

  /** True for a record that {@link LogSorts.stored} takes for an entry. A sequence may have no other records. */
  isNewEntry(value: LinkValue): boolean {
    if (value.kind !== 'record' || value.whole) return false;
    const hasAll = [...value.fields.values()].every(({ isThere }) => isThere === TRUE);
    if (hasAll && fieldNames(value) === this.#fields) return true;
    throw new Untranslatable('a sequence of other records than entries');
  }

  /** Returns an item of a sequence. An entry becomes one term, because logs of such terms are easier to compare. */
  stored(value: LinkValue): LinkValue {
    if (!this.isNewEntry(value)) return value;
    const axiom = (self: SmtTerm): SmtTerm =>
      implies(this.entries.has(value), equalParts(this.#entry(self), value));
    return this.#entry(describe('entry', ofSort('Entry'), axiom));
  }

  readonly #entry = (term: SmtTerm): LinkRecord =>
    this.#views.get([term], () => {
      const { guard, value } = anyMember(this.#definition, unknownsNamed('Entry', [term]));
      if (guard !== TRUE) throw new Untranslatable('a set Entry with a condition');
      return { ...expectKind('record', value), whole: { term, view: this.#entry } };
    });

  readonly #log = (term: SmtTerm): LinkSequence => ({
    ...sequenceOf(call('length', NAT, [term]), (index) =>
      this.#entry(call('at', ofSort('Entry'), [term, index])),
    ),
    whole: { term, view: this.#log },
  });
}

const fieldNames = ({ fields }: LinkRecord): string => [...fields.keys()].sort().join();
