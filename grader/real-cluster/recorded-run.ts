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
  /** Replays the judged events. Each has its own log, so a long run does not fit in memory. */
  replay(): Iterable<TraceEvent>;
}

export function judgeRealRun(real: RealRun, { subject, properties }: Judged): RealResult {
  const { run } = real;
  const { moments, isCut } = momentsOf(real);
  const watch = watchAll(properties, run);
  let ended = new RunEnded('passed', '');
  let last: EventHead = { n: 0, at: 0 };
  try {
    for (const event of eventsOf(real, moments, subject)) {
      last = event;
      const violation = watch(event);
      if (violation !== null) throw verdictOfViolation(violation);
    }
  } catch (error) {
    if (!(error instanceof RunEnded)) throw error;
    ended = error;
  }
  function* replay(): Generator<TraceEvent> {
    for (const event of eventsOf(real, moments, subject)) {
      yield event;
      if (event.n === last.n || event.kind === 'fault') return;
    }
  }
  const result = { ...resultOf(run, ended), virtualMs: last.at, events: last.n, isCut, replay };
  const recording = result.verdict === 'passed' ? null : { run, events: [...replay()] };
  return { ...result, recording };
}

/** An input, and the crash that followed it, if any. */
interface RecordedMoment extends RecordedInput {
  /** The number of states that the server had persisted when it crashed. Absent if no crash followed this input. */
  readonly crashedWith?: number;
}

type RecordedMoments = readonly (RecordedMoment | RecordedChange)[];

/** The events of all servers in chronological order. Throws a `RunEnded` if a handler fails. */
function* eventsOf(
  { run, slowness }: RealRun,
  moments: RecordedMoments,
  loaded: Subject,
): Generator<TraceEvent> {
  const fresh = loaded.forRun?.() ?? loaded;
  const subject: Subject = {
    ...fresh,
    boot: (place, name) => withoutRunBudget(fresh.boot(place, name)),
  };
  const servers = new Map(run.servers.map((id, place) => [id, new RecordedServer(run, id, place)]));
  const order = new EventOrder(slowness);
  for (const moment of moments) {
    if ('change' in moment) {
      const { text, change } = moment;
      yield { kind: 'world', ...order.next(moment.at), text, change };
      continue;
    }
    const { server, input } = moment;
    const head = order.nextStep(moment);
    const outcome = servers.get(server)?.step(moment, subject);
    if (outcome === undefined) continue;
    if (outcome instanceof RunEnded) {
      yield { kind: 'fault', ...head, server, input };
      throw outcome;
    }
    yield { kind: 'step', ...head, server, input, ...outcome };
    if (moment.crashedWith === undefined) continue;
    yield { kind: 'crash', ...order.next(moment.at), server };
  }
}

/** All inputs and changes up to the last input of the first recording that reached its size limit. */
function momentsOf({ run, folder, down, changes }: RealRun): {
  readonly moments: RecordedMoments;
  readonly isCut: boolean;
} {
  let end = Number.POSITIVE_INFINITY;
  const moments = run.servers.flatMap((server) => {
    const { inputs, isFull } = readInputs(join(folder, server));
    if (isFull) end = Math.min(end, inputs.at(-1)?.at ?? 0);
    return inputs.map((input, place): RecordedMoment => {
      const next = inputs[place + 1];
      const isLast = next === undefined && !isFull && down.includes(server);
      const crashedWith = isLast ? Number.POSITIVE_INFINITY : next?.persists;
      return crashedWith === undefined ? input : { ...input, crashedWith };
    });
  });
  const kept = [...moments, ...changes].filter(({ at }) => at <= end);
  return { moments: kept.sort((a, b) => a.at - b.at), isCut: Number.isFinite(end) };
}

type Outcome = StepResult & Pick<StepEvent, 'crashed'>;

class RecordedServer {
  readonly #replayed: ReplayedServer;
  #persists = 0;

  constructor(run: RunInfo, id: ServerId, place: number) {
    this.#replayed = new ReplayedServer(run, id, place);
  }

  step(moment: RecordedMoment, subject: Subject): Outcome | RunEnded {
    const outcome = this.#replayed.call(moment, subject);
    if (outcome instanceof RunEnded) return outcome;
    const effects = this.#carriedOut(outcome.effects, moment.crashedWith);
    this.#replayed.persist(effects);
    return { ...outcome, effects, crashed: effects.length < outcome.effects.length };
  }

  /** Returns the effects that were carried out. A crash can prevent a `persist`, and all effects after it. */
  #carriedOut(
    effects: readonly Effect[],
    crashedWith = Number.POSITIVE_INFINITY,
  ): readonly Effect[] {
    const prevented = effects.findIndex((effect) => {
      if (effect.type !== 'persist') return false;
      if (this.#persists === crashedWith) return true;
      this.#persists += 1;
      return false;
    });
    return prevented < 0 ? effects : effects.slice(0, prevented);
  }
}
