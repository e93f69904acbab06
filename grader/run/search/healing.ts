/**
 * Healing: after any trouble, servers that are connected and have a majority must make progress.
 *
 * Time passes as in a scenario, on a calm network. So a stall does not depend on any guess about the timers of a Raft.
 */
import type {
  LogEntry,
  PersistentState,
  ServerId,
  TimerName,
} from '../../../skeleton/contract/index.ts';
import { configurationAt, majority } from '../../checkers/servers.ts';
import type { Cluster } from '../../sim/cluster.ts';
import type { Machine } from '../../sim/machine.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { lastIndex } from '../../trace/log.ts';
import { nameOf, namesOf } from '../../trace/server-name.ts';
import { timerDelay } from '../../trace/timers.ts';
import { controlOf } from '../network-control.ts';
import type { Healing } from '../schedule.ts';
import { RunEnded } from '../verdict.ts';

/** The time for elections, in milliseconds: twenty times the longest election timeout that the handouts allow. */
const LIMIT_MS = 20_000;
/** More time for each entry of the longest log, since a leader may step back by only one entry per heartbeat. */
const ENTRY_MS = 500;
/** The most events of one healing. Servers that exceed it flood the network instead of making progress. */
const EVENTS_MAX = 50_000;
/** The time after which a leader gets a rejected command again, in microseconds. */
const RETRY = 100_000;

export interface HealingOptions extends Healing {
  /** The first configuration of the run. */
  readonly initial: readonly ServerId[];
  /** A shorter time limit in milliseconds, for a quick guess. */
  readonly patienceMs?: number | undefined;
}

/**
 * Connects some servers, and lets time pass until they have made progress. It starts those that are down, but restarts
 * no others, because that would wipe a wrong state.
 *
 * @throws RunEnded if they stall.
 */
export function heal(cluster: Cluster, options: HealingOptions): void {
  const { servers, patienceMs } = options;
  const group = cluster.machines.filter(({ id }) => servers.includes(id));
  const network = controlOf(cluster);
  if (group.length === cluster.machines.length) network.heal();
  else network.partition(servers);
  for (const machine of group) if (machine.booted === null) cluster.restart(machine);
  const longest = Math.max(...group.map(({ state }) => (state === null ? 0 : lastIndex(state))));
  const limitMs = patienceMs ?? LIMIT_MS + Math.min(longest, cluster.events) * ENTRY_MS;
  const until = cluster.now + limitMs * 1000;
  const goal = new Goal(cluster, group, options);
  const lastEvent = cluster.events + EVENTS_MAX;
  while (!goal.isReached()) {
    if (cluster.events > lastEvent) {
      const flood = `after ${EVENTS_MAX.toLocaleString('en-US')} events between ${namesOf(servers)}`;
      throw new RunEnded('out of budget', `${flood}, ${goal.missing()}`);
    }
    if (cluster.advance(until)) continue;
    const calm = `after ${limitMs / 1000} s of a calm network between ${namesOf(servers)}`;
    throw new RunEnded('no progress', `${calm}, ${goal.missing()}`);
  }
}

/** Steps take no time, but fire timers at will. So each armed timer now starts again with its whole delay. */
export function startTimers(cluster: Cluster, events: readonly TraceEvent[]): void {
  const { now, machines } = cluster;
  for (const { id, alarms } of machines) {
    for (const timer of ['election', 'heartbeat'] as const) {
      if (alarms[timer].stop())
        alarms[timer].set(now + timerDelay(lastDelay(events, id, timer), 1));
    }
  }
  // Wake-ups that are overdue find their timers postponed.
  while (cluster.advance(now));
}

/** The delay with which a timer was last set, in milliseconds. */
function lastDelay(events: readonly TraceEvent[], server: ServerId, timer: TimerName): number {
  for (let at = events.length - 1; at >= 0; at--) {
    const event = events[at];
    if (event?.kind !== 'step' || event.server !== server) continue;
    const set = event.effects.findLast((one) => one.type === 'setTimer' && one.timer === timer);
    if (set?.type === 'setTimer') return set.ms;
  }
  throw new Error(`nothing has set the ${timer} timer of ${server}`);
}

