/**
 * Builds the symbolic sets of TLA+, whose members are made of the solver's terms (see `values.ts`).
 *
 * A set has two forms. `has(x)` returns the formula for `x \in S`. The `shapes` produce its members: each shape takes
 * unknowns, which are terms for arbitrary values, and returns a value with a guard. For example, `1..k` has one shape,
 * which returns an unknown n with the guard `1 <= n <= k`. `{a, b}` has two shapes, which need no unknown.
 *
 * A group is a set of servers. The solver has a sort (type) `Group` for these, with the functions `in` and `size`.
 */
import { describe, forall, put } from './quantifiers.ts';
import {
  and,
  atMost,
  BOOL,
  between,
  call,
  FALSE,
  implies,
  ite,
  literal,
  NAT,
  not,
  number,
  ofSort,
  plus,
  type SmtTerm,
  type SmtType,
  same,
  subterms,
  TRUE,
  Untranslatable,
  variable,
  ZERO,
} from './terms.ts';
import {
  andThen,
  either,
  equal,
  every,
  everyServer,
  expectKind,
  filtered,
  type LinkSet,
  type LinkValue,
  membersOf,
  orNil,
  recordOf,
  type SetMember,
  type SetShape,
  single,
  some,
  termOf,
  type Unknowns,
} from './values.ts';

/** Returns the set with these shapes. A value is in it if it equals one of their members. */
function setOfShapes(shapes: readonly SetShape[], finite: boolean): LinkSet {
  const set: LinkSet = {
    kind: 'set',
    shapes,
    isFinite: finite,
    has: (value) => some(set, (member) => equal(member, value)),
  };
  return set;
}

/** Returns the set with these shapes, each of which must have finitely many members. */
export const finiteSet = (shapes: readonly SetShape[]): LinkSet => setOfShapes(shapes, true);

/** Returns `{a, b, c}`. */
export const listed = (items: readonly LinkValue[]): LinkSet => ({
  ...finiteSet(items.map((value) => () => ({ guard: TRUE, value }))),
  items,
});

/**
 * Returns the set of all terms of a type.
 *
 * @param view - Builds the member that a term stands for.
 */
export function everything(
  type: SmtType,
  has: LinkSet['has'],
  view: (term: SmtTerm) => LinkValue = single,
): LinkSet {
  return {
    kind: 'set',
    shapes: [({ next }) => ({ guard: TRUE, value: view(next(type)) })],
    has,
    isFinite: false,
  };
}

/** Returns the set of all values of a sort. Its `has` is always true, but `termOf` refuses a value of another sort. */
export const allOfSort = (sort: 'Bool' | 'Text' | 'Value'): LinkSet =>
  everything(ofSort(sort), (value) => same(termOf(value, sort), termOf(value, sort)));

export const NATURALS = everything(NAT, (value) => atMost(ZERO, termOf(value, 'Int')));
export const SERVERS = everything(ofSort('Server'), (value) => not(orNil(value).isNil));

/** Returns the set of servers that a term of the sort `Group` stands for. */
export const groupOf = (term: SmtTerm): LinkSet => ({
  ...filtered(SERVERS, (value) => call('in', BOOL, [orNil(value).server, term])),
  whole: { term, view: groupOf },
});

/** `SUBSET Server` */
const GROUPS = everything(
  ofSort('Group'),
  (value) => every(expectKind('set', value), SERVERS.has),
  groupOf,
);

export const hasOnlyServers = (set: LinkSet): boolean =>
  membersOf(set).every(
    ({ value }) => value.kind === 'single value' && value.term.sort === 'Server',
  );

function expectServers(set: LinkSet): LinkSet {
  if (!hasOnlyServers(set)) throw new Untranslatable('this for other sets than of servers');
  return set;
}

/** Returns the size of a set of servers. If the set has no term of the sort `Group`, an axiom defines one for it. */
export function cardinality(set: LinkSet): SmtTerm {
  const { has, whole } = expectServers(set);
  const group =
    whole?.term ??
    describe('group', ofSort('Group'), (self) =>
      everyServer((j) => same(groupOf(self).has(single(j)), has(single(j)))),
    );
  return call('size', NAT, [group]);
}

