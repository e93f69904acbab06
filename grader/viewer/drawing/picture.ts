/**
 * Prepares a recorded run for drawing. The result, a {@link Picture}, is plain data without pixels, and all views of a
 * Raft's run read it.
 *
 * A picture has a moment for each event of the trace: the event, with links to the events that caused it. It also has a
 * lane for each server: that server's moments, and its roles and terms over time.
 */

import type {
  Message,
  PersistentState,
  Role,
  ServerId,
  ServerState,
} from '../../../skeleton/contract/index.ts';
import { type Members, watchMembers } from '../../checkers/servers.ts';
import { writeAfter } from '../../run/report/writes.ts';
import type { Recording } from '../../run/verdict.ts';
import { ADMINISTRATOR } from '../../trace/administrator.ts';
import type { RunInfo, TraceEvent } from '../../trace/event.ts';
import type { Recorded } from '../../trace/lines.ts';
import { emptyDisk } from '../../trace/log.ts';
import { Timers, type TimerTimes, willAct } from '../../trace/timers.ts';
import { standingOf } from '../../trace/voters.ts';

/** An event and the events that led to it. */
export interface RunMoment {
  readonly event: TraceEvent;
  /** The server to which it happened; `null` for changes of the network. */
  readonly server: ServerId | null;
  /** The event that sent the message which arrives or is lost here. */
  readonly sender: RunMoment | null;
  /** The previous event of the same server. */
  readonly previous: RunMoment | null;
  /** The times at which the server's timers will fire, as of the end of the event. */
  readonly armed: TimerTimes;
  /**
   * In lab 2H, the number of the server's newest write that is not done yet; otherwise `null`. If the server is down,
   * it has lost this write.
   */
  readonly write: number | null;
}

/** A stretch of a run in which a server has one role and one term. */
export interface Band {
  /** The number of its first event. */
  readonly from: number;
  readonly role: Role | 'learner' | 'down';
  readonly term: number;
}

/** A stretch of a run in which a running member of the cluster lacks its timer, so that it never acts on its own. */
export interface TimerGap {
  readonly from: number;
  /** The number of the event that ends it; infinite if the gap lasts to the end of the run. */
  readonly to: number;
}

/** The life of one server. */
export interface Lane {
  readonly server: ServerId;
  /** True if the scenario plays this server. */
  readonly isPuppet: boolean;
  readonly moments: readonly RunMoment[];
  readonly bands: readonly Band[];
  readonly gaps: readonly TimerGap[];
  /** See {@link ServerAtEvent.usesDisk}. */
  readonly usesDisk: boolean;
}

/** True for the lane of the administrator, who asks for transfers and configurations but is no server. */
export function isAdministrator({ server, isPuppet }: Lane): boolean {
  return isPuppet && server === ADMINISTRATOR;
}

/** The event that broke a rule. */
export interface FailedMoment {
  readonly moment: RunMoment;
  /** The earlier event that it contradicts. */
  readonly since: RunMoment | null;
  /** The description of the failure. */
  readonly text: string;
}

export interface Picture {
  readonly run: RunInfo;
  readonly moments: readonly RunMoment[];
  /** In the order of the servers' names. */
  readonly lanes: readonly Lane[];
  /** The longest time for which each timer is set, in milliseconds. Runs of a specification have no timers. */
  readonly longestTimers: TimerTimes;
}

/** A server at one moment. */
export interface ServerAtEvent {
  /** `null` while the server is down. */
  readonly state: ServerState | null;
  readonly disk: PersistentState;
  /** False if no server of the run persists or crashes, as before lab 2C. A disk that is behind is then no fault. */
  readonly usesDisk: boolean;
  readonly armed: TimerTimes;
  /** The number of the event that left the server without its timer; `null` if the timer is set. */
  readonly asleepSince: number | null;
}

/** Builds the picture of a recorded run. */
export function pictureOf({
  run,
  events,
  ended,
}: Recording & Partial<Pick<Recorded, 'ended'>>): Picture {
  const members = watchMembers(run);
  const lanes = new Map(
    run.servers.map((server) => [server, new LaneBuilder(server, run, members)]),
  );
  const moments: RunMoment[] = [];
  const numbered = new Map<number, RunMoment>();
  const timers = new Timers();
  /** For each timer, the longest time for which any server has set it. */
  const longest = new Map<string, number>();
  for (const event of events) {
    const server = serverOf(event);
    const lane = server === null ? undefined : lanes.get(server);
    const sentAt = 'sentAt' in event ? event.sentAt : undefined;
    const sender = sentAt === undefined ? null : (numbered.get(sentAt) ?? null);
    const previous = lane?.moments.at(-1) ?? null;
    timers.add(event);
    const armed = server === null ? {} : timers.of(server);
    const write = run.slowDisks ? writeAfter(event, previous?.write ?? null) : null;
    const moment: RunMoment = { event, server, sender, previous, armed, write };
    moments.push(moment);
    numbered.set(event.n, moment);
    lane?.add(moment);
    for (const [timer, due] of Object.entries(armed)) {
      longest.set(timer, Math.max(longest.get(timer) ?? 0, due - event.at));
    }
  }
  const byName = [...lanes.values()].sort((one, other) =>
    one.server.localeCompare(other.server, 'en', { numeric: true }),
  );
  // A missing timer is only worth showing if the run has timers at all; a run of the specification has none. The
  // exception is a Raft that makes no progress, perhaps because it never sets a timer.
  const needsTimers = longest.size > 0 || ended?.verdict === 'no progress';
  const usesDisk = events.some(involvesDisk);
  const drawn = byName.map((lane) => ({ ...lane, usesDisk, gaps: needsTimers ? lane.gaps : [] }));
  return { run, moments, lanes: drawn, longestTimers: Object.fromEntries(longest) };
}

