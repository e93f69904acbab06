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
import { withoutRunBudget } from './host.ts';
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
/** The time that slow followers get before a leader takes its snapshot, in milliseconds. */
const SNAPSHOT_DELAY_MS = 50;
/** A follower's service gets the entries of this many milliseconds at once, and leaves the processor to the leader. */
const FOLLOWER_LAG_MS = 10;

export class RealService {
  readonly #options: RealServiceOptions;
  readonly #host: ServiceHost;
  #status: RaftStatus | null = null;
  /** The packets that wait for the next turn. */
  readonly #packets: Packet[] = [];
  #isPlanned = false;
  #isLagging = false;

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
        snapshot: (index, data) => this.#planSnapshot(index, data),
      },
      outlet: { send, setTimer: (ms) => timer.set(ms) },
    });
  }

  /** The replicated state after all entries that the Raft has applied. */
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
    this.#plan();
  }

  /** Must be called after each step of the Raft. */
  follow(step: StepEvent): void {
    for (const output of outputsOf(step)) this.#host.enqueue(output);
    if (this.#host.queued === 0) return;
    if (step.state.role === 'follower') this.#planLater();
    else this.#plan();
  }

  #planLater(): void {
    if (this.#isLagging) return;
    this.#isLagging = true;
    setTimeout(() => {
      this.#isLagging = false;
      this.#plan();
    }, FOLLOWER_LAG_MS);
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

  /** A leader that discarded an entry before a follower has acknowledged it would have to send the whole store. */
  #planSnapshot(index: number, data: Json): void {
    const { id, servers, raft } = this.#options;
    const { role, matchIndex } = raft.state;
    const isNeeded =
      role === 'leader' && servers.some((one) => one !== id && (matchIndex[one] ?? 0) < index);
    if (isNeeded) setTimeout(() => this.#snapshot(index, data), SNAPSHOT_DELAY_MS);
    else this.#snapshot(index, data);
  }

  /**
   * A snapshot writes the whole store. So it waits until the log is as large as the previous snapshot, and its cost per
   * write does not grow with the store (dissertation §5.1.2).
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
