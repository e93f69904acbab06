/**
 * The clock of a run, and the record of its steps and events. A step is one action of the schedule, such as "deliver
 * this packet". It causes events, such as handler calls. Each event is judged as it happens.
 */

import { withCommas } from '../../base/text/with-commas.ts';
import type { Excuse } from '../../checkers/property.ts';
import { runAs } from '../../run/past-failures.ts';
import { OutOfBudget } from '../../sim/fault.ts';
import type { ServiceEvent } from '../event.ts';
import { ServiceJudge } from '../properties/index.ts';
import type { ServiceOptions } from '../scenario.ts';
import type { ServiceAction, ServiceRun, TakenAction } from '../schedule.ts';

/** A run with more events is assumed to be endless. */
const EVENTS_MAX = 1_000_000;

export class EventLog {
  /** Virtual time in microseconds. */
  now = 0;
  /** The number of events so far. */
  count = 0;
  handlerCalls = 0;
  /** The id of the step under way, or of the last one. */
  stepId = 0;
  readonly judge: ServiceJudge;
  readonly isRecording: boolean;
  /** Empty unless the run is recorded. */
  readonly events: ServiceEvent[] = [];
  readonly steps: TakenAction[] = [];
  /** For each step, the number of events before it. */
  readonly #starts: number[] = [];

  constructor(run: ServiceRun, options: ServiceOptions) {
    const { record = false, onlySafety = false, subject } = options;
    const excuse: Excuse = options.excuse ?? (({ caps }) => onlySafety && !caps);
    this.judge = new ServiceJudge(run, excuse, subject.omitsZeros);
    this.isRecording = record;
  }

  /** Virtual time in milliseconds. */
  get at(): number {
    return this.now / 1000;
  }

  /**
   * Counts a new event, and returns its number. If no property needs the event and the run is not recorded, the caller
   * can skip `add`. The numbers are the same either way.
   */
  nextNumber(): number {
    if (this.count >= EVENTS_MAX) {
      throw new OutOfBudget(`the run has more than ${withCommas(EVENTS_MAX)} events`);
    }
    return ++this.count;
  }

  /**
   * Records an event, and judges it.
   *
   * @throws `RunEnded` if the event breaks a property.
   */
  add(event: ServiceEvent): void {
    if (this.isRecording) this.events.push(event);
    const ended = runAs('kit', () => this.judge.see(event));
    if (ended !== null) throw ended;
  }

  /** Adds the step under way to the schedule. */
  addStep(action: ServiceAction): void {
    this.steps.push({ id: this.stepId, at: this.at, action });
    this.#starts.push(this.count);
  }

  /** Removes the last step, which turned out to be impossible. */
  removeStep(): void {
    this.steps.pop();
    this.#starts.pop();
  }

  /** Forgets everything after an event. */
  cutAfter({ n, at }: ServiceEvent): void {
    while ((this.#starts.at(-1) ?? 0) >= n) this.removeStep();
    this.events.splice(n);
    this.count = n;
    this.now = Math.round(at * 1000);
  }
}
