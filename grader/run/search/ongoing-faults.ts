/**
 * Faults that continue during the liveness check. They stall a Raft that needs a quiet moment, or whose timers others
 * can keep from firing.
 *
 * - `load`: the leader gets each command before the last one is acknowledged. Without a leader, clients ask all servers.
 * - `slow-clock`: until there is a leader, the servers that cannot win time out before those that can.
 * - `old-requests`: while there is no leader, requests of older terms arrive again and again.
 *
 * The check looks only at progress, and has no rule about when a server may restart a timer. So a Raft that restarts
 * its timer too often passes if that does no harm, for example because it has a pre-vote.
 */
import type { Message } from '../../../skeleton/contract/index.ts';
import type { Cluster } from '../../sim/cluster.ts';
import type { Machine } from '../../sim/machine.ts';
import { CALM, type Letter } from '../../sim/network.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { emptyDisk, lastIndex, lastTerm } from '../../trace/log.ts';
import { namesOf } from '../../trace/server-name.ts';
import { controlOf } from '../network-control.ts';
import type { Healing, Hindrance } from '../schedule.ts';
import { LOAD_MS, leaderAmong } from './goal.ts';

/** A slow clock runs this many times slower than the others. */
export const SLOWDOWN = 4;
/**
 * While there is no leader, the servers get "noise": old requests and commands. This is its interval in milliseconds.
 * It is less than any election timeout, so a server that restarts its timer for noise never times out.
 */
const NOISE_MS = 100;
/** The slower half of the calm delays. A round trip then takes longer than {@link LOAD_MS}. */
const LOAD_DELAY = [6, CALM.delay[1]] as const;
/** The longest time between two checks for a command or noise that is due, in microseconds. */
const TICK = 1_000;
const REQUESTS: readonly Message['type'][] = [
  'RequestVoteRequest',
  'AppendEntriesRequest',
  'InstallSnapshotRequest',
];

interface OngoingFaultOptions extends Healing {
  /** The events of the run so far. */
  readonly events: readonly TraceEvent[];
}

export class OngoingFaults {
  readonly #cluster: Cluster;
  readonly #group: readonly Machine[];
  readonly #despite: readonly Hindrance[];
  /** The requests that arrive again, once their term is old. */
  readonly #requests: readonly Letter[];
  /** The servers whose clocks are slow now. */
  #slow: readonly Machine[] = [];
  /** The time of the next noise, in microseconds. */
  #noiseAt = 0;

  constructor(cluster: Cluster, group: readonly Machine[], options: OngoingFaultOptions) {
    this.#cluster = cluster;
    this.#group = group;
    this.#despite = options.despite ?? [];
    this.#requests = this.#has('old-requests') ? firstRequests(cluster, options) : [];
    if (this.#has('load')) controlOf(cluster).weather({ delay: LOAD_DELAY });
  }

  /**
   * Slows the clocks of the servers with the newest log, if there is no leader and another log is older. Returns true
   * if it has done so.
   */
  slowClocks(): boolean {
    if (!this.#has('slow-clock') || leaderAmong(this.#group) !== undefined) return false;
    const newest = this.#group.filter((one) => !this.#group.some((other) => isNewer(other, one)));
    if (newest.length === this.#group.length) return false;
    this.#slow = newest;
    const { now } = this.#cluster;
    for (const machine of newest) {
      this.#setClock(machine, 1 / SLOWDOWN);
      const { election } = machine.alarms;
      election.set(now + SLOWDOWN * (election.due - now));
    }
    return true;
  }

  resetClocks(): void {
    for (const machine of this.#slow) this.#setClock(machine, 1);
    this.#slow = [];
  }

  /** Lets one event happen, or some time pass. Returns false if the time is up. */
  advance(until: number): boolean {
    const cluster = this.#cluster;
    if (!this.#has('load') && this.#requests.length === 0) return cluster.advance(until);
    if (cluster.now >= this.#noiseAt && leaderAmong(this.#group) === undefined) this.#makeNoise();
    const hadEvent = cluster.advance(Math.min(until, cluster.now + TICK));
    return hadEvent || cluster.now < until;
  }

  end(): void {
    if (this.#has('load')) controlOf(this.#cluster).weather({ delay: CALM.delay });
  }

  /** The faults that are active now, for a verdict. */
  sentences(): string[] {
    const hasLeader = leaderAmong(this.#group) !== undefined;
    const slow = namesOf(this.#slow.map(({ id }) => id));
    const clocks = `The newest log is on ${slow}, where timers take ${SLOWDOWN} times as long`;
    const load = hasLeader
      ? `The leader gets another command every ${LOAD_MS} ms`
      : `Each server gets a command every ${NOISE_MS} ms`;
    const old = `Requests of older terms arrive again every ${NOISE_MS} ms`;
    return [
      ...(this.#slow.length > 0 ? [clocks] : []),
      ...(this.#has('load') ? [load] : []),
      ...(!hasLeader && this.#oldRequests().length > 0 ? [old] : []),
    ];
  }

  #has(fault: Hindrance): boolean {
    return this.#despite.includes(fault);
  }

  #makeNoise(): void {
    const cluster = this.#cluster;
    this.#noiseAt = cluster.now + NOISE_MS * 1000;
    for (const letter of this.#oldRequests()) {
      // The replies are lost, because a correct server may rely on getting only as many replies as it sends requests.
      const stopLosing = controlOf(cluster).lose((message) => message !== letter.message);
      cluster.deliver(letter);
      stopLosing();
    }
    if (!this.#has('load')) return;
    for (const machine of this.#group)
      cluster.input(machine, { type: 'clientRequest', command: `h${cluster.events}` });
  }

  #oldRequests(): readonly Letter[] {
    const { machines } = this.#cluster;
    return this.#requests.filter(
      ({ to, message }) => message.term < (machines[to]?.state?.currentTerm ?? 0),
    );
  }

  #setClock(machine: Machine, rate: number): void {
    const { id: server } = machine;
    machine.clockRate = rate;
    const text = `the clock of ${server} goes ${rate} times as fast`;
    this.#cluster.record(text, { type: 'clock', server, rate });
  }
}

/** True if the log of one server is more up-to-date than that of another (§5.4.1). */
function isNewer(one: Machine, other: Machine): boolean {
  const [log, otherLog] = [one.state ?? emptyDisk, other.state ?? emptyDisk];
  return (lastTerm(log) - lastTerm(otherLog) || lastIndex(log) - lastIndex(otherLog)) > 0;
}

/** For each server of a liveness check, the first request of each type that another of them sent to it. */
function firstRequests(cluster: Cluster, { servers, events }: OngoingFaultOptions): Letter[] {
  const first: Letter[] = [];
  const isFirst = ({ type, from, to }: Message): boolean =>
    !first.some(({ message }) => message.to === to && message.type === type) &&
    servers.includes(from) &&
    servers.includes(to);
  for (const event of events) {
    if (event.kind !== 'step') continue;
    for (const effect of event.effects) {
      if (effect.type !== 'send' || !REQUESTS.includes(effect.message.type)) continue;
      const { message } = effect;
      if (!isFirst(message)) continue;
      const [from, to] = [cluster.place(message.from), cluster.place(message.to)];
      first.push({ kind: 'message', from, to, message, sentAt: event.n });
    }
  }
  return first;
}
