/** Finds submissions with nearly the same code. It does not judge: only a person can tell whether somebody copied. */
import type { Person } from '../formats/person.ts';
import { isSamePerson } from '../intake/people.ts';
import { overlaps } from './overlaps.ts';

/** See fingerprints.ts. */
interface Fingerprinted {
  readonly id: string;
  /** See `packed`. */
  readonly fingerprints: Uint32Array;
}

export interface SimilarPair<One> {
  readonly one: One;
  readonly other: One;
  /** The percentage of the smaller submission's fingerprints that the other one also has. */
  readonly percent: number;
}

/** Submissions that are each similar to at least one other in the group. */
export interface SimilarGroup<One> {
  readonly members: readonly One[];
  /** The most similar pairs, in descending order. */
  readonly pairs: readonly SimilarPair<One>[];
  /** The number of further pairs. */
  readonly rest: number;
}

export const SIMILAR_PERCENT = 60;
/** With fewer fingerprints, there is too little code to compare. */
export const FINGERPRINTS_MIN = 40;

/** The maximum number of pairs that a group lists. A group of 2,000 equal Rafts has two million. */
const PAIRS_LISTED = 12;

/** Returns all groups, beginning with the most similar pair. Two submissions of one student are no pair. */
export function similarGroups<One extends Authored>(
  all: readonly One[],
): readonly SimilarGroup<One>[] {
  const groupOf = new Map<One, GrowingGroup<One>>();
  const groupWith = (member: One) =>
    groupOf.get(member) ?? { members: [member], pairs: [], rest: 0 };
  for (const pair of similarPairs(all)) {
    if (haveSameAuthor(pair.one, pair.other)) continue;
    const [group, other] = [groupWith(pair.one), groupWith(pair.other)];
    // A similar pair joins the groups of its two submissions.
    if (group !== other) {
      group.members.push(...other.members);
      group.pairs.push(...other.pairs);
      group.rest += other.rest;
      // `pair.one` is not in the map yet if its group is new.
      for (const member of [pair.one, ...other.members]) groupOf.set(member, group);
    }
    group.pairs.push(pair);
    group.pairs.sort(bySimilarity);
    const unlisted = group.pairs.splice(PAIRS_LISTED);
    group.rest += unlisted.length;
  }
  const groups = [...new Set(groupOf.values())];
  for (const { members } of groups) members.sort(byId);
  return groups.sort(({ pairs: [one] }, { pairs: [other] }) =>
    one && other ? bySimilarity(one, other) : 0,
  );
}

interface GrowingGroup<One> {
  readonly members: One[];
  readonly pairs: SimilarPair<One>[];
  rest: number;
}

function byId(one: Fingerprinted, other: Fingerprinted): number {
  if (one.id === other.id) return 0;
  return one.id < other.id ? -1 : 1;
}

function bySimilarity(
  first: SimilarPair<Fingerprinted>,
  second: SimilarPair<Fingerprinted>,
): number {
  return (
    second.percent - first.percent || byId(first.one, second.one) || byId(first.other, second.other)
  );
}

/** Yields the similar pairs among the submissions with enough code to compare. A pair keeps the order of the list. */
function* similarPairs<One extends Fingerprinted>(
  all: readonly One[],
): Generator<SimilarPair<One>> {
  const comparable = all.filter(({ fingerprints }) => fingerprints.length >= FINGERPRINTS_MIN);
  const sets = comparable.map(({ fingerprints }) => fingerprints);
  for (const { first, second, percent } of overlaps(sets, SIMILAR_PERCENT)) {
    const [one, other] = [comparable[first], comparable[second]];
    if (one !== undefined && other !== undefined) yield { one, other, percent };
  }
}

/**
 * Returns each submission that resembles one from an earlier class, paired with its closest match. A pair with the same
 * author does not count, because students who repeat the course may reuse their own code.
 */
export function copiesOfEarlier<One extends Authored>(
  all: readonly One[],
  earlier: readonly One[],
): readonly SimilarPair<One>[] {
  if (earlier.length === 0) return [];
  const current = new Set(all);
  const closest = new Map<One, SimilarPair<One>>();
  for (const pair of similarPairs([...all, ...earlier])) {
    const { one, other } = pair;
    const isAcrossClasses = current.has(one) && !current.has(other);
    if (!isAcrossClasses || haveSameAuthor(one, other)) continue;
    const known = closest.get(one);
    if (known === undefined || bySimilarity(pair, known) < 0) closest.set(one, pair);
  }
  return [...closest.values()].sort(bySimilarity);
}

interface Authored extends Fingerprinted {
  /** Absent if the authors are unknown. */
  readonly people?: readonly Person[];
}

function haveSameAuthor({ people = [] }: Authored, other: Authored): boolean {
  return people.some((person) => other.people?.some((known) => isSamePerson(person, known)));
}

/** Returns the percentage of the smaller set that is also in the larger one. */
export function percentShared(one: ReadonlySet<string>, other: ReadonlySet<string>): number {
  const [small, large] = one.size < other.size ? [one, other] : [other, one];
  let shared = 0;
  for (const print of small) if (large.has(print)) shared += 1;
  return Math.floor((100 * shared) / Math.max(1, small.size));
}
