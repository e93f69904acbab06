/**
 * Decides when a real server takes a snapshot, and measures its store.
 *
 * Only the service knows the format of its store. So it is told to offer snapshots very often, and the server takes few
 * of them. The newest offer and the log entries after it are all that the server must keep: the **live** bytes. The
 * rest of the journal is **garbage**, such as values that were overwritten or deleted.
 */
import type { Json } from '../../skeleton/contract/index.ts';
import { entriesBetween, lastIndex, snapshotIndex } from '../trace/log.ts';
import type { Journal } from './disk/journal.ts';
import { jsonBytes } from './disk/json-bytes.ts';
import type { Host } from './host.ts';
import type { StoreSize } from './store-gauge.ts';

export interface SnapshotsOptions {
  readonly raft: Pick<Host, 'state' | 'step'>;
  readonly journal: Pick<Journal, 'bytes' | 'hasOutgrownSnapshot'>;
  /** The usual number of entries between two snapshots. */
  readonly entriesMax: number;
}

/** The state of the service after the entry at `index`. */
interface SnapshotOffer {
  readonly index: number;
  readonly data: Json;
}

/** Less garbage than this is not worth a snapshot, in bytes. */
const GARBAGE_MIN = 4_000_000;
/** The log of a large store may grow to this multiple of `entriesMax`. */
const LOG_GROWTH_MAX = 10;
/**
 * The most live bytes that a snapshot is taken of. It is written as one string, and Node.js cannot make one of more
 * than 536 MB. Only a store from before there was a limit can be this large. It keeps its log until keys are deleted.
 */
const LIVE_BYTES_MAX = 500_000_000;
/**
 * The time from an offer to the decision about it, in milliseconds. Slow followers can meanwhile get the entries that
 * the snapshot discards. Otherwise their leader would have to send them the whole store.
 */
const DELAY_MS = 50;
/** After a decision, the server rests for a multiple of its duration, so that it has time for its clients. */
const REST = { factor: 4, msMax: 1000 } as const;

export class Snapshots implements StoreSize {
  readonly #options: SnapshotsOptions;
  #newest: SnapshotOffer | null = null;
  #isScheduled = false;
  /** The garbage at the last measurement, in the journal that begins with the snapshot at `snapshotIndex`. */
  #measured = { snapshotIndex: 0, garbage: 0 };

  constructor(options: SnapshotsOptions) {
    this.#options = options;
  }

  offer(index: number, data: Json): void {
    this.#newest = { index, data };
    if (!this.#isScheduled) this.#schedule(this.#newest);
  }

  get bytesAtMost(): number {
    const { raft, journal } = this.#options;
    const isSameJournal = this.#measured.snapshotIndex === snapshotIndex(raft.state);
    return journal.bytes - (isSameJournal ? this.#measured.garbage : 0);
  }

  measure(): number {
    return this.#liveBytes(this.#base());
  }

  get measuredIndex(): number {
    return this.#base().index;
  }

  get lastIndex(): number {
    return lastIndex(this.#options.raft.state);
  }

  /** The newest offer, or the Raft's snapshot if that is newer. */
  #base(): SnapshotOffer {
    const { state } = this.#options.raft;
    const taken = { index: snapshotIndex(state), data: state.snapshot?.data ?? null };
    return this.#newest !== null && this.#newest.index >= taken.index ? this.#newest : taken;
  }

  #liveBytes({ index, data }: SnapshotOffer): number {
    const { raft, journal } = this.#options;
    const live = jsonBytes(data) + jsonBytes(entriesBetween(raft.state, index + 1));
    this.#measured = { snapshotIndex: snapshotIndex(raft.state), garbage: journal.bytes - live };
    return live;
  }

  #schedule(offer: SnapshotOffer): void {
    this.#isScheduled = true;
    const goOn = (): void => {
      this.#isScheduled = false;
      if (this.#newest !== null && this.#newest !== offer) this.#schedule(this.#newest);
    };
    setTimeout(() => {
      const start = performance.now();
      if (this.#isDue(offer)) this.#options.raft.step({ type: 'takeSnapshot', ...offer });
      setTimeout(goOn, Math.min(REST.factor * (performance.now() - start), REST.msMax));
    }, DELAY_MS);
  }

  /**
   * A snapshot writes the whole store. So it is due only when the log or its garbage is about as large, which keeps the
   * cost per write from growing with the store (dissertation §5.1.2).
   */
  #isDue(offer: SnapshotOffer): boolean {
    const { raft, journal, entriesMax } = this.#options;
    const entries = offer.index - snapshotIndex(raft.state);
    const entriesDue = journal.hasOutgrownSnapshot ? entriesMax : LOG_GROWTH_MAX * entriesMax;
    const isLong = entries >= entriesDue;
    if (entries <= 0) return false;
    if (journal.bytes < GARBAGE_MIN) return isLong;
    const live = this.#liveBytes(offer);
    const isWasteful = journal.bytes - live >= Math.max(live, GARBAGE_MIN);
    return (isLong || isWasteful) && live <= LIVE_BYTES_MAX;
  }
}
