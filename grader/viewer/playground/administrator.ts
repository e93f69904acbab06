/**
 * The administrator of the playground. When the user asks for a new configuration (lab 2G), a single request may not be
 * enough: the leader may refuse it or crash. So the administrator repeats the last `Reconfigure` to the current leader,
 * until a leader has committed that configuration.
 */
import type { Bodies } from '../../../skeleton/contract/extensions.ts';
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { configurationAt } from '../../checkers/servers.ts';
import { leaderAmong } from '../../run/search/goal.ts';
import type { Machine } from '../../sim/machine.ts';
import { isAdminRequest, requestTo } from '../../trace/administrator.ts';
import type { RunInfo } from '../../trace/event.ts';
import { lastIndex } from '../../trace/log.ts';
import { votersOf } from '../../trace/voters.ts';
import type { NewStep } from './protocol.ts';

/** The time between two requests, in milliseconds. */
const REPEAT_MS = 100;

/** Learns the wanted configuration from the steps of the schedule. So if the user undoes a request, it is forgotten. */
export class RepeatingAdministrator {
  readonly #run: RunInfo;
  readonly #machines: readonly Machine[];
  #wanted: Bodies['Reconfigure'] | null = null;
  #askedAt = 0;

  constructor(run: RunInfo, machines: readonly Machine[]) {
    this.#run = run;
    this.#machines = machines;
  }

  /** Takes note of a new request, or that the last one is fulfilled. Call it after each step, with the step's time. */
  see(step: NewStep, at: number): void {
    if (
      step.does === 'say' &&
      isAdminRequest(step.message) &&
      step.message.name === 'Reconfigure'
    ) {
      this.#wanted = step.message.body;
      this.#askedAt = at;
    } else if (this.#wanted !== null && this.#isReached(this.#wanted)) this.#wanted = null;
  }

  /** Its next request; `null` if it wants nothing, or has no leader to ask. */
  next(): (NewStep & { readonly at: number }) | null {
    const leader = leaderAmong(this.#machines);
    if (this.#wanted === null || leader === undefined) return null;
    const message = requestTo(leader.id, { name: 'Reconfigure', body: this.#wanted });
    return { does: 'say', message, at: this.#askedAt + REPEAT_MS };
  }

  /** True if the leader's newest configuration is committed, and has exactly these voters and learners. */
  #isReached({ voters, learners }: Bodies['Reconfigure']): boolean {
    const state = leaderAmong(this.#machines)?.state;
    if (!state) return false;
    const newest = configurationAt(state, lastIndex(state), this.#run.initial);
    return (
      newest.at <= state.commitIndex &&
      areSame(newest.servers, [...voters, ...learners]) &&
      votersOf(newest, this.#run).every((list) => areSame(list, voters))
    );
  }
}

function areSame(some: readonly ServerId[], others: readonly ServerId[]): boolean {
  return some.length === others.length && some.every((server) => others.includes(server));
}
