/**
 * Tells by its id whether a rule is harmless, where the rule does not say so.
 *
 * A trace stores a rule without the field `caps`, and a private scenario can leave that field out.
 */

const HARMLESS_IDS: readonly string[] = `allowed-steps answers-every-proposal bounded byte-budget
  candidate-recognizes-leader candidates-begin-terms change-is-new commit-index-stays fast-backup
  free-vote-is-granted free-vote-is-granted-after-restart gives-up-only-if-evicted handles-whole-request
  hears-newer-terms heartbeats-are-regular hint-is-behind-the-snapshot idle-cluster-rests keeps-a-timer
  leader-hint leader-ignores-the-past leader-stays load-deposes-nobody log-is-short match-index-as-shown
  message-budget new-servers-wait no-dummy-entry no-unasked-response old-leader-installs-nothing reads-skip-the-log
  refusal-has-current-term refusal-has-stored-term refused-leader-is-heard removed-leader-steps-down
  removed-servers-disrupt-nothing request-names-last-entry snapshot-is-a-message-of-the-leader
  snapshot-only-when-gone split-votes-are-rare stale-messages stale-request-is-rejected starts-as-follower
  timeouts-are-random unknown-leader-is-heard voting-resets-timer`.split(/\s+/);

/** Decides whether a rule without the field `caps` is a safety rule. */
export function capsByDefault(id: string): boolean {
  return !HARMLESS_IDS.includes(id);
}
