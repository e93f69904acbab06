/**
 * Replays a recorded run of lab 3: each node gets its inputs again, without network, clock or log.
 *
 * A deterministic submission repeats every step. Changed code diverges at the first step in which the change matters.
 */
import type { Json } from '../../skeleton/contract/index.ts';
import type {
  ClientEffect,
  RaftStatus,
  ServiceEffect,
  ServiceState,
} from '../../skeleton/contract/service.ts';
import { firstDifference, type JsonDifference } from '../run/difference.ts';
import type { RunEnded } from '../run/verdict.ts';
import { verdictOfError } from '../run/verdict-of-error.ts';
import { freezeJson } from '../sim/json.ts';
import type {
  ClientInput,
  ClientStepEvent,
  NodeFaultEvent,
  ServiceEvent,
  ServiceInput,
  ServiceRecording,
  ServiceStepEvent,
} from './event.ts';
import type { NodeKind } from './host/checked-step.ts';
import { ClientHost } from './host/client-host.ts';
import { handlerName } from './host/node-host.ts';
import { ServiceHost } from './host/service-host.ts';
import type { ServiceRun } from './schedule.ts';
import type { ServiceSubject } from './subject.ts';
import { nodeEnvironment } from './world/node.ts';

/** An event in which a handler was called. */
export type NodeCallEvent = ServiceStepEvent | ClientStepEvent | NodeFaultEvent;

export function isNodeCall(event: ServiceEvent): event is NodeCallEvent {
  return event.kind === 'service' || event.kind === 'client' || event.kind === 'fault';
}

export function kindOfNode(event: NodeCallEvent): NodeKind {
  return event.kind === 'client' || event.raft === null ? 'client' : 'service';
}

/** The name of the handler, such as `service.apply`. */
export function handlerOfCall(event: NodeCallEvent): string {
  return handlerName(kindOfNode(event), event.input);
}

interface ReplayedStep {
  readonly state: ServiceState | Json;
  readonly effects: readonly (ServiceEffect | ClientEffect)[];
}

const ignore = (): void => {};

/** Services and clients that get recorded inputs. Their effects are not carried out. */
export class ReplayedNodes {
  readonly #run: ServiceRun;
  readonly #hosts = new Map<string, ServiceHost | ClientHost>();
  /** The number of times that each node has started. */
  readonly #starts = new Map<string, number>();
  /** The recorded `env.raft` of the call that is being repeated; `null` for a client. */
  #raft: RaftStatus | null = null;
  /** The effects of that call. The host reports them through `stepped`. */
  #effects: ReplayedStep['effects'] = [];

  constructor(run: ServiceRun) {
    freezeJson(run);
    this.#run = run;
  }

  /** Repeats a call, and returns its result or the error that ended it. */
  call(event: NodeCallEvent, subject: ServiceSubject): ReplayedStep | RunEnded {
    const { node, input } = event;
    this.#raft = event.kind === 'client' ? null : event.raft;
    this.#effects = [];
    try {
      freezeJson([input, this.#raft]);
      if (input.type === 'start') this.#hosts.set(node, this.#start(node, subject));
      const host = this.#hosts.get(node);
      if (host === undefined) throw new Error(`${node} has an input before its start`);
      host.take(input as ServiceInput & ClientInput);
      return { state: host.state, effects: this.#effects };
    } catch (error) {
      return verdictOfError(error, (thrown) => subject.explain(thrown));
    }
  }

  /** Creates a host with the same random numbers as in the recorded run. Its outlet and its log do nothing. */
  #start(node: string, subject: ServiceSubject): ServiceHost | ClientHost {
    const starts = (this.#starts.get(node) ?? 0) + 1;
    this.#starts.set(node, starts);
    const env = nodeEnvironment(this.#run, node, starts);
    const booted = subject.boot(node);
    const stepped = (_: unknown, effects: ReplayedStep['effects']): void => {
      this.#effects = effects;
    };
    const outlet = { send: ignore, setTimer: ignore, end: ignore, stepped };
    const statusAtStart = this.#raft;
    if (statusAtStart === null) return new ClientHost({ booted, env, outlet });
    const log = { status: () => this.#raft ?? statusAtStart, propose: ignore, snapshot: ignore };
    return new ServiceHost({ booted, env: { ...env, limits: this.#run.limits }, log, outlet });
  }
}

/** The first step that differs from the recording. */
export interface NodeDivergence {
  readonly event: NodeCallEvent;
  /** The difference in a field, or the error of the handler. `null` if only the recorded step had an error. */
  readonly seen: JsonDifference | RunEnded | null;
}

/**
 * Repeats all recorded handler calls, and returns the first whose result differs; `null` if none does.
 *
 * @param calling - Called before every handler call, for a watchdog.
 */
export function firstNodeDivergence(
  { run, events }: ServiceRecording,
  subject: ServiceSubject,
  calling: (node: number, handler: string) => void = ignore,
): NodeDivergence | null {
  const nodes = new ReplayedNodes(run);
  // A WebAssembly module must start without the leftovers of earlier runs.
  const fresh = subject.forRun?.() ?? subject;
  for (const event of events.filter(isNodeCall)) {
    // A replay does not number its nodes, so the watchdog gets 0 for each.
    calling(0, handlerOfCall(event));
    const again = nodes.call(event, fresh);
    if (event.kind === 'fault') {
      if (!(again instanceof Error)) return { event, seen: null };
    } else {
      const { state, effects } = event;
      const seen = again instanceof Error ? again : firstDifference({ state, effects }, again);
      if (seen !== null) return { event, seen };
    }
  }
  return null;
}
