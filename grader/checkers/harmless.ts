/** Safety rules and harmless rules. A rule is harmless if a Raft that breaks it, and keeps all safety rules, is safe. */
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

/** Says whether a violation of the rule does harm, and why the labs have it. Returns `null` if it gives no reason. */
export function harmText({ caps, reason }: Rule): string | null {
  if (caps === undefined || reason === undefined) return null;
  if (caps) return `A violation of this rule is unsafe, so it caps your points. ${reason}`;
  return `A violation of this rule alone is harmless: it loses no data, so it does not cap your points. ${reason}`;
}
