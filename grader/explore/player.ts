/**
 * Plays a schedule on any Raft, step by step.
 *
 * It uses the simulator's cluster, but all messages and timers wait. Only a step delivers a message or fires a
 * timer. So a schedule has the same events as a simulated run, and the same properties judge it.
 */
import { type Violation, watchAll } from '../checkers/judge.ts';
import type { Property } from '../checkers/property.ts';
import type { InFlight, SentMessage } from '../run/in-flight.ts';
import type { Schedule, ScheduleStep } from '../run/schedule.ts';
import { ScheduledCluster } from '../run/scheduled-cluster.ts';
import type { Subject } from '../run/subject.ts';
import type { RunEnded } from '../run/verdict.ts';
import { verdictOfError, verdictOfViolation } from '../run/verdict-of-error.ts';
import { Cluster } from '../sim/cluster.ts';
import type { Machine } from '../sim/machine.ts';
import { CALM } from '../sim/network.ts';
import type { StateMachine } from '../sim/service.ts';
import type { RunInfo, TraceEvent } from '../trace/event.ts';

/** A Raft, and the rules that it must obey. */
export interface Judged {
  readonly subject: Subject;
  readonly properties: readonly Property[];
  /** Called before every handler call. */
  calling?(server: number, handler: string): void;
}

export interface PlayedSchedule {
  /** The steps that took place. */
  readonly steps: readonly ScheduleStep[];
  readonly events: readonly TraceEvent[];
  /** The broken rule, or the error of a handler; `null` if the Raft passed. */
  readonly ended: RunEnded | null;
}

/** Plays a schedule until its end or the first failure. */
export function playSchedule(schedule: Schedule, judged: Judged): PlayedSchedule {
  const player = new Player(schedule, judged);
  const steps = schedule.steps.filter((step) => player.take(step));
  return { steps, events: player.events, ended: player.ended };
}

/** The state machine of every server: it holds the last command. */
const register: StateMachine = {
  initial: null,
  apply: (_state, command) => ({ state: command, result: null }),
};

/** The time between two steps in milliseconds. It only keeps the servers below the limit of messages per second. */
const STEP_TIME = 1;

/** A cluster in which only the given steps happen. */
export class Player {
  readonly events: TraceEvent[] = [];
  /** The messages that the last step sent. */
  sent: readonly SentMessage[] = [];
  /** The first failure. Nothing happens after it. */
  ended: RunEnded | null = null;
  readonly #subject: Subject;
  readonly #cluster: Cluster;
  readonly #scheduled: ScheduledCluster;

  constructor(run: RunInfo, { subject, properties, calling }: Judged) {
    const judge = watchAll(properties, run);
    this.#subject = subject;
    this.#cluster = new Cluster({
      run,
      weather: CALM,
      service: { machine: register },
      boot: (server) => subject.boot(server),
      observe: (event) => this.#observe(event, judge(event)),
      ...(calling === undefined ? {} : { calling }),
    });
    this.#scheduled = new ScheduledCluster(this.#cluster, () => true);
    this.#try(0, () => this.#cluster.start());
  }

  /** The servers with their states, disks and timers. */
  get machines(): readonly Machine[] {
    return this.#cluster.machines;
  }

  get inFlight(): InFlight {
    return this.#scheduled.inFlight;
  }

  /** Virtual time in milliseconds. */
  get now(): number {
    return this.#cluster.now / 1000;
  }

  /** Takes a step at a virtual time in milliseconds. Returns false if it was impossible. */
  take(step: ScheduleStep, at = this.now + STEP_TIME): boolean {
    if (this.ended !== null) return false;
    const before = this.events.length;
    this.#cluster.now = Math.round(at * 1000);
    this.#try(step.id, () => this.#scheduled.take(step));
    return this.events.length > before;
  }

  #observe(event: TraceEvent, violation: Violation | null): void {
    this.events.push(event);
    if (violation !== null) throw verdictOfViolation(violation);
  }

  #try(id: number, happen: () => void): void {
    try {
      happen();
    } catch (error) {
      this.ended = verdictOfError(error, (thrown) => this.#subject.explain(thrown));
    }
    this.sent = this.#scheduled.collect(id);
  }
}
