/**
 * Finds out whether one write fits into a store that is near its limit. No other write may be open meanwhile.
 *
 * The size of the store is known exactly only up to `measuredIndex`. Each later entry counts with its whole size, even
 * if it deletes a key. So before the gauge refuses a write, it lets the measure catch up with the log.
 */
import type { Json } from '../../skeleton/contract/index.ts';
import type { Operation } from '../../skeleton/contract/service.ts';
import { jsonBytes } from './disk/json-bytes.ts';
import type { Reservations } from './reservations.ts';

/** The size of a server's store as JSON, see `snapshots.ts`. */
export interface StoreSize {
  /** An upper bound, which costs nothing. */
  readonly bytesAtMost: number;
  /** Returns the size of the store at `measuredIndex`, plus that of all later entries. */
  measure(): number;
  /** 0 if the server takes no snapshots. Its whole log then counts. */
  readonly measuredIndex: number;
  /** The index of the last entry in the log. */
  readonly lastIndex: number;
}

export interface StoreLimit {
  readonly size: StoreSize;
  readonly bytesMax: number;
  /** `measuredIndex` advances once in this many entries. */
  readonly offerEvery: number;
}

export interface QueueServer {
  currentTerm(): number;
  /** Executes an operation past the queue. Resolves to `undefined` if there is no answer. */
  call(operation: Operation): Promise<Json | undefined>;
}

type StoreFit = 'fits' | 'too large' | 'no answer';

/** A write that changes nothing. It gets an entry in the log, which a read may not. */
const NO_CHANGE: Operation = { type: 'cas', key: '', expected: '', value: '' };

export class StoreGauge {
  readonly #limit: StoreLimit;
  readonly #server: QueueServer;
  readonly #reservations: Reservations;
  /** The term in which the measure has caught up with the log; `null` after each write. */
  #caughtUpIn: number | null = null;

  constructor(limit: StoreLimit, server: QueueServer, reservations: Reservations) {
    this.#limit = limit;
    this.#server = server;
    this.#reservations = reservations;
  }

  /** Notes that a write may reach the log, so that the measure must catch up again. */
  noteWrite(): void {
    this.#caughtUpIn = null;
  }

  async judge(operation: Operation): Promise<StoreFit> {
    // The measure lacks the abandoned writes. Without any, it can only be too high.
    if (!this.#reservations.hasAbandoned) {
      const fit = await this.#compareWithRoom(operation);
      const isCaughtUp = this.#caughtUpIn === this.#server.currentTerm();
      if (fit !== 'too large' || isCaughtUp) return fit;
    }
    const hasCaughtUp = await this.#catchUp();
    return hasCaughtUp ? this.#compareWithRoom(operation) : 'no answer';
  }

  /** Adds empty writes to the log until the measure includes all earlier ones. Returns false if the service gives no answer. */
  async #catchUp(): Promise<boolean> {
    const { size, offerEvery } = this.#limit;
    const term = this.#server.currentTerm();
    const { lastIndex } = size;
    for (let entries = 0; entries < offerEvery; entries++) {
      if (!this.#reservations.hasAbandoned && size.measuredIndex >= lastIndex) break;
      if ((await this.#server.call(NO_CHANGE)) === undefined) return false;
      this.#reservations.releaseAbandoned();
    }
    this.#caughtUpIn = term;
    return true;
  }

  /** An operation that does not grow the store always fits. */
  async #compareWithRoom(operation: Operation): Promise<StoreFit> {
    const { size, bytesMax } = this.#limit;
    const growth = await this.#growthOf(operation);
    if (growth === undefined) return 'no answer';
    return growth <= 0 || size.measure() + growth <= bytesMax ? 'fits' : 'too large';
  }

  /** The bytes that an operation adds to the store, at most; `undefined` if the service gives no answer. */
  async #growthOf(operation: Operation): Promise<number | undefined> {
    if (operation.type === 'get' || operation.type === 'delete') return 0;
    const { key, value } = operation;
    const asNewKey = jsonBytes([key, value]) + ','.length;
    if (operation.type === 'append') return asNewKey;
    // A compare-and-swap writes only if the old value is the expected one.
    const old =
      operation.type === 'cas' ? operation.expected : await this.#server.call({ type: 'get', key });
    if (old === undefined) return undefined;
    const replacesValue = old !== null && this.#limit.size.measuredIndex > 0;
    return replacesValue ? jsonBytes(value) - jsonBytes(old) : asNewKey;
  }
}