function involvesDisk(event: TraceEvent): boolean {
  if (event.kind !== 'step') return event.kind === 'crash';
  return event.crashed || event.effects.some(({ type }) => type === 'persist');
}

/** The server to which an event belongs; a lost message belongs to its receiver. */
function serverOf(event: TraceEvent): ServerId | null {
  if (event.kind === 'world') return null;
  return event.kind === 'lost' ? event.message.to : event.server;
}

/** The message that arrives or is lost in an event. */
export function messageOf({ event }: RunMoment): Message | null {
  if (event.kind === 'lost') return event.message;
  if (event.kind === 'puppet') return event.direction === 'hears' ? event.message : null;
  if (event.kind === 'world' || event.kind === 'crash') return null;
  return event.input.type === 'deliver' ? event.input.message : null;
}

export function messagesSentIn(event: TraceEvent): readonly Message[] {
  if (event.kind === 'puppet') return event.direction === 'says' ? [event.message] : [];
  if (event.kind !== 'step') return [];
  return event.effects.flatMap((effect) => (effect.type === 'send' ? [effect.message] : []));
}

/** Returns a server's state, disk and timers as of event `n`. */
export function serverAt({ moments, gaps, usesDisk }: Lane, n: number): ServerAtEvent {
  const last = moments[countWhile(moments, (one) => one.event.n <= n) - 1] ?? null;
  const gap = gaps[countWhile(gaps, ({ from }) => from <= n) - 1];
  const facts = {
    usesDisk,
    armed: last?.armed ?? {},
    asleepSince: gap !== undefined && n < gap.to ? gap.from : null,
  };
  // Walks back through the server's events. The newest step or crash decides the state, which is `undefined` until
  // then. The newest `persist` decides the disk.
  let state: ServerState | null | undefined;
  for (let moment = last; moment !== null; moment = moment.previous) {
    const { event } = moment;
    if (event.kind === 'crash') state ??= null;
    if (event.kind !== 'step') continue;
    if (state === undefined) state = event.crashed ? null : event.state;
    const persisted = event.effects.findLast((effect) => effect.type === 'persist');
    if (persisted !== undefined) return { state, disk: persisted.state, ...facts };
  }
  return { state: state ?? null, disk: emptyDisk, ...facts };
}

/** The number of leading items that satisfy a condition, found by binary search. */
export function countWhile<T>(items: readonly T[], isBefore: (item: T) => boolean): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isBefore(items[middle] as T)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Collects the moments of one server, and derives its bands and the gaps in its timers. */
class LaneBuilder implements Omit<Lane, 'usesDisk'> {
  readonly server: ServerId;
  readonly isPuppet: boolean;
  readonly moments: RunMoment[] = [];
  readonly bands: Band[] = [];
  readonly gaps: TimerGap[] = [];
  readonly #members: Members;

  constructor(server: ServerId, { puppets }: RunInfo, members: Members) {
    this.server = server;
    this.isPuppet = puppets.includes(server);
    this.#members = members;
  }

  add(moment: RunMoment): void {
    const { event, armed } = moment;
    if (event.kind === 'lost') return;
    this.moments.push(moment);
    if (event.kind === 'crash') {
      this.#endGap(event.n);
      this.#becomes({ from: event.n, role: 'down', term: this.bands.at(-1)?.term ?? 0 });
    } else if (event.kind === 'step') {
      const { role, currentTerm: term } = event.state;
      this.#members.see(event);
      const voters = this.#members.voters(event.state);
      const isLearner =
        role === 'follower' &&
        standingOf(this.server, this.#members.of(event.state), voters) === 'learner';
      this.#becomes({ from: event.n, role: isLearner ? 'learner' : role, term });
      // A learner, or a server that waits to be added or was removed, starts no election.
      const needsTimer = voters.flat().includes(this.server);
      if (needsTimer && !willAct(event.state, armed)) this.#beginGap(event.n);
      else this.#endGap(event.n);
    }
  }

  /** Begins a new band if the role or the term has changed. */
  #becomes(band: Band): void {
    const last = this.bands.at(-1);
    if (last?.role !== band.role || last.term !== band.term) this.bands.push(band);
  }

  /** Begins a gap at event `n`, unless one is open already. */
  #beginGap(n: number): void {
    const isOpen = this.gaps.at(-1)?.to === Number.POSITIVE_INFINITY;
    if (!isOpen) this.gaps.push({ from: n, to: Number.POSITIVE_INFINITY });
  }

  /** Ends the open gap at event `n`, if there is one. */
  #endGap(n: number): void {
    const last = this.gaps.at(-1);
    if (last?.to === Number.POSITIVE_INFINITY) this.gaps[this.gaps.length - 1] = { ...last, to: n };
  }
}

/** The leader of the newest term; `null` if there is none. */
export function leaderOf(
  servers: readonly { readonly server: ServerId; readonly state: ServerState | null }[],
): { readonly server: ServerId; readonly state: ServerState } | null {
  const leaders = servers.flatMap(({ server, state }) =>
    state?.role === 'leader' ? [{ server, state }] : [],
  );
  return leaders.sort((one, other) => other.state.currentTerm - one.state.currentTerm)[0] ?? null;
}
