/** The changes from one JSON value to another, so that a trace need not repeat a whole state at each step. */

import type { Json } from '../../../skeleton/contract/index.ts';
import { isRecord } from '../../base/objects.ts';

/** Sets the part at a path to a value. Without a value, it removes the field, or cuts the array off at that index. */
export type JsonPatch = readonly [path: readonly (string | number)[], value?: Json];

type JsonObject = { readonly [key: string]: Json };

/** Parts that both values share cost nothing. The patched value has its fields in the order of `after`. */
export function patchesBetween(
  before: Json | undefined,
  after: Json,
  path: JsonPatch[0] = [],
): JsonPatch[] {
  if (before === after) return [];
  if (Array.isArray(before) && Array.isArray(after)) {
    let same = 0;
    while (same < after.length && before[same] === after[same]) same++;
    const patches = after
      .slice(same)
      .flatMap((item, at) => patchesBetween(before[same + at], item, [...path, same + at]));
    if (after.length >= before.length) return patches;
    const cutOff: JsonPatch = [[...path, after.length]];
    return [...patches, cutOff];
  }
  if (!isRecord(before) || !isRecord(after)) return [[path, after]];
  const [oldKeys, keys] = [Object.keys(before), Object.keys(after)];
  const kept = oldKeys.filter((key) => Object.hasOwn(after, key));
  // A patch can add a field only at the end. For any other order of the fields, replace the whole object.
  if (kept.some((key, at) => key !== keys[at])) return [[path, after]];
  return [
    ...oldKeys
      .filter((key) => !Object.hasOwn(after, key))
      .map((key): JsonPatch => [[...path, key]]),
    ...keys.flatMap((key) =>
      patchesBetween(fieldOf(before, key), after[key] as Json, [...path, key]),
    ),
  ];
}

/**
 * Returns a new value that shares all other parts with the old one.
 *
 * @throws Error if a path does not fit the value.
 */
export function patched(before: Json | undefined, patches: readonly JsonPatch[]): Json {
  const after = patches.reduce<Json | undefined>(
    (value, [path, part]) => withPart(value, path, part),
    before,
  );
  if (after === undefined) throw new Error('`changes` has no state');
  return after;
}

/** Applies one patch: sets the part at the path, or removes it if `part` is `undefined`. */
function withPart(
  value: Json | undefined,
  path: JsonPatch[0],
  part: Json | undefined,
): Json | undefined {
  const [key, ...rest] = path;
  if (key === undefined) return part;
  if (Array.isArray(value) && typeof key === 'number' && key <= value.length) {
    const item = withPart(value[key], rest, part);
    return item === undefined
      ? value.slice(0, key)
      : [...value.slice(0, key), item, ...value.slice(key + 1)];
  }
  if (!isRecord(value) || typeof key !== 'string')
    throw new Error('`changes` does not fit the state before');
  const field = withPart(fieldOf(value, key), rest, part);
  if (field !== undefined) return { ...value, [key]: field };
  return Object.fromEntries(Object.entries(value).filter(([name]) => name !== key));
}

function fieldOf(object: JsonObject, key: string): Json | undefined {
  return Object.hasOwn(object, key) ? object[key] : undefined;
}
