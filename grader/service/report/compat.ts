/**
 * Up to release 0.6.0, the trace of a call that never returned did not say when the call began. Only the sentence of the
 * failure names its client, so the report looks there.
 */
import type { RunEnding } from '../../trace/event.ts';

/** True if the ending has no `since`, and its sentence names the client. */
export function isNamedInText(client: string, { since, text }: RunEnding): boolean {
  if (since !== null) return false;
  const words = text.split(/[^\w-]+/);
  return words.includes(client);
}
