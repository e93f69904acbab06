/** Finds submissions with nearly the same code. It does not judge: only a person can tell whether somebody copied. */
import type { Person } from '../../report/formats/person.ts';
import { isSamePerson } from '../intake/people.ts';

/** See fingerprints.ts. */
interface Fingerprinted {
  readonly id: string;
  readonly fingerprints: readonly string[];
}

export interface SimilarPair<One, Other = One> {
  readonly one: One;
  readonly other: Other;
  /** The percentage of the smaller submission's fingerprints that the other one also has. */
  readonly percent: number;
}

/** Submissions that are each similar to at least one other in the group. */
export interface SimilarGroup<One> {
  readonly members: readonly One[];
  /** The most similar pair comes first. */
  readonly pairs: readonly SimilarPair<One>[];
}

export const SIMILAR_PERCENT = 60;
/** With fewer fingerprints, there is too little code to compare. */
export const FINGERPRINTS_MIN = 40;

/** Returns all groups. The group with the most similar pair comes first. */
export function similarGroups<One extends Fingerprinted>(
  all: readonly One[],
): readonly SimilarGroup<One>[] {
  const pairs = similarPairs(all);
  const groupOf = new Map<One, ReadonlySet<One>>();
  for (const { one, other } of pairs) {
    const group = new Set([one, other].flatMap((each) => [each, ...(groupOf.get(each) ?? [])]));
    for (const each of group) groupOf.set(each, group);
  }
  return [...new Set(groupOf.values())].map((group) => ({
    members: [...group].sort((one, other) => (one.id < other.id ? -1 : 1)),
    pairs: pairs.filter(({ one }) => group.has(one)),
  }));
}

function similarPairs<One extends Fingerprinted>(all: readonly One[]): readonly SimilarPair<One>[] {
  const candidates = comparable(all);
  const pairs = candidates.flatMap(({ one, prints }, at) =>
    candidates.slice(at + 1).map((other) => {
      return { one, other: other.one, percent: percentShared(prints, other.prints) };
    }),
  );
  const idsOf = ({ one, other }: SimilarPair<One>): string => `${one.id}\0${other.id}`;
  return pairs
    .filter(({ percent }) => percent >= SIMILAR_PERCENT)
    .sort((one, other) => other.percent - one.percent || (idsOf(one) < idsOf(other) ? -1 : 1));
}

/**
 * Returns each submission that resembles one from an earlier class, paired with its closest match. Students may reuse
 * their own earlier code.
 */
export function copiesOfEarlier<One extends Authored, Earlier extends Authored>(
  all: readonly One[],
  earlier: readonly Earlier[],
): readonly SimilarPair<One, Earlier>[] {
  const others = comparable(earlier);
  const copies = comparable(all).flatMap(({ one, prints }) =>
    others
      .filter((other) => !haveSameAuthor(one, other.one))
      .map((other) => ({ one, other: other.one, percent: percentShared(prints, other.prints) }))
      .sort((first, second) => second.percent - first.percent)
      .slice(0, 1),
  );
  return copies
    .filter(({ percent }) => percent >= SIMILAR_PERCENT)
    .sort((one, other) => other.percent - one.percent);
}

interface Authored extends Fingerprinted {
  readonly people: readonly Person[];
}

function haveSameAuthor(one: Authored, other: Authored): boolean {
  return one.people.some((person) => other.people.some((known) => isSamePerson(person, known)));
}

/** Returns the submissions with enough code to compare. */
function comparable<One extends Fingerprinted>(
  all: readonly One[],
): readonly { readonly one: One; readonly prints: ReadonlySet<string> }[] {
  return all
    .filter(({ fingerprints }) => fingerprints.length >= FINGERPRINTS_MIN)
    .map((one) => ({ one, prints: new Set(one.fingerprints) }));
}

/** Returns the percentage of the smaller set that is also in the larger one. */
export function percentShared(one: ReadonlySet<string>, other: ReadonlySet<string>): number {
  const [small, large] = one.size < other.size ? [one, other] : [other, one];
  let shared = 0;
  for (const print of small) if (large.has(print)) shared += 1;
  return Math.floor((100 * shared) / Math.max(1, small.size));
}
