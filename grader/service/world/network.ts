/**
 * Chooses when packets arrive, and which are lost or duplicated.
 *
 * A packet gets its fate only once time passes. So a search, which delivers packets itself, pays nothing for this.
 */
import { Queue } from '../../sim/queue.ts';
import type { Stream } from '../../sim/random.ts';
import type { Weather } from '../../trace/event.ts';
import type { PacketAction } from '../schedule.ts';
import type { NodeLinks } from './links.ts';
import type { Packets, Parcel } from './packets.ts';

/** One copy of a packet on its way. */
interface PacketCopy {
  readonly parcel: Parcel;
  /** A `doomed` packet was chosen to be lost. It is dropped when its turn comes. */
  readonly role: 'original' | 'duplicate' | 'doomed';
}

interface TransitParts {
  readonly packets: Packets;
  readonly links: NodeLinks;
  readonly random: Stream;
  take(action: PacketAction): boolean;
}

export class PacketNetwork {
  weather: Weather;
  readonly #parts: TransitParts;
  readonly #flights = new Queue<PacketCopy>();
  /** The packets that wait on held links. */
  readonly #held: Parcel[] = [];
  /** The packets that were held until the links changed. They are sent on their way again, or held again. */
  readonly #released: Parcel[] = [];
  /** The number of packets of the run that `dueAt` has already sent on their way or skipped. */
  #seen: number;

  constructor(parts: TransitParts, weather: Weather) {
    this.#parts = parts;
    this.#seen = parts.packets.firstFlying();
    this.weather = weather;
  }

  /** Sends all new packets on their way, and returns the time of the next arrival. */
  dueAt(now: number): number {
    if (this.#released.length > 0)
      for (const parcel of this.#released.splice(0)) this.#launch(parcel, now);
    const { parcels } = this.#parts.packets;
    while (this.#seen < parcels.length) this.#launch(parcels[this.#seen++] as Parcel, now);
    return this.#flights.nextAt;
  }

  /** Delivers or drops the copy that is due next. On a held link, the packet waits instead. */
  arrive(): void {
    const { parcel, role } = this.#flights.pop();
    const { take } = this.#parts;
    const packet = parcel.origin;
    // The scenario may have delivered or dropped it in the meantime.
    if (role !== 'duplicate' && parcel.fate !== 'flying') return;
    if (this.#isHeld(parcel)) {
      if (role !== 'duplicate') this.#held.push(parcel);
    } else if (role === 'doomed' || !take({ does: 'deliver', packet })) {
      take({ does: 'drop', packet });
    }
  }

  linksChanged(): void {
    this.#released.push(...this.#held.splice(0));
  }

  #isHeld({ origin }: Parcel): boolean {
    return this.#parts.links.stateOf(origin.from, origin.to) === 'held';
  }

  /** Decides at random whether a packet is lost or duplicated, and schedules its arrival. */
  #launch(parcel: Parcel, now: number): void {
    if (parcel.fate !== 'flying') return;
    const { random } = this.#parts;
    const { loss, duplicate } = this.weather;
    if (this.#isHeld(parcel)) {
      this.#held.push(parcel);
    } else if (loss > 0 && random.chance(loss)) {
      this.#flights.push(now, { parcel, role: 'doomed' });
    } else if (duplicate > 0 && random.chance(duplicate)) {
      const [one, other] = [this.#delay(), this.#delay()];
      this.#flights.push(now + Math.min(one, other), { parcel, role: 'original' });
      this.#flights.push(now + Math.max(one, other), { parcel, role: 'duplicate' });
    } else {
      this.#flights.push(now + this.#delay(), { parcel, role: 'original' });
    }
  }

  /** Draws a delay, in whole microseconds. */
  #delay(): number {
    const { random } = this.#parts;
    const { late, lateDelay, delay } = this.weather;
    const [least, most] = late > 0 && random.chance(late) ? lateDelay : delay;
    return Math.round((least + random.next() * (most - least)) * 1000);
  }
}
