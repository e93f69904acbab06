/**
 * The liveness check: after any trouble, servers that are connected and have a majority must make progress.
 *
 * The check connects a group of servers, and cuts the others off. Then time passes as in a scenario, on a network
 * without losses, until the group reaches its goal (`goal.ts`) or the time is up. The Raft's own timers drive it, so
 * the check needs no guess about when a Raft resends a message.
 *
 * In labs 2F and 2G, the servers outside the group may keep some links (`links`), and can disturb it. With pre-vote and
 * check-quorum, the group must make progress all the same:
 *
 * - A leader that a majority answers can commit. Its followers deny all pre-votes, so nobody deposes it.
 * - Any other leader steps down without raising a term. Its followers then grant pre-votes again.
 * - A server with an outdated configuration lacks a committed entry, so it wins no pre-vote.
 */

import type { Configuration } from '../../../skeleton/contract/extensions.ts';
import type {
  LogEntry,
  PersistentState,
  ServerId,
  ServerState,
  TimerName,
} from '../../../skeleton/contract/index.ts';
import { withCommas } from '../../base/text/with-commas.ts';
import { mayStand } from '../../checkers/extensions/joint.ts';
import { configurationAt } from '../../checkers/servers.ts';
import type { Cluster } from '../../sim/cluster.ts';
import type { Machine } from '../../sim/machine.ts';
import { isExtended } from '../../trace/administrator.ts';
import type { RunInfo, TraceEvent } from '../../trace/event.ts';
import { emptyDisk, type Log, lastIndex, lastTerm, snapshotIndex } from '../../trace/log.ts';
import { nameOf, namesOf } from '../../trace/server-name.ts';
import { timerDelay } from '../../trace/timers.ts';
import { unconvinced, votersOf } from '../../trace/voters.ts';
import { controlOf } from '../network-control.ts';
import type { Healing, OneWayLink } from '../schedule.ts';
import { RunEnded } from '../verdict.ts';
import { Goal, leaderAmong } from './goal.ts';
import { OngoingFaults, SLOWDOWN } from './ongoing-faults.ts';

/** The time for elections, in milliseconds: twenty times the longest election timeout that the handouts allow. */
const LIMIT_MS = 20_000;
/** More time for each entry of the longest log, since a leader may step back by only one entry per heartbeat. */
const ENTRY_MS = 500;
/** The most events of one liveness check. Servers that exceed it flood the network instead of making progress. */
const EVENTS_MAX = 50_000;

export interface LivenessCheckOptions extends Healing {
  readonly run: RunInfo;
  /** The events of the run so far. */
  readonly events: readonly TraceEvent[];
  /** A shorter time limit in milliseconds. It saves time while a failed run is shortened, but proves no stall. */
  readonly patienceMs?: number | undefined;
}

/**
 * Connects some servers, and lets time pass until they have made progress. It starts those that are down, but restarts
 * no others, because that would wipe a wrong state.
 *
 * @throws RunEnded if they stall.
 */
export function checkLiveness(cluster: Cluster, options: LivenessCheckOptions): void {
  const { servers, links = [], patienceMs, run } = options;
  const group = connectGroup(cluster, options);
  const longest = Math.max(...group.map(({ state }) => (state === null ? 0 : lastIndex(state))));
  // A log can end at a huge index, for example after a snapshot. So the number of events limits the extra time.
  const limitMs = patienceMs ?? LIMIT_MS + Math.min(longest, cluster.events) * ENTRY_MS;
  const goal = new Goal(cluster, group, { ...options, initial: run.initial });
  const faults = new OngoingFaults(cluster, group, options);
  const lastEvent = cluster.events + EVENTS_MAX;
  /** Lets time pass until `isDone` is true. Throws if that takes too long or too many events. */
  const wait = (ms: number, isDone: () => boolean): void => {
    const until = cluster.now + ms * 1000;
    const missing = (): string =>
      [goal.missing(), ...describeLinks(links), ...faults.sentences()].join('. ');
    while (!isDone()) {
      const isFlooded = cluster.events > lastEvent;
      if (!isFlooded && faults.advance(until)) continue;
      // The servers have not made it.
      if (isExtended(run) && !stillHasMajority(cluster, group, options)) return;
      if (isFlooded) {
        const flood = `after ${withCommas(EVENTS_MAX)} events between ${namesOf(servers)}`;
        throw new RunEnded('out of budget', `${flood}, ${missing()}`);
      }
      const calm = `after ${ms / 1000} s of a calm network between ${namesOf(servers)}`;
      throw new RunEnded('no progress', `${calm}, ${missing()}`);
    }
  };
  // With slow clocks, the election gets more time. Then the clocks run normally again.
  if (faults.slowClocks()) {
    wait(SLOWDOWN * (patienceMs ?? LIMIT_MS), () => leaderAmong(group) !== undefined);
    faults.resetClocks();
  }
  wait(limitMs, () => goal.isReached());
  faults.end();
}

