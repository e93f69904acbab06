/** Numbers the events of all real servers in a single sequence. */
import type { EventHead, ReceiptHead } from '../trace/event.ts';
import type { RecordedInput } from './recorder.ts';

export class EventOrder {
  readonly #slowness: number;
  readonly #stepsMax: number;
  #n = 0;
  #start: number | null = null;
  /** The numbers of the newest steps, by server and time. */
  readonly #steps = new Map<string, number>();

  /**
   * @param slowness - See `SLOWNESS`. Event times are divided by this factor to match the timer durations.
   * @param stepsMax - The number of recent steps to remember, for matching a message to the step that sent it.
   */
  constructor(slowness: number, stepsMax = Number.POSITIVE_INFINITY) {
    this.#slowness = slowness;
    this.#stepsMax = stepsMax;
  }

  /** Returns the number and the time of the next event. For `at`, see `RecordedInput`. */
  next(at: number): EventHead {
    this.#start ??= at;
    this.#n += 1;
    return { n: this.#n, at: Math.round((at - this.#start) / this.#slowness) / 1000 };
  }

  /** Like `next`, but also returns the number of the event that sent the step's message. */
  nextStep({ at, server, input, sentAt }: RecordedInput): ReceiptHead {
    const head = this.next(at);
    const sender = input.type === 'deliver' ? input.message.from : server;
    const sent = this.#steps.get(`${sender} ${sentAt}`);
    this.#steps.set(`${server} ${at}`, head.n);
    const [oldest] = this.#steps.keys();
    if (this.#steps.size > this.#stepsMax && oldest !== undefined) this.#steps.delete(oldest);
    return { ...head, sentAt: sent };
  }
}
