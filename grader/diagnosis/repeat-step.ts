/**
 * Repeats the steps of one server or client with probes, up to the faulty step. This gives the hits of that step: the
 * expressions and statements that ran, with their values. A handler must be a function of its arguments, which allows
 * two experiments:
 *
 * - We give the same arguments to freshly loaded code. If the result differs, the submission keeps "state outside the
 *   state", for example in a global variable.
 * - We replace the value of one expression. If the new state stays the same, that expression has no effect on it.
 */
import type { Environment } from '../../skeleton/contract/index.ts';
import type { CodeSubject } from '../sandbox/load/load.ts';
import type { FaultEvent, StepEvent, TraceEvent } from '../trace/event.ts';
import { sameJson } from '../trace/json.ts';
import type { ProbedCode, ProbedServer, ProbeHit } from './probed-code.ts';
import type { ModuleVariable, ProbeSite } from './probes.ts';

/** An event in which a handler of a Raft was called. */
export type HandlerEvent = StepEvent | FaultEvent;

export function isHandlerEvent(event: TraceEvent): event is HandlerEvent {
  return event.kind === 'step' || event.kind === 'fault';
}

interface AnyStep {
  readonly state: unknown;
  readonly effects: readonly { readonly type: string }[];
}

export interface HandlerOutcome {
  readonly handler: string;
  /** `null` if the handler failed. */
  readonly step: AnyStep | null;
}

/** A recorded call of a handler. */
export interface RepeatableCall<Handlers> {
  /** The number of its event. */
  readonly n: number;
  /** Its server or client. */
  readonly node: string;
  /** `null` if the handler failed. */
  readonly step: AnyStep | null;
  /** True if a crash has cut its effects short. */
  readonly isCut?: boolean | undefined;
  /** Gives the recorded input to the code. The calls before it must have been repeated. */
  again(subject: CodeSubject<Handlers>): AnyStep | Error;
}

export interface ProbedStep {
  readonly hits: readonly ProbeHit[];
  /**
   * True if the value of a site matters to the resulting state. That a line ran does not show this:
   * `when(isNewer, set({ role: 'follower' }))` builds its object in every call, and applies it only in some.
   */
  affectsState(site: ProbeSite): boolean;
  /** True for a site that nearly all handlers run, such as one that packs the state. Other sites are named first. */
  isRoutine?(site: ProbeSite): boolean;
  /** True if the step has no old state. Then `s.log = disk.log` is no mere copy. */
  readonly isRestart?: boolean;
}

/** A step before the chosen one. Only the last {@link FRESH_STEPS} have their probes. */
export interface PastStep extends ProbedStep {
  readonly n: number;
  readonly state: unknown;
}

export interface RepeatedStep extends ProbedStep {
  readonly past: readonly PastStep[];
  /**
   * The first call of each handler, and the last calls. They tell which lines run in every event (`every-event.ts`).
   */
  readonly covered: readonly (HandlerOutcome & Pick<PastStep, 'hits'>)[];
  /** The last step that depends on state outside the state. */
  readonly outside: OutsideState | null;
}

export interface OutsideState {
  readonly n: number;
  readonly hits: readonly ProbeHit[];
  /** The module variables that no longer had their initial values when the step began. */
  readonly changed: readonly ModuleVariable[];
}

/** The number of steps, counted from the last one, that are also given to fresh code. */
const FRESH_STEPS = 100;

/** A handler call with everything that is needed to repeat it. */
interface InterceptedCall {
  readonly name: string;
  /** Without `env`. */
  readonly args: readonly unknown[];
  readonly env: Environment;
  readonly randoms: number[];
  /** The handler's own result. In the recorded step, a slow disk has changed the effects. */
  result?: AnyStep;
}

/**
 * Repeats the calls in order, and returns what the probes show about the last one. Returns `null` if a call does not
 * end as it was recorded.
 *
 * @param exported - The export whose handlers are called, such as `raft`.
 */
