/**
 * The newest events of a long-running cluster, as the lines of a trace.
 *
 * The cluster can run for days, so older events are summarized: each server begins with a synthetic restart that puts
 * it in the state it had after those events.
 */
import type {
  Effect,
  PersistentState,
  ServerId,
  ServerState,
  TimerName,
} from '../../skeleton/contract/index.ts';
import type { RunInfo, StepEvent, TraceEvent, WorldEvent } from './event.ts';
import { type EventLine, headerOf, LineReader, LineWriter, type TraceLine } from './lines.ts';
import { diskAfter, emptyDisk } from './log.ts';
import { Timers } from './timers.ts';

/** The reader's events are discarded, so it must not keep their logs for sharing. */
const SHARES_LOGS = false;

export class RecentRun {
  readonly #run: RunInfo;
  readonly #linesMax: number;
  readonly #lines: EventLine[] = [];
  readonly #reader = new LineReader(SHARES_LOGS);
  readonly #past = new Past();

  constructor(run: RunInfo, linesMax: number) {
    this.#run = run;
    this.#linesMax = linesMax;
  }

  add(line: EventLine): void {
    // A number below 1 marks a synthetic event: the lines come from another `RecentRun`, and begin with its summary.
    if (line.n > 0) this.#lines.push(line);
    else this.#sumUp(line);
    const oldest = this.#lines.length > this.#linesMax ? this.#lines.shift() : undefined;
    if (oldest !== undefined) this.#sumUp(oldest);
  }

  /** The trace so far, without an end line. */
  get lines(): readonly TraceLine[] {
    const writer = new LineWriter();
    const past = this.#past.summary().map((event) => writer.lineOf(event));
    return [headerOf(this.#run), ...past, ...this.#lines];
  }

  /** Adds a discarded line to the summary. */
  #sumUp(line: EventLine): void {
    this.#reader.add(line);
    for (const event of this.#reader.events.splice(0)) this.#past.add(event);
  }
}

/** A server after its last event. */
interface PastServer {
  readonly state: ServerState;
  readonly disk: PersistentState;
  readonly isDown: boolean;
}

/** The combined effect of the discarded events. */
class Past {
  readonly #servers = new Map<ServerId, PastServer>();
  readonly #timers = new Timers();
  /** The last change of the links; `null` if none is cut. */
  #links: WorldEvent | null = null;
  /** The pauses that have not ended. */
  readonly #pauses = new Map<ServerId, WorldEvent>();
  /** The time of the last event. */
  #at = 0;

  add(event: TraceEvent): void {
    this.#at = event.at;
    this.#timers.add(event);
    if (event.kind === 'step') this.#addStep(event);
    else if (event.kind === 'crash') this.#addCrash(event.server);
    else if (event.kind === 'world') this.#addChange(event);
  }

  /** Synthetic events with the same effect as the discarded ones. Their numbers are less than 1. */
  summary(): readonly TraceEvent[] {
    const servers = [...this.#servers];
    const crashes = servers.flatMap(([server, { isDown }]) => {
      return isDown ? [{ kind: 'crash', server } as const] : [];
    });
    const events = [
      ...servers.map(([server, past]) => this.#startOf(server, past)),
      ...crashes,
      ...(this.#links === null ? [] : [this.#links]),
      ...this.#pauses.values(),
    ];
    // The numbers count up to 0.
    return events.map((event, place) => ({ ...event, n: place + 1 - events.length, at: this.#at }));
  }

  #addStep({ server, state, effects, crashed }: StepEvent): void {
    const disk = diskAfter(this.#servers.get(server)?.disk ?? emptyDisk, effects);
    this.#servers.set(server, { state, disk, isDown: crashed });
  }

  #addCrash(server: ServerId): void {
    const past = this.#servers.get(server);
    if (past !== undefined) this.#servers.set(server, { ...past, isDown: true });
    this.#pauses.delete(server);
  }

  #addChange(event: WorldEvent): void {
    const { change } = event;
    if (change?.type === 'links') this.#links = change.cut.length === 0 ? null : event;
    else if (change?.type === 'pause') this.#pauses.set(change.server, event);
    else if (change?.type === 'resume') this.#pauses.delete(change.server);
  }

  /** A synthetic restart that gives a server its last state, its disk and its armed timers. */
  #startOf(server: ServerId, { state, disk }: PastServer): Omit<StepEvent, 'n' | 'at'> {
    const timers = Object.entries(this.#timers.of(server)) as [TimerName, number][];
    const effects: readonly Effect[] = [
      { type: 'persist', state: disk },
      ...timers.map(([timer, at]): Effect => ({ type: 'setTimer', timer, ms: at - this.#at })),
    ];
    const input = { type: 'restart' } as const;
    return {
      kind: 'step',
      server,
      input,
      before: null,
      state,
      effects,
      changedFrom: null,
      crashed: false,
    };
  }
}
