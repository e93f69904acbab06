/** One run of a search: a player, the steps that it has taken, and the messages that can still arrive. */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { handlerOfMessage } from '../../sim/fault.ts';
import type { Machine } from '../../sim/machine.ts';
import type { RunInfo, StepEvent } from '../../trace/event.ts';
import type { SentMessage } from '../in-flight.ts';
import type { NetworkStep, ServerStep } from '../schedule.ts';
import { type Judged, Player } from './player.ts';

/** A step of a search. There are no puppets. */
export type SearchStep = NetworkStep | ServerStep;

type WithoutId<Step> = Step extends SearchStep ? Omit<Step, 'id'> : never;
/** A step that has no number yet. */
export type NextStep = WithoutId<SearchStep>;

export class SearchRun {
  readonly info: RunInfo;
  readonly player: Player;
  /** The steps that took place. The first one has the id 1. */
  readonly steps: SearchStep[] = [];
  /** The handler call of each step; `undefined` if the handler failed. */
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
    this.#avoided = avoided;
    this.#collect();
  }

  get machines(): readonly Machine[] {
    return this.player.machines;
  }

  get hasFailed(): boolean {
    return this.player.ended !== null;
  }

  /** Takes a step. Returns false if it was impossible. */
  take(next: NextStep): boolean {
    return this.#take({ id: this.steps.length + 1, ...next });
  }

  #take(step: SearchStep): boolean {
    if (this.#avoided.has(step.does)) return false;
    const { events } = this.player;
    const before = events.length;
    if (!this.player.take(step)) return false;
    this.steps.push(step);
    this.calls.push(events.slice(before).find((event) => event.kind === 'step'));
    this.#collect();
    return true;
  }

  /** Takes the steps of an earlier run again. Their messages are no longer fresh, except those of the last step. */
  repeat(steps: readonly SearchStep[]): void {
    for (const step of steps) {
      this.#seen = this.sent.length;
      this.#take(step);
    }
  }

  /** Returns the messages that were sent since the last call. */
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

  #collect(): void {
    for (const sent of this.player.sent) {
      const isAvoided =
        this.#avoided.size > 0 && this.#avoided.has(handlerOfMessage(sent.origin.type));
      if (!isAvoided) this.sent.push(sent);
    }
  }
}
