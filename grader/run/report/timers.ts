/**
 * Finds the timers that are armed at the end of a run, and the servers that lack one.
 *
 * A server is "asleep" if it has no timer that would make it act again. That is a common cause of a stall.
 */

import type { Configuration } from '../../../skeleton/contract/extensions.ts';
import type { ServerId, TimerName } from '../../../skeleton/contract/index.ts';
import { configurationAt } from '../../checkers/servers.ts';
import type { RunInfo, StepEvent, TraceEvent } from '../../trace/event.ts';
import { handlerOf } from '../../trace/handler.ts';
import { entriesBetween, lastIndex } from '../../trace/log.ts';
import { nameOf } from '../../trace/server-name.ts';
import { Timers, willAct } from '../../trace/timers.ts';
import { votersOf } from '../../trace/voters.ts';

/** The longest election timeout that the handouts allow. */
export const TIMEOUT_MAX_MS = 1_000;

/** The events of a run, and the servers that it begins with. */
export interface RunEvents {
  readonly run: Pick<RunInfo, 'servers' | 'initial' | 'puppets' | 'slowDisks'>;
  readonly events: readonly TraceEvent[];
}

interface ArmedTimers {
  readonly armed: readonly TimerName[];
  /** The last step of the server. */
  readonly last: StepEvent;
  /** The step since which the server lacks a timer that it needs; `null` if it lacks none. */
  readonly asleepSince: StepEvent | null;
}

/**
 * Returns the timers of each server that is running after these events.
 *
 * @param needsTimer - False for a step after which its server may do without a timer.
 */
export function timersAfter(
  events: readonly TraceEvent[],
  needsTimer: (step: StepEvent) => boolean = () => true,
): ReadonlyMap<ServerId, ArmedTimers> {
  const servers = new Map<ServerId, ArmedTimers>();
  const timers = new Timers();
  for (const event of events) {
    timers.add(event);
    if (event.kind === 'crash') servers.delete(event.server);
    if (event.kind !== 'step') continue;
    const before = servers.get(event.server);
    const armed = timers.of(event.server);
    const isAsleep = !willAct(event.state, armed) && needsTimer(event);
    const asleepSince = isAsleep ? (before?.asleepSince ?? event) : null;
    servers.set(event.server, {
      armed: Object.keys(armed) as TimerName[],
      last: event,
      asleepSince,
    });
  }
  return servers;
}

/** A running server that does not act again on its own. */
interface Sleeper {
  /** `s3: follower, term 4, no election timer since #62 (handleRequestVoteRequest)` */
  readonly text: string;
  /** The step that left the server without its timer. */
  readonly since: StepEvent;
}

/** The servers that are asleep at the end of a run. */
export function sleepers({ run, events }: RunEvents): readonly Sleeper[] {
  const timers = timersAfter(events, (step) => needsTimer(step, run));
  return [...timers].flatMap(([server, { armed, last, asleepSince: since }]) => {
    if (since === null) return [];
    // A follower may wait on its heartbeat timer for a while, and set the election timer only after that.
    const mayStillSetTimer = armed.length > 0 && last.at - since.at <= TIMEOUT_MAX_MS;
    if (mayStillSetTimer) return [];
    const { role, currentTerm } = last.state;
    const missing = role === 'leader' ? 'no timer' : 'no election timer';
    const step = `#${since.n} (${handlerOf(since.input)})`;
    return [
      { text: `${nameOf(server)}: ${role}, term ${currentTerm}, ${missing} since ${step}`, since },
    ];
  });
}

/** A server needs no timer if it waits to be added, is a learner, has been removed, or leads alone. */
function needsTimer(step: StepEvent, run: RunEvents['run']): boolean {
  const { state } = step;
  if (state.role !== 'leader') return mayBeNeeded(step, run);
  return configurationAt(state, lastIndex(state), run.initial).servers.length > 1;
}

/**
 * True if the cluster may need this server to start an election: it is a voter, or its removal is not committed yet
 * (dissertation §4.2.2).
 */
export function mayBeNeeded({ server, state }: StepEvent, run: RunEvents['run']): boolean {
  const { commitIndex } = state;
  const votesIn = (c: Configuration): boolean => votersOf(c, run).flat().includes(server);
  return (
    votesIn(configurationAt(state, commitIndex, run.initial)) ||
    entriesBetween(state, commitIndex + 1).some(
      ({ payload }) => payload.kind === 'config' && votesIn(payload),
    )
  );
}
