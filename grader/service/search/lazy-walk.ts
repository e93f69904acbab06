/**
 * A random run that tries to get a stale answer from a service.
 *
 * In each round, a write returns with the help of a bare majority. Then a client calls the other servers, the minority,
 * which have heard as little as possible. If the service can answer from old knowledge, it does, and the property
 * `linearizability` notices. The walk is lazy: a step happens only if an open call needs it. It demands no progress.
 *
 * `Lanes` ranks the servers. The first ones are the majority, and the "last" server lags the most.
 */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import type { Random } from '../../run/scenario.ts';
import type { CallRecord, SentPacket, ServiceWorld } from '../scenario.ts';
import { Flow } from './flow.ts';
import { Lanes } from './lanes.ts';
import { SERVERS, type ServiceFeature, type ServiceProfile } from './profile.ts';

const ROUNDS = 10;
/**
 * The walk ends at this number of writes without a reply. The time to check a history grows exponentially with them.
 */
const UNANSWERED_MAX = 6;

/**
 * How far a call to the minority gets. The last server may ask the others before it replies, as in ReadIndex.
 *
 * - `no answer`: its questions arrive, but it gets no answers.
 * - `one answer`: it gets the answer of one server.
 * - `packets`: all packets between servers arrive, and old ones arrive again.
 * - `all`: the services also work off their queues, and then the logs catch up.
 */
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
  // Each walk draws its own probabilities, so that the walks differ more.
  const disturbChance = random.pick([0.2, 0.7, 1]);
  const catchUpChance = random.pick([0, 0.7]);
  const sameClientChance = random.pick([0.1, 0.9]);
  const replayChance = random.pick(profile.features.includes('reads') ? [0, 0, 0, 0.3] : [0.3, 1]);
  // The choices of help for the calls that are left half done.
  const unfinished: readonly Help[] =
    world.servers.length > 3
      ? random.pick([['no answer', 'packets'], ['one answer'], ['one answer']])
      : ['no answer', 'no answer', 'packets'];

  walk.elect({ prefersLast: random.chance(0.6) });
  for (let left = ROUNDS; left > 0; left--) {
    if (world.calls.filter(isUnansweredWrite).length >= UNANSWERED_MAX) return;
    const disturbAt = random.chance(disturbChance) ? random.pick(['before', 'after']) : 'never';
    if (disturbAt === 'before') walk.disturb();
    const client = walk.idleClient({ isSame: random.chance(sameClientChance) });
    flow.call(writer, flow.operations.write());
    walk.finish(writer);
    if (disturbAt === 'after') walk.disturb();
    if (random.chance(replayChance)) walk.replay(random.pick([writer, ...flow.clients]));
    walk.askMinority(client, random.pick(['no answer', 'packets', 'all', 'all', 'all']));
    if (random.chance(catchUpChance)) walk.catchUp();
    // Start another call and leave it half done. Its late packets may confuse the next round.
    if (random.chance(0.7))
      walk.askMinority(walk.idleClient({ isSame: false }), random.pick(unfinished));
  }
}

function isUnansweredWrite({ operation, outcome }: CallRecord): boolean {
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

  /**
   * Chooses the client for the next call, and tries to finish its open call first. It is the same one as last time, or
   * else the idle one that was used longest ago. The list of clients is kept in the order of use.
   */
  idleClient({ isSame }: { readonly isSame: boolean }): string {
    const { clients } = this.#flow;
    if (!isSame) {
      // Move the first idle client to the end, or the very first one if all are waiting.
      const firstIdle = clients.findIndex((client) => !this.#flow.isWaiting(client));
      const moved = clients.splice(Math.max(0, firstIdle), 1);
      clients.push(...moved);
    }
    const client = clients.at(-1) ?? this.#flow.newClient();
    this.finish(client);
    return client;
  }

  /** Lets a client make a call, delivers it to the servers of the minority, and helps it as far as `help` says. */
  askMinority(client: string, help: Help): void {
    const [flow, lanes] = [this.#flow, this.#lanes];
    const { ranks, last, packets, queues, logs } = lanes;
    flow.call(client);
    const minority = ranks.slice(this.#majority);
    for (const id of flow.random.shuffle(minority)) flow.steer(client, id);
    if (help === 'no answer' || help === 'one answer') {
      const packetsToOthers = packets.slice(0, -1);
      lanes.work(packetsToOthers, client);
      // Among five servers, one answer is not enough for a majority, so a ReadIndex stays half done.
      const answer = this.#answersAmong(flow.flying()).findLast(
        ({ origin }) => origin.from === ranks[0],
      );
      if (help === 'one answer' && answer !== undefined) flow.deliver(answer);
      return;
    }
    // The steps that tell the server the least come first: its timer and old packets, then new packets and its queue,
    // then a retry of the client, and only then the log.
    flow.world.take({ does: 'timeout', node: last });
    const recentAnswers = this.#answersAmong(flow.world.packets).slice(-8);
    for (const answer of recentAnswers.reverse()) flow.deliver(answer);
    lanes.work(help === 'packets' ? packets : [...packets, ...queues], client);
    if (help === 'packets') return;
    this.#retry(client, last);
    lanes.work([...packets, ...queues, ...logs], client);
  }

  /** Lets all servers and clients get everything that waits for them. */
  catchUp(): void {
    const toClients = this.#flow.clients.map((client) => this.#lanes.packetsTo(client));
    this.#lanes.work([...this.#lanes.byRank, ...toClients]);
  }

  /**
   * Elects a server of the majority, or the last server if it is preferred and can win. The winner first gets the
   * leader's entries, but does not learn that they are committed. The first servers in `ranks` vote.
   */
  elect({ prefersLast }: { readonly prefersLast: boolean }): void {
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
      // A crash ends the pause on which the lanes rely, so renew it before the restart.
      world.take({ does: 'pause', server: last });
      world.take({ does: 'restart', server: last });
      // Look up the leader again, because the crash may have ended its lead.
      world.take({ does: 'copy', leader: this.#lanes.leader, follower: last });
      if (leader !== last && random.chance(0.4)) return;
    }
    this.elect({ prefersLast: random.chance(leader === last ? 0.2 : 0.7) });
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

  /** If the call is still open, fires the server's timer, and lets the client send to that server again. */
  #retry(client: string, server: ServerId): void {
    if (this.#flow.isWaiting(client)) this.#flow.world.take({ does: 'timeout', node: server });
    this.#flow.steer(client, server);
  }
}
