/**
 * A walk in which nothing happens unless the open call needs it. In each round a write returns, and then a call goes to
 * a minority that knows as little as possible. If the service can answer from old knowledge, it does, and
 * `linearizability` sees it. The walk demands no progress.
 */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import type { Random } from '../../run/scenario.ts';
import type { CallRecord, SentPacket, ServiceWorld } from '../scenario.ts';
import { Flow } from './flow.ts';
import { Lanes } from './lanes.ts';
import { SERVERS, type ServiceFeature, type ServiceProfile } from './profile.ts';

const ROUNDS = 10;
/** The check of a history takes time that grows exponentially with the writes that have not returned. */
const UNKNOWN_MAX = 6;

/** How far a call to the minority gets before the walk leaves it. */
type Help = 'no answer' | 'one answer' | 'packets' | 'all';

export function drawLazyProfile(
  random: Random,
  features: readonly ServiceFeature[],
): ServiceProfile {
  const hasReads = features.includes('reads');
  const limits = { sessions: hasReads ? 8 : 2, logEntries: random.pick([1, 2, 3, 20]) };
  const setup = {
    servers: SERVERS.slice(0, hasReads ? random.pick([3, 5]) : 3),
    hasNoops: random.chance(0.3),
    ...(features.includes('limits') ? { limits } : {}),
  };
  const reads = random.pick(hasReads ? [1, 1, 0.7] : [0, 0.5]);
  const mix = { keys: ['x'], reads, writes: ['append'] } as const;
  return { features, setup, mix, clients: 4, eagerness: 0, packetsFirst: 0, loss: 0, duplicate: 0 };
}

export function playLazyWalk(world: ServiceWorld, profile: ServiceProfile): void {
  const { random } = world;
  const flow = new Flow(world, profile);
  const walk = new LazyWalk(flow);
  const writer = flow.newClient();
  // The probabilities of this run.
  const unrest = random.pick([0.2, 0.7, 1]);
  const calm = random.pick([0, 0.7]);
  const sameClient = random.pick([0.1, 0.9]);
  const replays = random.pick(profile.features.includes('reads') ? [0, 0, 0, 0.3] : [0.3, 1]);
  const unfinished: readonly Help[] =
    world.servers.length > 3
      ? random.pick([['no answer', 'packets'], ['one answer'], ['one answer']])
      : ['no answer', 'no answer', 'packets'];

  walk.elect(random.chance(0.6));
  for (let left = ROUNDS; left > 0 && world.calls.filter(isUnknown).length < UNKNOWN_MAX; left--) {
    const moment = random.chance(unrest) ? random.pick(['before', 'after']) : 'never';
    if (moment === 'before') walk.disturb();
    const client = walk.idleClient(random.chance(sameClient));
    flow.call(writer, flow.operations.write());
    walk.finish(writer);
    if (moment === 'after') walk.disturb();
    if (random.chance(replays)) walk.replay(random.pick([writer, ...flow.clients]));
    walk.askMinority(client, random.pick(['no answer', 'packets', 'all', 'all', 'all']));
    if (random.chance(calm)) walk.catchUp();
    // Unfinished work is left for the next round to meet.
    if (random.chance(0.7)) walk.askMinority(walk.idleClient(false), random.pick(unfinished));
  }
}

function isUnknown({ operation, outcome }: CallRecord): boolean {
  return operation.type !== 'get' && outcome !== 'returned';
}

class LazyWalk {
  readonly #flow: Flow;
  readonly #lanes: Lanes;
  readonly #majority: number;

  constructor(flow: Flow) {
    this.#flow = flow;
    this.#lanes = new Lanes(flow);
    this.#majority = Math.floor(flow.world.servers.length / 2) + 1;
  }

  /** Lets a call end at the leader, with as little help from the minority as possible. */
  finish(client: string): void {
    this.#flow.steer(client, this.#lanes.leader);
    for (let left = 4; left > 0 && this.#flow.isWaiting(client); left--) {
      this.#lanes.work(this.#lanes.byRank, client);
      this.#retry(client, this.#lanes.leader);
    }
  }

