/** The empty string is a value, so `||` would be wrong in place of `??`. */
export function perform(store: Store, operation: Operation): { store: Store; output: Json } {
  const { key } = operation;
  const old = lookup(store, key) ?? null;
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
