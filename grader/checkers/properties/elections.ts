/**
 * Tracks the votes that have reached each candidate, and whether a winner needed its own vote for the majority.
 *
 * A candidate that wins by the votes of others alone has not used its own vote, so the rules for votes ignore that one
 * (see `CanWin` in Core.tla).
 */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { isStored } from '../../trace/disks.ts';
import type { StepEvent } from '../../trace/event.ts';
import { needs } from '../event-mask.ts';
import { becameLeader, type Members, perServer } from '../servers.ts';

export interface Elections {
  /** Must see the steps of {@link needsElections}, and so must `members`. */
  see(event: StepEvent): void;
  /** The other servers whose votes have reached the server of a step, in its term and since its last restart. */
  voters(event: StepEvent): readonly ServerId[];
  /** True if the server of a step has won its term, and the other servers' votes were no majority. */
  wonByOwnVote(event: StepEvent): boolean;
}

export const needsElections: number =
  needs.restart | needs.vote | needs.role | needs.log | needs.install;

/**
 * True if another server or a client can learn of a step. A step without a crash is always visible.
 *
 * A step that crashes loses its state. It is visible only if it has sent a message, accepted a proposal, or applied an
 * entry that it has itself added to the log. The `Stored` message of a slow disk (lab 2H) does not count, because it
 * never leaves the machine.
 */
export function isVisible({ crashed, effects, changedFrom }: StepEvent): boolean {
  if (!crashed) return true;
  return effects.some((effect) => {
    if (effect.type === 'send') return !isStored(effect.message);
    if (effect.type === 'apply') return changedFrom !== null && effect.index >= changedFrom;
    return effect.type === 'accepted';
  });
}

/** The latest election of one server. */
interface ReceivedVotes {
  /** The term of the votes in `voters`; -1 if it has got none since its last restart. */
  term: number;
  readonly voters: Set<ServerId>;
  /** The last term in which it needed its own vote to win, or -1. */
  ownVoteTerm: number;
}

export function watchElections(members: Members): Elections {
  const electionOf = perServer<ReceivedVotes>(() => ({
    term: -1,
    voters: new Set<ServerId>(),
    ownVoteTerm: -1,
  }));
  const voters: Elections['voters'] = ({ server, state }) => {
    const election = electionOf(server);
    return election.term === state.currentTerm ? [...election.voters] : [];
  };
  return {
    see(event) {
      const { server, state, input } = event;
      if (input.type === 'restart') {
        electionOf(server).term = -1;
      } else if (input.type === 'deliver' && input.message.type === 'RequestVoteResponse') {
        const { term, voteGranted, from } = input.message;
        const election = electionOf(server);
        if (voteGranted && term > election.term) {
          election.term = term;
          election.voters.clear();
        }
        if (voteGranted && term === election.term && from !== server) election.voters.add(from);
      }
      if (!becameLeader(event) || !isVisible(event)) return;
      const needsOwnVote = members.lacksVotes(event, voters(event)) !== undefined;
      if (needsOwnVote) electionOf(server).ownVoteTerm = state.currentTerm;
    },
    voters,
    wonByOwnVote: ({ server, state }) => electionOf(server).ownVoteTerm === state.currentTerm,
  };
}
