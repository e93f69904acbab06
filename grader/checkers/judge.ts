/** Runs properties over a trace, either live or after the run. */
import type { RunInfo, TraceEvent } from '../trace/event.ts';
import { ANY_EVENT, contentOf } from './event-mask.ts';
import { isSafetyRule } from './harmless.ts';
import type { EventCheck, Fault, Property, WrongPart } from './property.ts';

/** A broken property, and the event that broke it. */
export interface Violation {
  readonly property: Property;
  readonly event: TraceEvent;
  /** The fault in words: the server, what it did, the term and the index. */
  readonly text: string;
  /** The number of the earlier event that this one contradicts, if the property knows it. */
  readonly since: number | null;
  /** The wrong part of the step, if the property names it. */
  readonly wrong?: WrongPart;
}

/** A property in one run. */
interface Watcher {
  readonly property: Property;
  /** The bits of the events that it sees. */
  readonly needs: number;
  readonly judge: EventCheck;
}

/**
 * Watches one run with several properties. Call the returned function with every event of the run, in order, until it
 * returns the first violation. If an event breaks several rules, a safety rule comes first.
 */
export function watchAll(
  properties: readonly Property[],
  run: RunInfo,
): (event: TraceEvent) => Violation | null {
  const watchers = properties.map(
    (property): Watcher => ({
      property,
      needs: property.needs ?? ANY_EVENT,
      judge: property.watch(run),
    }),
  );
  const allNeeds = watchers.reduce((bits, { needs }) => bits | needs, 0);

  return (event) => {
    // Skip losses: rules judge servers, and a server cannot observe a loss.
    if (event.kind === 'lost') return null;
    const content = contentOf(event) | ANY_EVENT;
    if ((content & allNeeds) === 0) return null;
    let firstHarmless: Violation | null = null;
    for (let at = 0; at < watchers.length; at += 1) {
      const watcher = watchers[at] as Watcher;
      if ((watcher.needs & content) === 0) continue;
      const fault = watcher.judge(event);
      if (fault === null) continue;
      const violation = violationOf(watcher.property, event, fault);
      if (watcher.property.isFinal || isSafetyRule(violation.property)) return violation;
      firstHarmless ??= violation;
    }
    return firstHarmless;
  };
}

function violationOf(property: Property, event: TraceEvent, fault: Fault): Violation {
  if (typeof fault === 'string') return { property, event, text: fault, since: null };
  const found = { event, text: fault.text, ...('wrong' in fault && { wrong: fault.wrong }) };
  if ('isHarmless' in fault) {
    // The violation names the harmless part of the property, with that part's id and sentence.
    return { property: { ...property, ...property.harmless }, ...found, since: null };
  }
  // `since` must name an earlier event. But an event can also contradict itself, as when it applies an entry twice.
  const since = 'since' in fault && fault.since !== event.n ? fault.since : null;
  const worded = 'wording' in fault ? { ...property, ...fault.wording } : property;
  return { property: worded, ...found, since: since ?? null };
}

/** Judges a recorded run. Returns the first violation, or `null`. */
export function judge(
  run: RunInfo,
  events: Iterable<TraceEvent>,
  properties: readonly Property[],
): Violation | null {
  const watch = watchAll(properties, run);
  for (const event of events) {
    const violation = watch(event);
    if (violation !== null) return violation;
  }
  return null;
}