/** Sets the links of a liveness check, and starts its servers that are down. Returns all servers that have a link. */
function connectGroup(cluster: Cluster, options: LivenessCheckOptions): readonly Machine[] {
  const { servers, links = [] } = options;
  const linked = [...servers, ...links.flat()];
  const group = cluster.machines.filter(({ id }) => linked.includes(id));
  const network = controlOf(cluster);
  if (connectsAll(options)) network.heal();
  else network.partition(servers);
  for (const [from, to] of links) network.mend(from, to);
  for (const machine of group) {
    if (machine.booted === null) cluster.restart(machine);
    // A slow disk finishes the write that the schedule has left in flight.
    else if (machine.writes?.awaited) cluster.write(machine, machine.writes.awaited);
  }
  return group;
}

function connectsAll({ servers, run }: LivenessCheckOptions): boolean {
  return servers.length === run.servers.length - run.puppets.length;
}

/**
 * In labs 2F and 2G, the connected servers can lose their majority during the check: a leader may act on an earlier
 * request, and move on to voters outside the group. A stall is then no failure.
 */
function stillHasMajority(
  cluster: Cluster,
  group: readonly Machine[],
  options: LivenessCheckOptions,
): boolean {
  const { servers, run } = options;
  const hasMajority = majorityTest(cluster.machines, run, options);
  if (connectsAll(options) || leaderAmong(group) !== undefined) return hasMajority(servers);
  const connected = group.filter(({ id }) => servers.includes(id));
  return hasMajority(electorate(connected, run));
}

function describeLinks(links: readonly OneWayLink[]): string[] {
  const heard = links.map(([from, to]) => `${nameOf(to)} hears ${nameOf(from)}`);
  return heard.length === 0 ? [] : [`Of the other links, only these work: ${heard.join(', ')}`];
}

/**
 * Returns the servers that could vote for some candidate in the group, because its log is at least as up-to-date as
 * theirs.
 *
 * A learner with the newest log is not among them: it denies every vote, and starts no election itself. If a
 * candidate's outdated configuration needs that vote, even a correct Raft must wait for the servers outside the group.
 */
function electorate(group: readonly Machine[], run: RunInfo): readonly ServerId[] {
  const up = group.flatMap(({ id, state }) => (state === null ? [] : [{ id, state }]));
  const candidates = up.filter(({ id, state }) => mayStand(id, state, run));
  const isUpToDate = (a: Log, b: Log): boolean =>
    (lastTerm(a) - lastTerm(b) || lastIndex(a) - lastIndex(b)) >= 0;
  return up
    .filter((voter) => candidates.some(({ state }) => isUpToDate(state, voter.state)))
    .map(({ id }) => id);
}

/**
 * Restarts every timer that is set, with the delay that its server asked for. A schedule ignores time, and fires timers
 * whenever it likes. So their deadlines mean nothing when a liveness check begins.
 */
export function startTimers(cluster: Cluster, events: readonly TraceEvent[]): void {
  const { now, machines } = cluster;
  for (const { id, alarms } of machines) {
    for (const timer of ['election', 'heartbeat'] as const) {
      const wasSet = alarms[timer].stop();
      if (!wasSet) continue;
      const clockRate = 1;
      alarms[timer].set(now + timerDelay(lastDelay(events, id, timer), clockRate));
    }
  }
  // Removes the old deadlines that have passed from the queue of events. They fire no timer any more.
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
 * Returns a function that tells whether a group of servers is large enough that it must make progress.
 *
 * During a change of membership, servers can use different configurations, and fall back to an older one if their log
 * is truncated. So the group needs a majority in every configuration that is in any log or snapshot. Without that, even
 * a correct Raft may stall.
 *
 * With `links` (labs 2F and 2G), the configurations before the last committed one do not count.
 */
export function majorityTest(
  machines: readonly Machine[],
  run: RunInfo,
  { links }: Pick<Healing, 'links'> = {},
): (group: readonly ServerId[]) => boolean {
  const configurations = new Set<Configuration>();
  const committed = links === undefined ? undefined : mostCommitted(machines);
  if (committed !== undefined)
    configurations.add(configurationAt(committed, committed.commitIndex, run.initial));
  // The configurations up to this index are outdated, except the one that was just added.
  const outdated = committed?.commitIndex ?? -1;
  for (const { id, booted, state, disk } of machines) {
    if (run.puppets.includes(id)) continue;
    const held: PersistentState | null = booted === null ? disk : state;
    const base = snapshotIndex(held ?? emptyDisk);
    if (base > outdated) configurations.add(held?.snapshot ?? { servers: run.initial });
    // The log of a wrong Raft can have holes.
    const log: readonly (LogEntry | undefined)[] = held?.log ?? [];
    for (const [place, entry] of log.entries()) {
      const index = base + place + 1;
      if (entry?.payload.kind === 'config' && index > outdated) configurations.add(entry.payload);
    }
  }
  const voters = [...configurations].flatMap((one) => votersOf(one, run));
  return (group) => unconvinced(voters, group) === undefined;
}

/** The state of the running server with the highest `commitIndex`, if any has committed an entry. */
function mostCommitted(machines: readonly Machine[]): ServerState | undefined {
  return machines
    .flatMap(({ booted, state }) => (booted !== null && state?.commitIndex ? [state] : []))
    .sort((a, b) => b.commitIndex - a.commitIndex)[0];
}
