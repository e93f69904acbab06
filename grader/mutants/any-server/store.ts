/**
 * The store, as a plain object. Each key has a prefix, so that none is a property of every object.
 *
 * @module
 */
import type { Json } from '../../../skeleton/contract/index.ts';
import type { Operation } from '../../../skeleton/contract/service.ts';

export type PrefixedStore = Readonly<Record<string, string>>;

export function valueIn(store: PrefixedStore, key: string): string | null {
  return store[`$${key}`] ?? null;
}

/** Executes one operation, and returns the new store and the output. */
export function perform(
  store: PrefixedStore,
  operation: Operation,
): { store: PrefixedStore; output: Json } {
  const field = `$${operation.key}`;
  const { [field]: old = null, ...others } = store;
  switch (operation.type) {
    case 'get':
      return { store, output: old };
    case 'put':
      return { store: { ...others, [field]: operation.value }, output: null };
    case 'append': {
      const value = (old ?? '') + operation.value;
      return { store: { ...others, [field]: value }, output: value.length };
    }
    case 'cas':
      if (old !== operation.expected) return { store, output: false };
      return { store: { ...others, [field]: operation.value }, output: true };
    case 'delete':
      return { store: others, output: old !== null };
  }
}
