/**
 * The lines of a trace file, and the events that they describe. `file.ts` adds validation.
 *
 * A step's line contains only the changes to the state and the disk, plus the armed timers if they changed. In version
 * 1 of the format, each step had its whole state.
 */
import type {
  Effect,
  PersistentState,
  ServerId,
  ServerState,
} from '../../skeleton/contract/index.ts';
import type { Rule, RunEnding, RunInfo, StepEvent, TraceEvent } from './event.ts';
import { sameJson } from './json.ts';
import { emptyDisk } from './log.ts';
import { SharedLogs, type StateText, stateOfText, textOfState } from './state-changes.ts';
import { Timers, type TimerTimes } from './timers.ts';

/** A run from a trace file. */
export interface Recorded {
  readonly run: RunInfo;
  readonly events: readonly TraceEvent[];
  /** `null` if the file does not say how the run ended. */
  readonly ended: RunEnding | null;
}

export type Header = RunInfo & { readonly kind: 'header'; readonly version: 1 | 2 | 3 };

export interface EndLine extends Partial<Omit<RunEnding, 'rule' | 'server'>> {
  readonly kind: 'end';
  readonly rule?: Pick<Rule, 'id' | 'sentence' | 'paper'> | null;
  /** The number of events. */
  readonly events: number;
  readonly hash: string;
}

type EffectLine =
  | Exclude<Effect, { readonly type: 'persist' }>
  | ({ readonly type: 'persist' } & StateText<PersistentState>);

interface StepLine
  extends Pick<StepEvent, 'kind' | 'n' | 'at' | 'server' | 'input' | 'sentAt'>,
    StateText<ServerState> {
  readonly effects: readonly EffectLine[];
  /** As in {@link StepEvent}. Absent if it equals `changes.log.from`. */
  readonly changedFrom?: number | null;
  /** Absent for false. */
  readonly crashed?: boolean;
  /** The armed timers of the server, if they have changed. */
  readonly timers?: TimerTimes;
}

export type EventLine = StepLine | Exclude<TraceEvent, StepEvent>;
/** One line of a trace file. A test compares it with the schema. */
export type TraceLine = Header | EventLine | EndLine;

/** The first line of a trace. */
export function headerOf(run: RunInfo): Header {
  return { kind: 'header', version: 3, ...runOf(run) };
}

/** Leaves out all other fields. */
function runOf(info: RunInfo): RunInfo {
  const { scenario, seed, attempt, servers, puppets, initial, extended, slowDisks } = info;
  const run = {
    scenario,
    seed,
    attempt,
    servers,
    puppets,
    initial,
    ...(slowDisks && { slowDisks }),
  };
  return extended === undefined ? run : { ...run, extended };
}

/** Turns the events of a run into lines. */
export class LineWriter {
  readonly #states = new Map<ServerId, ServerState>();
  readonly #disks = new Map<ServerId, PersistentState>();
  readonly #timers = new Timers();
  /** The disk that a reader assumes before a server's first `persist`; `null` if that is not known. */
  readonly #firstDisk: PersistentState | null;

  constructor({ startsWithEmptyDisks = true } = {}) {
    this.#firstDisk = startsWithEmptyDisks ? emptyDisk : null;
  }

  lineOf(event: TraceEvent): EventLine {
    if (event.kind !== 'step') {
      this.#timers.add(event);
      return event;
    }
    const { kind, n, at, server, input, sentAt, state, changedFrom, crashed } = event;
    const timersBefore = this.#timers.of(server);
    this.#timers.add(event);
    const timers = this.#timers.of(server);
    const before = input.type === 'restart' ? null : (this.#states.get(server) ?? null);
    const text = textOfState(before, state);
    this.#states.set(server, state);
    return {
      kind,
      n,
      at,
      server,
      input,
      sentAt,
      ...text,
      effects: event.effects.map((effect) => this.#effectLine(server, effect)),
      // Each of these fields is left out if a reader can infer it.
      ...(changedFrom === startOfChange(text) ? {} : { changedFrom }),
      ...(crashed ? { crashed } : {}),
      ...(sameJson(timers, timersBefore) ? {} : { timers }),
    };
  }

  #effectLine(server: ServerId, effect: Effect): EffectLine {
    if (effect.type !== 'persist') return effect;
    const disk = this.#disks.get(server) ?? this.#firstDisk;
    this.#disks.set(server, effect.state);
    return { type: 'persist', ...textOfState(disk, effect.state) };
  }
}

/** Collects the lines of a file, in order. */
export class LineReader {
  header: Header | null = null;
  readonly events: TraceEvent[] = [];
  end: EndLine | null = null;
  readonly #states = new Map<ServerId, ServerState>();
  readonly #disks = new Map<ServerId, PersistentState>();
  readonly #logs: SharedLogs | undefined;

  /** @param sharesLogs - False if the caller discards events. {@link SharedLogs} would keep each of their logs. */
  constructor(sharesLogs = true) {
    this.#logs = sharesLogs ? new SharedLogs() : undefined;
  }

  /** @throws Error if the line needs an earlier one that is missing. */
  add(line: TraceLine): void {
    if (line.kind === 'header') this.header = line;
    else if (line.kind === 'end') this.end = line;
    else this.events.push(line.kind === 'step' ? this.#stepOf(line) : line);
  }

  /** The run that the lines describe. */
  recorded(): Recorded {
    if (this.header === null) throw new Error('there is no header');
    const { verdict, rule = null, text = '', since = null } = this.end ?? {};
    return {
      run: runOf(this.header),
      events: this.events,
      ended: verdict === undefined ? null : { verdict, rule, text, since },
    };
  }

  #stepOf(line: StepLine): StepEvent {
    const { kind, n, at, server, input, sentAt, crashed = false } = line;
    const before = input.type === 'restart' ? null : (this.#states.get(server) ?? null);
    const state = stateOfText(before, line, this.#logs);
    this.#states.set(server, state);
    const effects = line.effects.map((effect) => this.#effectOf(server, effect));
    const { changedFrom = startOfChange(line) } = line;
    return {
      kind,
      n,
      at,
      server,
      input,
      sentAt,
      before,
      state,
      effects,
      changedFrom,
      crashed,
    };
  }

  #effectOf(server: ServerId, effect: EffectLine): Effect {
    if (effect.type !== 'persist') return effect;
    const state = stateOfText(this.#disks.get(server) ?? emptyDisk, effect, this.#logs);
    this.#disks.set(server, state);
    return { type: 'persist', state };
  }
}

function startOfChange({ changes }: StateText<ServerState>): number | null {
  return changes?.log?.from ?? null;
}

/** Reads a trace without validating it, for web pages that get their data from the kit itself. */
export function readRecording(text: string): Recorded {
  const lines = text.trimEnd().split('\n');
  return recordedIn(lines.map((line): TraceLine => JSON.parse(line)));
}

/** The run that the lines of a trace describe. */
export function recordedIn(lines: readonly TraceLine[]): Recorded {
  const reader = new LineReader();
  for (const line of lines) reader.add(line);
  return reader.recorded();
}
