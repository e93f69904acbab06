/**
 * Tells a wrong assignment from a missing one, for the fields that a newer term resets.
 *
 * Figure 2 has a rule for all servers: on a message with a newer term, adopt it and become a follower. Most Rafts do
 * that in a helper, which also clears `votedFor` and `leaderId`. Suppose that the handler then forgets to set
 * `leaderId`. The last line that assigned the field is in the helper, but that line is correct, and a report must not
 * blame it.
 */
import { fieldOf } from './origin.ts';
import type { SuspectStep } from './suspect-step.ts';

/** The values that a newer term gives these fields. */
const RESET: Readonly<Record<string, unknown>> = {
  role: 'follower',
  votedFor: null,
  leaderId: null,
};

/**
 * Refines a suspect whose wrong part is a field of the state. It sets `missing` if no assignment that ran is to blame,
 * and `overwritten` if the first of several assignments may be.
 */
export function noteMissingAssignment(suspect: SuspectStep): SuspectStep {
  const { event, path, isOmission } = suspect;
  const [part, field = ''] = path ?? [];
  if (event.kind !== 'step' || event.before === null || part !== 'state') return suspect;
  const { input, before, state } = event;
  const missing = { ...suspect, path: null, missing: field };
  if (!(field in RESET)) return field === 'log' ? { ...suspect, overwritten: field } : suspect;
  const isNewTerm = state.currentTerm > before.currentTerm;
  const value = fieldOf(state, field);
  const wasOnlyReset = isNewTerm && input.type === 'deliver' && value === RESET[field];
  if (wasOnlyReset) return { ...missing, beside: undefined };
  const wasKept = !isNewTerm && value === fieldOf(before, field);
  if (wasKept) return missing;
  // A server that is a majority by itself must win at once. It rightly became a candidate, and the next role is
  // missing.
  if (isOmission && input.type === 'electionTimeout' && value === 'candidate')
    return { ...missing, beside: undefined };
  return isNewTerm ? suspect : { ...suspect, overwritten: field };
}
