/** A timer of a Raft, a service or a client, on the real clock. */

/** The factor by which timer durations are multiplied, so that a slow disk does not look like a dead leader. */
export const SLOWNESS = 2;

/** The longest delay of `setTimeout`. With a longer one, Node.js fires at once. */
const DELAY_MAX_MS = 2 ** 31 - 1;

export class RealTimer {
  readonly #ring: () => void;
  #alarm: NodeJS.Timeout | undefined;

  constructor(ring: () => void) {
    this.#ring = ring;
  }

  /** Starts the timer, and cancels its earlier setting. */
  set(ms: number): void {
    this.cancel();
    const ring = (): void => {
      if (this.#alarm === alarm) this.#ring(); // Otherwise it was set again or cancelled.
    };
    // After a pause of the process, the timer is overdue, but a heartbeat may be waiting in a socket. Two
    // `setImmediate` let Node.js go once round its event loop, so that such messages are handled before the timeout.
    const due = (): unknown => setImmediate(() => setImmediate(ring));
    const alarm = setTimeout(due, Math.min(ms * SLOWNESS, DELAY_MAX_MS));
    this.#alarm = alarm;
  }

  cancel(): void {
    clearTimeout(this.#alarm);
    this.#alarm = undefined;
  }
}
