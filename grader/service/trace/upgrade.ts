/** Upgrades the trace of a service from release 0.6.0 or earlier. */
import type { ServiceRecording } from '../event.ts';
import { callsIn, isOpen } from '../report/calls.ts';

/**
 * Adds `since` to the ending of a run in which a call never returned: the event that began that call. Those releases
 * named only its client, in the sentence of the failure.
 */
export function withStartOfStalledCall(recording: ServiceRecording): ServiceRecording {
  const { ended, events } = recording;
  if (ended?.verdict !== 'no progress' || ended.since !== null) return recording;
  const words = ended.text.split(/[^\w-]+/);
  const stalled = callsIn(events).find((call) => isOpen(call) && words.includes(call.client));
  return { ...recording, ended: { ...ended, since: stalled?.calledAt ?? null } };
}
