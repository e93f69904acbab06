/**
 * Chapter 1: the store, as a single machine would run it.
 *
 * This is the state machine of the paper's §2. It knows nothing of clients, retries or servers.
 *
 * @module
 */
import type { Json } from '../../skeleton/contract/index.ts';
import type { Operation } from '../../skeleton/contract/service.ts';
import { type JsonMap, lookup, withKey, withoutKey } from './map.ts';

/** The keys that have a value. */
export type Store = JsonMap<string>;

/** Returns the value of a key, or `null`. The empty string is a value, so `||` would be wrong here. */
export function valueAt(store: Store, key: string): string | null {
  return lookup(store, key) ?? null;
}

/**
 * Executes one operation, and returns the new store and the output.
 *
 * Paper   §2 "Since the state machines are deterministic, each computes the same state and the same sequence of
 *         outputs"
 *
 * Why it gets no `env`: every server executes every write. If the result depended on the server's name, its role or a
 * random number, the stores would differ, and the next leader would contradict this one.
 */
export function perform(store: Store, operation: Operation): { store: Store; output: Json } {
  const { key } = operation;
  const old = valueAt(store, key);
  switch (operation.type) {
    case 'get':
      return { store, output: old };
    case 'put':
      return { store: withKey(store, key, operation.value), output: null };
    case 'append': {
      const value = (old ?? '') + operation.value;
      return { store: withKey(store, key, value), output: value.length };
    }
    case 'cas':
      if (old !== operation.expected) return { store, output: false };
      return { store: withKey(store, key, operation.value), output: true };
    case 'delete':
      return { store: withoutKey(store, key), output: old !== null };
  }
}
