/** The limit on retries, which two parts of lab 3 measure. */
import { MESSAGE_BUDGET, type ServiceWorld } from '../../../grader/service/index.ts';
import type { Caller } from './stage.ts';

/** A client that asks three servers at once and pauses for 20 ms sends 150. */
const PACKETS_PER_SECOND = 200;

/** Rule: a client whose call cannot return pauses between its attempts. Takes one second. */
export function mustPause(world: ServiceWorld, client: Caller): void {
  const sent = (): number => world.client(client.id)?.sent ?? 0;
  const most = sent() + PACKETS_PER_SECOND;
  if (world.until(() => sent() > most, 1_000)) {
    const seen = `${client.id} sent more than ${PACKETS_PER_SECOND} packets in one second for one call`;
    world.breach(MESSAGE_BUDGET, seen, { node: client.id });
  }
}