  /** Returns the same client as last time, or another, and lets its open call end. */
  idleClient(isSame: boolean): string {
    const { clients } = this.#flow;
    const idle = clients.findIndex((client) => !this.#flow.isWaiting(client));
    if (!isSame) clients.push(...clients.splice(Math.max(0, idle), 1));
    const client = clients.at(-1) ?? this.#flow.newClient();
    this.finish(client);
    return client;
  }

  askMinority(client: string, help: Help): void {
    const [flow, lanes] = [this.#flow, this.#lanes];
    const { ranks, last, packets, queues, logs } = lanes;
    flow.call(client);
    for (const id of flow.random.shuffle(ranks.slice(this.#majority))) flow.steer(client, id);
    if (help === 'no answer' || help === 'one answer') {
      lanes.work(packets.slice(0, -1), client);
      // Among five servers, this leaves a round of confirmations half done.
      const answer = this.#answersAmong(flow.flying()).findLast(
        ({ origin }) => origin.from === ranks[0],
      );
      if (help === 'one answer' && answer !== undefined) flow.deliver(answer);
      return;
    }
    // A timer and old packets bring no news, so they come first. For the same reason, a retry comes before the log.
    flow.world.take({ does: 'timeout', node: last });
    for (const old of this.#answersAmong(flow.world.packets).slice(-8).reverse()) flow.deliver(old);
    lanes.work(help === 'packets' ? packets : [...packets, ...queues], client);
    if (help === 'packets') return;
    this.#retry(client, last);
    lanes.work([...packets, ...queues, ...logs], client);
  }

  catchUp(): void {
    const toClients = this.#flow.clients.map((client) => this.#lanes.packetsTo(client));
    this.#lanes.work([...this.#lanes.byRank, ...toClients]);
  }

  /** The winner gets the entries that it needs, but not the news that they are committed. The highest ranks vote. */
  elect(prefersLast: boolean): void {
    const { world, random } = this.#flow;
    const { ranks, last, leader } = this.#lanes;
    const favoured = random.shuffle(ranks.slice(0, this.#majority));
    for (const server of prefersLast ? [last, ...favoured] : favoured) {
      world.take({ does: 'copy', leader, follower: server });
      const voters = ranks.filter((id) => id !== server).slice(0, this.#majority - 1);
      if (world.take({ does: 'elect', server, voters })) return;
    }
  }

  /** The last server gains or loses the lead, or restarts, or both. */
  disturb(): void {
    const { world, random } = this.#flow;
    const { last, leader } = this.#lanes;
    if (random.chance(0.3)) {
      world.take({ does: 'crash', node: last });
      world.take({ does: 'pause', server: last });
      world.take({ does: 'restart', server: last });
      world.take({ does: 'copy', leader: this.#lanes.leader, follower: last });
      if (leader !== last && random.chance(0.4)) return;
    }
    this.elect(random.chance(leader === last ? 0.2 : 0.7));
  }

  /** A client's latest packets to the leader arrive again, and each has time to take effect. */
  replay(client: string): void {
    const { leader, byRank } = this.#lanes;
    const sent = this.#flow.world.packets.filter(
      ({ origin, fate }) => origin.from === client && origin.to === leader && fate !== 'lost',
    );
    for (const packet of sent.slice(-4)) if (this.#flow.deliver(packet)) this.#lanes.work(byRank);
  }

  /** The packets that other servers sent to the last one. */
  #answersAmong(packets: readonly SentPacket[]): readonly SentPacket[] {
    const { ranks, last } = this.#lanes;
    return packets.filter(({ origin }) => origin.to === last && ranks.includes(origin.from));
  }

  #retry(client: string, server: ServerId): void {
    if (this.#flow.isWaiting(client)) this.#flow.world.take({ does: 'timeout', node: server });
    this.#flow.steer(client, server);
  }
}
