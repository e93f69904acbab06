/** The entries that a scripted leader sends again. */
import type { World } from '../grader/index.ts';
import type { AppendEntriesRequest, ServerId } from '../skeleton/contract/index.ts';

/**
 * Returns the rest of a request if the server has some of its entries, but not all. It reads the server's log, because
 * waiting for the reply would change the timing of every scenario.
 */
export function missingRest(
  world: World,
  server: ServerId,
  { term, prevLogIndex, entries }: Omit<AppendEntriesRequest, 'from' | 'to'>,
): { readonly prevLogIndex: number; readonly count: number } | null {
  if (!world.isUp(server) || world.state(server).currentTerm !== term) return null;
  const { commitIndex } = world.state(server);
  const stored = entries.findIndex((entry, at) => {
    const index = prevLogIndex + 1 + at;
    return index > commitIndex && world.entry(server, index)?.term !== entry.term;
  });
  return stored > 0
    ? { prevLogIndex: prevLogIndex + stored, count: entries.length - stored }
    : null;
}
