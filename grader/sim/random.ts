/**
 * Random numbers, with a separate stream for each purpose.
 *
 * The generator is xoroshiro128+ (Blackman and Vigna) from `pure-rand`. A stream is seeded with the SHA-256 of the
 * run's seed and the name of the purpose. So an extra draw by one server affects neither the network nor another
 * server. A failing seed keeps its schedule as long as the submission behaves the same.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';
import { xoroshiro128plusFromState } from 'pure-rand/generator/xoroshiro128plus';
import type { ServerId } from '../../skeleton/contract/index.ts';
import type { RunInfo } from '../trace/event.ts';

/** The seed of all streams of a run: the scenario, the seed and the attempt. */
export function seedOf({
  scenario,
  seed,
  attempt,
}: Pick<RunInfo, 'scenario' | 'seed' | 'attempt'>): string {
  return `${scenario}/${seed}/${attempt}`;
}

/** The name of a server's stream. Each restart gets a new stream. */
export function purposeOf(server: ServerId, boot: number): string {
  return `server ${server} boot ${boot}`;
}

interface Generator {
  next(): number;
}

/** The first states of recent streams, by their names. All runs of a decision table use the same few streams. */
const starts = new Map<string, readonly number[]>();
const STARTS_MAX = 256;

function generatorOf(name: string): Generator {
  if (starts.size >= STARTS_MAX) starts.clear();
  const start = starts.get(name) ?? startOf(name);
  starts.set(name, start);
  return xoroshiro128plusFromState(start);
}

function startOf(name: string): readonly number[] {
  const hash = new DataView(sha256(utf8ToBytes(name)).buffer);
  // The generator's state is the first 16 bytes of the hash, as four numbers of 32 bits.
  const littleEndian = true;
  return [0, 4, 8, 12].map((at) => hash.getInt32(at, littleEndian));
}

export class Stream {
  readonly #name: string;
  /** Seeded at the first draw, because many streams of a short run are never used. */
  #generator: Generator | null = null;

  /**
   * @param seed - Picks the run.
   * @param purpose - Picks the stream within the run: `network`, `scenario`, `server n1 boot 2`.
   */
  constructor(seed: string, purpose: string) {
    this.#name = `${seed}/${purpose}`;
  }

  /** A number in [0, 1), a multiple of 2^-32. */
  next(): number {
    this.#generator ??= generatorOf(this.#name);
    // `>>> 0` reads the 32 bits as a number without a sign.
    return (this.#generator.next() >>> 0) * 2 ** -32;
  }

  /** An integer, both bounds included. */
  int(least: number, most: number): number {
    return least + Math.floor(this.next() * (most - least + 1));
  }

  /** True with this probability. */
  chance(probability: number): boolean {
    return this.next() < probability;
  }

  /** One of the items. Throws a RangeError if there are none. */
  pick<T>(items: readonly T[]): T {
    if (items.length === 0) throw new RangeError('cannot pick one of no items');
    return items[this.int(0, items.length - 1)] as T;
  }

  /** The same items in random order (Fisher and Yates). */
  shuffle<T>(items: readonly T[]): T[] {
    const shuffled = [...items];
    for (let last = shuffled.length - 1; last > 0; last--) {
      const other = this.int(0, last);
      const item = shuffled[last] as T;
      shuffled[last] = shuffled[other] as T;
      shuffled[other] = item;
    }
    return shuffled;
  }
}
