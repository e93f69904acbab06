/** Compares the events of the playground before and after a change of the code. */
import type { TraceEvent } from '../../trace/event.ts';
import { canonical } from '../../trace/json.ts';

export function changesText(count: number): string {
  if (count === 0) return 'The new code behaves the same.';
  return `The new code behaves differently at ${count === 1 ? 'one event' : `${count} events`}.`;
}

/** The events of the new run that differ from those of the old one. */
export function changesBetween(
  old: readonly TraceEvent[] | null,
  events: readonly TraceEvent[],
): ReadonlySet<number> {
  if (old === null) return new Set();
  const changed = events.filter((event, at) => canonical(event) !== canonical(old[at] ?? null));
  return new Set(changed.map(({ n }) => n));
}
