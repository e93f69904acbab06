/**
 * Safety rules and all others, which code and stored results call harmless. Such a rule is harmless on its own at most:
 * together with another choice, it can lead to an unsafe step.
 */
import type { Rule } from '../trace/event.ts';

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

/** Results before version 3 do not say whether a rule caps. These of their rules do not. Add no new rule here. */
const HARMLESS_IN_OLD_RESULTS: readonly string[] =
  `allowed-steps answers-every-proposal bounded byte-budget
  candidate-recognizes-leader candidates-begin-terms change-is-new commit-index-stays fast-backup
  free-vote-is-granted free-vote-is-granted-after-restart gives-up-only-if-evicted handles-whole-request
  hears-newer-terms heartbeats-are-regular hint-is-behind-the-snapshot idle-cluster-rests keeps-a-timer
  leader-hint leader-ignores-the-past leader-stays load-deposes-nobody log-is-short match-index-as-shown
  message-budget new-servers-wait no-unasked-response old-leader-installs-nothing reads-skip-the-log
  refusal-has-current-term refusal-has-stored-term refused-leader-is-heard removed-leader-steps-down
  removed-servers-disrupt-nothing request-names-last-entry snapshot-is-a-message-of-the-leader
  snapshot-only-when-gone split-votes-are-rare stale-messages stale-request-is-rejected starts-as-follower
  timeouts-are-random unknown-leader-is-heard voting-resets-timer`.split(/\s+/);

/** True if a violation of the rule can lose data. */
export function isSafetyRule(rule: Rule | null | undefined): boolean {
  return rule ? (rule.caps ?? !HARMLESS_IN_OLD_RESULTS.includes(rule.id)) : false;
}

/** The id of a rule, for one that an earlier version had. */
export function currentId(id: string): string {
  return id === 'refusal-has-current-term' ? 'reply-has-current-term' : id;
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
