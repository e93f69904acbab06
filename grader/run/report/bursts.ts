/** A burst is the same kind of input many times in a row. A report shows only its first and its last step. */
import type { TraceEvent } from '../../trace/event.ts';

/** The inputs whose bursts are folded, each with its name in the plural. */
const NAMES: Readonly<Record<string, string>> = {
  clientRequest: 'commands',
  electionTimeout: 'election timeouts',
};
/** Fewer steps are shown one by one. */
const BURST_MIN = 5;

export interface Folded {
  /** The events without the middle of each burst. */
  readonly events: readonly TraceEvent[];
  /** The line after the first step of each burst: `… 60 more commands`. */
  readonly lines: ReadonlyMap<TraceEvent, string>;
}

/** @param isKept - True for a step that must be shown. */
export function foldBursts(
  all: readonly TraceEvent[],
  isKept: (event: TraceEvent) => boolean,
): Folded {
  // Group consecutive steps with the same input type and server. An event of the kind `null` stays alone.
  const groups: { readonly kind: string | null; readonly events: TraceEvent[] }[] = [];
  for (const event of all) {
    const isPlain = event.kind === 'step' && !isKept(event);
    const kind = isPlain ? `${event.input.type} ${event.server}` : null;
    const group = groups.at(-1);
    if (kind !== null && group?.kind === kind) group.events.push(event);
    else groups.push({ kind, events: [event] });
  }
  // Keep only the first and the last step of each group that is a burst.
  const lines = new Map<TraceEvent, string>();
  const events = groups.flatMap(({ events: group }) => {
    const [first] = group;
    const name = first?.kind === 'step' ? NAMES[first.input.type] : undefined;
    if (first === undefined || name === undefined || group.length < BURST_MIN) return group;
    lines.set(first, `… ${group.length - 2} more ${name}`);
    return [first, ...group.slice(-1)];
  });
  return { events, lines };
}
