/**
 * The list of all packets of a run, and whether each is flying, has arrived or is lost. `network.ts` decides that while
 * time passes.
 */

import type { Packet } from '../../../skeleton/contract/service.ts';
import { withCommas } from '../../base/text/with-commas.ts';
import { OutOfBudget } from '../../sim/fault.ts';
import { nameOf } from '../../trace/server-name.ts';
import type { PacketLostEvent } from '../event.ts';
import type { SentPacket } from '../scenario.ts';
import type { PacketOrigin } from '../schedule.ts';
import type { EventLog } from './event-log.ts';
import type { NodeLinks } from './links.ts';

/** The limit for each node. No service needs this many. */
const PACKETS_PER_SECOND = 10_000;
const SECOND = 1_000_000;

/** A packet with the simulator's notes on it. */
export interface Parcel extends SentPacket {
  readonly packet: Packet;
  /** The number of the event that sent it. */
  readonly sentAt: number;
  fate: SentPacket['fate'];
}

export class Packets {
  readonly parcels: Parcel[] = [];
  readonly #eventLog: EventLog;
  readonly #links: NodeLinks;
  /** For the id of each step that has sent packets, the index of its first one in `parcels`. */
  readonly #firstOfStep = new Map<number, number>();
  /** The start of the present second, and the number of packets that each node has sent in it. */
  #second = 0;
  readonly #sentInSecond = new Map<string, number>();
  #firstFlying = 0;

  constructor(eventLog: EventLog, links: NodeLinks) {
    this.#eventLog = eventLog;
    this.#links = links;
  }

  /** The index in `parcels` of the oldest packet that is still on its way, or their number if none is. */
  firstFlying(): number {
    const { parcels } = this;
    while (this.#firstFlying < parcels.length && parcels[this.#firstFlying]?.fate !== 'flying') {
      this.#firstFlying++;
    }
    return this.#firstFlying;
  }

  send(packet: Packet, sentAt: number): void {
    const { from, to } = packet;
    this.#requireBudget(from);
    const sentIn = this.#eventLog.stepId;
    const isFirstOfStep = this.parcels.at(-1)?.origin.sentIn !== sentIn;
    if (isFirstOfStep) this.#firstOfStep.set(sentIn, this.parcels.length);
    const origin = { sentIn, from, to, nth: this.#sentInStep(from, to) + 1 };
    const parcel: Parcel = { origin, packet, sentAt, fate: 'flying' };
    this.parcels.push(parcel);
    if (this.#links.stateOf(from, to) === 'cut') this.lose(parcel, 'partition');
  }

  /** Finds a packet among those of the step that sent it, which lie next to each other in `parcels`. */
  find({ sentIn, from, to, nth }: PacketOrigin): Parcel | undefined {
    const first = this.#firstOfStep.get(sentIn);
    if (first === undefined) return undefined;
    for (let at = first; ; at++) {
      const parcel = this.parcels[at];
      if (parcel?.origin.sentIn !== sentIn) return undefined;
      const { origin } = parcel;
      if (origin.to === to && origin.from === from && origin.nth === nth) return parcel;
    }
  }

  lose(parcel: Parcel, why: PacketLostEvent['why']): void {
    const { packet, sentAt } = parcel;
    const eventLog = this.#eventLog;
    parcel.fate = 'lost';
    eventLog.add({
      kind: 'lost',
      n: eventLog.nextNumber(),
      at: eventLog.at,
      packet,
      sentAt,
      why,
    });
  }

  /** The number of packets from one node to another in the step under way. */
  #sentInStep(from: string, to: string): number {
    for (let at = this.parcels.length - 1; at >= 0; at--) {
      const { origin } = this.parcels[at] as Parcel;
      if (origin.sentIn !== this.#eventLog.stepId) break;
      if (origin.to === to && origin.from === from) return origin.nth;
    }
    return 0;
  }

  #requireBudget(sender: string): void {
    if (this.#eventLog.now >= this.#second + SECOND) {
      this.#second = this.#eventLog.now;
      this.#sentInSecond.clear();
    }
    const sent = (this.#sentInSecond.get(sender) ?? 0) + 1;
    this.#sentInSecond.set(sender, sent);
    if (sent <= PACKETS_PER_SECOND) return;
    const most = withCommas(PACKETS_PER_SECOND);
    throw new OutOfBudget(`${nameOf(sender)} sent more than ${most} packets in one virtual second`);
  }
}
