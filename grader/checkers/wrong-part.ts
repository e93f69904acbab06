/**
 * Finds the field or the message by which a step broke a rule, such as `state.commitIndex`. The diagnosis then looks
 * for the student's lines behind it. A trace does not store this part, so its events are judged again.
 */
import type { RunInfo, TraceEvent } from '../trace/event.ts';
import { propertiesOf2H } from './extensions/slow-disk.ts';
import { durability, safetyProperties, watchAll } from './index.ts';
import type { WrongPart } from './property.ts';

/** The part of a run's last step that breaks the property with this id; empty if it names none. */
export function wrongPartIn(run: RunInfo, events: readonly TraceEvent[], id: string): WrongPart {
  const all = run.slowDisks ? propertiesOf2H : [...safetyProperties, durability];
  const broken = all.filter((property) => property.id === id);
  const judge = watchAll(broken, run);
  let wrong: WrongPart | undefined;
  // The property must see every event, but only the result of the last step is kept.
  for (const event of events) {
    const violation = judge(event);
    if (event.kind === 'step') wrong = violation?.wrong;
  }
  return wrong ?? {};
}
