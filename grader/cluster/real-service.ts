/** The service of a real server: connects its handlers to the server's Raft, a real timer and the network. */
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
import type { Journal } from './journal.ts';
import { RealTimer } from './real-timer.ts';

export interface RealServiceOptions {
  readonly id: ServerId;
  readonly servers: readonly ServerId[];
  readonly subject: ServiceSubject;
  readonly limits: ServiceLimits;
  /** It has taken its first step. */
  readonly raft: Host;
  readonly journal: Journal;
  /** False for a Raft without lab 2D. */
  readonly hasSnapshots: boolean;
  send(packet: Packet): void;
}

/** The log of a large store may grow to this multiple of `limits.logEntries`. */
const LOG_GROWTH_MAX = 10;

export class RealService {
  readonly #options: RealServiceOptions;
  readonly #host: ServiceHost;
  #status: RaftStatus | null = null;
  /** The packets that wait for the next turn. */
  readonly #packets: Packet[] = [];
  #isPlanned = false;

  constructor(options: RealServiceOptions) {
    const { id, servers, subject, limits, raft, send } = options;
    const timer = new RealTimer(() => this.#take({ type: 'timeout' }));
    freezeJson([servers, limits]);
    this.#options = options;
    this.#host = new ServiceHost({
      booted: subject.boot(id),
      env: { id, servers, limits, random: () => Math.random() },
      log: {
        status: () => this.status(),
        propose: (command) => afterPromises(() => raft.step({ type: 'clientRequest', command })),
        snapshot: (index, data) => {
          if (this.#isSnapshotDue(index)) raft.step({ type: 'takeSnapshot', index, data });
        },
      },
      outlet: { send, setTimer: (ms) => timer.set(ms) },
    });
  }

  get replicated(): Json {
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
    this.#plan();
  }

  /** Must be called after each step of the Raft. */
  follow(step: StepEvent): void {
    for (const output of outputsOf(step)) this.#host.enqueue(output);
    if (this.#host.queued > 0) this.#plan();
  }

  /** Plans a turn after all pending I/O. Packets come first, so that the requests in them can join the next batch. */
  #plan(): void {
    if (this.#isPlanned) return;
    this.#isPlanned = true;
    setImmediate(() => {
      this.#isPlanned = false;
      for (const packet of this.#packets.splice(0)) this.#take({ type: 'receive', packet });
      this.#host.drain();
    });
  }

  #take(input: ServiceInput): void {
    freezeJson(input);
    this.#host.take(input);
  }

  /**
   * A snapshot writes the whole store. So it waits until the log is as large as the previous snapshot, and its cost per
   * write does not grow with the store (dissertation §5.1.2).
   */
  #isSnapshotDue(index: number): boolean {
    const { raft, journal, limits, hasSnapshots } = this.#options;
    const isLong = index - snapshotIndex(raft.state) >= LOG_GROWTH_MAX * limits.logEntries;
    return hasSnapshots && (journal.hasOutgrownSnapshot || isLong);
  }
}

/**
 * Runs an action when all resolved promises are handled, but before any other input. So the HTTP replies for one batch
 * leave before the next batch blocks on the disk.
 */
function afterPromises(action: () => void): void {
  queueMicrotask(() => process.nextTick(action));
}
