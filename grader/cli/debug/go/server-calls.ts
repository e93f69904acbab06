/** Collects the calls that one server got in a run. A trace has neither the disk of a restart nor the random numbers. */
import type { Environment, Raft } from '../../../../skeleton/contract/index.ts';
import { raftCalls } from '../../../grade/debug/code-lines.ts';
import { isHandlerEvent } from '../../../grade/debug/repeat-step.ts';
import type { Subject } from '../../../run/subject.ts';
import type { Recording } from '../../../run/verdict.ts';

/** An endless loop can draw millions of random numbers in one call. */
const DRAWN_MAX = 1_000;

export interface ServerCall {
  /** The number of its event. */
  readonly n: number;
  readonly handler: string;
  /** Without the state and `env`. */
  readonly args: readonly unknown[];
  readonly env: Environment;
  readonly drawn: readonly number[];
}

/** Returns the calls of the server of event `last`, from its latest start up to that event. */
export function serverCalls(run: Recording, subject: Subject, last: number): readonly ServerCall[] {
  const calls: ServerCall[] = [];
  let n = 0;
  const listening = (raft: Raft, handler: string) => {
    const handle: ((...all: unknown[]) => unknown) | undefined = Reflect.get(raft, handler);
    const heard = (...all: unknown[]): unknown => {
      const [env, drawn] = [all.pop() as Environment, [] as number[]];
      calls.push({ n, handler, args: all.slice(handler === 'restart' ? 0 : 1), env, drawn });
      const random = (): number => {
        const number = env.random();
        if (drawn.length < DRAWN_MAX) drawn.push(number);
        return number;
      };
      return handle?.(...all, { ...env, random });
    };
    return handle && heard;
  };
  const boot = (place = 0) => {
    calls.length = 0;
    const booted = subject.boot(place);
    return { ...booted, raft: new Proxy(booted.raft, { get: listening }) };
  };
  const server = run.events.filter(isHandlerEvent).find((event) => event.n === last)?.server;
  for (const call of raftCalls(run, (event) => event.server === server && event.n <= last)) {
    n = call.n;
    call.again({ boot, explain: subject.explain });
  }
  return calls;
}
