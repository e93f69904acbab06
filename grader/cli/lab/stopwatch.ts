/** Measures where a worker of `raft-lab lab` spends the time of a batch. */
import { performance } from 'node:perf_hooks';
import type { TimeSpent } from '../../practice/round/time-spent.ts';
import { clone } from '../../sandbox/load/clone.ts';

/** One call in this many is measured: the clock is slow beside a handler. A prime avoids the rhythm of a cluster. */
const SAMPLE = 17;

export class Stopwatch {
  #calls = 0;
  #began = 0;
  #cloneMs = 0;
  #handlerMs: Record<string, number> = {};
  /** The handler whose call is being measured. */
  #handler: string | null = null;
  #called = 0;

  get spent(): TimeSpent {
    const totalMs = performance.now() - this.#began;
    return { totalMs, cloneMs: this.#cloneMs, handlerMs: this.#handlerMs };
  }

  reset(): void {
    this.#began = performance.now();
    this.#cloneMs = 0;
    this.#handlerMs = {};
    this.#handler = null;
  }

  onCall(handler: string): void {
    this.#handler = ++this.#calls % SAMPLE === 0 ? handler : null;
    if (this.#handler !== null) this.#called = performance.now();
  }

  readonly onReturn = (): void => {
    if (this.#handler === null) return;
    const before = this.#handlerMs[this.#handler] ?? 0;
    this.#handlerMs[this.#handler] = before + SAMPLE * (performance.now() - this.#called);
    this.#handler = null;
  };

  /** The submission's `structuredClone`. */
  readonly clone = (value: unknown): unknown => {
    if (this.#handler === null) return clone(value);
    const start = performance.now();
    const copy = clone(value);
    this.#cloneMs += SAMPLE * (performance.now() - start);
    return copy;
  };
}
