/**
 * The properties that a Raft must have, each judged at every event of a run.
 *
 * @module
 */
import { appendConsistency } from './append-consistency.ts';
import { applyOrder } from './apply-order.ts';
import { oneChangeUnderWay, oneServerAtATime } from './changes.ts';
import { clientAnswers } from './client-answers.ts';
import { commitRule } from './commit-rule.ts';
import { durability } from './durability.ts';
import { electionSafety } from './election-safety.ts';
import { followerCommit } from './follower-commit.ts';
import { honestAcks, responseAnswersRequest } from './honest-acks.ts';
import { leaderCompleteness } from './leader-completeness.ts';
import { leaderHasQuorum } from './leader-has-quorum.ts';
import { leaderAppendOnly, logChanges } from './log-changes.ts';
import { logMatching } from './log-matching.ts';
import { honestRequests, messageTerm } from './messages.ts';
import { monotonic } from './monotonic.ts';
import type { Property } from './property.ts';
import { snapshots } from './snapshots.ts';
import { stateMachineSafety } from './state-machine-safety.ts';
import { onlyLeadersAppend, staleMessages, stepDown } from './terms.ts';
import { oneVotePerTerm, upToDateVotes } from './votes.ts';

export { judge, type Violation, watchAll } from './judge.ts';
export type { EventCheck, EventCheck as Judge, Property, Rule } from './property.ts';
export {
  appendConsistency,
  applyOrder,
  clientAnswers,
  commitRule,
  durability,
  electionSafety,
  followerCommit,
  honestAcks,
  honestRequests,
  leaderAppendOnly,
  leaderCompleteness,
  leaderHasQuorum,
  logChanges,
  logMatching,
  messageTerm,
  monotonic,
  oneChangeUnderWay,
  oneServerAtATime,
  oneVotePerTerm,
  onlyLeadersAppend,
  responseAnswersRequest,
  snapshots,
  staleMessages,
  stateMachineSafety,
  stepDown,
  upToDateVotes,
};

/**
 * The properties of all labs from 2A on. If one event breaks several of them, the report names the first safety rule
 * in this list. So mistakes of a single handler come before their consequences in the cluster.
 */
export const safetyProperties: readonly Property[] = [
  monotonic,
  oneVotePerTerm,
  upToDateVotes,
  leaderHasQuorum,
  electionSafety,
  stepDown,
  staleMessages,
  onlyLeadersAppend,
  messageTerm,
  honestRequests,
  responseAnswersRequest,
  leaderAppendOnly,
  oneServerAtATime,
  oneChangeUnderWay,
  logChanges,
  logMatching,
  appendConsistency,
  honestAcks,
  commitRule,
  followerCommit,
  leaderCompleteness,
  snapshots,
  applyOrder,
  stateMachineSafety,
  clientAnswers,
];

/** The id of the property that has a rule as its harmless part. Any other id stays as it is. */
export function wholeRuleOf(id: string): string {
  return [...safetyProperties, durability].find(({ harmless }) => harmless?.id === id)?.id ?? id;
}
