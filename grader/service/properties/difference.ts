/** The first place in which two JSON values differ. The order of an object's fields does not matter. */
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
 * Returns `null` if the values are equal.
 *
 * @param equal - Two values that are known to be equal. Parts that `one` and `other` share with them are skipped.
 */
export function differenceOf(
  one: unknown,
  other: unknown,
  equal: readonly [unknown, unknown] = [undefined, undefined],
): StateDifference | null {
  if (one === other || (one === equal[0] && other === equal[1])) return null;
  if (!hasParts(one) || !hasParts(other) || Array.isArray(one) !== Array.isArray(other)) {
    return byKey(one, other) ?? { path: '', one: inShort(one), other: inShort(other) };
  }
  const [keys, otherKeys] = [Object.keys(one), Object.keys(other)];
  const all = otherKeys.length > keys.length ? otherKeys : keys;
  for (const key of all) {
    const [part, otherPart] = [partOf(one, key), partOf(other, key)];
    if (part === otherPart) continue;
    const found = differenceOf(part, otherPart, [partOf(equal[0], key), partOf(equal[1], key)]);
    if (found === null) continue;
    return byKey(one, other) ?? { ...found, path: stepTo(key, Array.isArray(one)) + found.path };
  }
  return null;
}

/** The same difference in JSON that leaves out zero fields. It cannot tell such a field from a key that a map lacks. */
export function withZeros({ path, one, other }: StateDifference): StateDifference {
  const side = (text: string): string => (text === MISSING ? 'missing or zero' : text);
  return { path, one: side(one), other: side(other) };
}

/** The difference of two maps of the skeleton, with a key in its path instead of the place of a pair. */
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

function stepTo(key: string, isIndex: boolean): string {
  if (isIndex) return `[${key}]`;
  return /^[a-z_]\w*$/i.test(key) ? `.${key}` : `[${inShort(key)}]`;
}

function inShort(value: unknown): string {
  const text = value === undefined ? MISSING : showValue(value);
  return text.length > VALUE_LENGTH_MAX ? `${text.slice(0, VALUE_LENGTH_MAX)}…` : text;
}
