/**
 * The set of known states: an open-addressed hash table of 64-bit fingerprints.
 *
 * Two states with the same fingerprint count as one. For a million states, the probability of such a collision is 1 in
 * 36 million.
 */

/** A set of fingerprints, each a pair of 32-bit integers. */
export class Fingerprints {
  #size = 0;
  #high = new Int32Array(1 << 12);
  #low = new Int32Array(1 << 12);

  get size(): number {
    return this.#size;
  }

  /** Adds a fingerprint. Returns `false` if it was already there. */
  add(high: number, low: number): boolean {
    // Two zeros mark an empty slot, so the fingerprint (0, 0) is stored as (1, 0).
    const first = high === 0 && low === 0 ? 1 : high;
    if (this.#size * 2 > this.#high.length) this.#grow();
    if (!insert(this.#high, this.#low, first, low)) return false;
    this.#size += 1;
    return true;
  }

  #grow(): void {
    const [high, low] = [this.#high, this.#low];
    this.#high = new Int32Array(high.length * 2);
    this.#low = new Int32Array(high.length * 2);
    for (let slot = 0; slot < high.length; slot += 1) {
      const [first, second] = [high[slot] ?? 0, low[slot] ?? 0];
      if (first !== 0 || second !== 0) insert(this.#high, this.#low, first, second);
    }
  }
}

/** Stores a fingerprint in a table. Returns `false` if it was already there. */
function insert(highs: Int32Array, lows: Int32Array, high: number, low: number): boolean {
  const slot = slotOf(highs, lows, high, low);
  if (highs[slot] !== 0 || lows[slot] !== 0) return false;
  highs[slot] = high;
  lows[slot] = low;
  return true;
}

/**
 * Returns the slot of a fingerprint, or the empty slot where it belongs. Slot i of a table holds the fingerprint
 * (`highs[i]`, `lows[i]`). If a slot holds another fingerprint, the next slot is tried.
 */
export function slotOf(highs: Int32Array, lows: Int32Array, high: number, low: number): number {
  // The length is a power of two, so `& mask` is the remainder of a division by it.
  const mask = highs.length - 1;
  let slot = (high ^ (low >>> 7)) & mask;
  for (;;) {
    const isEmpty = highs[slot] === 0 && lows[slot] === 0;
    if (isEmpty || (highs[slot] === high && lows[slot] === low)) return slot;
    slot = (slot + 1) & mask;
  }
}

/**
 * Computes the fingerprint of a list of values, such as a state. Call `reset`, then `add` with the id of each value
 * (see `table.ts`), and then `finish`. The result is in `high` and `low`.
 */
export class Fingerprint {
  high = 0;
  low = 0;

  /** Starts a new list, from two arbitrary numbers. */
  reset(): void {
    this.high = 0x3c6ef372;
    this.low = 0x1b873593;
  }

  /** Mixes an id into both halves, by multiplications and rotations in the style of MurmurHash3. */
  add(id: number): void {
    let a = Math.imul(this.high ^ id, 0x85ebca6b);
    a = (a << 13) | (a >>> 19);
    let b = Math.imul(this.low + Math.imul(id, 0x9e3779b1), 0xc2b2ae35);
    b = (b << 15) | (b >>> 17);
    this.high = (Math.imul(a, 5) + b) | 0;
    this.low = b ^ Math.imul(a ^ (a >>> 15), 0x27d4eb2f);
  }

  finish(): void {
    this.high = mixBits(this.high);
    this.low = mixBits(this.low ^ (this.high >>> 3));
  }
}

/** The last step of MurmurHash3: each bit of the input affects all bits of the result. */
function mixBits(value: number): number {
  let x = Math.imul(value ^ (value >>> 16), 0x85ebca6b);
  x = Math.imul(x ^ (x >>> 13), 0xc2b2ae35);
  return x ^ (x >>> 16);
}