/**
 * Returns a test for groups of servers: whether a group has a majority of every configuration by which a server may
 * still count. Without that, even a right Raft may stall.
 */
export function majorityTest(
  machines: readonly Machine[],
  initial: readonly ServerId[],
): (group: readonly ServerId[]) => boolean {
  const configurations = new Set<readonly ServerId[]>();
  for (const { booted, state, disk } of machines) {
    const held: PersistentState | null = booted === null ? disk : state;
    configurations.add(held?.snapshot?.servers ?? initial);
    // The log of a wrong Raft can have holes.
    const log: readonly (LogEntry | undefined)[] = held?.log ?? [];
    for (const entry of log)
      if (entry?.payload.kind === 'config') configurations.add(entry.payload.servers);
  }
  return (group) =>
    [...configurations].every(
      (all) => all.filter((one) => group.includes(one)).length >= majority(all),
    );
}

/** The progress that a group must make: all its members follow one leader, and apply a new command of that leader. */
class Goal {
  readonly #cluster: Cluster;
  readonly #group: readonly Machine[];
  readonly #options: HealingOptions;
  #accepted = { term: -1, index: 0 };
  #askedAt = Number.NEGATIVE_INFINITY;

  constructor(cluster: Cluster, group: readonly Machine[], options: HealingOptions) {
    this.#cluster = cluster;
    this.#group = group;
    this.#options = options;
  }

  /** Also gives the command to each new leader. */
  isReached(): boolean {
    const leader = leaderAmong(this.#group);
    if (leader === undefined) return false;
    if (this.#needsCommand(leader)) this.#propose(leader);
    return !this.#needsCommand(leader) && this.#laggard(leader) === undefined;
  }

  /** The missing progress, as a clause. */
  missing(): string {
    const leader = leaderAmong(this.#group);
    if (leader === undefined) return 'there is still no leader';
    const leads = `the leader ${nameOf(leader.id)}`;
    if (this.#needsCommand(leader)) return `${leads} still accepts no command`;
    const { id, service, state } = this.#laggard(leader) ?? leader;
    if (this.#options.until === 'elected') return `${nameOf(id)} still does not follow ${leads}`;
    const has = `its log ends at ${state === null ? 0 : lastIndex(state)}, and it has applied up to ${service?.index ?? 0}`;
    const command = `the command that ${leads} accepted at index ${this.#accepted.index}`;
    return `${nameOf(id)} has not applied ${command}: ${has}`;
  }

  #needsCommand({ state }: Machine): boolean {
    return this.#options.until === 'applied' && this.#accepted.term !== state?.currentTerm;
  }

  #propose(leader: Machine): void {
    const { now, events } = this.#cluster;
    if (now < this.#askedAt + RETRY) return;
    const effects = this.#cluster.input(leader, { type: 'clientRequest', command: `h${events}` });
    const accepted = effects.find((effect) => effect.type === 'accepted');
    if (accepted === undefined) this.#askedAt = now;
    else this.#accepted = accepted;
  }

  /** The first member of the leader's configuration that has not caught up. */
  #laggard({ state: leader }: Machine): Machine | undefined {
    if (leader === null) return undefined;
    const isBehind = ({ state, service }: Machine): boolean =>
      state?.currentTerm !== leader.currentTerm ||
      state.role === 'candidate' ||
      (service?.index ?? 0) < this.#accepted.index;
    const { servers } = configurationAt(leader, lastIndex(leader), this.#options.initial);
    return this.#group.find((machine) => servers.includes(machine.id) && isBehind(machine));
  }
}

/** The running leader with the highest term. */
function leaderAmong(machines: readonly Machine[]): Machine | undefined {
  let [leader, term]: [Machine | undefined, number] = [undefined, -1];
  for (const machine of machines) {
    const { booted, state } = machine;
    if (booted === null || state?.role !== 'leader' || state.currentTerm <= term) continue;
    leader = machine;
    term = state.currentTerm;
  }
  return leader;
}
