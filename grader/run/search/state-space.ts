/**
 * The transitions of individual servers. A handler is a pure function, so it is called only once for each state and
 * input of a server, even if many states of the cluster contain them.
 */

import type {
  Effect,
  Environment,
  Message,
  PersistentState,
  ServerId,
  ServerState,
  TimerName,
} from '../../../skeleton/contract/index.ts';
import { handlerOf } from '../../sim/fault.ts';
import { freezeJson } from '../../sim/json.ts';
import { Machine, type StepResult } from '../../sim/machine.ts';
import { isExtended } from '../../trace/administrator.ts';
import type { Input, RunInfo, StepEvent, TraceEvent } from '../../trace/event.ts';
import { diskAfter } from '../../trace/log.ts';
import { SubmissionError } from '../submission-error.ts';
import { Numbered } from './numbered.ts';
import type { Judged } from './player.ts';
import { factsOf, noPast, pastAfter, type ServerPast } from './remembered.ts';

/** Everything about one server that decides its future. */
export interface ServerPoint {
  readonly server: ServerId;
  /** `null` while the server is down. */
  readonly state: ServerState | null;
  readonly disk: PersistentState | null;
  readonly timers: readonly TimerName[];
  readonly past: ServerPast;
}

export type TriedInput = Exclude<Input, { type: 'takeSnapshot' | 'changeServers' }>;

export interface TriedAction {
  readonly server: ServerId;
  readonly input: TriedInput;
  /** The server crashes after this number of effects. */
  readonly crashAfter?: number;
}

/** A step of one server. Points, messages and facts are identified by their numbers in the {@link StateSpace}. */
export interface Transition {
  readonly number: number;
  readonly action: TriedAction;
  readonly events: readonly TraceEvent[];
  /** The messages that it sends, in order. */
  readonly sent: readonly Message[];
  readonly to: number;
  /** The numbers of the sent messages that can arrive. */
  readonly messages: readonly number[];
  /** The number of running servers that it restarts or crashes. */
  readonly restarts: number;
  /** The facts about the cluster that it adds. */
  readonly facts: readonly number[];
  /** The same step with a crash in the middle. */
  readonly crashes: readonly Transition[];
}

export class StateSpace {
  readonly points = new Numbered<ServerPoint>();
  readonly messages = new Numbered<Message>();
  readonly facts = new Numbered<unknown>();
  #count = 0;
  readonly #isExtended: boolean;
  readonly #judged: Judged;
  readonly #machines: ReadonlyMap<ServerId, Machine>;
  readonly #environments: ReadonlyMap<ServerId, Environment>;

  constructor(run: RunInfo, judged: Judged) {
    const { servers, puppets, initial } = run;
    this.#isExtended = isExtended(run);
    this.#judged = judged;
    this.#machines = new Map(
      servers.map((id, place) => {
        const machine = new Machine(id, place);
        try {
          if (!puppets.includes(id)) this.#boot(machine);
        } catch (error) {
          // The first step tries again, and gives the verdict.
          if (!(error instanceof SubmissionError)) throw error;
        }
        return [id, machine];
      }),
    );
    const random = Object.freeze(() => 0.5);
    this.#environments = new Map(
      servers.map((id) => [
        id,
        Object.freeze({ id, servers: Object.freeze([...initial]), random }),
      ]),
    );
  }

  /** A server before its first start. */
  blank(server: ServerId): number {
    return this.points.numberOf({ server, state: null, disk: null, timers: [], past: noPast });
  }

  /** @throws the error of the handler. */
  step(from: number, input: TriedInput): Transition {
    const point = this.points.valueOf(from);
    const { server, state, disk } = point;
    const machine = this.#machines.get(server) as Machine;
    const env = this.#environments.get(server) as Environment;
    freezeJson(input);
    this.#boot(machine);
    machine.putBack(state, disk);
    this.#judged.calling?.(machine.index, handlerOf(input));
    const result = machine.call(input, env);
    const crashes = crashPoints(result.effects).map((crashAfter) =>
      this.#transition(point, { server, input, crashAfter }, result),
    );
    return { ...this.#transition(point, { server, input }, result), crashes };
  }

  /** Servers without a handler for `Custom` messages never get them. */
  canArrive({ to, type }: Message): boolean {
    const booted = this.#machines.get(to)?.booted;
    return booted != null && (type !== 'Custom' || booted.raft.handleCustom !== undefined);
  }

  #boot(machine: Machine): void {
    machine.booted ??= this.#judged.subject.boot(machine.index, this.#isExtended);
  }

  #transition(point: ServerPoint, action: TriedAction, result: StepResult): Transition {
    const { server, input, crashAfter } = action;
    const effects = result.effects.slice(0, crashAfter);
    const crashed = crashAfter !== undefined;
    const event: StepEvent = {
      kind: 'step',
      ...NOWHERE,
      server,
      input,
      ...result,
      effects,
      crashed,
    };
    const crash: TraceEvent = { kind: 'crash', ...NOWHERE, server };
    const sent = effects.flatMap((effect) => (effect.type === 'send' ? [effect.message] : []));
    const wasUp = input.type === 'restart' && point.state !== null;
    return {
      number: this.#count++,
      action,
      events: [...(wasUp ? [crash] : []), event, ...(crashed ? [crash] : [])],
      restarts: Number(wasUp) + Number(crashed),
      sent,
      to: this.points.numberOf({
        server,
        state: crashed ? null : result.state,
        disk: diskAfter(point.disk, effects),
        timers: crashed ? [] : timersAfter(point.timers, input, effects),
        past: pastAfter(point.past, event, this.#isExtended),
      }),
      messages: sent
        .filter((message) => this.canArrive(message))
        .map((message) => this.messages.numberOf(message)),
      facts: factsOf(event).map((fact) => this.facts.numberOf(fact)),
      crashes: [],
    };
  }
}

/** The number and the time of every event. A search needs neither. */
const NOWHERE = { n: 0, at: 0 } as const;

/** The effects that a crash does not undo. */
const LASTING: ReadonlySet<Effect['type']> = new Set(['persist', 'send', 'apply', 'restore']);

/** The crash points that make a difference, each as the number of effects carried out before the crash. */
function crashPoints(effects: readonly Effect[]): readonly number[] {
  const points = effects.flatMap(({ type }, place) => (LASTING.has(type) ? [place + 1] : []));
  return points.slice(0, -1);
}

function timersAfter(
  before: readonly TimerName[],
  { type }: Input,
  effects: readonly Effect[],
): readonly TimerName[] {
  const armed = new Set(type === 'restart' ? [] : before);
  if (type === 'electionTimeout') armed.delete('election');
  if (type === 'heartbeatTimeout') armed.delete('heartbeat');
  for (const effect of effects) {
    if (effect.type === 'setTimer') armed.add(effect.timer);
    if (effect.type === 'cancelTimer') armed.delete(effect.timer);
  }
  return [...armed].sort();
}
