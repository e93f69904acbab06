/** Caches by the identity of objects. Without them, the translator would expand each definition thousands of times. */

/** A tree with one level for each key. A result lies in the node to which its keys lead. */
export class IdentityCache<Result> {
  #inner: WeakMap<object, IdentityCache<Result>> | undefined;
  #result: Result | undefined;

  /** Calls `compute` only the first time for these keys. */
  get(keys: readonly object[], compute: () => Result): Result {
    let cache: IdentityCache<Result> = this;
    for (const key of keys) {
      cache.#inner ??= new WeakMap();
      const inner = cache.#inner.get(key) ?? new IdentityCache<Result>();
      cache.#inner.set(key, inner);
      cache = inner;
    }
    cache.#result ??= compute();
    return cache.#result;
  }
}
