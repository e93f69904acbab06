/**
 * Caches the values of an expression, keyed by the variables and parameters that it reads. Most steps change few
 * variables, so a property that reads three of them is often evaluated for the same values.
 *
 * The keys are fingerprints, which can collide with a tiny probability; see `values/fingerprints.ts`.
 */
import { Fingerprint, slotOf } from '../values/fingerprints.ts';
import { idOf, valueWith } from '../values/table.ts';
import { LazySet, type Result, type Value } from '../values/value.ts';
import { type Code, type Compiler, UNKNOWN } from './code.ts';

/** After this many lookups the cache is used only if at least half of them were hits. */
const TRIAL = 2_000;
/** The maximum number of cached values. */
const ANSWERS_MAX = 1 << 18;

/** Adds a cache to the code of an expression. Of the names bound outside it, it may use only the registers `params`. */
export function remembered(compiler: Compiler, code: Code, params: readonly number[] = []): Code {
  const { now, next, registers, variables } = compiler.machine;
  const { reads } = code;
  if (reads === UNKNOWN) return code;
  const read = variables.map((_, index) => index);
  const old = read.filter((index) => (reads >> BigInt(index)) & 1n);
  const fresh = read.filter((index) => (reads >> BigInt(variables.length + index)) & 1n);
  if (old.length + fresh.length + params.length === 0) return code;
  const run = compiler.run(code);
  const print = new Fingerprint();
  const answers = new KnownAnswers();
  let [asked, known] = [0, 0];
  const ask = (): Result => {
    if (asked >= TRIAL && known * 2 < asked) return run();
    asked += 1;
    print.reset();
    for (let place = 0; place < old.length; place += 1) {
      print.add(idOf(now[old[place] as number] as Value));
    }
    for (let place = 0; place < fresh.length; place += 1) {
      print.add(idOf(next[fresh[place] as number] as Value));
    }
    for (const register of params) print.add(idOf(registers[register] as Value));
    print.finish();
    const { high, low } = print;
    const slot = answers.find(high, low);
    if (answers.holds(slot)) {
      known += 1;
      return valueWith(answers.ids[slot] as number);
    }
    const value = run();
    if (value instanceof LazySet) return value;
    if (answers.size < ANSWERS_MAX) answers.add({ high, low, id: idOf(value) });
    return value;
  };
  return { ...code, text: `${compiler.program.constant(ask)}()` };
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
  holds(slot: number): boolean {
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
