/**
 * Finds the steps that a run without progress repeats until its end, such as one failed election after the other.
 *
 * Times, terms and indexes differ in each round. So events are compared by their shape: a text that leaves those out.
 */
import type { Message } from '../../../skeleton/contract/index.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { messageName } from './words.ts';

/** The end of a run, in which the same steps keep repeating. */
export interface Cycle {
  /** The index of its first event in the run. */
  readonly start: number;
  /** The last event of each repeated step, in order. */
  readonly steps: readonly TraceEvent[];
  /** Each step took place at least this many times. */
  readonly times: number;
}

/** The minimum number of repetitions. Fewer could be a coincidence. */
const TIMES_MIN = 5;
/** The maximum number of events between two repetitions. An election among seven servers takes a hundred. */
const EVENTS_MAX = 300;

/**
 * Finds the shortest cycle at the end of a run. The order of its steps may vary, because the network delays messages.
 *
 * @returns `null` if the run does not repeat itself.
 */
export function cycleAtEnd(events: readonly TraceEvent[]): Cycle | null {
  const shapes = events.map(shapeOf);
  // Try each size of a round. The last two rounds must consist of the same shapes.
  const lastRound = new Set<string>();
  const { length } = events;
  for (let size = 1; size <= EVENTS_MAX && size * TIMES_MIN <= length; size += 1) {
    lastRound.add(shapes[length - size] ?? '');
    const roundBefore = new Set(shapes.slice(length - 2 * size, length - size));
    const isRepeated =
      roundBefore.size === lastRound.size &&
      [...roundBefore].every((shape) => lastRound.has(shape));
    if (!isRepeated) continue;
    // The cycle begins after the last event of another shape.
    const start = shapes.findLastIndex((shape) => !lastRound.has(shape)) + 1;
    const counts = new Map<string, number>();
    for (const shape of shapes.slice(start)) counts.set(shape, (counts.get(shape) ?? 0) + 1);
    const times = Math.min(...counts.values());
    if (times >= TIMES_MIN) return { start, times, steps: newestOf(events.slice(start), shapeOf) };
  }
  return null;
}

/** The newest event of each kind, in order. */
export function newestOf(
  events: readonly TraceEvent[],
  kindOf: (event: TraceEvent) => string,
): readonly TraceEvent[] {
  const newest = new Map<string, TraceEvent>();
  for (const event of events) {
    const kind = kindOf(event);
    newest.delete(kind); // Moves this kind to the end of the map.
    newest.set(kind, event);
  }
  return [...newest.values()];
}

/** Returns a key for an event that ignores numbers such as times, terms and indexes. */
export function shapeOf(event: TraceEvent): string {
  const server = 'server' in event ? event.server : '';
  return `${server} ${shapeOfAny(event, ({ from, to }) => `${from} ${to}`)}`;
}

/**
 * Returns the shape of an event without the names of servers, so that the same step on any server has the same shape.
 *
 * @param namesIn - Adds the names of a message again, for {@link shapeOf}.
 */
export function shapeOfAny(
  event: TraceEvent,
  namesIn: (message: Message) => string = () => '',
): string {
  const shapeOfMessage = (message: Message): string => {
    const isEmpty = 'entries' in message && message.entries.length === 0;
    const isPositive =
      ('success' in message && message.success) ||
      ('voteGranted' in message && message.voteGranted);
    return [messageName(message), namesIn(message), isEmpty, isPositive].join(' ');
  };
  if (event.kind === 'world') return event.text;
  if (event.kind === 'crash') return event.kind;
  if ('message' in event) {
    const direction = 'direction' in event ? event.direction : '';
    return `${event.kind} ${direction} ${shapeOfMessage(event.message)}`;
  }
  const { input } = event;
  const cause = input.type === 'deliver' ? shapeOfMessage(input.message) : input.type;
  if (event.kind === 'fault') return `${event.kind} ${cause}`;
  const effects = event.effects.map((effect) =>
    effect.type === 'send' ? shapeOfMessage(effect.message) : effect.type,
  );
  return [event.before?.role, event.state.role, cause, ...new Set(effects)].join(' ');
}
