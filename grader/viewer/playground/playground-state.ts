/**
 * The state of the playground: a schedule that grows as the user clicks, and the resulting run.
 *
 * The schedule is a list of steps, such as "deliver this message" or "crash s1", and it determines the run. Some steps
 * are the user's actions, and time takes the others. To undo an action, the playground replays the schedule from before
 * it. When the code changes, it replays the whole schedule.
 *
 * The servers run in a worker. The methods here send it requests, and {@link PlaygroundState.receive} stores its
 * responses in signals, from which the page draws itself.
 */

import { batch, computed, type ReadonlySignal, signal } from '@preact/signals';
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { keyOf, type SentMessage } from '../../run/in-flight.ts';
import { FEATURES, type Feature } from '../../run/lab.ts';
import type { TimedSchedule } from '../../run/timed-schedule.ts';
import type { CompiledCode } from '../../sandbox/compiled-code.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { BoundMessage } from '../bound-message.ts';
import { countWhile, type FailedMoment, pictureOf } from '../drawing/picture.ts';
import { RunView } from '../drawing/run-view.ts';
import { withoutStarts } from '../drawing/views.ts';
import { freshCommand } from '../primer/calculator.ts';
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
import { RunHistory, type Situation } from './run-history.ts';

/** Runs the servers: a Web Worker, which can be terminated. */
export interface ServerRunner {
  send(request: PlayRequest): void;
  /** Terminates the worker and starts a new one. */
  restart(): void;
}

