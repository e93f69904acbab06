/**
 * Reads the JSON text of a value piece by piece, as a real server reads its snapshot file.
 *
 * `JSON.stringify` of a large store takes longer than an election timeout, and the leader would send no heartbeat. This
 * reader still visits all members of one object at once, so a large store must be nested, as that of `service/map.ts` is.
 *
 * @module
 */
import type { Json } from '../../skeleton/contract/index.ts';

/** Text, or a value that has not become text yet. */
type Part = string | { readonly value: Json };

/** The rest of a text, as a stack: its next part is the last element. */
export type UnreadText = readonly Part[];

/** The whole text of a value. */
export function open(value: Json): UnreadText {
  return [{ value }];
}

/**
 * The next `length` characters, or all that are left, and the rest after them.
 *
 * Characters are UTF-16 code units. It reads one more to complete a surrogate pair, because UTF-8 cannot encode half of one.
 */
export function read(unread: UnreadText, length: number): { text: string; rest: UnreadText } {
  const rest = unread.slice();
  let text = '';
  while (text.length < length && rest.length > 0) {
    const part = rest.pop() ?? '';
    if (typeof part === 'string') text += part;
    else for (const inner of partsOf(part.value).reverse()) rest.push(inner);
  }
  const splitsPair = (text.codePointAt(length - 1) ?? 0) > 0xffff;
  const end = splitsPair ? length + 1 : length;
  if (text.length > end) rest.push(text.slice(end));
  return { text: text.slice(0, end), rest };
}

/** The approximate length of a value's text. It ignores escapes, so a long string takes no more time than a short one. */
export function estimateLength(value: unknown): number {
  if (typeof value === 'string') return value.length + '""'.length;
  if (typeof value !== 'object' || value === null) return String(value).length;
  const parts = Array.isArray(value) ? value : [...Object.keys(value), ...Object.values(value)];
  return parts.reduce((sum: number, part) => sum + estimateLength(part) + ','.length, 1);
}

function partsOf(value: Json): Part[] {
  if (typeof value !== 'object' || value === null) return [JSON.stringify(value)];
  const isArray = Array.isArray(value);
  const members = Object.entries(value).flatMap(([key, inner], at): Part[] => [
    (at === 0 ? '' : ',') + (isArray ? '' : `${JSON.stringify(key)}:`),
    { value: inner },
  ]);
  return isArray ? ['[', ...members, ']'] : ['{', ...members, '}'];
}
