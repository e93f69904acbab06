/**
 * Collects the handler calls that one server or client got in a run, so that a Go test can repeat them. The trace alone
 * is not enough: it has neither the disk that a restart reads nor the random numbers that a handler draws. So we replay
 * the calls on the student's code, and note all arguments and random numbers.
 */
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

/** The most random numbers that are noted for one call. An endless loop can draw millions. */
const DRAWN_MAX = 1_000;

export interface ServerCall {
  /** The number of its event. */
  readonly n: number;
  readonly handler: string;
  /** The handler's arguments, without the state and `env`. */
  readonly args: readonly unknown[];
  readonly env: Environment & Partial<ServiceEnvironment>;
  /** The results of `env.random()` during the call. */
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

/** Like {@link serverCalls}, for the service or the client of event `last`. */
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

/** The handler calls of one server since its latest start. */
class CallLog {
  calls: ServerCall[] = [];
  /** The number of the current event. */
  n = 0;

  /** Empties the log, because a server has started. Returns a proxy of its handlers that logs each call. */
  listeningTo<Handlers extends object>(handlers: Handlers): Handlers {
    this.calls = [];
    const get = (_: unknown, handler: string) => {
      const handle: unknown = Reflect.get(handlers, handler);
      if (typeof handle !== 'function') return handle;
      return (...all: unknown[]): unknown => {
        // The last argument is `env`. The first is the state, except in `restart`.
        const env = { ...(all.pop() as Environment) };
        const drawn: number[] = [];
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
