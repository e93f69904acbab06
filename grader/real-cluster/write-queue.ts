/**
 * Keeps the store within its limit: a leader's writes pass this queue before they are proposed.
 *
 * Most writes start at once, because the store has room even if all open writes add their whole size
 * (`reservations.ts`). Near the limit, a write waits until it is alone, and its true growth is measured
 * (`store-gauge.ts`). So a write that does not grow the store always passes.
 *
 * A client repeats its write until some leader executes it. So a write can arrive in a later term than the one in which
 * it passed a queue, when its room may be taken. See {@link WriteQueue.letsPass}.
 */
import type { Operation, Packet } from '../../skeleton/contract/service.ts';
import type { Reply } from './api.ts';
import { bytesAtMost, Reservations } from './reservations.ts';
import { type QueueServer, StoreGauge, type StoreLimit } from './store-gauge.ts';

export interface WaitingWrite {
  readonly operation: Operation;
  /** Executes the write, or answers with the refusal. Resolves to false if the write may still be executed later. */
  start(refusal: Reply | null): Promise<boolean>;
  /** Takes the write back, because this server no longer leads. */
  retry(): void;
}

/** The size of all open writes together, in bytes. It bounds a log entry, and the memory of a leader without a majority. */
const OPEN_BYTES_MAX = 8_000_000;

export class WriteQueue {
  readonly #limit: StoreLimit;
  /** The oldest write comes first. */
  readonly #waiting = new Set<WaitingWrite>();
  readonly #reservations = new Reservations();
  readonly #gauge: StoreGauge;
  /** True while the gauge judges a write. No other write starts meanwhile, and no packet passes. */
  #isMeasuring = false;

  constructor(limit: StoreLimit, server: QueueServer) {
    this.#limit = limit;
    this.#gauge = new StoreGauge(limit, server, this.#reservations);
  }

  add(write: WaitingWrite): void {
    this.#waiting.add(write);
    this.#proceed();
  }

  /** Drops a write, unless it has started. */
  remove(write: WaitingWrite): void {
    this.#waiting.delete(write);
  }

  /** Gives all waiting writes back. Only a leader knows the size of the store. */
  handBack(): void {
    for (const write of this.#waiting) {
      this.#waiting.delete(write);
      write.retry();
    }
  }

  /** Keeps room for the open writes that earlier leaders have accepted. They count like this queue's own, until it gets 0. */
  inherit(bytes: number): void {
    this.#reservations.inherit(bytes);
    this.#gauge.noteWrite();
    this.#proceed();
  }

  /**
   * Decides whether the service gets a packet that may have a write from another term. Only the service can read it, so
   * it counts with its whole size. Without room for that it is lost, as on any network.
   */
  letsPass(packet: Packet): boolean {
    const hasRoom = this.#surelyHasRoomFor(this.#reservations.missingFor(packet));
    if (this.#isMeasuring || !hasRoom) return false;
    this.#reservations.addPacket(packet);
    this.#gauge.noteWrite();
    return true;
  }

  /** True if the store has room for these bytes, even if each reserved byte is used. */
  #surelyHasRoomFor(bytes: number): boolean {
    const { size, bytesMax } = this.#limit;
    return size.bytesAtMost + this.#reservations.bytes + bytes <= bytesMax;
  }

  /** Starts the waiting writes in their order, up to the first one that must be alone. */
  #proceed(): void {
    if (this.#isMeasuring) return;
    for (const write of this.#waiting) {
      if (this.#mustBeAlone(write.operation)) {
        if (!this.#reservations.isWaiting) void this.#decideAlone(write);
        return;
      }
      void this.#start(write);
    }
  }

  #mustBeAlone(operation: Operation): boolean {
    const bytes = bytesAtMost(operation);
    const surelyFits = operation.type === 'delete' || this.#surelyHasRoomFor(bytes);
    return !surelyFits || this.#reservations.bytes + bytes > OPEN_BYTES_MAX;
  }

  async #start(write: WaitingWrite): Promise<void> {
    const bytes = bytesAtMost(write.operation);
    this.#waiting.delete(write);
    this.#reservations.open(bytes);
    this.#gauge.noteWrite();
    const hasEnded = await write.start(null);
    this.#reservations.close(bytes, hasEnded);
    this.#proceed();
  }

  /** Starts or refuses a write while no other one is open. If the service gives no answer, the write keeps waiting. */
  async #decideAlone(write: WaitingWrite): Promise<void> {
    this.#isMeasuring = true;
    const fit = await this.#gauge.judge(write.operation);
    this.#isMeasuring = false;
    // Meanwhile, the write may have been taken back, or a new term may have brought inherited writes.
    const isStillAlone = this.#waiting.has(write) && !this.#reservations.isWaiting;
    if (isStillAlone && fit === 'fits') void this.#start(write);
    if (isStillAlone && fit === 'too large') this.#refuse(write);
    // A client that fails at once must not keep the server from its other work.
    setImmediate(() => this.#proceed());
  }

  #refuse(write: WaitingWrite): void {
    const { size, bytesMax } = this.#limit;
    const advice =
      size.measuredIndex > 0
        ? 'Delete keys to make room.'
        : 'Without snapshots, every earlier write counts. Do lab 2D, and lab 3C if the service is yours, and start the cluster again.';
    const body = `Not done: the store has ${size.measure()} bytes, and this write would take it past its limit of ${bytesMax}. ${advice}`;
    this.#waiting.delete(write);
    void write.start({ status: 507, body });
  }
}
