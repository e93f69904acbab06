/**
 * Caches the values of an expression, keyed by the variables and parameters that it reads. Most steps change few
 * variables, so a property that reads three of them is often evaluated for the same values.
 *
 * The keys are fingerprints, which can collide with a tiny probability; see `values/fingerprints.ts`.
 */
import { Fingerprint, slotOf } from '../values/fingerprints.ts';
import { idOf, valueWith } from '../values/table.ts';
import { LazySet, type Result, type Value } from '../values/value.ts';
import { ANY_VARIABLE, type Code, type Compiler } from './code.ts';

/** After this many lookups the cache is used only if at least half of them were hits. */
const TRIAL_LOOKUPS = 2_000;
/** The maximum number of cached values. */
const ANSWERS_MAX = 1 << 18;

/**
 * Adds a cache to the code of an expression. The key consists of the variables that the code reads, and of `params`.
 *
 * @param params - The registers (slots for bound names) that hold its parameters. The code must use no other name that
 *   is bound outside of it.
 */
export function memoize(compiler: Compiler, code: Code, params: readonly number[] = []): Code {
  const { now, next, registers, variables } = compiler.machine;
  const { reads } = code;
  if (reads === ANY_VARIABLE) return code;
  // `reads` has a bit for each variable of the current state, and then one for each of the next state.
  const indexes = variables.map((_, index) => index);
  const readNow = indexes.filter((index) => (reads >> BigInt(index)) & 1n);
  const readNext = indexes.filter((index) => (reads >> BigInt(variables.length + index)) & 1n);
  if (readNow.length + readNext.length + params.length === 0) return code;
  const run = compiler.run(code);
  const fingerprint = new Fingerprint();
  const answers = new KnownAnswers();
  let [lookups, hits] = [0, 0];
  const evaluate = (): Result => {
    const isCacheUseless = lookups >= TRIAL_LOOKUPS && hits * 2 < lookups;
    if (isCacheUseless) return run();
    lookups += 1;

    // Computes the key.
    fingerprint.reset();
    for (let place = 0; place < readNow.length; place += 1) {
      fingerprint.add(idOf(now[readNow[place] as number] as Value));
    }
    for (let place = 0; place < readNext.length; place += 1) {
      fingerprint.add(idOf(next[readNext[place] as number] as Value));
    }
    for (const register of params) fingerprint.add(idOf(registers[register] as Value));
    fingerprint.finish();
    const { high, low } = fingerprint;

    const slot = answers.find(high, low);
    if (answers.isUsed(slot)) {
      hits += 1;
      return valueWith(answers.ids[slot] as number);
    }
    const value = run();
    // The cache stores ids, and a lazy set has none.
    if (value instanceof LazySet) return value;
    if (answers.size < ANSWERS_MAX) answers.add({ high, low, id: idOf(value) });
    return value;
  };
  return { ...code, text: `${compiler.program.constant(evaluate)}()` };
}

/** An open-addressed table from fingerprints to the ids of values. */
class KnownAnswers {
  size = 0;
  #highs = new Int32Array(1 << 8);
  #lows = new Int32Array(1 << 8);
  ids = new Int32Array(1 << 8);

  /** Returns the slot of a fingerprint, or the empty slot where it belongs. */
  find(high: number, low: number): number {
    return slotOf(this.#highs, this.#lows, high, low);
  }

  /** True if a slot is used. Two zeros mark an empty slot, so a fingerprint of two zeros is never found. */
  isUsed(slot: number): boolean {
    return this.#highs[slot] !== 0 || this.#lows[slot] !== 0;
  }

  add({ high, low, id }: { readonly high: number; readonly low: number; readonly id: number }) {
    if (this.size * 2 >= this.ids.length) this.#grow();
    const slot = this.find(high, low);
    this.#highs[slot] = high;
    this.#lows[slot] = low;
    this.ids[slot] = id;
    this.size += 1;
  }

  #grow(): void {
    const [highs, lows, ids] = [this.#highs, this.#lows, this.ids];
    this.size = 0;
    this.#highs = new Int32Array(ids.length * 2);
    this.#lows = new Int32Array(ids.length * 2);
    this.ids = new Int32Array(ids.length * 2);
    for (let slot = 0; slot < ids.length; slot += 1) {
      const [high = 0, low = 0, id = 0] = [highs[slot], lows[slot], ids[slot]];
      if (high !== 0 || low !== 0) this.add({ high, low, id });
    }
  }
}
