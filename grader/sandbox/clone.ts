/**
 * `structuredClone` for servers in a compartment, where students use it to copy frozen states.
 *
 * Node's own function would throw errors created outside the compartment, which code could use to escape.
 */

/** Copies arrays, maps, sets and the fields of other objects. Supports cycles. */
export function clone(value: unknown): unknown {
  return copyOf(value, new Map());
}

function copyOf(value: unknown, copies: Map<object, object>): unknown {
  if (typeof value === 'function' || typeof value === 'symbol') {
    throw new TypeError(`${String(value)} could not be cloned.`);
  }
  if (typeof value !== 'object' || value === null) return value;
  return copies.get(value) ?? copyOfObject(value, copies);
}

function copyOfObject(value: object, copies: Map<object, object>): object {
  const inside = (part: unknown): unknown => copyOf(part, copies);
  if (value instanceof Map) {
    const copy = new Map<unknown, unknown>();
    copies.set(value, copy);
    for (const [key, of] of value) copy.set(inside(key), inside(of));
    return copy;
  }
  if (value instanceof Set) {
    const copy = new Set<unknown>();
    copies.set(value, copy);
    for (const part of value) copy.add(inside(part));
    return copy;
  }
  const copy = Array.isArray(value) ? new Array(value.length) : {};
  copies.set(value, copy);
  // An assignment would fail for a name like `constructor`.
  const field = { configurable: true, enumerable: true, writable: true };
  for (const [name, of] of Object.entries(value)) {
    Object.defineProperty(copy, name, { ...field, value: inside(of) });
  }
  return copy;
}
