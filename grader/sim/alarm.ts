/**
 * One timer of one machine.
 *
 * A follower resets its election timer with every heartbeat, but items cannot be removed from the event queue. So
 * each alarm has at most one valid wake-up in the queue. If the timer has since been postponed, that wake-up comes too
 * early and just queues the next one. A timer that is armed a hundred times costs one wake-up per timeout.
 *
 * All times are virtual microseconds; `Infinity` means never.
 */
const NEVER = Number.POSITIVE_INFINITY;

export class Alarm {
  #due = NEVER;
  /** The time of the valid wake-up. */
  #wakesAt = NEVER;

  /** The time at which the timer fires. */
  get due(): number {
    return this.#due;
  }

  /** Arms the timer and replaces an earlier setting. */
  set(due: number): void {
    this.#due = due;
  }

  cancel(): void {
    this.#due = NEVER;
  }

  /** Cancels the timer. Returns false if it was not armed. */
  stop(): boolean {
    const armed = this.#due !== NEVER;
    this.#due = NEVER;
    return armed;
  }

  /**
   * The time for the next wake-up, or `null` if the queue already has an early enough one or the timer is not armed.
   */
  nextWakeUp(): number | null {
    if (this.#due >= this.#wakesAt) return null;
    this.#wakesAt = this.#due;
    return this.#due;
  }

  /** Takes a wake-up from the queue. Returns false if it is not the valid one. */
  wake(now: number): boolean {
    if (this.#wakesAt !== now) return false;
    this.#wakesAt = NEVER;
    return true;
  }

  /**
   * Fires the timer just before the handler is called. Returns false if the server has armed or cancelled it in the
   * meantime: a slow or paused server first handles the inputs that came before the timeout.
   */
  fire(now: number): boolean {
    if (this.#due > now) return false;
    this.#due = NEVER;
    return true;
  }
}
