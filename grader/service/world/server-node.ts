/** The simulated machine of a service. */
import type {
  RaftStatus,
  ServiceEffect,
  ServiceState,
} from '../../../skeleton/contract/service.ts';
import { OutOfBudget } from '../../sim/fault.ts';
import { nameOf } from '../../trace/server-name.ts';
import type { ServiceInput } from '../event.ts';
import type { ReplicatedLog } from '../host/log.ts';
import { ServiceHost } from '../host/service-host.ts';
import type { ServiceView } from '../scenario.ts';
import { type NodeParts, SimulatedNode } from './node.ts';

/** A service can keep its own queue full, for example by proposing again after each rejection. This limit ends that. */
const CHAIN_MAX = 10_000;

export class ServerNode extends SimulatedNode implements ServiceView {
  isPaused = false;
  #host: ServiceHost | null = null;
  readonly #log: ReplicatedLog;

  constructor(id: string, parts: NodeParts) {
    super('service', id, parts);
    this.#log = parts.log.logOf(id);
  }

  /** The host since the last start. */
  get host(): ServiceHost {
    if (this.#host === null) throw new Error(`${this.id} has never started`);
    return this.#host;
  }

  get state(): ServiceState {
    return this.host.state;
  }

  get queued(): number {
    return this.isUp ? this.host.queued : 0;
  }

  get status(): RaftStatus {
    return this.#log.status();
  }

  get log(): ServiceView['log'] {
    return this.parts.log.summaryOf(this.id);
  }

  start(): void {
    const { options, run, log } = this.parts;
    const { id, servers, random } = this.newEnvironment();
    const env = { id, servers, random, limits: run.limits };
    this.booted = options.subject.boot(id);
    this.#host = new ServiceHost({ booted: this.booted, env, log: this.#log, outlet: this });
    this.isUp = true;
    log.restart(id);
    this.take({ type: 'start' });
  }

  override crash(): void {
    this.isPaused = false;
    this.parts.log.crash(this.id);
    super.crash();
  }

  /** Handles all inputs that wait, unless the queue is paused. */
  drain(): void {
    if (this.isPaused || this.queued === 0) return;
    const limit = this.queued + CHAIN_MAX;
    for (let handled = 1; ; handled++) {
      const hadInput = this.host.process();
      if (!hadInput) return;
      if (handled > limit) {
        throw new OutOfBudget(
          `${nameOf(this.id)} proposes endlessly: each answer of its Raft leads to another proposal`,
        );
      }
    }
  }

  stepped(input: ServiceInput, effects: readonly ServiceEffect[]): void {
    const { eventLog } = this.parts;
    const { raft, state, turns } = this.host;
    const n = this.numberStep(turns);
    const sentAt = this.sentAtOf(input);
    eventLog.add({
      kind: 'service',
      n,
      at: eventLog.at,
      node: this.id,
      input,
      sentAt,
      raft,
      state,
      effects,
    });
  }

  protected take(input: ServiceInput): void {
    this.host.take(input);
  }

  protected get raft(): RaftStatus {
    return this.host.raft;
  }
}
