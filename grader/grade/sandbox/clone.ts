/**
 * `structuredClone` for servers. Students use it to copy frozen states.
 *
 * Node's own function would throw errors created outside a compartment, which code could use to escape.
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
  const copy = (Array.isArray(value) ? new Array(value.length) : {}) as Record<string, unknown>;
  copies.set(value, copy);
  for (const name of Object.keys(value)) {
    // An assignment alone would fail for an inherited name such as `__proto__`.
    if (name in copy) Object.defineProperty(copy, name, FIELD);
    copy[name] = inside(Reflect.get(value, name));
  }
  return copy;
}

const FIELD = { configurable: true, enumerable: true, writable: true };
