/** Finds the files that share a run of consecutive parts, such as lines, with another text. */

/** The base of the rolling hash: a large odd number. */
const FACTOR = 0x9e3779b1;
/** The bits of a hash that choose its mark. The kit's secrets set few of the marks. */
const MARK_BITS = 22;

/** The runs of one length in some files. */
export class RunIndex {
  readonly #length: number;
  /** A number for each part of the files, which makes a run a short key. */
  readonly #numbers = new Map<string, number>();
  readonly #files = new Map<string, string>();
  /** Has a 1 at the hash of each run that was ever added. */
  readonly #marks = new Uint8Array(2 ** MARK_BITS);
  /** The weight of a run's first part in its hash. */
  readonly #firstFactor: number;

  constructor(length: number) {
    this.#length = length;
    this.#firstFactor = Array.from({ length }, () => FACTOR).reduce((a, b) => Math.imul(a, b));
  }

  add(file: string, parts: readonly string[]): void {
    for (const part of parts) {
      if (!this.#numbers.has(part)) this.#numbers.set(part, this.#numbers.size);
    }
    for (const run of this.#runsOf(parts, true)) this.#files.set(run, file);
  }

  /** Forgets all runs that occur in `parts`. */
  remove(parts: readonly string[]): void {
    for (const run of this.#runsOf(parts)) this.#files.delete(run);
  }

  /** Returns an index with the same runs, except those that occur in one of the texts. */
  without(texts: readonly (readonly string[])[]): RunIndex {
    const index = new RunIndex(this.#length);
    for (const [part, number] of this.#numbers) index.#numbers.set(part, number);
    for (const [run, file] of this.#files) index.#files.set(run, file);
    index.#marks.set(this.#marks);
    for (const parts of texts) index.remove(parts);
    return index;
  }

  /** Returns the file of each known run in `parts`. */
  filesSharing(parts: readonly string[]): readonly string[] {
    const files = new Set<string>();
    for (const run of this.#runsOf(parts)) {
      const file = this.#files.get(run);
      if (file !== undefined) files.add(file);
    }
    return [...files];
  }

  /**
   * Returns the key of each run that may be known. A key is slow to make, so a rolling hash rules out most runs first.
   *
   * @param marking - Makes all runs known.
   */
  #runsOf(parts: readonly string[], marking = false): readonly string[] {
    const numbers = new Int32Array(parts.length);
    const bytes = Buffer.from(numbers.buffer);
    const runs: string[] = [];
    let hash = 0;
    let first = 0;
    for (let at = 0; at < parts.length; at++) {
      const number = this.#numbers.get(parts[at] ?? '');
      // No known run has this part, like most parts with a name in a foreign text.
      if (number === undefined) {
        hash = 0;
        first = at + 1;
        continue;
      }
      const start = at + 1 - this.#length;
      numbers[at] = number;
      hash = Math.imul(hash + number, FACTOR);
      if (start < first) continue;
      const place = hash >>> (32 - MARK_BITS);
      if (marking) this.#marks[place] = 1;
      if (this.#marks[place] === 1) runs.push(bytes.toString('latin1', 4 * start, 4 * at + 4));
      hash -= Math.imul(numbers[start] ?? 0, this.#firstFactor);
    }
    return runs;
  }
}
