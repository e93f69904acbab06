/**
 * The simulated cluster on which a chapter of a primer plays. The chapter takes steps, such as a crash, and decides
 * when messages arrive and timers fire. Every message takes `DELAY` milliseconds.
 */
import type { Role, ServerId, ServerState } from '../../../skeleton/contract/index.ts';
import type { ScheduleStep } from '../../run/schedule.ts';
import { type Judged, Player } from '../../run/search/player.ts';
import type { RunInfo, TraceEvent } from '../../trace/event.ts';
import { leaderOf } from '../drawing/picture.ts';
import type { NewStep } from '../playground/protocol.ts';
import { valueAfter } from './calculator.ts';
import { DELAY } from './primer.ts';

/** The longest time that `waitUntil` waits, in virtual milliseconds. */
const PATIENCE = 5_000;

interface DueStep {
  readonly step: NewStep;
  /** The virtual time in milliseconds. */
  readonly at: number;
}

export class ChapterStage {
  readonly run: RunInfo;
  readonly #player: Player;
  /** The messages on their way, in the order of their arrival. */
  readonly #arrivals: DueStep[] = [];
  #steps = 0;

  constructor(run: RunInfo, judged: Judged) {
    this.run = run;
    this.#player = new Player(run, judged);
  }

  get events(): readonly TraceEvent[] {
    return this.#player.events;
  }

  /** The servers that are up. */
  get running(): readonly ServerId[] {
    return this.run.servers.filter((server) => this.stateOf(server) !== null);
  }

  /** The leader of the newest term. */
  get leader(): ServerId {
    const leader = leaderOf(
      this.running.map((server) => ({ server, state: this.stateOf(server) })),
    );
    if (leader === null) throw new Error(`${this.run.scenario}: there is no leader`);
    return leader.server;
  }

  withRole(role: Role): readonly ServerId[] {
    return this.running.filter((server) => this.stateOf(server)?.role === role);
  }

  /** `null` while the server is down. */
  stateOf(server: ServerId): ServerState | null {
    const machine = this.#player.machines.find(({ id }) => id === server);
    return machine?.booted ? machine.state : null;
  }

  /** The commands in a server's log. */
  logOf(server: ServerId): readonly string[] {
    const log = this.stateOf(server)?.log ?? [];
    return log.map(({ payload }) => (payload.kind === 'command' ? `${payload.command}` : ''));
  }

  committedOn(server: ServerId): readonly string[] {
    return this.logOf(server).slice(0, this.stateOf(server)?.commitIndex);
  }

  /** A server's state machine, such as `x = 8`. */
  valueOn(server: ServerId): string {
    return valueAfter(this.logOf(server).slice(0, this.stateOf(server)?.lastApplied)) ?? '';
  }

  /** True if all running servers have the same x. */
  agrees(): boolean {
    return new Set(this.running.map((server) => this.valueOn(server))).size === 1;
  }

  /** Takes steps, all at the same time: now if messages are on their way, and otherwise after a short pause. */
  take(...steps: readonly NewStep[]): this {
    const at = this.#player.now + (this.#arrivals.length === 0 ? DELAY : 0);
    for (const step of steps) this.#take({ step, at });
    return this;
  }

  /** The messages that are on their way arrive. Replies to them do not. */
  deliver(): this {
    for (const arrival of this.#arrivals.splice(0)) this.#take(arrival);
    return this;
  }

  /** Messages arrive until none is left. No timer fires. */
  settle(): this {
    while (this.#arrivals.length > 0) this.deliver();
    return this;
  }

  /** Messages arrive and timers fire until a condition holds. */
  waitUntil(isDone: () => boolean): this {
    const end = this.#player.now + PATIENCE;
    while (!isDone()) {
      const [next] = [...this.#arrivals, ...this.#timeouts()].sort((a, b) => a.at - b.at);
      if (next === undefined || next.at > end) {
        throw new Error(`${this.run.scenario}: ${isDone} is false after ${PATIENCE} ms`);
      }
      if (next === this.#arrivals[0]) this.#arrivals.shift();
      this.#take(next);
    }
    return this;
  }

  /** Lets at least this many milliseconds pass. */
  wait(ms: number): this {
    const end = this.#player.now + ms;
    return this.waitUntil(() => this.#player.now >= end).settle();
  }

  /** The timeouts of all servers. The simulator counts in microseconds; a timer that is not set is due at infinity. */
  #timeouts(): readonly DueStep[] {
    return this.#player.machines.flatMap(({ id: server, alarms }): DueStep[] => [
      { step: { does: 'electionTimeout', server }, at: alarms.election.due / 1000 },
      { step: { does: 'heartbeatTimeout', server }, at: alarms.heartbeat.due / 1000 },
    ]);
  }

  /**
   * Takes one step, and schedules the arrival of the messages that it sends. A message to a crashed server is lost.
   *
   * @throws Error if the step is impossible, or breaks a rule.
   */
  #take({ step, at }: DueStep): void {
    const player = this.#player;
    const isLost = step.does === 'deliver' && this.stateOf(step.message.to) === null;
    this.#steps += 1;
    const next = { ...step, ...(isLost && { does: 'lose' }), id: this.#steps } as ScheduleStep;
    const isTaken = player.take(next, Math.max(at, player.now));
    if (!isTaken || player.ended !== null) {
      const reason = player.ended?.message ?? 'it is impossible';
      throw new Error(`${this.run.scenario}, ${JSON.stringify(next)}: ${reason}`);
    }
    for (const { origin: message } of player.sent) {
      this.#arrivals.push({ step: { does: 'deliver', message }, at: player.now + DELAY });
    }
  }
}
