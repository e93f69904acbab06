/**
 * Safety rules and all others, which code and stored results call harmless. Such a rule is harmless on its own at most:
 * together with another choice, it can lead to an unsafe step.
 */
import type { Rule } from '../trace/event.ts';
import { capsByDefault } from './compat.ts';

/** The last fields of a harmless rule, by what a violation does. */
export const HARMLESS = {
  stalls: {
    caps: false,
    reason:
      'The labs demand it because a server that refuses or ignores too much can stall the cluster.',
  },
  unsettles: {
    caps: false,
    reason: 'The labs demand it because the cluster needs one stable leader to make progress.',
  },
  misleads: {
    caps: false,
    reason: 'The labs demand it because other servers and clients act on what a server tells them.',
  },
  wastes: {
    caps: false,
    reason: 'The labs demand it because a violation wastes time, messages or space.',
  },
} as const;

/** True if a violation of the rule can lose data. */
export function isSafetyRule(rule: Rule | null | undefined): boolean {
  return rule ? (rule.caps ?? capsByDefault(rule.id)) : false;
}

/** Says in one sentence what is known about a violation. Returns `null` for a rule that does not tell. */
export function harmOf({ caps, reason }: Rule): string | null {
  if (caps) return 'This is unsafe, so it caps your points.';
  if (caps === undefined || reason === undefined) return null;
  // Stored rules have no field for their kind, so the reason tells it.
  const isOfProgress = [HARMLESS.stalls, HARMLESS.unsettles].some((kind) =>
    reason.startsWith(kind.reason),
  );
  return isOfProgress ? 'This is a liveness bug.' : 'On its own, this loses no data.';
}

/** Says whether a violation of the rule does harm, and why the labs have it. Returns `null` if it gives no reason. */
export function harmText(rule: Rule): string | null {
  const harm = harmOf(rule);
  if (harm === null || rule.reason === undefined) return null;
  return `If you break it: ${harm}${rule.caps ? '' : ' It does not cap your points.'} ${rule.reason}`;
}
