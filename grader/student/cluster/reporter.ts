/** Reports the steps of a real server to the process that started it, as lines of a trace. */
import { isIdle } from '../../run/report/story.ts';
import type { StepEvent } from '../../trace/event.ts';
import { type EventLine, LineWriter } from '../../trace/lines.ts';

/** Sends a line, and calls `done` afterwards. Returns false if too many lines are queued. */
type SendLine = (line: EventLine, done: () => void) => boolean;

export class Reporter {
  readonly #send: SendLine;
  #writer = new LineWriter();
  /** True while the other process reads too slowly. */
  #isBehind = false;

  constructor(send: SendLine) {
    this.#send = send;
  }

  /** Reports a step, unless it is an idle heartbeat. */
  add(event: StepEvent): void {
    if (this.#isBehind || isIdle(event)) return;
    const hasRoom = this.#send(this.#writer.lineOf(event), () => {
      this.#isBehind = false;
    });
    if (hasRoom) return;
    // Skips steps until the reader catches up. The next line then contains the whole state.
    this.#isBehind = true;
    this.#writer = new LineWriter();
  }
}
