/**
 * Numbers the events of all real servers in a single sequence, as a trace needs it.
 *
 * A real server knows only timestamps: `at` is the time of its step in microseconds, and `sentAt` that of the step that
 * sent its message. In a trace, an event has a number `n` and a time in milliseconds since the start, and `sentAt` is
 * the number of the sending event. This class converts the first form to the second. It must get the events in order.
 */
import type { EventHead, ReceiptHead } from '../trace/event.ts';
import type { RecordedInput } from './recorder.ts';

export class EventOrder {
  readonly #slowness: number;
  readonly #stepsMax: number;
  #n = 0;
  #start: number | null = null;
  /** The event numbers of the newest steps. A key is a server and a timestamp, such as `s1 81234567`. */
  readonly #steps = new Map<string, number>();

  /**
   * @param slowness - The factor by which real timers are slower than the Raft asks. Times are divided by it.
   * @param stepsMax - The number of recent steps to remember, for matching a message to the step that sent it.
   */
  constructor(slowness: number, stepsMax = Number.POSITIVE_INFINITY) {
    this.#slowness = slowness;
    this.#stepsMax = stepsMax;
  }

  /** Returns the number and the time of the next event, whose timestamp is `at`. */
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
    // A map keeps its keys in the order in which they were added.
    const [oldest] = this.#steps.keys();
    if (this.#steps.size > this.#stepsMax && oldest !== undefined) this.#steps.delete(oldest);
    return { ...head, sentAt: sent };
  }
}
