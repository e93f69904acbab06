/** Reports the steps of a real server to the process that started it, as lines of a trace. */
import type { Effect, PersistentState, ServerState } from '../../skeleton/contract/index.ts';
import { isIdle } from '../run/report/story.ts';
import type { StepEvent } from '../trace/event.ts';
import { type EventLine, LineWriter } from '../trace/lines.ts';
import { changesNoState } from '../trace/log.ts';
import { shortLine, shortState } from './short-lines.ts';

/** Sends a line, and calls `done` afterwards. Returns false if too many lines are queued. */
type SendLine = (line: EventLine, done: () => void) => boolean;

export class Reporter {
  readonly #send: SendLine;
  /** The reader may know a disk from before this process started. So the first disk is written whole. */
  readonly #writer = new LineWriter({ startsWithEmptyDisks: false });
  /** The state in the last line. The next line has all changes since then, also those of skipped steps. */
  #reported: ServerState | null = null;
  /** True while the other process reads too slowly. Steps are skipped meanwhile. */
  #isBehind = false;
  /** The newest disk, and the newest input of the state machine, that no line has had yet. The next line adds them. */
  #unreportedDisk: Effect | undefined;
  #unreportedApply: Effect | undefined;

  /** @param disk - The state with which the server starts. */
  constructor(send: SendLine, disk: PersistentState | null = null) {
    this.#send = send;
    if (disk !== null) this.#unreportedDisk = { type: 'persist', state: disk };
  }

  /** Reports a step, unless it is an idle heartbeat. */
  add(event: StepEvent): void {
    if (this.#isBehind) {
      this.#unreportedDisk = event.effects.findLast(isPersist) ?? this.#unreportedDisk;
      this.#unreportedApply = event.effects.findLast(feedsMachine) ?? this.#unreportedApply;
      return;
    }
    const before = this.#reported;
    const state = shortState(event.state, before);
    const unreported = [this.#unreportedDisk, this.#unreportedApply].filter(
      (one) => one !== undefined,
    );
    const effects = [...unreported, ...event.effects].map((effect) =>
      effect.type === 'persist' ? { ...effect, state: shortState(effect.state, null) } : effect,
    );
    const step = { ...event, before, state, effects };
    if (unreported.length === 0 && isIdle(step)) return;
    this.#unreportedDisk = undefined;
    this.#unreportedApply = undefined;
    this.#reported = state;
    const line = shortLine(this.#writer.lineOf(step));
    const onSent = (): void => {
      this.#isBehind = false;
    };
    const hasRoom = this.#send(line, onSent);
    this.#isBehind = !hasRoom;
  }
}

function isPersist({ type }: Effect): boolean {
  return type === 'persist';
}

function feedsMachine(effect: Effect): boolean {
  return effect.type === 'restore' || (effect.type === 'apply' && !changesNoState(effect.entry));
}
