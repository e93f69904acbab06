/** The states of one log share their entries. A recording keeps every state, so copies would take quadratic memory. */
import type { ServerLog } from '../event.ts';

/**
 * Returns a state with the present entries of a log, which it copies only when they are read.
 *
 * @param log - Its array of entries may grow later, but must not change otherwise.
 * @param start - The number of entries to leave out.
 */
export function withSharedEntries({ entries, ...rest }: ServerLog, start = 0): ServerLog {
  const end = entries.length;
  return {
    ...rest,
    get entries() {
      return entries.slice(start, end);
    },
  };
}
