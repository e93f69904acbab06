/** The first place in which two JSON values differ. The order of an object's fields does not matter. */
import { shortened } from '../../base/text/shortened.ts';
import { showValue } from '../../checkers/entry.ts';
import { pairsIn } from '../report/json-words.ts';

const VALUE_LENGTH_MAX = 80;
const MISSING = 'missing';

export interface StateDifference {
  /** Such as `.sessions.c1` or `[2]`; empty if the values differ as a whole. */
  readonly path: string;
  /** The two parts, in short. */
  readonly one: string;
  readonly other: string;
}

type JsonFields = Readonly<Record<string, unknown>>;

/**
 * Returns the first difference of two values, or `null` if they are equal.
 *
 * @param equal - Earlier versions of `one` and `other` that are known to be equal. This saves time: a part that has
 *   changed in neither value is skipped.
 */
export function differenceOf(
  one: unknown,
  other: unknown,
  equal: readonly [unknown, unknown] = [undefined, undefined],
): StateDifference | null {
  const areUnchanged = one === equal[0] && other === equal[1];
  if (one === other || areUnchanged) return null;
  // The values differ as a whole, unless both are arrays or both are objects. But a `JsonMap` can have either form.
  if (!hasParts(one) || !hasParts(other) || Array.isArray(one) !== Array.isArray(other)) {
    return byKey(one, other) ?? { path: '', one: inShort(one), other: inShort(other) };
  }
  const [keys, otherKeys] = [Object.keys(one), Object.keys(other)];
  // One list of keys is enough: if the keys differ, the longer list has one that the other value lacks.
  const all = otherKeys.length > keys.length ? otherKeys : keys;
  for (const key of all) {
    const [part, otherPart] = [partOf(one, key), partOf(other, key)];
    if (part === otherPart) continue;
    const found = differenceOf(part, otherPart, [partOf(equal[0], key), partOf(equal[1], key)]);
    if (found === null) continue;
    return (
      byKey(one, other) ?? { ...found, path: pathSegment(key, Array.isArray(one)) + found.path }
    );
  }
  return null;
}

/** Rewords a difference for Go, whose JSON leaves out fields that are zero: "missing" becomes "missing or zero". */
export function withZeros({ path, one, other }: StateDifference): StateDifference {
  const side = (text: string): string => (text === MISSING ? 'missing or zero' : text);
  return { path, one: side(one), other: side(other) };
}

/**
 * Compares two `JsonMap`s of the skeleton, which are stored as lists of pairs. The path then names the key, `.x`, and
 * not the place of its pair, `[3][1]`. Returns `null` if they are equal, or are not both such maps.
 */
function byKey(one: unknown, other: unknown): StateDifference | null {
  const [pairs, otherPairs] = [pairsIn(one), pairsIn(other)];
  if (pairs === null || otherPairs === null) return null;
  return differenceOf(Object.fromEntries(pairs), Object.fromEntries(otherPairs));
}

function hasParts(value: unknown): value is JsonFields {
  return typeof value === 'object' && value !== null;
}

function partOf(value: unknown, key: string): unknown {
  return hasParts(value) && Object.hasOwn(value, key) ? value[key] : undefined;
}

function pathSegment(key: string, isIndex: boolean): string {
  if (isIndex) return `[${key}]`;
  const isIdentifier = /^[a-z_]\w*$/i.test(key);
  return isIdentifier ? `.${key}` : `[${inShort(key)}]`;
}

function inShort(value: unknown): string {
  const text = value === undefined ? MISSING : showValue(value);
  return shortened(text, VALUE_LENGTH_MAX, { kept: VALUE_LENGTH_MAX });
}