/** Returns `UNION sets`, for sets of servers. */
export function unionOfAll(sets: LinkSet): LinkSet {
  const group = (set: LinkValue): LinkSet => expectServers(expectKind('set', set));
  // `group` throws for any other set. Call it now, because `filtered` runs its test only when the result is used.
  for (const { value } of membersOf(sets)) group(value);
  return filtered(SERVERS, (j) => some(sets, (set) => group(set).has(j)));
}

/** Returns `low..high`. */
export function range(low: SmtTerm, high: SmtTerm): LinkSet {
  const within = { low, high, isAll: true };
  const [first, last] = [literal(low), literal(high)];
  // A range with known ends and at most one member is a list, which needs no unknown.
  if (first !== null && last !== null && last <= first)
    return { ...listed(last < first ? [] : [single(low)]), within };
  const has = (value: LinkValue): SmtTerm => between(low, termOf(value, 'Int'), high);
  const shape: SetShape = ({ next }) => {
    const value = single(next(ofSort('Int', low.isNatural)));
    return { guard: has(value), value };
  };
  return { kind: 'set', shapes: [shape], has, isFinite: true, within };
}

/** Returns `{make(x, y) : x \in S, y \in T}`. It has one shape for each combination of the sets' shapes. */
export function mapped(
  sets: readonly LinkSet[],
  make: (members: LinkValue[]) => LinkValue,
): LinkSet {
  const choices = sets.reduce<SetShape[][]>(
    (all, set) => all.flatMap((first) => set.shapes.map((shape) => [...first, shape])),
    [[]],
  );
  const shapes = choices.map(
    (choice): SetShape =>
      (unknowns) => {
        const parts = choice.map((shape) => shape(unknowns));
        const guard = and(...parts.map((part) => part.guard));
        // This combination has no member, so `make` is skipped, and the value is only a placeholder.
        if (guard === FALSE) return { guard, value: single(FALSE) };
        return { guard, value: make(parts.map(({ value }) => value)) };
      },
  );
  return setOfShapes(
    shapes,
    sets.every((set) => set.isFinite),
  );
}

/** `[a : S, b : T]` */
export function records(sets: ReadonlyMap<string, LinkSet>): LinkSet {
  const names = [...sets.keys()];
  const has = (value: LinkValue): SmtTerm => {
    const { fields } = expectKind('record', value);
    const others = [...fields].filter(([name]) => !sets.has(name));
    // A member has no other field, and each of these fields is there and in its set.
    let isMember = and(...others.map(([, { isThere }]) => not(isThere)));
    for (const [name, set] of sets) {
      const field = fields.get(name);
      if (field === undefined) return FALSE;
      isMember = andThen(and(isMember, field.isThere), () => set.has(field.value));
    }
    return isMember;
  };
  const make = (values: LinkValue[]): LinkValue =>
    recordOf(values.map((value, n) => [String(names[n]), value]));
  return { ...mapped([...sets.values()], make), has };
}

/**
 * Returns one arbitrary member of a set, with the guard under which it is a member. Unknown booleans choose among the
 * shapes. Only the chosen shape matters, so all shapes can use the same unknowns.
 */
export function anyMember(set: LinkSet, unknowns: Unknowns): SetMember {
  // A function without arguments is a constant. So each call of `shared([])` offers the same unknowns again.
  const shared = unknowns.functions();
  const members = set.shapes
    .map((shape) => shape(shared([])))
    .filter(({ guard }) => guard !== FALSE);
  if (members.length === 0) throw new Untranslatable('a member of an empty set');
  return members.reduce((a, b) => {
    const test = unknowns.next(BOOL);
    return { guard: ite(test, a.guard, b.guard), value: either(test, a.value, b.value) };
  });
}

/**
 * Returns `SUBSET S`. The subsets of a set of servers are groups. For any other S, an arbitrary subset has the shapes
 * of S, each with a further guard: an unknown predicate of the shape's unknowns, which decides whether that member is
 * in.
 */
export function subsets(set: LinkSet): LinkSet {
  const has = (value: LinkValue): SmtTerm => every(expectKind('set', value), set.has);
  if (hasOnlyServers(set) && membersOf(set).length > 0) return { ...filtered(GROUPS, has), has };
  const shape: SetShape = (unknowns) => {
    const shapes = set.shapes.map((each) => someMembersOf(each, unknowns));
    return { guard: TRUE, value: setOfShapes(shapes, set.isFinite) };
  };
  return { kind: 'set', shapes: [shape], has, isFinite: false };
}

