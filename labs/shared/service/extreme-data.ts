/** The strings of `extremes.ts` as keys and values of a store. */
import type { Operation } from '../../../skeleton/contract/service.ts';
import { EXTREME_STRINGS, SHORT_STRINGS } from '../extremes.ts';
import { get, remove } from './stage.ts';

/**
 * Puts in which each extreme string is once the key, and once the value of another key. The strings have quotes,
 * backslashes, line breaks and any Unicode. The long ones come last.
 */
export const EXTREME_PUTS: readonly Extract<Operation, { readonly type: 'put' }>[] =
  EXTREME_STRINGS.map((key, place) => ({
    type: 'put',
    key,
    value: EXTREME_STRINGS[(place + 1) % EXTREME_STRINGS.length] ?? '',
  }));

/**
 * Reads and deletes the keys of those puts that have a long key or value. A service in Go reports its whole state after
 * each step, so long strings would slow down the rest of the run.
 */
export const READ_AND_DELETE_LONG: readonly Operation[] = EXTREME_PUTS.filter(
  ({ key, value }) => !SHORT_STRINGS.includes(key) || !SHORT_STRINGS.includes(value),
).flatMap(({ key }) => [get(key), remove(key)]);
