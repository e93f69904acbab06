/**
 * The host of one service, from its start to its crash: it calls the student's handlers, and carries out their effects.
 * Proposals and snapshots go to the log. Packets and timers go to the outlet, a simulated or real machine.
 *
 * The log can answer in the middle of a step, for example when it rejects a proposal. Steps must not nest, so the log's
 * outputs wait in a queue until `process` or `drain` is called.
 */
import type {
  RaftStatus,
  ServiceEffect,
  ServiceEnvironment,
  ServiceState,
  ServiceStep,
} from '../../../skeleton/contract/service.ts';
import type { LogOutput, ServiceInput } from '../event.ts';
import type { BootedService } from '../subject.ts';
import type { ReplicatedLog } from './log.ts';
import { NodeHost, type NodeOutlet } from './node-host.ts';

export type ServiceOutlet = NodeOutlet<ServiceInput, ServiceEffect>;

/** The part of `env` that never changes. Its fields must be frozen. */
type SteadyEnvironment = Omit<ServiceEnvironment, 'raft'>;

interface ServiceHostParts {
  readonly booted: BootedService;
  readonly env: SteadyEnvironment;
  readonly log: ReplicatedLog;
  readonly outlet: ServiceOutlet;
}

/**
 * The first input must be `start`. Each `take` and each step of the log can fill the queue, so call `drain` afterwards.
 */
export class ServiceHost extends NodeHost<ServiceState, ServiceInput, ServiceEffect> {
  readonly #log: ReplicatedLog;
  readonly #outlet: ServiceOutlet;
  readonly #queue: LogOutput[] = [];
  /** The index in `#queue` of the first input that still waits. */
  #next = 0;
  /** True while `take` runs. */
  #isBusy = false;
  #env: ServiceEnvironment;

  constructor({ booted, env, log, outlet }: ServiceHostParts) {
    super('service', env.id, booted);
    this.#log = log;
    this.#outlet = outlet;
    this.#env = withStatus(env, log.status());
  }

  /** The `env.raft` of the latest handler call. */
  get raft(): RaftStatus {
    return this.#env.raft;
  }

  get queued(): number {
    return this.#queue.length - this.#next;
  }

  /** Adds an output of the log to the queue. The log may call this at any time. */
  enqueue(output: LogOutput): void {
    if (this.#handles(output)) this.#queue.push(output);
  }

  /** Handles the first input of the queue. Returns false if there is none, or if a step is under way. */
  process(): boolean {
    const output = this.#queue[this.#next];
    if (output === undefined || this.#isBusy) return false;
    this.#next++;
    // Handled inputs stay in the array until all are handled.
    if (this.#next === this.#queue.length) {
      this.#queue.length = 0;
      this.#next = 0;
    }
    this.take(output);
    return true;
  }

  /** Handles inputs until the queue is empty. */
  drain(): void {
    while (this.process()) {
      // `process` has handled one input.
    }
  }

  /** Handles an input ahead of the queue, and carries out its effects. The data in the input must be frozen. */
  take(input: ServiceInput): void {
    if (this.#isBusy) throw new Error(`${this.id} got an input in the middle of a step`);
    if (!this.#handles(input)) return;
    const raft = this.#log.status();
    if (raft !== this.#env.raft) this.#env = withStatus(this.#env, raft);
    this.#isBusy = true;
    try {
      this.#outlet.calling?.(input);
      const effects = this.call(input);
      this.#outlet.stepped?.(input, effects);
      for (const effect of effects) this.#carryOut(effect);
    } finally {
      this.#isBusy = false;
    }
  }

  protected dispatch(input: ServiceInput): ServiceStep<ServiceState> {
    const { service } = this.booted;
    const { state } = this;
    const env = this.#env;
    switch (input.type) {
      case 'start':
        return service.start(env);
      case 'receive':
        return service.receive(state, input.packet, env);
      case 'proposed':
        return service.proposed(state, input.command, input.result, env);
      case 'apply':
        return service.apply(state, input.index, input.entry, env);
      case 'restore':
        return service.restore(state, input.index, input.data, env);
      // These two handlers are optional, but `take` has checked that the service has them.
      case 'statusChanged':
        return service.statusChanged?.(state, env) as ServiceStep<ServiceState>;
      case 'timeout':
        return service.timeout?.(state, env) as ServiceStep<ServiceState>;
    }
  }

  /** False for an optional handler that the service does not have. */
  #handles({ type }: ServiceInput): boolean {
    const isOptional = type === 'statusChanged' || type === 'timeout';
    return !isOptional || this.booted.service[type] !== undefined;
  }

  #carryOut(effect: ServiceEffect): void {
    if (effect.type === 'send') this.#outlet.send(effect.packet);
    else if (effect.type === 'setTimer') this.#outlet.setTimer(effect.ms);
    else if (effect.type === 'propose') this.#log.propose(effect.command);
    else if (effect.type === 'snapshot') this.#log.snapshot(effect.index, effect.data);
  }
}

function withStatus(
  { id, servers, random, limits }: SteadyEnvironment,
  raft: RaftStatus,
): ServiceEnvironment {
  return Object.freeze({ id, servers, random, limits, raft });
}
