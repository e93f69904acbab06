/**
 * Turns the recordings of real servers into a trace, and judges it like a simulated run.
 *
 * Replaying a server's inputs reproduces its steps. All processes on a machine share a clock, so the events of all
 * servers can be sorted into a single order in which no message arrives before it is sent.
 */
import { join } from 'node:path';
import type { Effect, ServerId } from '../../skeleton/contract/index.ts';
import { watchAll } from '../checkers/judge.ts';
import { ReplayedServer } from '../run/replay.ts';
import type { Judged } from '../run/search/player.ts';
import type { Subject } from '../run/subject.ts';
import { RunEnded, type RunResult, resultOf } from '../run/verdict.ts';
import { verdictOfViolation } from '../run/verdict-of-error.ts';
import type { StepResult } from '../sim/machine.ts';
import type { EventHead, RunInfo, StepEvent, TraceEvent, WorldEvent } from '../trace/event.ts';
import { EventOrder } from './event-order.ts';
import { withoutRunBudget } from './host.ts';
import { type RecordedInput, readInputs } from './recorder.ts';

/** A change of the links, or a pause. */
export interface RecordedChange extends Required<Pick<WorldEvent, 'text' | 'change'>> {
  /** See {@link RecordedInput}. */
  readonly at: number;
}

/** The recordings of a cluster that was stopped. */
export interface RealRun {
  readonly run: RunInfo;
  /** The folder that contains one subfolder per server. */
  readonly folder: string;
  /** See `SLOWNESS`. Times in the trace are divided by this factor to match the timer durations. */
  readonly slowness: number;
  /** The servers that were down at the end. */
  readonly down: readonly ServerId[];
  readonly changes: readonly RecordedChange[];
}

/** The verdict on a real run. Only a failed run has a `recording`, which ends at the failure. */
export interface RealResult extends RunResult {
  /** True if a recording reached its size limit, so that the later steps of all servers are not judged. */
  readonly isCut: boolean;
  /** Replays the judged events, one at a time. They are not stored, because each holds a whole log. */
  replay(): Iterable<TraceEvent>;
}

export function judgeRealRun(real: RealRun, { subject, properties }: Judged): RealResult {
  const { run } = real;
  const { timeline, isCut } = readTimeline(real);
  const watch = watchAll(properties, run);
  let ended = new RunEnded('passed', '');
  let last: EventHead = { n: 0, at: 0 };
  try {
    for (const event of replayEvents(real, timeline, subject)) {
      last = event;
      const violation = watch(event);
      if (violation !== null) throw verdictOfViolation(violation);
    }
  } catch (error) {
    if (!(error instanceof RunEnded)) throw error;
    ended = error;
  }
  /** Yields the events again, up to the last one that was judged. */
  function* replay(): Generator<TraceEvent> {
    for (const event of replayEvents(real, timeline, subject)) {
      yield event;
      if (event.n === last.n || event.kind === 'fault') return;
    }
  }
  const result = { ...resultOf(run, ended), virtualMs: last.at, events: last.n, isCut, replay };
  const recording = result.verdict === 'passed' ? null : { run, events: [...replay()] };
  return { ...result, recording };
}

/** A recorded input, and the crash that followed it, if any. */
interface InputWithCrash extends RecordedInput {
  /**
   * The number of `persist` effects that the server had completed in its whole life when it crashed. It tells whether
   * the crash interrupted this step. It is infinite if the server never restarted, and absent if no crash followed.
   */
  readonly crashedWith?: number;
}

/** The inputs of all servers and the changes from outside, sorted by time. */
type RunTimeline = readonly (InputWithCrash | RecordedChange)[];

/** Gives each input to its server again, and yields the events of the trace. Throws a `RunEnded` if a handler fails. */
function* replayEvents(
  { run, slowness }: RealRun,
  timeline: RunTimeline,
  loaded: Subject,
): Generator<TraceEvent> {
  const fresh = loaded.forRun?.() ?? loaded;
  const subject: Subject = {
    ...fresh,
    boot: (place, name) => withoutRunBudget(fresh.boot(place, name)),
  };
  const servers = new Map(run.servers.map((id, place) => [id, new RecordedServer(run, id, place)]));
  const order = new EventOrder(slowness);
  for (const item of timeline) {
    if ('change' in item) {
      const { text, change } = item;
      yield { kind: 'world', ...order.next(item.at), text, change };
      continue;
    }
    const { server, input } = item;
    const head = order.nextStep(item);
    const outcome = servers.get(server)?.step(item, subject);
    if (outcome === undefined) continue;
    if (outcome instanceof RunEnded) {
      yield { kind: 'fault', ...head, server, input };
      throw outcome;
    }
    yield { kind: 'step', ...head, server, input, ...outcome };
    if (item.crashedWith === undefined) continue;
    yield { kind: 'crash', ...order.next(item.at), server };
  }
}

/**
 * Reads the recordings of all servers, and merges them with the changes. If a recording has reached its size limit, the
 * timeline ends with that recording's last input, and `isCut` is true.
 */
function readTimeline({ run, folder, down, changes }: RealRun): {
  readonly timeline: RunTimeline;
  readonly isCut: boolean;
} {
  let end = Number.POSITIVE_INFINITY;
  const allInputs = run.servers.flatMap((server) => {
    const { inputs, isFull } = readInputs(join(folder, server));
    if (isFull) end = Math.min(end, inputs.at(-1)?.at ?? 0);
    return inputs.map((input, place): InputWithCrash => {
      // A crash is not recorded. It shows in the next input, a restart, which alone has `persists`. Or the server has
      // no further input, and was down at the end.
      const next = inputs[place + 1];
      const isLast = next === undefined && !isFull && down.includes(server);
      const crashedWith = isLast ? Number.POSITIVE_INFINITY : next?.persists;
      return crashedWith === undefined ? input : { ...input, crashedWith };
    });
  });
  const kept = [...allInputs, ...changes].filter(({ at }) => at <= end);
  return { timeline: kept.sort((a, b) => a.at - b.at), isCut: Number.isFinite(end) };
}

type Outcome = StepResult & Pick<StepEvent, 'crashed'>;

/**
 * A server that repeats its recorded steps, and counts its `persist` effects to find where a crash cut a step short.
 */
class RecordedServer {
  readonly #replayed: ReplayedServer;
  #persists = 0;

  constructor(run: RunInfo, id: ServerId, place: number) {
    this.#replayed = new ReplayedServer(run, id, place);
  }

  step(input: InputWithCrash, subject: Subject): Outcome | RunEnded {
    const outcome = this.#replayed.call(input, subject);
    if (outcome instanceof RunEnded) return outcome;
    const effects = this.#carriedOut(outcome.effects, input.crashedWith);
    this.#replayed.persist(effects);
    return { ...outcome, effects, crashed: effects.length < outcome.effects.length };
  }

  /** Returns the effects that were carried out. A crash can prevent a `persist`, and all effects after it. */
  #carriedOut(
    effects: readonly Effect[],
    crashedWith = Number.POSITIVE_INFINITY,
  ): readonly Effect[] {
    for (const [at, effect] of effects.entries()) {
      if (effect.type !== 'persist') continue;
      if (this.#persists === crashedWith) return effects.slice(0, at);
      this.#persists += 1;
    }
    return effects;
  }
}
