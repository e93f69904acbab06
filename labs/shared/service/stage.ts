/**
 * Helpers for the scenarios of lab 3.
 *
 * A scenario never sees the content of a packet or a command, and must be fair to every design: batches, forwarding, a
 * client that asks all servers, reads on followers. So it arranges a situation as well as it can, and demands nothing of
 * the way. The properties judge the replies, and only `Caller.does` and `heal` demand progress.
 */
import {
  type LinkState,
  type Operations,
  type SentPacket,
  type ServiceWorld,
  valueText,
} from '../../../grader/service/index.ts';
import type { ServerId } from '../../../skeleton/contract/index.ts';
import type { Operation } from '../../../skeleton/contract/service.ts';

/** The time in which a call must end if its client reaches a majority, in milliseconds. */
export const PROGRESS_MS = 10_000;
/** Long enough for a request, its entry and its reply on a calm network. */
export const MOMENT_MS = 150;
/** Long enough for a client with the longest allowed pause to try each of five servers. */
const TOUR_MS = 5_000;

export const get = (key: string): Operation => ({ type: 'get', key });
export const put = (key: string, value: string): Operation => ({ type: 'put', key, value });
export const append = (key: string, value: string): Operation => ({ type: 'append', key, value });
export const remove = (key: string): Operation => ({ type: 'delete', key });
export function cas(key: string, expected: string | null, value: string): Operation {
  return { type: 'cas', key, expected, value };
}

/** One client, and its links to the servers. */
export class Caller {
  readonly id: string;
  readonly #world: ServiceWorld;

  constructor(world: ServiceWorld, id: string) {
    this.#world = world;
    this.id = id;
  }

  get isWaiting(): boolean {
    return (this.#world.client(this.id)?.open ?? null) !== null;
  }

  /** Begins an operation. No time passes. */
  calls(operation: Operation): void {
    this.#world.take({ does: 'call', client: this.id, operation });
  }

  /** Goal: runs the operations one after the other. */
  does(...operations: readonly Operation[]): this {
    for (const operation of operations) {
      this.finishes();
      this.calls(operation);
    }
    return this.finishes();
  }

  /** Goal: the open call ends. */
  finishes(): this {
    if (this.waits(PROGRESS_MS)) return this;
    const { type, key } = this.#world.client(this.id)?.open?.operation ?? get('');
    const call = `${this.id}'s ${type} of ${valueText(key)}`;
    return this.#world.stalled(
      `${call} should have returned within ${PROGRESS_MS / 1000} s. It never did`,
      this.id,
    );
  }

  /** Gives the open call some time. Returns true if it has ended. */
  waits(ms = MOMENT_MS): boolean {
    return this.#world.until(() => !this.isWaiting, ms);
  }

  /** Calls, and waits until a packet of this call has reached the server. The client reaches no other one. */
  asks(server: ServerId, operation: Operation): void {
    this.reaches([server]);
    const since = this.#world.packets.length;
    this.calls(operation);
    this.#arrivesAt(server, since);
  }

  /** Like {@link Caller.asks}, for the next retry of the open call. */
  retriesAt(server: ServerId): void {
    this.reaches([server]);
    this.#arrivesAt(server, this.#world.packets.length);
  }

  /** Opens the links to these servers in both directions, and cuts all others. */
  reaches(servers: readonly ServerId[]): void {
    for (const server of this.#world.servers) {
      const state = servers.includes(server) ? 'open' : 'cut';
      this.#link(this.id, server, state);
      this.#link(server, this.id, state);
    }
  }

  /** Sets the links from all servers to this client. */
  replies(state: LinkState): void {
    for (const server of this.#world.servers) this.#link(server, this.id, state);
  }

  /**
   * The operation takes effect, but its reply is lost. Then the client reaches nobody, until `reaches` or a
   * liveness check.
   */
  missesReplyTo(operation: Operation): void {
    this.replies('cut');
    this.calls(operation);
    this.#world.run(MOMENT_MS);
    this.reaches([]);
  }

  #link(from: string, to: string, state: LinkState): void {
    if (this.#world.link(from, to) !== state) this.#world.take({ does: 'link', from, to, state });
  }

  #arrivesAt(server: ServerId, since: number): void {
    const hasArrived = (): boolean =>
      this.#world.packets.slice(since).some(({ origin: { from, to }, fate }) => {
        return from === this.id && to === server && fate === 'arrived';
      });
    this.#world.until(() => !this.isWaiting || hasArrived(), TOUR_MS);
  }
}

