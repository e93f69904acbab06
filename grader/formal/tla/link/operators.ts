/**
 * Applies the standard operators of TLA+ to symbolic values (`values.ts`), which are made of the solver's terms. It
 * also reads and replaces the parts of a function, record or sequence.
 */
import {
  indexesOf,
  joined,
  type LogSorts,
  sequencesOf,
  subSequence,
  tupleOf,
} from './sequences.ts';
import {
  allOfSort,
  cardinality,
  finiteSet,
  NATURALS,
  range,
  SERVERS,
  subsets,
  unionOfAll,
} from './sets.ts';
import {
  atMost,
  FALSE,
  literal,
  minus,
  not,
  plus,
  type SmtTerm,
  same,
  sum,
  text,
  Untranslatable,
} from './terms.ts';
import {
  either,
  every,
  expectKind,
  filtered,
  type LinkSet,
  type LinkValue,
  orNil,
  single,
  termOf,
  union,
} from './values.ts';

const int = (value: LinkValue): SmtTerm => termOf(value, 'Int');
const set = (value: LinkValue): LinkSet => expectKind('set', value);

/** The supported operators. `checkNames` has made sure that each gets the right number of arguments. */
const OPERATORS = new Map<string, (...args: LinkValue[]) => LinkValue>([
  ['Nat', () => NATURALS],
  ['STRING', () => allOfSort('Text')],
  ['BOOLEAN', () => allOfSort('Bool')],
  ['+', (a, b) => single(plus(int(a), int(b)))],
  ['-', (a, b) => single(minus(int(a), int(b)))],
  ['*', (a, b) => single(times(int(a), int(b)))],
  ['<=', (a, b) => single(atMost(int(a), int(b)))],
  ['>=', (a, b) => single(atMost(int(b), int(a)))],
  ['<', (a, b) => single(not(atMost(int(b), int(a))))],
  ['>', (a, b) => single(not(atMost(int(a), int(b))))],
  ['..', (a, b) => range(int(a), int(b))],
  ['\\cup', (a, b) => union(set(a), set(b))],
  ['\\cap', (a, b) => filtered(set(a), set(b).has)],
  ['\\', (a, b) => filtered(set(a), (member) => not(set(b).has(member)))],
  ['\\subseteq', (a, b) => single(every(set(a), set(b).has))],
  ['SUBSET', (a) => subsets(set(a))],
  ['UNION', (a) => unionOfAll(set(a))],
  ['DOMAIN', domainOf],
  ['Cardinality', (a) => single(cardinality(set(a)))],
  ['Seq', (a) => sequencesOf(set(a))],
  ['Len', (a) => single(expectKind('sequence', a).length)],
  ['SubSeq', (a, first, last) => subSequence(expectKind('sequence', a), int(first), int(last))],
  ['\\o', (a, b) => joined(expectKind('sequence', a), expectKind('sequence', b))],
  ['Append', (a, item) => joined(expectKind('sequence', a), tupleOf([item]))],
]);

/**
 * Applies an operator of a standard module, such as `Len`, to symbolic values.
 *
 * @param sorts - The solver's types for entries and logs; `null` while the set `Entry` is evaluated.
 */
export function applyStandard(
  name: string,
  args: readonly LinkValue[],
  sorts: LogSorts | null,
): LinkValue {
  // `Seq(Entry)` has a type of its own in the solver.
  if (name === 'Seq' && sorts !== null && args[0] === sorts.entries) return sorts.logs;
  const operator = OPERATORS.get(name);
  if (operator === undefined) throw new Untranslatable(name);
  if (name !== 'Append' || sorts === null) return operator(...args);
  // A record that is appended to a log must first become one term of the type `Entry`.
  return operator(...args.map((arg) => sorts.stored(arg)));
}

/** Returns `a * b`. One of the two must be a known number, because a term can only be a linear sum. */
function times(a: SmtTerm, b: SmtTerm): SmtTerm {
  const [factor, other] = literal(a) === null ? [literal(b), a] : [literal(a), b];
  if (factor === null) throw new Untranslatable('a product of two unknown numbers');
  return sum([[factor, other]]);
}

export function domainOf(value: LinkValue): LinkSet {
  if (value.kind === 'function') return SERVERS;
  if (value.kind === 'sequence') return indexesOf(value);
  const fields = [...expectKind('record', value).fields];
  return finiteSet(
    fields.map(([name, { isThere }]) => () => ({ guard: isThere, value: single(text(name)) })),
  );
}

export function fieldName(key: LinkValue): string {
  const term = termOf(key, 'Text');
  if (term.op !== 'text') throw new Untranslatable('a field whose name is not known');
  return term.name;
}

/** `whole[key]` */
export function partOf(whole: LinkValue, key: LinkValue): LinkValue {
  if (whole.kind === 'function') return whole.of(orNil(key).server);
  if (whole.kind === 'sequence') return whole.at(int(key));
  const field = expectKind('record', whole).fields.get(fieldName(key));
  if (field === undefined || field.isThere === FALSE)
    throw new Untranslatable(`the field ${fieldName(key)} of a record that lacks it`);
  return field.value;
}

/** `[whole EXCEPT ![key] = value]` */
export function withPart(whole: LinkValue, key: LinkValue, value: LinkValue): LinkValue {
  if (whole.kind === 'function')
    return { kind: 'function', of: (j) => either(same(j, orNil(key).server), value, whole.of(j)) };
  const { fields } = expectKind('record', whole);
  const isThere = fields.get(fieldName(key))?.isThere ?? FALSE;
  return { kind: 'record', fields: new Map(fields).set(fieldName(key), { isThere, value }) };
}