/** A request that the worker has not answered yet. */
interface UnansweredRequest {
  readonly does: PlayRequest['does'];
  /** For an action of the user: the situation before it. */
  readonly before?: Situation | undefined;
}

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
    const n = failure.earlierStep;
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
  /** The number of the user's actions so far, including undo and redo. */
  readonly actions = signal(0);
  /** The code that the worker has got. */
  readonly #code = signal<CompiledCode | null>(null);
  /** The answer to the last command of the user. It goes with the next action, or with other code. */
  readonly message = new BoundMessage(this.actions, this.#code, this.problem);
  /** True while timers fire and messages arrive on their own. */
  readonly isRunning = signal(false);
  /** The reason why the page has stopped time. */
  readonly stopReason = new BoundMessage(this.actions, this.isRunning);
  /** Virtual milliseconds per real millisecond. At 0.04, an election timeout of 200 ms takes 5 s. */
  readonly speed = signal(0.04);
  /** The current virtual time in milliseconds. */
  readonly clock = signal(0);
  /** The virtual time of the selected event, in milliseconds. At the last event, it is the current time. */
  readonly now: ReadonlySignal<number> = computed(() => {
    const { event } = this.runView.current.value ?? {};
    return event === undefined || event === this.events.value.at(-1) ? this.clock.value : event.at;
  });
  readonly #history = new RunHistory();
  readonly canUndo = this.#history.canUndo;
  readonly canRedo = this.#history.canRedo;
  /** The total number of events at the start, and after each step. */
  eventCounts: readonly number[] = [];
  readonly #runner: ServerRunner;
  /** The events of this run before the code changed, to be compared with the new ones. */
  #oldEvents: readonly TraceEvent[] | null = null;
  /** The number of searches so far, which is also the seed of the last one. */
  #searches = 0;
  /** True while a menu or a dialog keeps time from passing. */
  #isSuspended = false;
  /** The oldest comes first. */
  #pending: UnansweredRequest[] = [];
  /** The actions that wait until the worker has answered the one before them. */
  #queued: (() => void)[] = [];
  /** The last schedule that {@link follow} got. */
  #followed: TimedSchedule | null = null;
  /** The virtual time that has passed since the last request. */
  #passed = 0;

  constructor(runner: ServerRunner) {
    this.#runner = runner;
  }

  /** Uses new code and plays the same steps on it. Code that is running already changes nothing. */
  load(code: CompiledCode): void {
    const isSame = JSON.stringify(code) === JSON.stringify(this.#code.value);
    if (isSame && this.problem.value === null) return;
    this.#code.value = code;
    this.problem.value = null;
    this.isSearching.value = false;
    // During a replay, the events belong to another run or to even older code.
    const hasEvents = !this.isReplaying.value && this.events.value.length > 0;
    if (hasEvents && !isSame) this.#oldEvents = this.events.value;
    this.#runner.restart();
    this.#runner.send({ does: 'load', bundle: code });
    this.#pending = [];
    this.#queued = [];
    this.#replay();
  }

  /**
   * Starts again with another schedule.
   *
   * @param author - `page` for the run that a page begins with, which the user cannot undo.
   */
  open(opened: TimedSchedule, author: 'user' | 'page' = 'user'): void {
    const { shown, ...schedule } = opened;
    this.#act(() => {
      const isUnused = this.schedule.value.steps.length === 0 && !this.canUndo.value;
      if (author === 'user' && isUnused && schedule.steps.length > 0) this.#history.adopt(schedule);
      else if (author === 'user') this.#history.record(this.#situation);
      const held = new Set(shown?.held?.map(keyOf));
      this.#setAndReplay({ schedule, held, now: 0 }, opened);
    });
  }

  /** Shows an event of a step, by default its last one. Both count from 1. */
  showStep(step: number, event = Number.POSITIVE_INFINITY): void {
    const [before = 0, after = before] = [this.eventCounts[step - 1], this.eventCounts[step]];
    this.runView.showEvent(Math.min(before + event, after));
  }

  /** Starts a server that belongs to no configuration yet, and plays the same steps again. */
  addServer(): void {
    this.#change(({ schedule }) => {
      const added = SERVERS.filter((server) => !schedule.servers.includes(server)).slice(0, 1);
      const servers = [...realServersOf(schedule), ...added, ...schedule.puppets];
      return { schedule: { ...schedule, servers } };
    });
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
    else this.#setAndReplay({ schedule, held: this.held.value, now: 0 });
  }

  /** Takes steps, as one action. */
  take(...steps: readonly NewStep[]): void {
    this.#act(() => this.#send({ does: 'take', steps }, this.#situation));
  }

  /** Gives a new command to a server. */
  propose(server: ServerId): void {
    this.#act(() => {
      const { steps } = this.schedule.value;
      const earlier = steps.flatMap((step) =>
        step.does === 'clientRequest' ? [step.command] : [],
      );
      const step = { does: 'clientRequest', server, command: freshCommand(earlier) } as const;
      this.#send({ does: 'take', steps: [step] }, this.#situation);
    });
  }

  /** Returns to the moment before the user's last action, and stops time. */
  undo(): void {
    this.#travel((present) => this.#history.undo(present));
  }

  redo(): void {
    this.#travel((present) => this.#history.redo(present));
  }

  /** Drops all steps after event `n`. */
  returnTo(n: number): void {
    this.isRunning.value = false;
    const stepCount = countWhile(this.eventCounts, (count) => count < n);
    this.#change(() => ({ stepCount, now: 0 }));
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

  /** Stops time without the user's wish, and says why. */
  stop(reason: string): void {
    this.isRunning.value = false;
    this.stopReason.say(reason);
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
      this.stop('The run is too long to go on. Continue from an earlier event, or start again.');
      return;
    }
    this.#passed += Math.min(ms, FRAME_MAX) * this.speed.value;
    if (this.#pending.length > 0) return;
    this.#send({ does: 'pass', ms: this.#passed, held: this.held.value });
    this.#passed = 0;
  }

  /** Holds a message back, or lets it go. */
  toggleHold(key: string): void {
    this.#act(() => {
      const held = new Set(this.held.value);
      toggle(held, key);
      this.#history.record(this.#situation);
      this.held.value = held;
    });
  }

  /** Handles a response of the worker. */
  receive(response: PlayResponse): void {
    if (response.does === 'refused') {
      this.problem.value = response.problem;
      this.isSearching.value = false;
      this.#pending = [];
      this.#queued = [];
    }
    if (response.does === 'loaded') {
      this.reached.value = response.reached;
      this.extensions.value = response.extensions;
    }
    if (response.does === 'played') {
      this.#storePlayed(response);
      while (this.#queued.length > 0 && !this.#isActing) this.#queued.shift()?.();
    }
    if (response.does !== 'searched') return;
    const { found, extent } = response;
    this.isSearching.value = false;
    if (found !== null) this.open(found);
    this.message.say(`${found === null ? 'No rule was broken' : 'This breaks a rule'}: ${extent}.`);
  }

  /** Stores the steps and events that the worker has played. They replace the run if `fromStart`, or else extend it. */
  #storePlayed(played: PlayedSteps): void {
    const { fromStart, eventsAtStart, steps, events, ends, now, failure } = played;
    const request = this.#pending.shift();
    // A replay from the start is under way, and its response will replace this one.
    if (this.#pending.some(({ does }) => does === 'play')) return;
    batch(() => {
      this.clock.value = now;
      if (!fromStart && steps.length === 0) return;
      if (request?.before !== undefined) this.#history.record(request.before);
      // Time has added steps, so the undone actions cannot be redone.
      if (request?.does === 'pass') this.#history.forgetUndone();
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
      if (this.#oldEvents !== null) this.message.say(changesText(this.changed.value.size));
      this.#oldEvents = null;
      const past = this.opened.value?.shown?.past;
      if (past !== undefined) this.showStep(past.step, past.event);
    });
  }

  get #situation(): Situation {
    return { schedule: this.schedule.value, held: this.held.value, now: this.clock.value };
  }

  /** True while the schedule lacks the steps of the user's last action. */
  get #isActing(): boolean {
    return this.problem.value === null && this.#pending.some(({ before }) => before !== undefined);
  }

  /** Carries out an action of the user, as soon as the one before it is in the schedule. */
  #act(action: () => void): void {
    this.actions.value += 1;
    this.#oldEvents = null;
    if (this.#isActing) this.#queued.push(action);
    else action();
  }

  /** An action that changes the situation, and plays it from the start. */
  #change(changeOf: (before: Situation) => Partial<Situation>): void {
    this.#act(() => {
      const before = this.#situation;
      this.#history.record(before);
      this.#setAndReplay({ ...before, ...changeOf(before) });
    });
  }

  /** Goes to a situation of the history, if there is one. */
  #travel(targetFrom: (present: Situation) => Situation | undefined): void {
    this.isRunning.value = false;
    this.#act(() => {
      const target = targetFrom(this.#situation);
      if (target !== undefined) this.#setAndReplay(target);
    });
  }

  #setAndReplay(
    { schedule, stepCount, held, now }: Situation,
    opened: TimedSchedule | null = null,
  ): void {
    batch(() => {
      this.schedule.value = { ...schedule, steps: schedule.steps.slice(0, stepCount) };
      this.held.value = held;
      this.clock.value = now;
      this.opened.value = opened;
      this.#replay();
    });
  }

  #replay(): void {
    this.isReplaying.value = true;
    const present = { ...this.schedule.value, shown: { now: this.clock.value } };
    this.#send({ does: 'play', schedule: this.opened.value ?? present });
  }

  #send(request: PlayRequest, before?: Situation): void {
    this.#pending.push({ does: request.does, before });
    this.#runner.send(request);
  }
}

/** Removes an item from a set, or adds it if it is not there. */
function toggle(set: Set<string>, item: string): void {
  if (set.has(item)) set.delete(item);
  else set.add(item);
}