/** The cluster of one run. */
export class ServiceStage {
  readonly world: ServiceWorld;
  #clients = 0;

  constructor(world: ServiceWorld) {
    this.world = world;
  }

  /** A client that has not started yet. */
  client(id = `c${++this.#clients}`): Caller {
    return new Caller(this.world, id);
  }

  /** A client that has written once, so it has a session and knows the leader. */
  regular(): Caller {
    const client = this.client();
    return client.does(put('hello', client.id));
  }

  regulars(count: number): readonly Caller[] {
    return Array.from({ length: count }, () => this.regular());
  }

  /** Waits until a leader has a majority. */
  leader(): ServerId {
    this.world.until(() => this.world.leader() !== undefined, PROGRESS_MS);
    return this.world.leader() ?? this.world.notReached('a server becomes leader');
  }

  /** All servers, the leader first. They have had time to catch up. */
  byRank(): readonly ServerId[] {
    const leader = this.leader();
    this.world.run(MOMENT_MS);
    return [leader, ...this.others(leader)];
  }

  others(...servers: readonly ServerId[]): readonly ServerId[] {
    return this.world.servers.filter((server) => !servers.includes(server));
  }

  /** Partitions these servers from the others. Clients keep their links. */
  isolate(...servers: readonly ServerId[]): void {
    this.world.take({ does: 'partition', groups: [servers, this.others(...servers)] });
  }

  /** Ends the partition of the servers. Clients keep their links. */
  rejoin(): void {
    this.world.take({ does: 'partition', groups: [this.world.servers] });
    this.world.run(2 * MOMENT_MS);
  }

  /** Makes this server the leader now. Only the voters learn of its term. It needs the ideal log. */
  elect(server: ServerId, voters?: readonly ServerId[]): void {
    const action = { does: 'elect', server, ...(voters === undefined ? {} : { voters }) } as const;
    if (!this.world.take(action)) this.world.notReached(`${server} becomes leader`);
  }

  /** Crashes these servers, by default all, and starts them again. */
  restart(servers: readonly ServerId[] = this.world.servers): void {
    for (const server of servers) this.world.take({ does: 'restart', server });
  }

  /** Goal: all faults end, and so do all open calls. */
  heal(): void {
    this.world.take({ does: 'heal' });
  }

  sentBy(client: Caller): readonly SentPacket[] {
    return this.world.packets.filter(({ origin }) => origin.from === client.id);
  }

  /** Delivers a copy of each packet to these nodes that was not lost, oldest first. */
  echoTo(nodes: readonly string[], packets = this.world.packets): void {
    for (const { origin, fate } of [...packets]) {
      if (fate === 'lost' || !nodes.includes(origin.to)) continue;
      this.world.take({ does: 'deliver', packet: origin });
    }
  }

  /** Goal: the clients work at the same time, until they have called this many operations together. */
  work(clients: readonly Caller[], operations: Operations, count: number): void {
    for (let left = count; left > 0; left--) {
      this.world.until(() => clients.some(({ isWaiting }) => !isWaiting), PROGRESS_MS);
      const idle = clients.filter(({ isWaiting }) => !isWaiting);
      const client = this.world.random.pick(idle.length > 0 ? idle : clients);
      client.finishes().calls(operations.next());
    }
    for (const client of clients) client.finishes();
  }

  /** The clients keep calling for some time, whether or not the cluster can answer. */
  bustle(clients: readonly Caller[], operations: Operations, ms: number): void {
    const { world } = this;
    for (const end = world.now + ms; world.now < end; world.run(world.random.int(1, 60))) {
      const client = world.random.pick(clients);
      if (!client.isWaiting) client.calls(operations.next());
    }
  }
}
