/**
 * `structuredClone` for servers. Students use it to copy frozen states.
 *
 * Node's own function would throw errors created outside a compartment, which code could use to escape.
 */
import { countCopied } from './copy/deep-copies.ts';

/** Copies arrays, maps, sets and the fields of other objects. Supports cycles. */
export function clone(value: unknown): unknown {
  const copies = new Map<object, object>();
  const copy = copyOf(value, copies);
  countCopied(copies.size);
  return copy;
}

function copyOf(value: unknown, copies: Map<object, object>): unknown {
  if (typeof value === 'function' || typeof value === 'symbol') {
    throw new TypeError(`${String(value)} could not be cloned.`);
  }
  if (typeof value !== 'object' || value === null) return value;
  return copies.get(value) ?? copyOfObject(value, copies);
}

function copyOfObject(value: object, copies: Map<object, object>): object {
  if (value instanceof Map) {
    const copy = new Map<unknown, unknown>();
    copies.set(value, copy);
    for (const [key, of] of value) copy.set(copyOf(key, copies), copyOf(of, copies));
    return copy;
  }
  if (value instanceof Set) {
    const copy = new Set<unknown>();
    copies.set(value, copy);
    for (const part of value) copy.add(copyOf(part, copies));
    return copy;
  }
  const copy = (Array.isArray(value) ? new Array(value.length) : {}) as Record<string, unknown>;
  copies.set(value, copy);
  for (const name of Object.keys(value)) {
    // An assignment alone would fail for an inherited name such as `__proto__`.
    if (name in copy) Object.defineProperty(copy, name, FIELD);
    copy[name] = copyOf(Reflect.get(value, name), copies);
  }
  return copy;
}

const FIELD = { configurable: true, enumerable: true, writable: true };
