/**
 * Chapter 5: when an entry is committed and applied (§5.3, §5.4.2).
 *
 * The goal is State Machine Safety: no two servers ever apply different entries at the same index.
 *
 * @module
 */
import { type Environment, notWrittenYet, type ServerState, type Step } from './contract/index.ts';

/**
 * Returns the highest index that a leader can commit now. It is at least the present `commitIndex`.
 *
 * Paper   §5.3, §5.4.2; Figure 2 "Leaders: If there exists an N such that N > commitIndex, a majority of
 *         matchIndex[i] >= N, and log[N].term == currentTerm: set commitIndex = N"
 * Spec    AdvanceCommitIndex(i, s)
 *
 * Write this in lab 2B. Play through Figure 8 on paper first.
 */
export function commitIndexOfLeader(_state: ServerState, _env: Environment): number {
  return notWrittenYet('commitIndexOfLeader', '2B');
}

/**
 * Moves `commitIndex` to the given index, and applies the entries up to there.
 *
 * Paper   §5.3; Figure 2 "All Servers: If commitIndex > lastApplied: increment lastApplied, apply
 *         log[lastApplied] to state machine"
 * Spec    CommitTo(s, index)
 *
 * Write this in lab 2B. Return one `apply` effect per entry, each entry once and in order, and a state with the new
 * `commitIndex` and `lastApplied`.
 */
export function commitTo(_state: ServerState, _commitIndex: number): Step {
  return notWrittenYet('commitTo', '2B');
}
