/** Each message handler begins with the rule for newer terms, usually in a helper. A report must not blame it for its work. */
import { fieldOf } from './origin.ts';
import type { SuspectStep } from './suspect-step.ts';

/** The values that the rule sets. */
const RESET: Readonly<Record<string, unknown>> = {
  role: 'follower',
  votedFor: null,
  leaderId: null,
};

/** If a wrong field has kept its value within a term, or has the one that a newer term gave it, an assignment is missing. */
export function withTermRule(suspect: SuspectStep): SuspectStep {
  const { event, path, isOmission } = suspect;
  const [part, field = ''] = path ?? [];
  if (event.kind !== 'step' || event.before === null || part !== 'state') return suspect;
  const { input, before, state } = event;
  const missing = { ...suspect, path: null, missing: field };
  if (!(field in RESET)) return field === 'log' ? { ...suspect, overwritten: field } : suspect;
  const isNewTerm = state.currentTerm > before.currentTerm;
  const value = fieldOf(state, field);
  if (isNewTerm && input.type === 'deliver' && value === RESET[field])
    return { ...missing, beside: undefined };
  if (!isNewTerm && value === fieldOf(before, field)) return missing;
  // A new candidate that had to win at once has rightly set its role.
  if (isOmission && input.type === 'electionTimeout' && value === 'candidate')
    return { ...missing, beside: undefined };
  return isNewTerm ? suspect : { ...suspect, overwritten: field };
}
