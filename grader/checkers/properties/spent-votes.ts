/**
 * Finds the changes of `votedFor` that cannot give a term two leaders.
 *
 * Figure 2 keeps `votedFor` for the whole term. Some Rafts change it in two cases, in which the vote is "spent": it can
 * no longer decide an election.
 *
 * - A server hears from the leader of its term, and sets `votedFor` to that leader. The leader has already won, so the
 *   new vote elects nobody else.
 * - A candidate gives up without winning, and drops its vote for itself. Nobody else has counted that vote (see `Vote`
 *   in Core.tla).
 */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import type { StepEvent } from '../../trace/event.ts';
import { isOfLeader } from '../entry.ts';
import { needs } from '../event-mask.ts';
import { perServer } from '../servers.ts';

/** A change of a server's vote within one term. */
interface VoteChange {
  readonly term: number;
  readonly old: ServerId | null;
  readonly next: ServerId | null;
}

export interface SpentVotes {
  /** Must see the steps of {@link needsSpentVotes}. */
  see(event: StepEvent): void;
  /** True if `next` is another server, and the server of the step has recognized it as the leader of `term`. */
  isForLeader(event: StepEvent, change: Omit<VoteChange, 'old'>): boolean;
  /** True if the change cannot give its term a second leader. */
  isHarmless(event: StepEvent, change: VoteChange): boolean;
}

export const needsSpentVotes: number = needs.votedFor | needs.term | needs.role;

export function watchSpentVotes(): SpentVotes {
  /**
   * For each server, the leader that it has recognized in each term. A server recognizes itself when it wins, and
   * another server when a request of that leader makes it change its role or its vote.
   */
  const leadersOf = perServer(() => new Map<number, ServerId>());
  const isForLeader: SpentVotes['isForLeader'] = ({ server }, { term, next }) =>
    next !== server && leadersOf(server).get(term) === next;
  return {
    see({ server, before, state, input }) {
      // The same name in a new term is a new vote.
      const isNewVote =
        before?.votedFor !== state.votedFor ||
        (state.votedFor !== null && before.currentTerm !== state.currentTerm);
      if (before?.role === state.role && !isNewVote) return;
      const leaders = leadersOf(server);
      if (state.role === 'leader') leaders.set(state.currentTerm, server);
      if (input.type !== 'deliver' || leaders.has(state.currentTerm)) return;
      const { term, from } = input.message;
      if (isOfLeader(input.message) && term === state.currentTerm) leaders.set(term, from);
    },
    isForLeader,
    isHarmless(event, change) {
      const { server, state } = event;
      if (isForLeader(event, change)) return true;
      const hasGivenUp = state.role === 'follower' || state.currentTerm > change.term;
      return change.old === server && hasGivenUp && leadersOf(server).get(change.term) !== server;
    },
  };
}
