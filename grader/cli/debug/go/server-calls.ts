/** Collects the calls that one server or client got in a run. A trace has neither the disk of a restart nor the random numbers. */
import type { Environment } from '../../../../skeleton/contract/index.ts';
import type { ServiceEnvironment } from '../../../../skeleton/contract/service.ts';
import { raftCalls } from '../../../diagnosis/code-lines.ts';
import { isHandlerEvent } from '../../../diagnosis/repeat-step.ts';
import { nodeCalls } from '../../../diagnosis/service/service-lines.ts';
import type { Subject } from '../../../run/subject.ts';
import type { Recording } from '../../../run/verdict.ts';
import type { ServiceRecording } from '../../../service/event.ts';
import { isNodeCall } from '../../../service/replay.ts';
import type { ServiceSubject } from '../../../service/subject.ts';

/** An endless loop can draw millions of random numbers in one call. */
const DRAWN_MAX = 1_000;

export interface ServerCall {
  /** The number of its event. */
  readonly n: number;
  readonly handler: string;
  /** Without the state and `env`. */
  readonly args: readonly unknown[];
  readonly env: Environment & Partial<ServiceEnvironment>;
  readonly drawn: readonly number[];
}

/** Returns the calls of the server of event `last`, from its latest start up to that event. */
export function serverCalls(run: Recording, subject: Subject, last: number): readonly ServerCall[] {
  const log = new CallLog();
  const boot = (place = 0) => {
    const booted = subject.boot(place);
    return { ...booted, raft: log.listeningTo(booted.raft) };
  };
  const server = run.events.filter(isHandlerEvent).find((event) => event.n === last)?.server;
  for (const call of raftCalls(run, (event) => event.server === server && event.n <= last)) {
    log.n = call.n;
    call.again({ boot, explain: subject.explain });
  }
  return log.calls;
}

/** The same for a service or a client. */
export function serviceCalls(
  run: ServiceRecording,
  subject: ServiceSubject,
  last: number,
): readonly ServerCall[] {
  const [log, fresh] = [new CallLog(), subject.forRun?.() ?? subject];
  const boot = (node = '') => {
    const { service, client, ...counter } = fresh.boot(node);
    return { ...counter, service: log.listeningTo(service), client: log.listeningTo(client) };
  };
  const node = run.events.filter(isNodeCall).find((event) => event.n === last)?.node;
  for (const call of nodeCalls(run, (event) => event.node === node && event.n <= last)) {
    log.n = call.n;
    call.again({ boot, explain: subject.explain });
  }
  return log.calls;
}

class CallLog {
  calls: ServerCall[] = [];
  /** The number of the current event. */
  n = 0;

  /** Begins the log again, with the handlers of a new start. */
  listeningTo<Handlers extends object>(handlers: Handlers): Handlers {
    this.calls = [];
    const get = (_: unknown, handler: string) => {
      const handle: unknown = Reflect.get(handlers, handler);
      if (typeof handle !== 'function') return handle;
      return (...all: unknown[]): unknown => {
        const [env, drawn] = [{ ...(all.pop() as Environment) }, [] as number[]];
        const args = all.slice(handler === 'restart' ? 0 : 1);
        this.calls.push({ n: this.n, handler, args, env, drawn });
        const random = (): number => {
          const number = env.random();
          if (drawn.length < DRAWN_MAX) drawn.push(number);
          return number;
        };
        return handle(...all, { ...env, random });
      };
    };
    return new Proxy<Handlers>(handlers, { get });
  }
}
