/** The keys of one site in the browser's `localStorage`. The methods throw the browser's error if it is denied or full. */

/** The window of the page. Tests have their own. */
export interface StorageWindow {
  readonly localStorage: Pick<Storage, 'getItem' | 'setItem' | 'removeItem' | 'key' | 'length'>;
  readonly location: Pick<Location, 'pathname'>;
}

/** The new texts of some keys; `null` for a key to remove. */
export type StorageItems = readonly (readonly [key: string, text: string | null])[];

export class SiteStorage {
  /** Merely reading its `localStorage` throws if the browser denies it. */
  readonly #page: StorageWindow;
  readonly #prefix: string;

  constructor(page: StorageWindow) {
    this.#page = page;
    // Several sites can share an origin, and with it the storage. So each key has the page's folder in it.
    this.#prefix = `raft-lab:${page.location.pathname.replace(/[^/]*$/, '')}:`;
  }

  get(key: string): string | null {
    return this.#page.localStorage.getItem(this.#prefix + key);
  }

  set(key: string, text: string | null): void {
    if (text === null) this.#page.localStorage.removeItem(this.#prefix + key);
    else this.#page.localStorage.setItem(this.#prefix + key, text);
  }

  /** The keys that begin with `start`, sorted. */
  keys(start: string): readonly string[] {
    const { localStorage } = this.#page;
    const all = Array.from({ length: localStorage.length }, (_, at) => localStorage.key(at) ?? '');
    const found = all.filter((key) => key.startsWith(this.#prefix + start));
    return found.map((key) => key.slice(this.#prefix.length)).sort();
  }

  /**
   * Writes the items in their order. After a failure, it undoes the earlier ones. A browser can refuse even that, so
   * put a copy before the item that replaces its original.
   *
   * @param spare - The keys to remove, one at a time, while the storage is full.
   */
  setAll(items: StorageItems, spare: readonly string[] = []): void {
    const undo: [string, string | null][] = [];
    const set = (key: string, text: string | null): void => {
      const before = this.get(key);
      this.set(key, text);
      undo.push([key, before]);
    };
    const spareLeft = [...spare];
    const setWithRoom = (key: string, text: string | null): void => {
      try {
        set(key, text);
      } catch (error) {
        const dropped = spareLeft.shift();
        if (dropped === undefined) throw error;
        set(dropped, null);
        setWithRoom(key, text);
      }
    };
    try {
      for (const [key, text] of items) setWithRoom(key, text);
    } catch (error) {
      for (const [key, text] of undo.reverse()) this.set(key, text);
      throw error;
    }
  }
}
