/** Reports the steps of a real server to the process that started it, as lines of a trace. */
import type { ServerState } from '../../skeleton/contract/index.ts';
import { isIdle } from '../run/report/story.ts';
import type { StepEvent } from '../trace/event.ts';
import { type EventLine, LineWriter } from '../trace/lines.ts';
import { shortLine, shortState } from './short-lines.ts';

/** Sends a line, and calls `done` afterwards. Returns false if too many lines are queued. */
type SendLine = (line: EventLine, done: () => void) => boolean;

export class Reporter {
  readonly #send: SendLine;
  readonly #writer = new LineWriter();
  /** The state in the last line. The next line has all changes since then, also those of skipped steps. */
  #reported: ServerState | null = null;
  /** True while the other process reads too slowly. Steps are skipped meanwhile. */
  #isBehind = false;

  constructor(send: SendLine) {
    this.#send = send;
  }

  /** Reports a step, unless it is an idle heartbeat. */
  add(event: StepEvent): void {
    if (this.#isBehind) return;
    const before = this.#reported;
    const state = shortState(event.state, before);
    const effects = event.effects.map((effect) =>
      effect.type === 'persist' ? { ...effect, state: shortState(effect.state, null) } : effect,
    );
    const step = { ...event, before, state, effects };
    if (isIdle(step)) return;
    this.#reported = state;
    const line = shortLine(this.#writer.lineOf(step));
    const onSent = (): void => {
      this.#isBehind = false;
    };
    const hasRoom = this.#send(line, onSent);
    this.#isBehind = !hasRoom;
  }
}
