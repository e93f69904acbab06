/**
 * An immutable map from strings to values, made of JSON. This file is complete.
 *
 * A plain object is a poor store. `{ ...data, [key]: value }` copies every key for each write, and
 * `data['constructor']` has a value that nobody wrote. This map takes any string as a key, and a write copies only a
 * few short arrays.
 *
 *     const one = withKey(emptyMap, 'x', 1);
 *     const two = withKey(one, 'y', 2);      // `one` is unchanged
 *     lookup(two, 'y');                      // 2
 *     lookup(withoutKey(two, 'y'), 'y');     // undefined
 *
 * You can use it without reading on. It is a hash trie: a small map is a sorted list of pairs, and a large one has 16
 * parts, chosen by the hash of the key. Maps with equal contents are equal as JSON, in whatever order they were
 * written.
 *
 * @module
 */

/** A map from strings to `V`. */
export type JsonMap<V> = readonly Pair<V>[] | Branch<V>;

type Pair<V> = readonly [key: string, value: V];
type Branch<V> = { readonly size: number; readonly parts: readonly JsonMap<V>[] };

/** Each level of the trie uses 4 of the 32 bits of a hash. */
const BITS = 4;
const WIDTH = 2 ** BITS;
const LEVELS = 32 / BITS;

/** The map without keys. */
export const emptyMap: JsonMap<never> = [];

/** Returns the value of a key, or `undefined` if it has none. */
export function lookup<V>(map: JsonMap<V>, key: string): V | undefined {
  const hash = hashOf(key);
  let node = map;
  for (let level = 0; 'parts' in node; level++) node = node.parts[slotOf(hash, level)] ?? emptyMap;
  return node.find((pair) => pair[0] === key)?.[1];
}

/** Returns the map in which the key has this value. */
export function withKey<V>(map: JsonMap<V>, key: string, value: V): JsonMap<V> {
  return changeList(map, key, (pairs) => sorted([...pairsWithout(pairs, key), [key, value]]));
}

/** Returns the map in which the key has no value. */
export function withoutKey<V>(map: JsonMap<V>, key: string): JsonMap<V> {
  return changeList(map, key, (pairs) => pairsWithout(pairs, key));
}

/** Returns the number of keys. */
export function sizeOf<V>(map: JsonMap<V>): number {
  return 'parts' in map ? map.size : map.length;
}

/** Returns all keys with their values. Equal maps return them in the same order. */
export function pairsOf<V>(map: JsonMap<V>): readonly Pair<V>[] {
  return 'parts' in map ? map.parts.flatMap((part) => pairsOf(part)) : map;
}

/** Replaces the list in which a key belongs. Only the branches above that list are copied. */
function changeList<V>(
  map: JsonMap<V>,
  key: string,
  change: (pairs: readonly Pair<V>[]) => readonly Pair<V>[],
): JsonMap<V> {
  const hash = hashOf(key);
  const descend = (node: JsonMap<V>, level: number): JsonMap<V> => {
    if (!('parts' in node)) return mapOf(change(node), level);
    const slot = slotOf(hash, level);
    const before = node.parts[slot] ?? emptyMap;
    const after = descend(before, level + 1);
    const parts = [...node.parts];
    parts[slot] = after;
    const branch = { size: node.size - sizeOf(before) + sizeOf(after), parts };
    return branch.size > WIDTH ? branch : sorted(pairsOf(branch));
  };
  return descend(map, 0);
}

/** Splits a list that is too long, unless the hash has no bits left. */
function mapOf<V>(pairs: readonly Pair<V>[], level: number): JsonMap<V> {
  if (pairs.length <= WIDTH || level === LEVELS) return pairs;
  const parts = Array.from({ length: WIDTH }, (): Pair<V>[] => []);
  for (const pair of pairs) parts[slotOf(hashOf(pair[0]), level)]?.push(pair);
  return { size: pairs.length, parts: parts.map((part) => mapOf(part, level + 1)) };
}

function pairsWithout<V>(pairs: readonly Pair<V>[], key: string): readonly Pair<V>[] {
  return pairs.filter((pair) => pair[0] !== key);
}

function sorted<V>(pairs: readonly Pair<V>[]): readonly Pair<V>[] {
  return pairs.toSorted((one, other) => (one[0] < other[0] ? -1 : 1));
}

function slotOf(hash: number, level: number): number {
  return (hash >>> (level * BITS)) % WIDTH;
}

/** The hash function FNV-1a. */
function hashOf(key: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < key.length; at++) hash = Math.imul(hash ^ key.charCodeAt(at), 0x01000193);
  return hash;
}
