/** The timers that are armed at the end of a run. */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { configurationAt } from '../../checkers/servers.ts';
import type { StepEvent, TraceEvent } from '../../trace/event.ts';
import { handlerOf } from '../../trace/handler.ts';
import { lastIndex } from '../../trace/log.ts';
import { nameOf } from '../../trace/server-name.ts';
import { Timers, willAct } from '../../trace/timers.ts';

interface ArmedTimers {
  readonly armed: readonly string[];
  /** The last step of the server. */
  readonly last: StepEvent;
  /** The step after which the server never acts on its own again; `null` if it still does. */
  readonly asleepSince: StepEvent | null;
}

export function timersAfter(events: readonly TraceEvent[]): ReadonlyMap<ServerId, ArmedTimers> {
  const servers = new Map<ServerId, ArmedTimers>();
  const timers = new Timers();
  for (const event of events) {
    timers.add(event);
    if (event.kind === 'crash') servers.delete(event.server);
    if (event.kind !== 'step') continue;
    const before = servers.get(event.server);
    const armed = timers.of(event.server);
    const asleepSince = willAct(event.state, armed) ? null : (before?.asleepSince ?? event);
    servers.set(event.server, { armed: Object.keys(armed), last: event, asleepSince });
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

/** The servers that never act again on their own, which is a common reason for a stalled run. */
export function sleepers(events: readonly TraceEvent[]): readonly Sleeper[] {
  return [...timersAfter(events)].flatMap(([server, { last, asleepSince: since }]) => {
    if (since === null || wasRemoved(server, last)) return [];
    const { role, currentTerm } = last.state;
    const missing = role === 'leader' ? 'no timer' : 'no election timer';
    const step = `#${since.n} (${handlerOf(since.input)})`;
    return [
      { text: `${nameOf(server)}: ${role}, term ${currentTerm}, ${missing} since ${step}`, since },
    ];
  });
}

/** True if the newest configuration in the server's log excludes the server, which then must not start an election. */
function wasRemoved(server: ServerId, { state }: StepEvent): boolean {
  return !configurationAt(state, lastIndex(state), [server]).servers.includes(server);
}
