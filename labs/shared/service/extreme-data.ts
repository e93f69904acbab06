/** The values of `extremes.ts` as keys and writes of a store. */
import type { Operation } from '../../../skeleton/contract/service.ts';
import { EXTREME_STRINGS, MANY } from '../extremes.ts';

/**
 * Puts in which each extreme string is once the key, and once the value of another key. The strings have quotes,
 * backslashes, line breaks and any Unicode. The long ones come last.
 */
export const EXTREME_PUTS: readonly Extract<Operation, { readonly type: 'put' }>[] =
  EXTREME_STRINGS.map((key, place) => ({
    type: 'put',
    key,
    value: EXTREME_STRINGS[place + 1] ?? EXTREME_STRINGS[0] ?? key,
  }));

/** The keys of a large store. */
export const MANY_KEYS: readonly string[] = Array.from({ length: MANY }, (_, place) => `k${place}`);

export const LAST_KEY = `k${MANY - 1}`;

/** The first and the last of those keys, and every hundredth. A limit loses the oldest ones or the newest ones. */
export const SOME_KEYS: readonly string[] = MANY_KEYS.filter(
  (_, place) => place < 3 || place % 100 === 0 || place >= MANY - 7,
);