/** Returns a shape with arbitrary members of `shape`. An unknown predicate, taken from `ofSubset`, selects them. */
function someMembersOf(shape: SetShape, ofSubset: Unknowns): SetShape {
  const predicate = ofSubset.functions();
  return (unknowns) => {
    // The unknowns that the shape takes identify a member, so they are the arguments of the predicate.
    const args: SmtTerm[] = [];
    const next = (type: SmtType): SmtTerm => {
      const unknown = unknowns.next(type);
      args.push(unknown);
      return unknown;
    };
    // Only `next` must be recorded: `hasOnlyServers` in `subsets` would have thrown if a shape used `functions`.
    const { guard, value } = shape({ ...unknowns, next });
    return { guard: and(predicate(args).next(BOOL), guard), value };
  };
}

/** `[Server -> S]` */
export function functionsTo(set: LinkSet): LinkSet {
  const shape: SetShape = (unknowns) => {
    const results = unknowns.functions();
    const at = (server: SmtTerm): SetMember => anyMember(set, results([server]));
    return {
      guard: everyServer((j) => at(j).guard),
      value: { kind: 'function', of: (j) => at(j).value },
    };
  };
  const has = (value: LinkValue): SmtTerm =>
    everyServer((j) => set.has(expectKind('function', value).of(j)));
  return { kind: 'set', shapes: [shape], has, isFinite: false };
}

/**
 * For each term that `extreme` has defined by an axiom, two formulas: `hasAny` says that the set is not empty, and
 * implies `isMember`, which says that the term is in the set. `definedness.ts` uses them to save questions.
 */
export const extremes = new WeakMap<
  SmtTerm,
  { readonly hasAny: SmtTerm; readonly isMember: SmtTerm }
>();

/**
 * Returns the largest or the smallest member of a finite set of numbers. Unless the set is a list, the result is a new
 * term with an axiom: it is in the set, if that is not empty, and no member lies beyond it.
 */
export function extreme(set: LinkSet, which: 'max' | 'min'): SmtTerm {
  const sign = which === 'max' ? 1 : -1;
  /** Says that a does not lie beyond b: `a <= b` for a maximum, and `a >= b` for a minimum. */
  const upTo = (a: SmtTerm, b: SmtTerm): SmtTerm => (sign > 0 ? atMost(a, b) : atMost(b, a));
  const { items = [], within } = set;
  if (items.length > 0)
    return items.map((item) => termOf(item, 'Int')).reduce((a, b) => ite(upTo(a, b), b, a));
  if (!set.isFinite) throw new Untranslatable('CHOOSE from a set that may be infinite');
  // `has` says that x is a member, so `put(has, x, n)` says that n is one.
  const x = variable(ofSort('Int'));
  const has = set.has(single(x));
  const hasAny = some(set, () => TRUE);
  // Membership can depend on a `Cardinality`, as for the indexes that a majority has stored. Then the axiom says only
  // that the result is a member. That is enough for safety, and more would make the solver compare many sizes.
  const hasCardinality = subterms([has]).some(
    (t) => t.op === 'call' && t.symbol.name === 'size' && t.free.includes(x),
  );
  /** Returns numbers that the solver would not try by itself: an end of the range, and the one just beyond `self`. */
  const numbersToTry = (self: SmtTerm): SmtTerm[] => {
    if (within === undefined) return [];
    const hasQuantifier = has.height > 0;
    return hasQuantifier ? [within.low, plus(self, number(sign))] : [within.high];
  };
  const found = describe(which, ofSort('Int', within?.low.isNatural), (self) => {
    const isMember = implies(hasAny, put(has, x, self));
    if (hasCardinality) return isMember;
    // The hints repeat "no member lies beyond it" for single numbers.
    const hints = numbersToTry(self).map((n) =>
      implies(put(has, x, n), and(hasAny, upTo(n, self))),
    );
    return and(isMember, forall([x], implies(has, upTo(x, self))), ...hints);
  });
  extremes.set(found, { hasAny, isMember: put(has, x, found) });
  return found;
}