export function repeatStep<Handlers extends object>(
  code: ProbedCode<Handlers>,
  { exported, calls }: { exported: keyof Handlers; calls: readonly RepeatableCall<Handlers>[] },
  alive: () => void,
): RepeatedStep | null {
  const { subject, latest } = observe(code, exported);
  const steps: PastStep[] = [];
  const covered: RepeatedStep['covered'][number][] = [];
  let outside: OutsideState | null = null;
  for (const [at, { n, step, isCut, again }] of calls.entries()) {
    alive();
    const isRecent = at >= calls.length - FRESH_STEPS;
    const variablesBefore = isRecent ? (latest.booted?.variables() ?? []) : [];
    if (!repeats({ step }, again(subject))) return null;
    const hits = (isRecent && code.hits()) || [];
    const { call, bootAgain } = latest;
    const affectsState = (site: ProbeSite): boolean => {
      if (call === undefined) return false;
      alive();
      const fresh = bootAgain();
      fresh.beginCall();
      const other = code.withOtherValueAt(site, () => callAgain(fresh[exported] as object, call));
      return !sameJson(other?.state, call.result?.state);
    };
    steps.push({ n, state: step?.state, hits, affectsState });
    const handler = call?.name ?? '';
    const isFirstOfHandler = covered.every((one) => one.handler !== handler);
    if (isRecent || isFirstOfHandler)
      covered.push({
        handler,
        step: step && (call?.result ?? step),
        hits: isRecent ? hits : (code.hits() ?? []),
      });
    if (!isRecent || step === null || isCut || call === undefined) continue;
    // Look for state outside the state: fresh code must give the same step.
    const fresh = bootAgain();
    const initialVariables = fresh.variables();
    fresh.beginCall();
    if (givesSameStep(fresh[exported] as object, call)) continue;
    const changed = code.variables.filter(
      (_, index) => variablesBefore[index] !== initialVariables[index],
    );
    outside = { n, hits, changed };
  }
  const last = steps.pop();
  return last === undefined ? null : { ...last, past: steps, covered, outside };
}

/** The latest start and the latest call of an observed subject. */
interface LatestUse<Handlers> {
  /** The running instance of the code. */
  booted?: ProbedServer<Handlers>;
  call?: InterceptedCall;
  /** Starts a fresh instance in the same way as the running one. */
  bootAgain: () => ProbedServer<Handlers>;
}

/** Wraps the code in a subject that updates `latest` at each start, and at each call of a handler. */
function observe<Handlers extends object>(
  code: ProbedCode<Handlers>,
  exported: keyof Handlers,
): { subject: CodeSubject<Handlers>; latest: LatestUse<Handlers> } {
  const latest: LatestUse<Handlers> = { bootAgain: () => code.boot() };
  const subject: CodeSubject<Handlers> = {
    explain: code.explain,
    boot(...start) {
      latest.bootAgain = () => code.boot(...start);
      const booted = latest.bootAgain();
      latest.booted = booted;
      const handlers = intercept(booted[exported] as object, (call) => {
        latest.call = call;
      });
      return { ...booted, [exported]: handlers };
    },
  };
  return { subject, latest };
}

/** True if a call has ended as it was recorded. */
export function repeats(
  { step }: { readonly step: AnyStep | null },
  now: AnyStep | Error,
): boolean {
  return now instanceof Error ? step === null : isSameStep(step, now);
}

type AnyHandler = (...args: unknown[]) => AnyStep;

/** Wraps handlers, so that each call is passed to `onCall`. Its random numbers and its result are then added to it. */
function intercept(handlers: object, onCall: (call: InterceptedCall) => void): object {
  const entries = Object.entries(handlers).map(([name, handler]: [string, AnyHandler]) => {
    const wrapped: AnyHandler = (...all) => {
      const call: InterceptedCall = {
        name,
        args: all.slice(0, -1),
        env: all.at(-1) as Environment,
        randoms: [],
      };
      onCall(call);
      const random = (): number => {
        const number = call.env.random();
        call.randoms.push(number);
        return number;
      };
      call.result = handler(...call.args, withRandom(call.env, random));
      return call.result;
    };
    return [name, wrapped];
  });
  return Object.fromEntries(entries);
}

function withRandom(env: Environment, random: () => number): Environment {
  return Object.freeze({ ...env, random: Object.freeze(random) });
}

function givesSameStep(fresh: object, call: InterceptedCall): boolean {
  try {
    const step = callAgain(fresh, call);
    return step !== null && isSameStep(call.result ?? null, step);
  } catch {
    // The result is no step.
    return false;
  }
}

/** Gives the arguments and the random numbers of a call to other handlers. Returns `null` if the handler throws. */
function callAgain(fresh: object, call: InterceptedCall): AnyStep | null {
  const handler: AnyHandler = Reflect.get(fresh, call.name);
  const randoms = [...call.randoms];
  const env = withRandom(call.env, () => randoms.shift() ?? 0);
  try {
    return handler(...call.args, env);
  } catch {
    return null;
  }
}

/** True if two steps have the same state and effects. A `note` may differ: a counter for debugging harms nobody. */
function isSameStep(recorded: AnyStep | null, step: AnyStep): boolean {
  if (recorded === null) return false;
  const [was, is] = [recorded, step].map(({ effects }) =>
    effects.filter(({ type }) => type !== 'note'),
  );
  return sameJson(recorded.state, step.state) && sameJson(was, is);
}
