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

/** The next `length` characters, or all that are left, and the rest after them. */
export function read(unread: UnreadText, length: number): { text: string; rest: UnreadText } {
  const rest = unread.slice();
  let text = '';
  while (text.length < length && rest.length > 0) {
    const part = rest.pop() ?? '';
    if (typeof part === 'string') text += part;
    else for (const inner of partsOf(part.value).reverse()) rest.push(inner);
  }
  if (text.length > length) rest.push(text.slice(length));
  return { text: text.slice(0, length), rest };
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
