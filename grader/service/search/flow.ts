/**
 * Does the ordinary work of a cluster in a walk, which is a random run of the search. It takes one step at a time,
 * without a clock: a client calls, a packet arrives, the log copies or commits, or a timer fires.
 *
 * If all steps were equally likely, an operation would rarely finish. So a `Flow` prefers steps that make progress, and
 * fires a timer only when nothing else can happen. The faults of the walk are obstacles, which hold steps back.
 */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import type { Operation } from '../../../skeleton/contract/service.ts';
import type { Random } from '../../run/scenario.ts';
import type { SentPacket, ServiceWorld } from '../scenario.ts';
import { type LogContact, Obstacles } from './obstacles.ts';
import { Operations } from './operations.ts';
import type { ServiceProfile } from './profile.ts';

/** The number of timeouts after which a client that tries the servers in turn has asked each one. */
const ATTEMPTS = 6;

export class Flow {
  readonly world: ServiceWorld;
  readonly random: Random;
  readonly profile: ServiceProfile;
  readonly operations: Operations;
  readonly obstacles = new Obstacles();
  /** The clients that make calls. They start at their first one. */
  readonly clients: string[] = [];
  /** The number of clients that have been given a name. */
  #named = 0;
  /** The last result of `flying`, and the number of packets that the run had sent by then. */
  #flying: SentPacket[] = [];
  #packetsSeen = 0;

  constructor(world: ServiceWorld, profile: ServiceProfile) {
    this.world = world;
    this.random = world.random;
    this.profile = profile;
    this.operations = new Operations(world.random, profile.mix);
    while (this.clients.length < profile.clients) this.clients.push(this.newClient());
  }

  newClient(): string {
    return `c${++this.#named}`;
  }

  isWaiting(client: string): boolean {
    return (this.world.client(client)?.open ?? null) !== null;
  }

  call(client: string, operation: Operation = this.operations.next()): boolean {
    return this.world.take({ does: 'call', client, operation });
  }

  /** The packets on their way, oldest first, including those that an obstacle holds. */
  flying(): readonly SentPacket[] {
    const { packets } = this.world;
    const all = this.#flying.concat(packets.slice(this.#packetsSeen));
    this.#packetsSeen = packets.length;
    this.#flying = all.filter(({ fate }) => fate === 'flying');
    return this.#flying;
  }

  deliver({ origin }: SentPacket): boolean {
    return this.world.take({ does: 'deliver', packet: origin });
  }

  /** The running servers that believe that they lead, the newest one last. */
  leaders(): readonly ServerId[] {
    return this.world.servers
      .map((id) => this.world.server(id))
      .filter(({ isUp, log }) => isUp && log.role === 'leader')
      .sort((one, other) => one.log.currentTerm - other.log.currentTerm)
      .map(({ id }) => id);
  }

  /** Takes one step: sometimes a new call, otherwise pending work, and if there is none, an election or a timeout. */
  step(): void {
    if (this.random.chance(this.profile.eagerness) && this.call(this.random.pick(this.clients))) {
      return;
    }
    if (!this.work()) this.#wake();
  }

  /** Delivers a packet, or takes a step of the log. Returns false if neither is possible. */
  work(): boolean {
    return this.random.chance(this.profile.packetsFirst)
      ? this.#movePacket() || this.#moveLog()
      : this.#moveLog() || this.#movePacket();
  }

  /**
   * Works until the condition holds or nothing is left to do. It stops after 60 steps, since packets can cause more.
   */
  settle(isDone: () => boolean = () => false): void {
    for (let steps = 0; steps < 60 && !isDone(); steps++) {
      const hasWorked = this.work();
      if (!hasWorked) return;
    }
  }

  /**
   * Gets a client's request to this server. The client has timeouts until it sends there, and that packet is delivered.
   * The packets that it sends to other servers meanwhile are dropped.
   */
  steer(client: string, server: ServerId): void {
    for (let attempt = 0; attempt < ATTEMPTS && this.isWaiting(client); attempt++) {
      const sent = this.flying().filter(({ origin }) => origin.from === client);
      const toServer = sent.findLast(({ origin }) => origin.to === server);
      const newestStep = sent.at(-1)?.origin.sentIn;
      for (const { origin } of sent) {
        const isDetour = origin.sentIn === newestStep && origin.to !== server;
        if (isDetour) this.world.take({ does: 'drop', packet: origin });
      }
      if (toServer !== undefined && this.deliver(toServer)) return;
      this.world.take({ does: 'timeout', node: client });
    }
  }

