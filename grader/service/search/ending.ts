/** The end of every run: a write that was lost or executed twice shows only if somebody reads its key. */
import type { ServiceWorld } from '../scenario.ts';

/** Late registrations of other clients can evict the reader's session, but not again and again. */
const TRIES = 5;

/** Ends all faults, and lets a new client read these keys: by default, all that the run has used. */
export function readEveryKey(
  world: ServiceWorld,
  keys: readonly string[] = world.calls.map(({ operation }) => operation.key),
): void {
  world.take({ does: 'heal' });
  // Clients are named `c1`, `c2` and so on. Any other name counts as 0.
  const numbers = world.clients.map(({ id }) => Number(id.slice(1)) || 0);
  const client = `c${1 + Math.max(0, ...numbers)}`;
  const tryRead = (key: string): boolean => {
    world.take({ does: 'call', client, operation: { type: 'get', key } });
    world.take({ does: 'heal' });
    return world.calls.at(-1)?.outcome === 'returned';
  };
  for (const key of new Set(keys)) {
    for (let tries = 1; ; tries++) {
      const hasReturned = tryRead(key);
      if (hasReturned) break;
      if (tries === TRIES)
        world.stalled(`${client} gave up ${TRIES} reads in a row on a calm network`, client);
    }
  }
}
