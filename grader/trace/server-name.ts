/** Server names in sentences. */

import type { ServerId } from '../../skeleton/contract/index.ts';
import { ADMINISTRATOR } from './administrator.ts';

/**
 * A server's name as a sentence shows it: `s1` as it is; `"0"`, `"a b"` and `"only"` in quotes, because they would read
 * as a number or a word.
 */
export function nameOf(server: ServerId): string {
  const isLettersThenDigits = /^[a-z]+\d+$/i.test(server);
  return isLettersThenDigits || server === ADMINISTRATOR ? server : JSON.stringify(server);
}

/** Several names: `s1`, `s1 and s2`, `s1, s2 and s3`, or `nobody`. */
export function namesOf(servers: readonly ServerId[]): string {
  const names = servers.map(nameOf);
  const last = names.pop();
  if (last === undefined) return 'nobody';
  return names.length === 0 ? last : `${names.join(', ')} and ${last}`;
}
