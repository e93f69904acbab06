/**
 * One run of a search, while it is being made up. A walk takes steps through this class, which numbers them, and keeps
 * them so that a later run can repeat them. It also keeps the messages that the steps have sent.
 */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { handlerOfMessage } from '../../sim/fault.ts';
import type { Machine } from '../../sim/machine.ts';
import type { RunInfo, StepEvent } from '../../trace/event.ts';
import type { SentMessage } from '../in-flight.ts';
import type { ScheduleStep } from '../schedule.ts';
import { type Judged, Player } from './player.ts';

type WithoutId<Step> = Step extends ScheduleStep ? Omit<Step, 'id'> : never;
/** A step that has no number yet. */
export type NextStep = WithoutId<ScheduleStep>;

export class SearchRun {
  readonly info: RunInfo;
  readonly player: Player;
  /** The servers and their machines, without the administrator. */
  readonly servers: readonly ServerId[];
  readonly machines: readonly Machine[];
  /** The steps that took place. The first one has the id 1. */
  readonly steps: ScheduleStep[] = [];
  /** The handler call of each step; `undefined` if it failed, or if there was none. */
  readonly calls: (StepEvent | undefined)[] = [];
  /** The messages of all steps, oldest first. */
  readonly sent: SentMessage[] = [];
  readonly #avoided: ReadonlySet<string>;
  /** The number of messages that {@link fresh} has returned. */
  #seen = 0;

  /** @param avoided - Handlers that must not be called, by their names. */
  constructor(info: RunInfo, judged: Judged, avoided: ReadonlySet<string>) {
    this.info = info;
    this.player = new Player(info, judged);
    this.machines = this.player.machines.filter(({ id }) => !info.puppets.includes(id));
    this.servers = this.machines.map(({ id }) => id);
    this.#avoided = avoided;
    this.#collect();
  }

  get hasFailed(): boolean {
    return this.player.ended !== null;
  }

  /** Takes a step. Returns false if it was impossible. */
  take(next: NextStep): boolean {
    return this.#take({ id: this.steps.length + 1, ...next });
  }

  #take(step: ScheduleStep): boolean {
    if (this.#avoided.has(step.does)) return false;
    const { events } = this.player;
    const before = events.length;
    if (!this.player.take(step)) return false;
    this.steps.push(step);
    this.calls.push(events.slice(before).find((event) => event.kind === 'step'));
    this.#collect();
    return true;
  }

  /** Takes the steps of an earlier run again. Afterwards, {@link fresh} returns only the messages of the last one. */
  repeat(steps: readonly ScheduleStep[]): void {
    for (const step of steps) {
      this.#seen = this.sent.length;
      this.#take(step);
    }
  }

  /** Returns the "fresh" messages: those that were sent since the last call of this method. */
  fresh(): SentMessage[] {
    const fresh = this.sent.slice(this.#seen);
    this.#seen = this.sent.length;
    return fresh;
  }

  /** The running leaders among some servers. */
  leaders(isAmong: (server: ServerId) => boolean): readonly Machine[] {
    return this.machines.filter(
      ({ id, booted, state }) => booted !== null && state?.role === 'leader' && isAmong(id),
    );
  }

  /** Keeps the messages of the last step, except those whose handler must not be called. */
  #collect(): void {
    for (const sent of this.player.sent) {
      const isAvoided =
        this.#avoided.size > 0 && this.#avoided.has(handlerOfMessage(sent.origin.type));
      if (!isAvoided) this.sent.push(sent);
    }
  }
}
