/**
 * Finds the files from which a text has copied a piece.
 *
 * A text is a list of parts, such as lines or tokens. A "run" is a fixed number of consecutive parts. With a length of
 * 2, the text `a b c` has the runs `a b` and `b c`. The index maps each run to a file that contains it.
 */

/** The runs of one length in some files. */
export class RunIndex {
  readonly #length: number;
  /** A number for each part of the files, which makes a run a short key. */
  readonly #numbers = new Map<string, number>();
  /** A file that contains each run, by the run's key. */
  readonly #files = new Map<string, string>();

  constructor(length: number) {
    this.#length = length;
  }

  add(file: string, parts: readonly string[]): void {
    for (const part of parts) {
      if (!this.#numbers.has(part)) this.#numbers.set(part, this.#numbers.size);
    }
    for (const run of this.#runsOf(parts)) this.#files.set(run, file);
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
   * Yields the key of each run. It skips the runs with a part that no file has, which are most runs of a foreign text.
   */
  *#runsOf(parts: readonly string[]): Generator<string> {
    let run: number[] = [];
    for (const part of parts) {
      const number = this.#numbers.get(part);
      if (number === undefined) {
        run = [];
        continue;
      }
      run.push(number);
      if (run.length === this.#length) {
        yield run.join();
        run.shift();
      }
    }
  }
}