  /**
   * Tries to finish a client's call at the newest leader. It takes two turns if the client first registers a session.
   */
  serve(client: string): void {
    for (let turn = 0; turn < 2 && this.isWaiting(client); turn++) {
      this.steer(client, this.leaders().at(-1) ?? this.random.pick(this.world.servers));
      this.settle(() => !this.isWaiting(client));
    }
  }

  /** Elects the first of these servers that can win. Only a bare majority learns of the new term. */
  elect(candidates: readonly ServerId[]): boolean {
    const { world, random } = this;
    // The candidate's own vote completes the majority.
    const needed = Math.floor(world.servers.length / 2);
    return candidates.some((leader) => {
      const reached = world.servers.filter((follower) => {
        const isHeld = this.obstacles.holdsLog({ does: 'elect', leader, follower });
        return follower !== leader && world.server(follower).isUp && !isHeld;
      });
      const voters = random.shuffle(reached).slice(0, needed);
      return voters.length === needed && world.take({ does: 'elect', server: leader, voters });
    });
  }

  /** Delivers, duplicates or drops a random packet that no obstacle holds. Returns false if there is none. */
  #movePacket(): boolean {
    const { random, profile } = this;
    const free = this.flying().filter(({ origin }) => !this.obstacles.holdsPacket(origin));
    if (free.length === 0) return false;
    const packet = random.pick(free);
    if (random.chance(profile.loss))
      return this.world.take({ does: 'drop', packet: packet.origin });
    this.deliver(packet);
    if (random.chance(profile.duplicate)) this.deliver(packet);
    return true;
  }

  /** Tries the steps of the log in a random order, and takes the first that is possible. */
  #moveLog(): boolean {
    const contacts = this.leaders().flatMap((leader) => this.#workOf(leader));
    return this.random.shuffle(contacts).some((contact) => this.#takeLogStep(contact));
  }

  /** The steps of a leader that may change something, and that no obstacle holds. */
  #workOf(leader: ServerId): readonly LogContact[] {
    const { currentTerm, commitIndex, lastIndex } = this.world.server(leader).log;
    const contacts: LogContact[] = [];
    if (commitIndex < lastIndex) contacts.push({ does: 'commit', leader, follower: leader });
    for (const follower of this.world.servers) {
      const { log } = this.world.server(follower);
      if (follower === leader || log.currentTerm > currentTerm) continue;
      const knowsLeader = log.currentTerm === currentTerm && log.leaderId === leader;
      // Only the follower's committed entries are sure to be the same as the leader's.
      const mayLackEntries = log.commitIndex < lastIndex;
      if (!knowsLeader || mayLackEntries) contacts.push({ does: 'copy', leader, follower });
      if (log.commitIndex < commitIndex) contacts.push({ does: 'learnCommit', leader, follower });
    }
    return contacts.filter((contact) => !this.obstacles.holdsLog(contact));
  }

  /** Takes a step of the log. One in five covers only the next entry, so that copies and commits also stop halfway. */
  #takeLogStep({ does, leader, follower }: LogContact): boolean {
    const action =
      does === 'copy' || does === 'learnCommit'
        ? { does, leader, follower }
        : ({ does: 'commit', leader } as const);
    if (this.random.chance(0.2)) {
      const { commitIndex, lastIndex } = this.world.server(follower).log;
      const upTo = (does === 'copy' ? lastIndex : commitIndex) + 1;
      if (this.world.take({ ...action, upTo })) return true;
    }
    return this.world.take(action);
  }

  /** Nothing is under way, so an election is held, a client calls, or a timer fires. */
  #wake(): void {
    const { world, random } = this;
    const triesElection = !this.#hasLeader() && random.chance(0.5);
    if (triesElection && this.elect(random.shuffle(world.servers))) return;
    // A random node has a timeout. Unless that was a client's retry, a client then calls, or a server takes an input.
    const node = random.pick(random.chance(0.2) ? world.servers : this.clients);
    const hasFired = world.take({ does: 'timeout', node });
    if (hasFired && this.isWaiting(node)) return;
    if (this.clients.includes(node)) this.call(node);
    else world.take({ does: 'process', server: node });
  }

  /** True if a server leads the newest term. */
  #hasLeader(): boolean {
    const termOf = (id: ServerId): number => this.world.server(id).log.currentTerm;
    const leader = this.leaders().at(-1);
    return leader !== undefined && this.world.servers.every((id) => termOf(id) <= termOf(leader));
  }
}
