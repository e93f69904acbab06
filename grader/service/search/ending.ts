/** The end of every run: a write that was lost or executed twice shows only if somebody reads its key. */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import type { ServiceWorld } from '../scenario.ts';

/** Late registrations of other clients can evict the reader's session, but not again and again. */
const TRIES = 5;

/** Heals these servers, by default all, and reads each key that the run has written. */
export function readEveryKey(world: ServiceWorld, servers?: readonly ServerId[]): void {
  const heal = { does: 'heal', ...(servers === undefined ? {} : { servers }) } as const;
  world.take(heal);
  const client = `c${1 + Math.max(0, ...world.clients.map(({ id }) => Number(id.slice(1)) || 0))}`;
  for (const key of new Set(world.calls.map(({ operation }) => operation.key))) {
    for (let tries = 1; tries <= TRIES; tries++) {
      world.take({ does: 'call', client, operation: { type: 'get', key } });
      world.take(heal);
      if (world.calls.at(-1)?.outcome === 'returned') break;
      if (tries === TRIES)
        world.stalled(`${client} gave up ${TRIES} reads in a row on a calm network`);
    }
  }
}
