/**
 * The room in the store that is kept for writes which may not be in the log yet. Each write counts with an upper bound
 * of its size, and is of one of three kinds:
 *
 * - **Open:** this leader has started it, and waits for its answer.
 * - **Inherited:** an earlier leader has accepted it, and it has not ended (`succession.ts`).
 * - **Abandoned:** it may still be executed, but nobody here waits for its answer.
 */
import type { Operation, Packet } from '../../skeleton/contract/service.ts';
import { jsonBytes } from './disk/json-bytes.ts';

/** The allowance for what a service adds to a write, such as a session, in bytes. */
const OVERHEAD_BYTES = 1000;

export function bytesAtMost(write: Operation | Packet): number {
  return jsonBytes(write) + OVERHEAD_BYTES;
}

export class Reservations {
  #openBytes = 0;
  #inheritedBytes = 0;
  #abandonedBytes = 0;
  /** The part of `#abandonedBytes` that is for the packets of each client. */
  readonly #packetBytes = new Map<string, number>();

  get bytes(): number {
    return this.#openBytes + this.#inheritedBytes + this.#abandonedBytes;
  }

  /** True if an open or inherited write has not ended yet. */
  get isWaiting(): boolean {
    return this.#openBytes + this.#inheritedBytes > 0;
  }

  get hasAbandoned(): boolean {
    return this.#abandonedBytes > 0;
  }

  open(bytes: number): void {
    this.#openBytes += bytes;
  }

  /** Ends the wait for an open write of this size. It keeps its room if it may still be executed. */
  close(bytes: number, hasEnded: boolean): void {
    this.#openBytes -= bytes;
    if (!hasEnded) this.#abandonedBytes += bytes;
  }

  /** Sets the size of all inherited writes together. */
  inherit(bytes: number): void {
    this.#inheritedBytes = bytes;
  }

  /** Returns the room that a packet still needs. A client has only one open write, so a repeat needs none. */
  missingFor(packet: Packet): number {
    return Math.max(0, bytesAtMost(packet) - (this.#packetBytes.get(packet.from) ?? 0));
  }

  /** Counts a packet as an abandoned write. */
  addPacket(packet: Packet): void {
    const missing = this.missingFor(packet);
    this.#packetBytes.set(packet.from, (this.#packetBytes.get(packet.from) ?? 0) + missing);
    this.#abandonedBytes += missing;
  }

  /** Frees the room of the abandoned writes. Call it once a later write has passed through the log. */
  releaseAbandoned(): void {
    this.#abandonedBytes = 0;
    this.#packetBytes.clear();
  }
}
