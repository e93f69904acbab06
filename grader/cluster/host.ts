/**
 * One real server: connects the submission's handlers to timers, a disk and a network.
 *
 * It calls the handlers and validates their results with the same code as the simulator.
 */
import type {
  Effect,
  Environment,
  Json,
  LogEntry,
  Message,
  ServerState,
  Snapshot,
  TimerName,
} from '../../skeleton/contract/index.ts';
import type { Subject } from '../run/subject.ts';
import { freezeJson } from '../sim/json.ts';
import { environmentOf, Machine } from '../sim/machine.ts';
import { purposeOf, Stream, seedOf } from '../sim/random.ts';
import type { Input, RunInfo, StepEvent } from '../trace/event.ts';
import type { Journal } from './journal.ts';
import type { Recorder } from './recorder.ts';

export interface HostOptions {
  readonly run: RunInfo;
  /** The index of the server in `run.servers`. */
  readonly place: number;
  readonly subject: Subject;
  readonly journal: Journal;
  readonly recorder: Recorder;
  /** The factor by which all timer durations are multiplied. */
  readonly slowness: number;
}

/** Callbacks that receive a server's effects. They must not call back into the server with a new input. */
export interface HostServices {
  /** @param sentAt - See `Packet`. */
  send(message: Message, sentAt: number): void;
  apply(index: number, entry: LogEntry): void;
  restore(snapshot: Snapshot): void;
  /** Called after each step. The event's `n` and `sentAt` hold recording timestamps, not event numbers. */
  stepped(event: StepEvent): void;
}

export class Host {
  readonly #options: HostOptions;
  readonly #around: HostServices;
  readonly #machine: Machine;
  readonly #environment: Environment;
  readonly #timers = new Map<TimerName, NodeJS.Timeout>();

  constructor(options: HostOptions, around: HostServices) {
    const { run, place, subject, journal, recorder } = options;
    const id = run.servers[place] ?? '';
    this.#options = options;
    this.#around = around;
    this.#machine = new Machine(id, place);
    this.#machine.booted = subject.boot(place);
    this.#machine.disk = journal.state;
    freezeJson(journal.state);
    // A replay of the recording gives the server the same random numbers.
    const stream = new Stream(seedOf(run), purposeOf(id, recorder.restarts + 1));
    this.#environment = environmentOf(run, id, stream);
  }

  /** Starts the server from the state in its journal. */
  start(): void {
    this.step({ type: 'restart' });
  }

  /** The state after the last step. */
  get state(): ServerState {
    return this.#machine.state as ServerState;
  }

  propose(command: Json): readonly Effect[] {
    return this.step({ type: 'clientRequest', command });
  }

  deliver(message: Message, sentAt: number): void {
    const isUnknown =
      message.type === 'Custom' && this.#machine.booted?.raft.handleCustom === undefined;
    if (!isUnknown) this.step({ type: 'deliver', message }, sentAt);
  }

  /** Handles an input, and carries out all effects before it returns. */
  step(input: Input, sentAt?: number): readonly Effect[] {
    freezeJson(input);
    const { journal, recorder } = this.#options;
    const at = recorder.add(input, {
      ...(sentAt === undefined ? {} : { sentAt }),
      ...(input.type === 'restart' ? { persists: journal.persists } : {}),
    });
    const result = this.#machine.call(input, this.#environment);
    const { effects } = result;
    for (const effect of effects) this.#carryOut(effect, at);
    const server = this.#machine.id;
    this.#around.stepped({
      kind: 'step',
      n: at,
      at,
      server,
      input,
      sentAt,
      ...result,
      crashed: false,
    });
    return effects;
  }

  #carryOut(effect: Effect, at: number): void {
    switch (effect.type) {
      case 'persist':
        this.#options.journal.persist(effect.state);
        this.#machine.disk = effect.state;
        break;
      case 'send':
        this.#around.send(effect.message, at);
        break;
      case 'setTimer':
        this.#setTimer(effect.timer, effect.ms * this.#options.slowness);
        break;
      case 'cancelTimer':
        this.#stopTimer(effect.timer);
        break;
      case 'apply':
        this.#around.apply(effect.index, effect.entry);
        break;
      case 'restore':
        this.#around.restore(effect.snapshot);
        break;
      default:
        break;
    }
  }

  #setTimer(timer: TimerName, ms: number): void {
    this.#stopTimer(timer);
    const alarm = setTimeout(() => {
      // If the process was paused, handle the messages that arrived in the meantime before the timeout.
      setImmediate(() => setImmediate(() => this.#ring(timer, alarm)));
    }, ms);
    this.#timers.set(timer, alarm);
  }

  #stopTimer(timer: TimerName): void {
    clearTimeout(this.#timers.get(timer));
    this.#timers.delete(timer);
  }

  #ring(timer: TimerName, alarm: NodeJS.Timeout): void {
    if (this.#timers.get(timer) !== alarm) return; // It was set again or cancelled.
    this.#timers.delete(timer);
    this.step({ type: timer === 'election' ? 'electionTimeout' : 'heartbeatTimeout' });
  }
}
