/**
 * Repeats the steps of one server with probes, up to a chosen step.
 *
 * A handler is a function of its arguments. If freshly loaded code gives another result for the same arguments, the
 * submission keeps state outside the state.
 */
import type { Environment, Raft, Step } from '../../skeleton/contract/index.ts';
import { ReplayedServer } from '../run/replay.ts';
import type { Subject } from '../run/subject.ts';
import type { Recording } from '../run/verdict.ts';
import type { FaultEvent, StepEvent, TraceEvent } from '../trace/event.ts';
import { sameJson } from '../trace/json.ts';
import type { ProbedRaft, ProbedServer, ProbeHit } from './probed-raft.ts';
import type { ModuleVariable } from './probes.ts';

/** An event in which a handler was called. */
export type HandlerEvent = StepEvent | FaultEvent;

export function isHandlerEvent(event: TraceEvent): event is HandlerEvent {
  return event.kind === 'step' || event.kind === 'fault';
}

export interface RepeatedStep {
  readonly hits: readonly ProbeHit[];
  /** The last step that depends on state outside the state. */
  readonly outside: OutsideState | null;
}

export interface OutsideState {
  readonly n: number;
  readonly hits: readonly ProbeHit[];
  /** The module variables that had lost their first value before the step. */
  readonly changed: readonly ModuleVariable[];
}

/** The number of steps, counted from the last one, that are also given to fresh code. */
const FRESH_STEPS = 100;

/** A handler call with everything that is needed to repeat it. */
interface HeardCall {
  readonly name: string;
  /** Without `env`. */
  readonly args: readonly unknown[];
  readonly env: Environment;
  readonly randoms: number[];
}

/** Returns `null` if a step does not repeat as it was recorded. */
export function repeatStep(
  raft: ProbedRaft,
  { run, events }: Recording,
  last: HandlerEvent,
  alive: () => void,
): RepeatedStep | null {
  const steps = events
    .filter(isHandlerEvent)
    .filter(({ server, n }) => server === last.server && n <= last.n);
  const server = new ReplayedServer(run, last.server, run.servers.indexOf(last.server));
  const heard: { booted?: ProbedServer; call?: HeardCall } = {};
  const subject: Subject = {
    explain: raft.explain,
    boot() {
      const booted = raft.boot();
      heard.booted = booted;
      return {
        ...booted,
        raft: listening(booted.raft, (call) => {
          heard.call = call;
        }),
      };
    },
  };
  let repeated: RepeatedStep = { hits: [], outside: null };
  for (const [at, event] of steps.entries()) {
    alive();
    const isLate = at >= steps.length - FRESH_STEPS;
    const variables = isLate ? (heard.booted?.variables() ?? []) : [];
    const again = event.kind === 'step' ? server.step(event, subject) : server.call(event, subject);
    if (!(again instanceof Error ? event.kind === 'fault' : isSameStep(event, again))) return null;
    if (!isLate) continue;
    const hits = raft.hits() ?? [];
    repeated = { ...repeated, hits };
    if (event.kind === 'fault' || event.crashed || heard.call === undefined) continue;
    const fresh = raft.boot();
    const first = fresh.variables();
    if (givesSameStep(fresh, heard.call, event)) continue;
    const changed = raft.variables.filter((_, one) => variables[one] !== first[one]);
    repeated = { hits, outside: { n: event.n, hits, changed } };
  }
  return repeated;
}

type AnyHandler = (...args: unknown[]) => Step;

/** Tells a listener about each call, and collects the random numbers that it draws. */
function listening(raft: Raft, hear: (call: HeardCall) => void): Raft {
  const handlers = Object.entries(raft).map(([name, handler]: [string, AnyHandler]) => {
    const heard: AnyHandler = (...all) => {
      const call: HeardCall = {
        name,
        args: all.slice(0, -1),
        env: all.at(-1) as Environment,
        randoms: [],
      };
      hear(call);
      const random = (): number => {
        const number = call.env.random();
        call.randoms.push(number);
        return number;
      };
      return handler(...call.args, withRandom(call.env, random));
    };
    return [name, heard];
  });
  return Object.fromEntries(handlers);
}

function withRandom(env: Environment, random: () => number): Environment {
  return Object.freeze({ ...env, random: Object.freeze(random) });
}

function givesSameStep(fresh: ProbedServer, call: HeardCall, event: StepEvent): boolean {
  const handler: AnyHandler = Reflect.get(fresh.raft, call.name);
  const randoms = [...call.randoms];
  try {
    fresh.beginCall();
    return isSameStep(
      event,
      handler(
        ...call.args,
        withRandom(call.env, () => randoms.shift() ?? 0),
      ),
    );
  } catch {
    return false;
  }
}

/** Notes do not count, because a counter for debugging harms nobody. */
function isSameStep(event: HandlerEvent, step: Pick<StepEvent, 'state' | 'effects'>): boolean {
  if (event.kind === 'fault') return false;
  const [was, is] = [event, step].map(({ effects }) =>
    effects.filter(({ type }) => type !== 'note'),
  );
  return sameJson(event.state, step.state) && sameJson(was, is);
}
