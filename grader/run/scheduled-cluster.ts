/**
 * Plays the steps of a schedule on a simulated cluster. A step is one thing that happens, such as "this message
 * arrives" or "s2 times out". A schedule may come from another Raft, so a step can be impossible here. It is then
 * skipped.
 */

import type { Message } from '../../skeleton/contract/index.ts';
import type { Cluster } from '../sim/cluster.ts';
import { freezeJson } from '../sim/json.ts';
import type { Machine } from '../sim/machine.ts';
import type { Hold } from '../sim/network.ts';
import { ADMINISTRATOR } from '../trace/administrator.ts';
import type { Input } from '../trace/event.ts';
import { canonical } from '../trace/json.ts';
import { nameOf, namesOf } from '../trace/server-name.ts';
import { InFlight, type SentMessage, withOrigins } from './in-flight.ts';
import {
  type NetworkStep,
  type PuppetStep,
  type ScheduleStep,
  type ServerStep,
  serverOf,
} from './schedule.ts';

/** Holds messages back, so that they arrive only when a step delivers them. */
export class ScheduledCluster {
  readonly inFlight = new InFlight();
  readonly #cluster: Cluster;
  readonly #hold: Hold;
  /** The messages that puppets received, by step. */
  readonly #received = new Map<number, Message>();
  /** The messages that puppets have sent, as JSON. */
  readonly #said = new Set<string>();

  /** @param isHeld - Returns false for messages that arrive without a step. */
  constructor(cluster: Cluster, isHeld: (message: Message) => boolean) {
    this.#cluster = cluster;
    this.#hold = cluster.network.hold(isHeld);
  }

  /** Adds the messages that a step sent to those in flight, and returns them. */
  collect(id: number): readonly SentMessage[] {
    const letters = this.#hold.letters.splice(0); // Empties the hold.
    const sent = withOrigins(id, letters);
    this.inFlight.add(sent);
    return sent;
  }

  /** Takes a step. Returns false if it was impossible. */
  take(step: ScheduleStep): boolean {
    // A step has taken place if it has caused an event.
    const eventsBefore = this.#cluster.events;
    if (step.does === 'say') {
      this.#say(step);
      return this.#cluster.events > eventsBefore;
    }
    const machine = this.#cluster.machines[this.#cluster.place(serverOf(step))] as Machine;
    const { crashAfter } = step;
    if (crashAfter !== undefined) machine.crashAfter = { effects: crashAfter, handler: null };
    if ('server' in step) this.#takeServerStep(machine, step);
    else this.#deliverOrLose(machine, step);
    machine.crashAfter = null;
    const happened = this.#cluster.events > eventsBefore;
    // In another Raft, the step may have too few effects to reach its crash. The server then crashes after the step.
    if (crashAfter !== undefined && happened) this.#crash(machine);
    return happened;
  }

  /** Ends the schedule. The network loses the messages that have not arrived. */
  end(): void {
    this.#cluster.network.endHold(this.#hold);
    for (const sent of this.inFlight.waiting) this.#cluster.lose(sent, 'scenario');
  }

  /** Lets a puppet send a message. A response is skipped if the puppet has not received a request that fits it. */
  #say({ message, after }: PuppetStep): void {
    const text = canonical(message);
    // A message that the puppet has already sent can arrive again at any time.
    const needsRequest = after !== undefined && !this.#said.has(text);
    if (needsRequest && !this.#couldAnswer(after, message)) return;
    this.#said.add(text);
    freezeJson(message);
    this.#cluster.puppetSays(message);
  }

  /**
   * True if a correct server could send this answer to the message that the puppet received in the step `after`. It
   * must have received one, and must not acknowledge entries beyond that request.
   */
  #couldAnswer(after: number, answer: Message): boolean {
    const request = this.#received.get(after);
    if (request === undefined) return false;
    if (request.type !== 'AppendEntriesRequest') return true;
    if (answer.type !== 'AppendEntriesResponse' || !answer.success) return true;
    return answer.matchIndex <= request.prevLogIndex + request.entries.length;
  }

  #deliverOrLose({ booted, index }: Machine, { id, does, message: origin }: NetworkStep): void {
    const sent = this.inFlight.find(origin);
    if (sent === undefined) return;
    const isPuppet = this.#cluster.isPuppet(index);
    if (does === 'lose') {
      this.inFlight.lose(origin);
      this.#cluster.lose(sent, 'weather');
    } else if (booted !== null || isPuppet) {
      if (isPuppet) this.#received.set(id, sent.message);
      this.inFlight.arrive(sent);
      this.#cluster.deliver(sent);
    }
  }

  #takeServerStep(machine: Machine, step: ServerStep): void {
    const cluster = this.#cluster;
    switch (step.does) {
      case 'crash':
        this.#crash(machine);
        break;
      case 'restart':
        if (cluster.isPuppet(machine.index)) break;
        this.#crash(machine);
        cluster.restart(machine);
        break;
      case 'electionTimeout':
        cluster.fireTimer(machine, 'election');
        break;
      case 'heartbeatTimeout':
        cluster.fireTimer(machine, 'heartbeat');
        break;
      case 'clientRequest':
        this.#give(machine, { type: step.does, command: step.command });
        break;
      case 'takeSnapshot':
        this.#takeSnapshot(machine, step.behind);
        break;
      case 'changeServers':
        this.#give(machine, { type: step.does, servers: step.servers });
        break;
      case 'partition':
        this.#changeSides(machine);
        break;
    }
  }

  /** Moves a server to the other side of the partition: cuts its links that work, and restores those that are cut. */
  #changeSides({ index, id }: Machine): void {
    const { network } = this.#cluster;
    // The administrator reaches both sides.
    const machines = this.#cluster.machines.filter(
      (one) => one.id !== ADMINISTRATOR || !this.#cluster.isPuppet(one.index),
    );
    for (const other of machines) {
      const isCut = !network.isCut(index, other.index);
      network.setCut(index, other.index, isCut);
      network.setCut(other.index, index, isCut);
    }
    const cut = network.cutLinks();
    const reached = machines.filter(
      (other) => other.index !== index && !network.isCut(index, other.index),
    );
    const names = namesOf(reached.map((other) => other.id));
    this.#cluster.record(`${nameOf(id)} can reach ${names}`, { type: 'links', cut });
  }

  /** Gives a server a snapshot that ends `behind` entries before the last one that it has applied. */
  #takeSnapshot(machine: Machine, behind: number): void {
    const { index: lastApplied = 0, state: newestState = null } = machine.service ?? {};
    const index = lastApplied - behind;
    // With a negative `behind`, the state machine has not reached the index, and so has no state for it.
    const data = machine.service?.stateAt(index) ?? newestState;
    if (index > 0) this.#give(machine, { type: 'takeSnapshot', index, data });
  }

  #give(machine: Machine, input: Input): void {
    if (machine.booted !== null) this.#cluster.input(machine, input);
  }

  #crash(machine: Machine): void {
    if (machine.booted !== null) this.#cluster.crash(machine);
  }
}
