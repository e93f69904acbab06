/** The steps in which an operation may have been executed twice. In a long run, they can be far apart. */
import { sameJson } from '../../trace/json.ts';
import { type ClientCall, operationText } from './call-words.ts';
import { operationsIn, stateChanges } from './json-words.ts';
import type { ServiceMoment } from './moments.ts';

export interface TwoExecutions {
  readonly moments: readonly ServiceMoment[];
  /** A sentence that names the steps. */
  readonly text: string;
}

/**
 * Finds the two entries that have the call's operation and change the replicated state. Returns `null` if there are
 * more or fewer: another call has an equal operation, or the commands have it in another form.
 */
export function twoExecutionsOf(
  call: ClientCall,
  all: readonly ServiceMoment[],
): TwoExecutions | null {
  const byIndex = new Map<number, ServiceMoment>();
  for (const moment of all) {
    const { event, before } = moment;
    if (event.kind !== 'service' || event.input.type !== 'apply') continue;
    const { index, entry } = event.input;
    if (event.n < call.calledAt || byIndex.has(index)) continue;
    if (!operationsIn(entry.payload).some((one) => sameJson(one, call.input))) continue;
    const changes = stateChanges(before, event.state);
    if (changes.some((text) => text.startsWith('replicated'))) byIndex.set(index, moment);
  }
  if (byIndex.size !== 2) return null;
  const moments = [...byIndex.values()];
  const steps = moments.map(({ event }) => `#${event.n}`).join(' and ');
  return { moments, text: `Steps ${steps} both apply an entry with ${operationText(call.input)}.` };
}
