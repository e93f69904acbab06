/** The whole cluster after one event of a run. */
import type { Json, ServerId, TimerName } from '../../../skeleton/contract/index.ts';
import { configurationAt } from '../../checkers/servers.ts';
import type { Link, StepEvent } from '../../trace/event.ts';
import { entriesBetween, lastIndex } from '../../trace/log.ts';
import {
  countWhile,
  type Lane,
  leaderOf,
  type Picture,
  type RunMoment,
  type ServerThen,
  serverAt,
} from '../drawing/picture.ts';

/** A running timer, with virtual times in milliseconds. */
export interface Countdown {
  readonly timer: TimerName;
  readonly setAt: number;
  readonly due: number;
}

export interface RingServer extends ServerThen {
  readonly server: ServerId;
  /** True if the scenario plays this server. It has no state. */
  readonly isPuppet: boolean;
  readonly isPaused: boolean;
  /** The timer that matters in its role: a leader's heartbeat timer, or else the election timer. */
  readonly countdown: Countdown | null;
  /** The last command that its state machine applied, or the data of a newer snapshot; `undefined` if there is none. */
  readonly applied: Json | undefined;
}

export interface ClusterThen {
  readonly servers: readonly RingServer[];
  /** The newest configuration of the leader or, without one, of the longest log. */
  readonly members: readonly ServerId[];
  readonly cut: readonly Link[];
}

export function clusterAt({ run, lanes, moments }: Picture, n: number): ClusterThen {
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
  const servers = lanes.map((lane) => ringServer(lane, n, paused.has(lane.server)));
  const logs = servers.map(({ state, disk }) => state ?? disk);
  const [longest] = logs.toSorted((one, other) => lastIndex(other) - lastIndex(one));
  const log = leaderOf(servers)?.state ?? longest;
  const members =
    log === undefined ? [] : configurationAt(log, lastIndex(log), run.initial).servers;
  return { servers, members, cut };
}

function ringServer(lane: Lane, n: number, isPaused: boolean): RingServer {
  const { server, isPuppet, moments } = lane;
  const then = serverAt(lane, n);
  const last = moments[countWhile(moments, ({ event }) => event.n <= n) - 1];
  const facts = { ...then, server, isPuppet, isPaused };
  if (last === undefined || then.state === null) {
    return { ...facts, countdown: null, applied: undefined };
  }
  const countdown = countdownOf(last, then.state.role === 'leader' ? 'heartbeat' : 'election');
  return { ...facts, countdown, applied: appliedUpTo(last) };
}

function countdownOf(last: RunMoment, timer: TimerName): Countdown | null {
  const due = last.armed[timer];
  if (due === undefined) return null;
  let first = last;
  while (first.previous?.armed[timer] === due) first = first.previous;
  return { timer, setAt: first.event.at, due };
}

function appliedUpTo(last: RunMoment): Json | undefined {
  for (let moment: RunMoment | null = last; moment !== null; moment = moment.previous) {
    const { event } = moment;
    if (event.kind !== 'step') continue;
    for (const effect of event.effects.toReversed()) {
      if (effect.type === 'restore') return effect.snapshot.data;
      if (effect.type !== 'apply') continue;
      if (effect.entry.payload.kind === 'command') return effect.entry.payload.command;
    }
    if (event.input.type === 'restart') return appliedAtStart(event);
  }
  return undefined;
}

/** The picture of a long run begins with restarts that sum up the earlier events, see `trace/recent-run.ts`. */
function appliedAtStart({ state }: StepEvent): Json | undefined {
  const payloads = entriesBetween(state, 1, state.lastApplied).map(({ payload }) => payload);
  return payloads.findLast((one) => one.kind === 'command')?.command ?? state.snapshot?.data;
}

/** The groups of servers between which no message passes in either direction. */
export function groupsOf({ servers, cut }: ClusterThen): readonly (readonly ServerId[])[] {
  const left = new Set(servers.map(({ server }) => server));
  const groups: ServerId[][] = [];
  for (const first of left) {
    const group = [first];
    left.delete(first);
    for (const one of group) {
      for (const other of left) {
        if (isCut(cut, one, other) && isCut(cut, other, one)) continue;
        group.push(other);
        left.delete(other);
      }
    }
    groups.push(group);
  }
  return groups;
}

export function isCut(cut: readonly Link[], from: ServerId, to: ServerId): boolean {
  return cut.some((link) => link[0] === from && link[1] === to);
}
