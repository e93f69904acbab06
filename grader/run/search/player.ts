/**
 * Plays a schedule on any Raft, step by step.
 *
 * It uses the simulator's cluster, but all messages and timers wait. Only a step delivers a message or fires a
 * timer. So a schedule has the same events as a simulated run, and the same properties judge it.
 */

import type { Message } from '../../../skeleton/contract/index.ts';
import { isSafetyRule } from '../../checkers/harmless.ts';
import { type Violation, watchAll } from '../../checkers/judge.ts';
import { safetyRulesOf } from '../../checkers/property.ts';
import { Cluster } from '../../sim/cluster.ts';
import type { Machine } from '../../sim/machine.ts';
import { CALM } from '../../sim/network.ts';
import type { StateMachine } from '../../sim/service.ts';
import type { RunInfo, TraceEvent } from '../../trace/event.ts';
import { handlerOf } from '../../trace/handler.ts';
import type { InFlight, SentMessage } from '../in-flight.ts';
import type { Judged } from '../scenario-search.ts';
import type { Healing, Schedule, ScheduleStep } from '../schedule.ts';
import { ScheduledCluster } from '../scheduled-cluster.ts';
import type { Subject } from '../subject.ts';
import type { RunEnded, RunResult } from '../verdict.ts';
import { verdictOfError, verdictOfViolation } from '../verdict-of-error.ts';
import { checkLiveness, majorityTest, startTimers } from './liveness-check.ts';

export type { Judged };

/**
 * Chooses the rules with which a failed run is played again, so that it can reach the same failure.
 *
 * If the run broke a safety rule, or failed after it went on past harmless rules, only the safety rules are checked. A
 * harmless one could end it too early. If it broke the sampled rule, that rule now judges every step of the handler
 * that broke it.
 */
export function judgeOf(
  judged: Judged,
  { rule, handler, harmless, isExcused }: Partial<RunResult>,
): Judged {
  const { sampledRule, properties } = judged;
  const failedAfterHarmless = harmless && !isExcused;
  if (isSafetyRule(rule) || failedAfterHarmless)
    return { ...judged, properties: safetyRulesOf(properties) };
  if (sampledRule === undefined || sampledRule.id !== rule?.id) return judged;
  const forHandler = sampledRule.only(
    (event) => 'input' in event && handlerOf(event.input) === handler,
  );
  return { ...judged, properties: [...properties, forHandler] };
}

export interface PlayedSchedule {
  /** The steps that took place. */
  readonly steps: readonly ScheduleStep[];
  readonly events: readonly TraceEvent[];
  /** The number of events before the liveness check; all events if there was none. */
  readonly untimed: number;
  /** The broken rule, or the error of a handler; `null` if the Raft passed. */
  readonly ended: RunEnded | null;
}

/**
 * Plays a schedule until its end or the first failure.
 *
 * @param patienceMs - See {@link Player.checkLiveness}.
 */
export function playSchedule(
  schedule: Schedule,
  judged: Judged,
  patienceMs?: number,
): PlayedSchedule {
  const player = new Player(schedule, judged);
  const steps: ScheduleStep[] = [];
  for (const step of schedule.steps) {
    const tookPlace = player.take(step);
    if (tookPlace) steps.push(step);
  }
  const untimed = player.events.length;
  if (schedule.healing !== undefined) player.checkLiveness(schedule.healing, patienceMs);
  return { steps, events: player.events, untimed, ended: player.ended };
}

/** The state machine of every server: it holds the last command. */
const register: StateMachine = {
  initial: null,
  apply: (_state, command) => ({ state: command, result: null }),
};

/** The time between two steps in milliseconds. It only keeps them apart in a picture. */
const STEP_TIME = 1;
/** The step id for messages that are sent outside any step, such as in a liveness check. No step can deliver them. */
const NO_STEP = -1;
/** The step id for messages that are sent when the servers first start. */
const BOOT = 0;

/** A cluster in which only the given steps happen, except in a liveness check. */
export class Player {
  readonly events: TraceEvent[] = [];
  /** The messages that the last step sent. */
  sent: readonly SentMessage[] = [];
  /** The first failure. Nothing happens after it. */
  ended: RunEnded | null = null;
  /** The liveness check that failed, if that is the failure, and the number of events before it. */
  stall: { readonly healing: Healing; readonly after: number } | null = null;
  readonly #run: RunInfo;
  readonly #subject: Subject;
  readonly #cluster: Cluster;
  readonly #scheduled: ScheduledCluster;
  /** True while messages arrive without a step. */
  #isCheckingLiveness = false;

  constructor(run: RunInfo, { subject, properties, calling }: Judged) {
    const judge = watchAll(properties, run);
    this.#run = run;
    this.#subject = subject;
    this.#cluster = new Cluster({
      run,
      weather: CALM,
      service: { machine: register },
      boot: (...start) => subject.boot(...start),
      observe: (event) => this.#observe(event, judge(event)),
      ...(calling === undefined ? {} : { calling }),
    });
    this.#scheduled = new ScheduledCluster(this.#cluster, () => !this.#isCheckingLiveness);
    this.#try(BOOT, () => this.#cluster.start());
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

  /** Delivers a message that an earlier event sent, also during a liveness check. Its replies are lost. */
  deliverAgain(message: Message, sentAt: number): void {
    if (this.ended !== null) return;
    const cluster = this.#cluster;
    const [from, to] = [cluster.place(message.from), cluster.place(message.to)];
    this.#try(NO_STEP, () => cluster.deliver({ kind: 'message', from, to, message, sentAt }));
  }

  /**
   * Lets time pass until some servers have made progress, see `liveness-check.ts`. Does nothing if they have
   * no majority.
   *
   * @param patienceMs - A shorter time limit, for a quick guess.
   */
  checkLiveness(healing: Healing, patienceMs?: number): void {
    const cluster = this.#cluster;
    const run = this.#run;
    if (this.ended !== null) return;
    const hasMajority = majorityTest(this.machines, run, healing);
    if (!hasMajority(healing.servers)) return;
    const after = this.events.length;
    const ended = this.#try(NO_STEP, () => {
      startTimers(cluster, this.events);
      this.#isCheckingLiveness = true;
      checkLiveness(cluster, { ...healing, run, events: this.events, patienceMs });
      this.#isCheckingLiveness = false;
      // The messages and writes that are under way still arrive.
      const writes = this.machines.map((machine) => machine.writes?.busyUntil ?? 0);
      const until = Math.max(cluster.now + CALM.delay[1] * 1000, ...writes);
      while (cluster.advance(until));
    });
    // A stall or a flood can be repeated only with the liveness check. Any other failure can be repeated by steps
    // alone.
    const needsTime = ended?.verdict === 'no progress' || ended?.verdict === 'out of budget';
    if (needsTime) this.stall = { healing, after };
  }

  #observe(event: TraceEvent, violation: Violation | null): void {
    this.events.push(event);
    if (violation !== null) throw verdictOfViolation(violation);
  }

  /**
   * Runs `happen`, and turns an error into the failure of the run, which it returns. The messages that are sent
   * meanwhile count as those of the step `id`.
   */
  #try(id: number, happen: () => void): RunEnded | null {
    // The times of steps are made up, so the limit of messages per second applies to each step alone.
    for (const machine of this.machines) machine.sentLately = 0;
    try {
      happen();
    } catch (error) {
      this.ended = verdictOfError(error, (thrown) => this.#subject.explain(thrown));
    }
    this.sent = this.#scheduled.collect(id);
    return this.ended;
  }
}
