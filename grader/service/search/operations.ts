/** Random operations for the clients of one run. */
import type { Operation } from '../../../skeleton/contract/service.ts';
import type { Random } from '../../run/scenario.ts';
import { storeModel } from '../model.ts';

/** The unusual keys and values that a search uses in some of its runs. */
export interface UnusualStrings {
  readonly keyPairs: readonly (readonly [string, string])[];
  /** They must be ASCII, because the length that `append` returns depends on the language otherwise. */
  readonly values: readonly string[];
}

type WriteType = Exclude<Operation['type'], 'get'>;

/** An append is twice as likely as the others, because its second execution always shows. */
export const WRITES: readonly WriteType[] = ['put', 'append', 'append', 'cas', 'delete'];

export interface OperationMix {
  readonly keys: readonly string[];
  /** The probability of a `get`. */
  readonly reads: number;
  /** The other operations; all of them by default. */
  readonly writes?: readonly WriteType[];
  /** The values to write. By default each is unique, so that a read names its write. */
  readonly values?: readonly string[] | undefined;
}

export class Operations {
  readonly #random: Random;
  readonly #mix: OperationMix;
  /** The values of each key if all operations so far ran in the order of their calls, oldest first. */
  readonly #values = new Map<string, readonly (string | null)[]>();
  /** The number of unique values so far. */
  #written = 0;

  constructor(random: Random, mix: OperationMix) {
    this.#random = random;
    this.#mix = mix;
  }

  next(): Operation {
    return this.#random.chance(this.#mix.reads) ? this.read() : this.write();
  }

  read(): Operation {
    return { type: 'get', key: this.#random.pick(this.#mix.keys) };
  }

  write(): Operation {
    const key = this.#random.pick(this.#mix.keys);
    const values = this.#values.get(key) ?? [null];
    const operation = this.#writeTo(key, values);
    const { state } = storeModel.step(values.at(-1) ?? null, operation);
    // Keep the last three values. A `cas` may expect any of them.
    this.#values.set(key, [...values.slice(-2), typeof state === 'string' ? state : null]);
    return operation;
  }

  #writeTo(key: string, values: readonly (string | null)[]): Operation {
    const type = this.#random.pick(this.#mix.writes ?? WRITES);
    if (type === 'delete') return { type, key };
    const value = this.#value();
    if (type !== 'cas') return { type, key, value };
    // A cas that expects a later value fails now, and may succeed if it runs again.
    const later = this.#mix.values ?? [uniqueValue(this.#written)];
    // The present value is listed a second time, so that a cas succeeds more often.
    const present = values.at(-1) ?? null;
    const guesses = [...values, present, null, ...later];
    return { type, key, expected: this.#random.pick(guesses), value };
  }

  #value(): string {
    const { values } = this.#mix;
    return values === undefined ? uniqueValue(this.#written++) : this.#random.pick(values);
  }
}

/** `a` to `z`, then `a1` to `z1`, and so on. */
function uniqueValue(number: number): string {
  const round = Math.floor(number / 26);
  const letter = String.fromCharCode('a'.charCodeAt(0) + (number % 26));
  return `${letter}${round === 0 ? '' : round}`;
}
