/** The timers that are armed at the end of a run of lab 3. Each server and each client has one timer. */
import type { ServiceEvent } from '../event.ts';

export interface ArmedTimer {
  readonly ms: number;
  /** The event that set it. */
  readonly event: ServiceEvent;
}

/** Returns the timer of each node that has one. */
export function armedTimers(events: readonly ServiceEvent[]): ReadonlyMap<string, ArmedTimer> {
  const timers = new Map<string, ArmedTimer>();
  for (const event of events) {
    if (event.kind === 'crash') timers.delete(event.node);
    if (event.kind !== 'service' && event.kind !== 'client') continue;
    if (event.input.type === 'timeout') timers.delete(event.node);
    for (const effect of event.effects)
      if (effect.type === 'setTimer') timers.set(event.node, { ms: effect.ms, event });
  }
  return timers;
}
