/**
 * Computes the state of the whole cluster after one event of a run: its servers, its configuration and its cut links.
 */
import type { Json, LogEntry, ServerId, TimerName } from '../../../skeleton/contract/index.ts';
import { configurationAt } from '../../checkers/servers.ts';
import type { Link, StepEvent } from '../../trace/event.ts';
import { entriesBetween, lastIndex } from '../../trace/log.ts';
import { type VoterLists, votersOf } from '../../trace/voters.ts';
import {
  countWhile,
  isAdministrator,
  type Lane,
  leaderOf,
  type Picture,
  type RunMoment,
  type ServerAtEvent,
  serverAt,
} from '../drawing/picture.ts';

/** A running timer, with virtual times in milliseconds. */
export interface Countdown {
  readonly timer: TimerName;
  readonly setAt: number;
  readonly due: number;
}

export interface RingServer extends ServerAtEvent {
  readonly server: ServerId;
  /** True if the scenario plays this server. It has no state. */
  readonly isPuppet: boolean;
  readonly isPaused: boolean;
  /** In lab 2H, the number of its newest write that is not done yet; otherwise `null`. */
  readonly write: number | null;
  /** The timer that matters in its role: a leader's heartbeat timer, or else the election timer. */
  readonly countdown: Countdown | null;
  /** The commands that its state machine has applied, in order. The data of a snapshot replaces those that it covers. */
  readonly applied: readonly Json[];
}

export interface ClusterAtEvent {
  readonly servers: readonly RingServer[];
  /** The newest configuration of the leader or, without one, of the longest log. */
  readonly members: readonly ServerId[];
  /** The voters of that configuration. */
  readonly voters: VoterLists;
  readonly cut: readonly Link[];
}

/** Caches the cluster after the last event of each picture, because several parts of a page ask for it. */
const newest = new WeakMap<Picture, ClusterAtEvent>();

/** Returns the cluster after event number `n`. For the end of the run, pass infinity. */
export function clusterAt(picture: Picture, n: number): ClusterAtEvent {
  const last = picture.moments.at(-1);
  if (last !== undefined && n < last.event.n) return clusterAfter(picture, n);
  const cluster = newest.get(picture) ?? clusterAfter(picture, n);
  newest.set(picture, cluster);
  return cluster;
}

function clusterAfter({ run, lanes, moments }: Picture, n: number): ClusterAtEvent {
  const paused = new Set<ServerId>();
  let cut: readonly Link[] = [];
  for (const { event } of moments) {
    if (event.n > n) break;
    if (event.kind === 'crash') paused.delete(event.server);
    const change = event.kind === 'world' ? event.change : undefined;
    if (change?.type === 'pause') paused.add(change.server);
    else if (change?.type === 'resume') paused.delete(change.server);
    else if (change?.type === 'links') cut = change.cut;
  }
  const servers = lanes
    .filter((lane) => !isAdministrator(lane))
    .map((lane) => ringServer(lane, n, paused.has(lane.server)));
  const logs = servers.map(({ state, disk }) => state ?? disk);
  const [longest] = logs.toSorted((one, other) => lastIndex(other) - lastIndex(one));
  const log = leaderOf(servers)?.state ?? longest;
  const configuration =
    log === undefined ? { servers: [] } : configurationAt(log, lastIndex(log), run.initial);
  return { servers, members: configuration.servers, voters: votersOf(configuration, run), cut };
}

function ringServer(lane: Lane, n: number, isPaused: boolean): RingServer {
  const { server, isPuppet, moments } = lane;
  const atEvent = serverAt(lane, n);
  const last = moments[countWhile(moments, ({ event }) => event.n <= n) - 1];
  const facts = { ...atEvent, server, isPuppet, isPaused, write: last?.write ?? null };
  if (last === undefined || atEvent.state === null) {
    return { ...facts, countdown: null, applied: [] };
  }
  const countdown = countdownOf(last, atEvent.state.role === 'leader' ? 'heartbeat' : 'election');
  return { ...facts, countdown, applied: appliedUpTo(last) };
}

/** Returns a timer as of a server's event `last`. It was set by the first event that has the same due time. */
function countdownOf(last: RunMoment, timer: TimerName): Countdown | null {
  const due = last.armed[timer];
  if (due === undefined) return null;
  let first = last;
  while (first.previous?.armed[timer] === due) first = first.previous;
  return { timer, setAt: first.event.at, due };
}

/**
 * Collects the commands that a server has applied up to its event `last`. It walks back to the last restart or restored
 * snapshot, because both replace the state machine.
 */
function appliedUpTo(last: RunMoment): readonly Json[] {
  const newestFirst: Json[] = [];
  for (let moment: RunMoment | null = last; moment !== null; moment = moment.previous) {
    const { event } = moment;
    if (event.kind !== 'step') continue;
    for (let place = event.effects.length - 1; place >= 0; place--) {
      const effect = event.effects[place];
      if (effect?.type === 'restore') return [effect.snapshot.data, ...newestFirst.reverse()];
      if (effect?.type === 'apply') newestFirst.push(...commandIn(effect.entry));
    }
    if (event.input.type === 'restart')
      return [...appliedBeforePicture(event), ...newestFirst.reverse()];
  }
  return newestFirst.reverse();
}

/**
 * Returns the commands that a server applied before the picture begins. A live cluster keeps only its recent events,
 * and replaces the older ones by a made-up restart of each server, whose event number is not positive
 * (`trace/recent-run.ts`). After a real restart, nothing is applied yet.
 */
function appliedBeforePicture({ n, state }: StepEvent): readonly Json[] {
  if (n > 0) return [];
  const commands = entriesBetween(state, 1, state.lastApplied).flatMap(commandIn);
  return state.snapshot === null ? commands : [state.snapshot.data, ...commands];
}

function commandIn({ payload }: LogEntry): readonly Json[] {
  return payload.kind === 'command' ? [payload.command] : [];
}

/** The groups of servers between which no message passes in either direction. */
export function groupsOf({ servers, cut }: ClusterAtEvent): readonly (readonly ServerId[])[] {
  const ungrouped = new Set(servers.map(({ server }) => server));
  const groups: ServerId[][] = [];
  for (const first of ungrouped) {
    const group = [first];
    ungrouped.delete(first);
    // This loop also visits the servers that it adds, so the group gets everyone that is linked through others.
    for (const member of group) {
      for (const other of ungrouped) {
        if (isCut(cut, member, other) && isCut(cut, other, member)) continue;
        group.push(other);
        ungrouped.delete(other);
      }
    }
    groups.push(group);
  }
  return groups;
}

export function isCut(cut: readonly Link[], from: ServerId, to: ServerId): boolean {
  return cut.some((link) => link[0] === from && link[1] === to);
}
