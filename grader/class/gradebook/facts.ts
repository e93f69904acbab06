/** Collects the facts that explain a gradebook, and need no action. */

/** A longer list of names or reasons goes into the file of reasons. */
export const SHOWN_MAX = 10;

export class Facts {
  readonly #lists = new Map<string, Set<string>>();

  /** Adds a sentence. */
  state(sentence: string): void {
    this.#lists.set(sentence, new Set());
  }

  /** Adds items to the list with this label. */
  list(label: string, items: readonly string[]): void {
    for (const item of items)
      this.#lists.set(label, (this.#lists.get(label) ?? new Set()).add(item));
  }

  /** True if a list is too long for the terminal. */
  get isLong(): boolean {
    return [...this.#lists.values()].some(({ size }) => size > SHOWN_MAX);
  }

  /** @param file - The file that has the whole lists. With it, a long list is only counted. */
  lines(file?: string): readonly string[] {
    return [...this.#lists].map(([label, items]) => {
      if (items.size === 0) return label;
      const isCounted = file !== undefined && items.size > SHOWN_MAX;
      return `${label}: ${isCounted ? `${items.size}, see ${file}` : [...items].join(', ')}.`;
    });
  }
}
