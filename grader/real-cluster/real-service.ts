/**
 * The service of a real server: connects its handlers to the server's Raft, a real timer and the network.
 *
 * Packets and the Raft's outputs, such as applied entries, first wait in queues. The service then handles all of them
 * in one turn. That lets it propose many requests as one batch, which needs only one write to the disk.
 */

import type { Json, ServerId } from '../../skeleton/contract/index.ts';
import type { Packet, RaftStatus, ServiceLimits } from '../../skeleton/contract/service.ts';
import type { ServiceInput } from '../service/event.ts';
import { outputsOf, statusOf } from '../service/host/log.ts';
import { ServiceHost } from '../service/host/service-host.ts';
import type { ServiceSubject } from '../service/subject.ts';
import { freezeJson } from '../sim/json.ts';
import type { StepEvent } from '../trace/event.ts';
import { snapshotIndex } from '../trace/log.ts';
import type { Host } from './host.ts';
import { withoutRunBudget } from './host.ts';
import type { Journal } from './journal.ts';
import { RealTimer } from './real-timer.ts';

export interface RealServiceOptions {
  readonly id: ServerId;
  readonly servers: readonly ServerId[];
  readonly subject: ServiceSubject;
  readonly limits: ServiceLimits;
  /** The server's Raft. It must have been started. */
  readonly raft: Host;
  readonly journal: Journal;
  /** False for a Raft without lab 2D. */
  readonly hasSnapshots: boolean;
  send(packet: Packet): void;
}

/** The log of a large store may grow to this multiple of `limits.logEntries`. */
const LOG_GROWTH_MAX = 10;
/** The time that slow followers get before a leader takes its snapshot, in milliseconds. */
const SNAPSHOT_DELAY_MS = 50;
/** A follower delays its turn by this many milliseconds. It then applies many entries at once, which is cheaper. */
const FOLLOWER_LAG_MS = 10;

export class RealService {
  readonly #options: RealServiceOptions;
  readonly #host: ServiceHost;
  #status: RaftStatus | null = null;
  /** The packets that wait for the next turn. */
  readonly #packets: Packet[] = [];
  /** True while a turn waits for pending I/O. */
  #isTurnScheduled = false;
  /** True while a follower waits {@link FOLLOWER_LAG_MS} before it schedules a turn. */
  #isTurnDelayed = false;

  constructor(options: RealServiceOptions) {
    const { id, servers, subject, limits, raft, send } = options;
    const timer = new RealTimer(() => this.#take({ type: 'timeout' }));
    freezeJson([servers, limits]);
    this.#options = options;
    this.#host = new ServiceHost({
      booted: withoutRunBudget(subject.boot(id)),
      env: { id, servers, limits, random: () => Math.random() },
      log: {
        status: () => this.status(),
        propose: (command) => afterPromises(() => raft.step({ type: 'clientRequest', command })),
        snapshot: (index, data) => this.#scheduleSnapshot(index, data),
      },
      outlet: { send, setTimer: (ms) => timer.set(ms) },
    });
  }

  /** Lets the service handle all entries that the Raft has applied, and returns its replicated state. */
  caughtUp(): Json {
    this.#host.drain();
    return this.#host.state.replicated;
  }

  status(): RaftStatus {
    this.#status = statusOf(this.#options.raft.state, this.#status);
    return this.#status;
  }

  start(): void {
    this.#take({ type: 'start' });
  }

  receive(packet: Packet): void {
    this.#packets.push(packet);
    this.#scheduleTurn();
  }

  /** Queues the outputs of a step of the Raft for the service. Must be called after each step. */
  follow(step: StepEvent): void {
    for (const output of outputsOf(step)) this.#host.enqueue(output);
    if (this.#host.queued === 0) return;
    if (step.state.role === 'follower') this.#scheduleTurnLater();
    else this.#scheduleTurn();
  }

  #scheduleTurnLater(): void {
    if (this.#isTurnDelayed) return;
    this.#isTurnDelayed = true;
    setTimeout(() => {
      this.#isTurnDelayed = false;
      this.#scheduleTurn();
    }, FOLLOWER_LAG_MS);
  }

  /** Schedules a turn after all pending I/O. Packets come first, so that their requests can join the next batch. */
  #scheduleTurn(): void {
    if (this.#isTurnScheduled) return;
    this.#isTurnScheduled = true;
    setImmediate(() => {
      this.#isTurnScheduled = false;
      for (const packet of this.#packets.splice(0)) this.#take({ type: 'receive', packet });
      this.#host.drain();
    });
  }

  #take(input: ServiceInput): void {
    freezeJson(input);
    this.#host.take(input);
  }

  /**
   * Passes a snapshot on to the Raft. A leader first waits a moment if a follower lacks entries that the snapshot would
   * discard. Otherwise it would have to send that follower the whole store.
   */
  #scheduleSnapshot(index: number, data: Json): void {
    const { id, servers, raft } = this.#options;
    const { role, matchIndex } = raft.state;
    const hasSlowFollower =
      role === 'leader' && servers.some((one) => one !== id && (matchIndex[one] ?? 0) < index);
    if (hasSlowFollower) setTimeout(() => this.#snapshot(index, data), SNAPSHOT_DELAY_MS);
    else this.#snapshot(index, data);
  }

  /**
   * Gives the Raft a snapshot, or skips it if the log is still smaller than the previous snapshot. A snapshot writes
   * the whole store, and this rule keeps its cost per write from growing with the store (dissertation §5.1.2).
   */
  #snapshot(index: number, data: Json): void {
    const { raft, journal, limits, hasSnapshots } = this.#options;
    const entries = index - snapshotIndex(raft.state);
    const isDue = journal.hasOutgrownSnapshot || entries >= LOG_GROWTH_MAX * limits.logEntries;
    if (hasSnapshots && entries > 0 && isDue) raft.step({ type: 'takeSnapshot', index, data });
  }
}

/**
 * Runs an action when all resolved promises are handled, but before any other input. So the HTTP replies for one batch
 * leave before the next batch blocks on the disk.
 */
function afterPromises(action: () => void): void {
  queueMicrotask(() => process.nextTick(action));
}
