/**
 * The rules whose breach loses no data. Every other rule is a safety rule, and caps the points of a lab.
 *
 * A rule belongs here if a Raft that breaks it, and keeps all safety rules, is safe. The table has ids, because stored
 * results have only the id of a rule.
 */

/** Ids by the reason why the labs demand these rules. */
const HARMLESS: Readonly<Record<string, readonly string[]>> = {
  'Figure 2 demands that a follower handles the whole request, even if it begins below commitIndex. The scripted leaders of the labs rely on that, and do not send the rest again.':
    ['handles-whole-request'],
  'A reply must acknowledge every request up to its end, above or below commitIndex, because the scripted leaders of the labs do not send the rest again.':
    ['match-index-as-shown'],
  'The labs demand it because a server that refuses or ignores too much can stall the cluster.': [
    'answers-every-proposal',
    'candidate-recognizes-leader',
    'free-vote-is-granted',
    'free-vote-is-granted-after-restart',
    'gives-up-only-if-evicted',
    'hears-newer-terms',
    'request-names-last-entry',
  ],
  'The labs demand it because the cluster needs one stable leader to make progress.': [
    'candidates-begin-terms',
    'heartbeats-are-regular',
    'idle-cluster-rests',
    'keeps-a-timer',
    'leader-ignores-the-past',
    'leader-stays',
    'load-deposes-nobody',
    'new-servers-wait',
    'old-leader-installs-nothing',
    'refused-leader-is-heard',
    'removed-leader-steps-down',
    'removed-servers-disrupt-nothing',
    'snapshot-is-a-message-of-the-leader',
    'split-votes-are-rare',
    'stale-messages',
    'starts-as-follower',
    'timeouts-are-random',
    'unknown-leader-is-heard',
    'voting-resets-timer',
  ],
  'The labs demand it because other servers and clients act on what a server tells them.': [
    'commit-index-stays',
    'hint-is-behind-the-snapshot',
    'leader-hint',
    'no-unasked-response',
    'refusal-has-current-term',
    'refusal-has-stored-term',
    'stale-request-is-rejected',
  ],
  'The labs demand it because a breach wastes time, messages or space.': [
    'bounded',
    'byte-budget',
    'change-is-new',
    'fast-backup',
    'log-is-short',
    'message-budget',
    'reads-skip-the-log',
    'snapshot-only-when-gone',
  ],
};

/** Says that a rule's breach loses no data, and why the labs have the rule. Returns `null` for any other rule. */
export function harmlessText(id: string): string | null {
  const why = Object.entries(HARMLESS).find(([, ids]) => ids.includes(id))?.[0];
  return why === undefined
    ? null
    : `A breach of this rule alone loses no data, so it does not cap your points. ${why}`;
}

/** True if a breach of the rule can lose data. The specification also forbids harmless steps, so it does not count. */
export function isSafetyRule(id: string): boolean {
  return id !== 'allowed-steps' && harmlessText(id) === null;
}
