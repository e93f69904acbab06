/** The events of a running cluster, for everybody who watches it. */
import type { RunInfo } from '../trace/event.ts';
import type { EventLine, TraceLine } from '../trace/lines.ts';
import { RecentRun } from '../trace/recent-run.ts';
import { EventOrder } from './event-order.ts';
import { clock } from './recorder.ts';

/** The number of events that a new watcher gets. */
const RECENT = 300;
/** The number of recent steps to remember, so that a message's arrow can start at the step that sent it. */
const SENDERS = 10_000;
/** The time to wait for late reports from other servers, in milliseconds. */
const DELAY_MS = 50;

type LiveListener = (lines: readonly TraceLine[]) => void;

export class LiveRun {
  readonly #order: EventOrder;
  readonly #recent: RecentRun;
  readonly #watchers = new Set<LiveListener>();
  /** Events that are held back because an earlier event may still arrive. */
  #waiting: EventLine[] = [];

  constructor(run: RunInfo, slowness: number) {
    this.#order = new EventOrder(slowness, SENDERS);
    this.#recent = new RecentRun(run, RECENT);
  }

  /** Adds an event. Its `at` comes from `clock()`. Its number and its time in the run are set later. */
  add(line: EventLine): void {
    if (this.#waiting.length === 0) this.#wait();
    this.#waiting.push(line);
  }

  /** Calls `watcher` with the recent events, and then with all new ones. Returns a function that unsubscribes. */
  watch(watcher: LiveListener): () => void {
    watcher(this.#recent.lines);
    this.#watchers.add(watcher);
    return () => this.#watchers.delete(watcher);
  }

  #wait(): void {
    setTimeout(() => this.#publish(), DELAY_MS).unref();
  }

  /** Numbers the events that have waited long enough, and gives them to the watchers. The others keep waiting. */
  #publish(): void {
    // The clock counts microseconds.
    const until = clock() - DELAY_MS * 1000;
    const sorted = this.#waiting.sort((one, other) => one.at - other.at);
    this.#waiting = sorted.filter(({ at }) => at > until);
    if (this.#waiting.length > 0) this.#wait();
    const ready = sorted.filter(({ at }) => at <= until);
    const lines = ready.map((line): EventLine => {
      return line.kind === 'step'
        ? { ...line, ...this.#order.nextStep(line) }
        : { ...line, ...this.#order.next(line.at) };
    });
    for (const line of lines) this.#recent.add(line);
    for (const watcher of this.#watchers) watcher(lines);
  }
}
