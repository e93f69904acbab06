/**
 * The state of the playground: a schedule that grows as the user clicks, and the resulting run.
 *
 * The schedule is a list of steps, such as "deliver this message" or "crash s1", and it determines the run. To undo a
 * step, the playground removes it from the schedule and replays the others. When the code changes, it replays the whole
 * schedule.
 *
 * The servers run in a worker. The methods here send it requests, and {@link PlaygroundState.receive} stores its
 * responses in signals, from which the page draws itself.
 */

import { batch, computed, type ReadonlySignal, signal } from '@preact/signals';
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { keyOf, type SentMessage } from '../../run/in-flight.ts';
import { FEATURES, type Feature } from '../../run/lab.ts';
import type { TimedSchedule, TimedStep } from '../../run/timed-schedule.ts';
import type { CompiledCode } from '../../sandbox/compiled-code.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { countWhile, type FailedMoment, pictureOf } from '../drawing/picture.ts';
import { RunView } from '../drawing/run-view.ts';
import { withoutStarts } from '../drawing/views.ts';
import type { PictureKind } from '../ring/view-switch.tsx';
import { realServersOf, SERVERS, scheduleFor } from './clusters.ts';
import { changesBetween, changesText } from './code-changes.ts';
import type {
  NewStep,
  PlayedSteps,
  PlayFailure,
  PlayRequest,
  PlayResponse,
  TimedMessage,
} from './protocol.ts';
import { RUN_STEPS_MAX } from './protocol.ts';

/** Runs the servers: a Web Worker, which can be terminated. */
export interface ServerRunner {
  send(request: PlayRequest): void;
  /** Terminates the worker and starts a new one. */
  restart(): void;
}

/** Everything that the user can change. */
interface Situation {
  readonly schedule: TimedSchedule;
  readonly held: ReadonlySet<string>;
}

/** An action of the user that is not a step of the schedule, such as adding a server. */
interface PlaygroundChange {
  /** The situation before the change. */
  readonly before: Situation;
  /** The schedule's length after the change. At this length, undo reverts the change instead of a step. */
  readonly steps: number;
}

/** A step or a change that can be redone. */
type Undone = TimedStep | (PlaygroundChange & { readonly after: Situation });

/** Caps the time between two frames, in milliseconds. A background tab may get no frames for hours. */
const FRAME_MAX = 250;
/** The steps that remain for the user's clicks when time stops for good. */
const STEPS_SPARE = 1_000;

