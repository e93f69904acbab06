/** Calls of lab 3 must return while other clients keep the cluster busy, and on a slow network. */
import type { SentPacket, ServiceWorld } from '../../../grader/service/index.ts';
import type { Operation } from '../../../skeleton/contract/service.ts';
import { type Caller, PROGRESS_MS, put, type ServiceStage } from './stage.ts';

/** The slowest network on which calls must return. A round trip takes longer than the shortest pause of a client. */
export const SLOW = { delay: [25, 30] } as const;

/** Requests that never stop. */
interface SteadyLoad {
  /** Completes "10 s of steady …" in a verdict. */
  readonly of: 'reads' | 'writes';
  readonly everyMs: number;
  request(): void;
}

/** Goal: the client runs the operation at the leader. Returns a function that delivers a copy of that request. */
export function repeatable(stage: ServiceStage, client: Caller, operation: Operation): () => void {
  const leader = stage.leader();
  client.asks(leader, operation);
  const toLeader = stage.sentBy(client).filter(({ origin }) => origin.to === leader);
  client.reaches(stage.world.servers);
  client.finishes();
  return () => stage.echoTo([leader], toLeader.slice(-1));
}

/**
 * Goal: the client's open call returns, although other requests keep coming. One also follows each packet of the client
 * at once, so the client's request is never the newest.
 */
export function mustReturnDespite(world: ServiceWorld, client: Caller, load: SteadyLoad): void {
  const began = world.now;
  let flying: readonly SentPacket[] = [];
  for (let seen = 0; client.isWaiting;) {
    mustNotStarve(world, client, load.of, began);
    load.request();
    flying = [...flying, ...world.packets.slice(seen)].filter(
      ({ origin, fate }) => origin.from === client.id && fate === 'flying',
    );
    seen = world.packets.length;
    const hasArrived = (): boolean => flying.some(({ fate }) => fate === 'arrived');
    world.until(() => !client.isWaiting || hasArrived(), load.everyMs);
  }
}

/** Goal: each client writes this many times. All write without a pause, until the slowest one is done. */
export function allMustGetTurns(
  world: ServiceWorld,
  clients: readonly Caller[],
  turns: number,
): void {
  const began = world.now;
  const calls = new Map<Caller, number>();
  const isIdle = ({ isWaiting }: Caller): boolean => !isWaiting;
  const callsOf = (client: Caller): number => calls.get(client) ?? 0;
  while (clients.some((client) => callsOf(client) <= turns)) {
    for (const client of clients.filter(isIdle)) {
      calls.set(client, callsOf(client) + 1);
      client.calls(put(client.id, `${callsOf(client)}`));
    }
    world.until(() => clients.some(isIdle), PROGRESS_MS);
    for (const client of clients) mustNotStarve(world, client, 'writes', began);
  }
  for (const client of clients) client.finishes();
}

/**
 * Goal: the client has no open call whose time is over.
 *
 * @param began - The start of the load. An older call may have waited for the network until then.
 */
function mustNotStarve(
  world: ServiceWorld,
  { id }: Caller,
  load: SteadyLoad['of'],
  began: number,
): void {
  const call = world.client(id)?.open ?? null;
  if (call === null || world.now < Math.max(call.calledAt, began) + PROGRESS_MS) return;
  const seen = `${id}'s ${call.operation.type} should have returned within ${PROGRESS_MS / 1000} s of steady ${load}`;
  world.stalled(`${seen}. It never did`, id);
}
