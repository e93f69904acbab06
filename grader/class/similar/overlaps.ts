/**
 * Finds all pairs of sets that share a large part, without comparing every pair.
 *
 * An index lists the sets that contain each fingerprint. A set looks up only its rarer fingerprints, because the lists
 * of common ones hold most of the class ("prefix filtering": Chaudhuri, Ganti, Kaushik, 2006). The result is exact.
 */

export interface Overlap {
  /** The positions of the two sets. The first is the lower one. */
  readonly first: number;
  readonly second: number;
  /** The percentage of the smaller set that the other one also has. */
  readonly percent: number;
}

/** The share of the required fingerprints that a set does not look up. A larger share gives more candidates. */
const SKIPPED = 0.75;

/** Yields each pair that shares at least `percentMin` percent. Each set must be sorted, see `packed`. */
export function* overlaps(sets: readonly Uint32Array[], percentMin: number): Generator<Overlap> {
  const index = indexOf(sets);
  const hits = new Uint32Array(sets.length);
  for (const [at, set] of sets.entries()) {
    const required = Math.ceil((percentMin * set.length) / 100);
    const lists = Array.from(set, (print) => index.setsWith(print)).sort(
      (one, other) => other.length - one.length,
    );
    const skipped = lists.splice(0, Math.floor(SKIPPED * required));
    const met: number[] = [];
    for (const list of lists) {
      for (const other of list) {
        if (hits[other] === 0) met.push(other);
        hits[other] = (hits[other] ?? 0) + 1;
      }
    }
    for (const other of met) {
      const isCandidate = (hits[other] ?? 0) + skipped.length >= required;
      hits[other] = 0;
      const larger = sets[other] ?? set;
      // The smaller set of a pair finds it.
      if (!isCandidate || (larger.length - set.length || other - at) <= 0) continue;
      const percent = Math.floor((100 * sharedBy(set, larger)) / set.length);
      if (percent < percentMin) continue;
      yield { first: Math.min(at, other), second: Math.max(at, other), percent };
    }
  }
}

/** Counts the common elements of two sorted sets. */
function sharedBy(one: Uint32Array, other: Uint32Array): number {
  let shared = 0;
  for (let left = 0, right = 0; left < one.length && right < other.length; ) {
    const difference = (one[left] ?? 0) - (other[right] ?? 0);
    if (difference === 0) shared += 1;
    if (difference <= 0) left += 1;
    if (difference >= 0) right += 1;
  }
  return shared;
}

/** Builds the index from typed arrays, because a large class has millions of fingerprints. */
function indexOf(sets: readonly Uint32Array[]): { setsWith(print: number): Uint32Array } {
  const prints = new Uint32Array(sets.reduce((sum, { length }) => sum + length, 0));
  let filled = 0;
  for (const set of sets) {
    prints.set(set, filled);
    filled += set.length;
  }
  prints.sort();
  // `owners[at]` is a set that contains `prints[at]`.
  const owners = new Uint32Array(prints.length);
  const counts = new Uint32Array(prints.length);
  for (const [owner, set] of sets.entries()) {
    for (const print of set) {
      const start = firstPlace(prints, print);
      const count = counts[start] ?? 0;
      owners[start + count] = owner;
      counts[start] = count + 1;
    }
  }
  return {
    setsWith(print) {
      const start = firstPlace(prints, print);
      return owners.subarray(start, start + (counts[start] ?? 0));
    },
  };
}

/** Returns the first position of a value in a sorted array. */
function firstPlace(sorted: Uint32Array, value: number): number {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((sorted[middle] ?? 0) < value) low = middle + 1;
    else high = middle;
  }
  return low;
}