export class PlaygroundState {
  readonly schedule = signal<TimedSchedule>(scheduleFor(3));
  /** The schedule that {@link open} got, until the user changes the run. */
  readonly opened = signal<TimedSchedule | null>(null);
  /** True while the worker plays the schedule from the start. The events are then still those of the earlier one. */
  readonly isReplaying = signal(false);
  readonly pictureKind = signal<PictureKind>('ring');
  readonly events = signal<readonly TraceEvent[]>([]);
  /** The messages that have not arrived yet. */
  readonly waiting = signal<readonly TimedMessage[]>([]);
  /** Messages that have arrived, and can arrive again. */
  readonly arrived = signal<readonly SentMessage[]>([]);
  /** The keys of the messages that the user is holding back. */
  readonly held = signal<ReadonlySet<string>>(new Set());
  readonly failure = signal<PlayFailure | null>(null);
  readonly runView = new RunView(
    computed(() => {
      const { steps: _, ...run } = this.schedule.value;
      const picture = pictureOf({ run, events: this.events.value });
      return { picture, moments: withoutStarts(picture.moments) };
    }),
  );
  /** The event that broke a rule. */
  readonly failedMoment = computed((): FailedMoment | null => {
    const { moments } = this.runView.selection.value.picture;
    const moment = moments.at(-1);
    const failure = this.failure.value;
    if (failure === null || moment === undefined) return null;
    const n = failure.since;
    return { moment, since: n === null ? null : (moments[n - 1] ?? null), text: failure.text };
  });
  /** The reason why the code cannot run. */
  readonly problem = signal<string | null>(null);
  /** The numbers of the events that the last code change affected. */
  readonly changed = signal<ReadonlySet<number>>(new Set());
  /** The servers that are partitioned from the others. Each `partition` step moves its server to the other side. */
  readonly isolated = computed((): ReadonlySet<ServerId> => {
    const isolated = new Set<ServerId>();
    for (const step of this.schedule.value.steps) {
      if (step.does === 'partition') toggle(isolated, step.server);
    }
    return isolated;
  });
  /** The features, such as `crashes`, of labs 2B to 2E up to the newest lab that the student has begun. */
  readonly reached = signal(FEATURES);
  /** The features of labs 2F and 2G that the code has. */
  readonly extensions = signal<readonly Feature[]>([]);
  readonly isBuilding = signal(false);
  readonly isSearching = signal(false);
  /** The answer to the last command of the user. */
  readonly message = signal('');
  /** True while timers fire and messages arrive on their own. */
  readonly isRunning = signal(false);
  /** Virtual milliseconds per real millisecond. At 0.04, an election timeout of 200 ms takes 5 s. */
  readonly speed = signal(0.04);
  /** The current virtual time in milliseconds. */
  readonly clock = signal(0);
  /** The virtual time of the selected event, in milliseconds. At the last event, it is the current time. */
  readonly now: ReadonlySignal<number> = computed(() => {
    const { event } = this.runView.current.value ?? {};
    return event === undefined || event === this.events.value.at(-1) ? this.clock.value : event.at;
  });
  readonly canUndo = computed(
    () => this.schedule.value.steps.length > 0 || this.#changes.value.length > 0,
  );
  readonly canRedo = computed(() => this.#undone.value.length > 0);
  /** The total number of events at the start, and after each step. */
  eventCounts: readonly number[] = [];
  readonly #runner: ServerRunner;
  /** The undo stack of the actions that are not steps. Steps need no stack, because the schedule lists them. */
  readonly #changes = signal<readonly PlaygroundChange[]>([]);
  /** The redo stack. */
  readonly #undone = signal<readonly Undone[]>([]);
  /** The events before the code changed, to be compared with the new ones. */
  #oldEvents: readonly TraceEvent[] | null = null;
  /** The number of searches so far, which is also the seed of the last one. */
  #searches = 0;
  /** The number in the last command, as in `x = 3`. */
  #proposals = 0;
  /** True while a menu or a dialog keeps time from passing. */
  #isSuspended = false;
  /** The kinds of the requests that the worker has not answered yet, oldest first. */
  #pending: PlayRequest['does'][] = [];
  /** The last schedule that {@link follow} got. */
  #followed: TimedSchedule | null = null;
  /** The virtual time that has passed since the last request. */
  #passed = 0;

  constructor(runner: ServerRunner) {
    this.#runner = runner;
  }

  /** Uses new code and plays the same steps on it. */
  load(bundle: CompiledCode): void {
    this.problem.value = null;
    this.isSearching.value = false;
    this.#oldEvents = this.events.value.length === 0 ? null : this.events.value;
    this.#runner.restart();
    this.#runner.send({ does: 'load', bundle });
    this.#pending = [];
    this.#replay();
  }

  /** Starts again with another schedule. */
  open(opened: TimedSchedule): void {
    const { shown, ...schedule } = opened;
    this.#proposals = 0;
    this.#oldEvents = null;
    this.#recordForUndo(0);
    this.#setAndReplay({ schedule, held: new Set(shown?.held?.map(keyOf)) }, opened);
  }

  /** Shows an event of a step, by default its last one. Both count from 1. */
  showStep(step: number, event = Number.POSITIVE_INFINITY): void {
    const [before = 0, after = before] = [this.eventCounts[step - 1], this.eventCounts[step]];
    this.runView.showEvent(Math.min(before + event, after));
  }

  /** Starts a server that belongs to no configuration yet, and plays the same steps again. */
  addServer(): void {
    const { value } = this.schedule;
    const added = SERVERS.filter((server) => !value.servers.includes(server)).slice(0, 1);
    const schedule = { ...value, servers: [...realServersOf(value), ...added, ...value.puppets] };
    this.#recordForUndo(value.steps.length);
    this.#setAndReplay({ schedule, held: this.held.value });
  }

  /**
   * Plays the same steps as another playground, to compare two Rafts. If that schedule has only grown, it takes the new
   * steps. Otherwise it replays all.
   */
  follow(schedule: TimedSchedule): void {
    const { steps = [], servers } = this.#followed ?? {};
    const hasOnlyGrown =
      servers === schedule.servers && steps.at(-1) === schedule.steps[steps.length - 1];
    this.#followed = schedule;
    if (hasOnlyGrown) this.#send({ does: 'take', steps: schedule.steps.slice(steps.length) });
    else this.#setAndReplay({ schedule, held: this.held.value });
  }

  /** Takes one more step. */
  take(step: NewStep): void {
    this.#undone.value = [];
    this.#send({ does: 'take', steps: [step] });
  }

  /** Gives a new command to a server. */
  propose(server: ServerId): void {
    const earlier = this.schedule.value.steps.filter(({ does }) => does === 'clientRequest');
    this.#proposals = Math.max(this.#proposals, earlier.length) + 1;
    this.take({ does: 'clientRequest', server, command: `x = ${this.#proposals}` });
  }

  /** Undoes the last action, and stops time. */
  undo(): void {
    this.isRunning.value = false;
    batch(() => {
      this.#undoOne();
      this.#replay();
    });
  }

  /** Undoes all steps after event `n`. */
  returnTo(n: number): void {
    this.isRunning.value = false;
    const stepsToKeep = countWhile(this.eventCounts, (count) => count < n);
    batch(() => {
      while (this.schedule.value.steps.length > stepsToKeep) this.#undoOne();
      this.#replay();
    });
  }

  redo(): void {
    const next = this.#undone.value.at(-1);
    if (next === undefined) return;
    this.#undone.value = this.#undone.value.slice(0, -1);
    if ('before' in next) {
      this.#changes.value = [...this.#changes.value, next];
      this.#setAndReplay(next.after);
    } else {
      this.#send({ does: 'take', steps: [next] });
    }
  }

  /** Looks for a way to break the Raft, with a new seed each time. */
  search(): void {
    this.isSearching.value = true;
    this.#searches += 1;
    this.#runner.send({ does: 'search', seed: this.#searches });
  }

  /** Starts or stops time. After a failure, time stays stopped. */
  toggleTime(): void {
    this.isRunning.value = !this.isRunning.value && this.failure.value === null;
  }

  /** Lets no time pass until the returned function is called, so that the user can choose from a menu. */
  suspend(): () => void {
    this.#isSuspended = true;
    return () => {
      this.#isSuspended = false;
    };
  }

  /**
   * Advances the virtual time. The page calls this before each frame, with the real milliseconds since the last one.
   * While the worker is busy, the time adds up for the next request.
   */
  pass(ms: number): void {
    if (!this.isRunning.value || this.#isSuspended || this.failure.value !== null) return;
    if (this.schedule.value.steps.length >= RUN_STEPS_MAX - STEPS_SPARE) {
      this.isRunning.value = false;
      this.message.value =
        'The run is too long to go on. Continue from an earlier event, or start again.';
      return;
    }
    this.#passed += Math.min(ms, FRAME_MAX) * this.speed.value;
    if (this.#pending.length > 0) return;
    this.#send({ does: 'pass', ms: this.#passed, held: this.held.value });
    this.#passed = 0;
  }

  /** Holds a message back, or lets it go. */
  toggleHold(key: string): void {
    const held = new Set(this.held.value);
    toggle(held, key);
    this.#recordForUndo(this.schedule.value.steps.length);
    this.held.value = held;
  }

  /** Handles a response of the worker. */
  receive(response: PlayResponse): void {
    if (response.does === 'refused') {
      this.problem.value = response.problem;
      this.isSearching.value = false;
    }
    if (response.does === 'loaded') {
      this.reached.value = response.reached;
      this.extensions.value = response.extensions;
    }
    if (response.does === 'played') this.#storePlayed(response);
    if (response.does !== 'searched') return;
    const { found, extent } = response;
    this.isSearching.value = false;
    this.message.value = `${found === null ? 'No rule was broken' : 'This breaks a rule'}: ${extent}.`;
    if (found !== null) this.open(found);
  }

  /** Stores the steps and events that the worker has played. They replace the run if `fromStart`, or else extend it. */
  #storePlayed(played: PlayedSteps): void {
    const { fromStart, eventsAtStart, steps, events, ends, now, failure } = played;
    const request = this.#pending.shift();
    // A replay from the start is under way, and its response will replace this one.
    if (this.#pending.includes('play')) return;
    batch(() => {
      this.clock.value = now;
      if (!fromStart && steps.length === 0) return;
      // Time has added steps, so the undone ones cannot be redone.
      if (request === 'pass') this.#undone.value = [];
      if (!fromStart) this.opened.value = null;
      this.isReplaying.value = false;
      this.eventCounts = [...(fromStart ? [eventsAtStart] : this.eventCounts), ...ends];
      const { value } = this.schedule;
      this.schedule.value = { ...value, steps: fromStart ? steps : [...value.steps, ...steps] };
      this.events.value = fromStart ? events : [...this.events.value, ...events];
      this.failure.value = failure;
      if (failure !== null) this.isRunning.value = false;
      this.waiting.value = played.waiting;
      this.arrived.value = played.arrived;
      if (fromStart) this.changed.value = changesBetween(this.#oldEvents, events);
      if (this.#oldEvents !== null) this.message.value = changesText(this.changed.value.size);
      this.#oldEvents = null;
      const past = this.opened.value?.shown?.past;
      if (past !== undefined) this.showStep(past.step, past.event);
    });
  }

  /** Removes the last step, or undoes the last change. */
  #undoOne(): void {
    const { schedule, held } = this.#situation;
    const { steps } = schedule;
    const last = steps.at(-1);
    this.opened.value = null;
    const change = this.#changes.value.at(-1);
    if (change?.steps === steps.length) {
      this.#changes.value = this.#changes.value.slice(0, -1);
      this.#undone.value = [...this.#undone.value, { ...change, after: { schedule, held } }];
      this.schedule.value = change.before.schedule;
      this.held.value = change.before.held;
    } else if (last !== undefined) {
      this.#undone.value = [...this.#undone.value, last];
      this.schedule.value = { ...schedule, steps: steps.slice(0, -1) };
    }
  }

  get #situation(): Situation {
    return { schedule: this.schedule.value, held: this.held.value };
  }

  /** Remembers the present situation, so that a change can be undone. `steps` is the schedule's length after it. */
  #recordForUndo(steps: number): void {
    this.#changes.value = [...this.#changes.value, { before: this.#situation, steps }];
    this.#undone.value = [];
  }

  #setAndReplay({ schedule, held }: Situation, opened: TimedSchedule | null = null): void {
    batch(() => {
      this.schedule.value = schedule;
      this.held.value = held;
      this.opened.value = opened;
      this.#replay();
    });
  }

  #replay(): void {
    this.isReplaying.value = true;
    this.#send({ does: 'play', schedule: this.opened.value ?? this.schedule.value });
  }

  #send(request: PlayRequest): void {
    this.#pending.push(request.does);
    this.#runner.send(request);
  }
}

/** Removes an item from a set, or adds it if it is not there. */
function toggle(set: Set<string>, item: string): void {
  if (set.has(item)) set.delete(item);
  else set.add(item);
}
