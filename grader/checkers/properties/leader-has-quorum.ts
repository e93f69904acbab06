/**
 * A leader has the votes of a majority.
 *
 * Paper §5.2. n1 counts a vote of term 1 for its election in term 2. n2 wins term 2 with real votes, and both servers
 * lead.
 */

import type { ServerId } from '../../../skeleton/contract/index.ts';
import { lastIndex } from '../../trace/log.ts';
import { nameOf, namesOf } from '../../trace/server-name.ts';
import { needs } from '../event-mask.ts';
import { HARMLESS } from '../harmless.ts';
import { harmless, type Property, type Rule } from '../property.ts';
import { becameLeader, majority, perServer, watchMembers } from '../servers.ts';

export const startsAsFollower: Rule = {
  id: 'starts-as-follower',
  sentence: 'A server restarts as a follower, whatever role it had before the crash.',
  paper: '§5.2, Figure 2, State',
  ...HARMLESS.unsettles,
};

/**
 * Counts the votes that reached a server since its last restart, each once and only for its own term. A server that
 * restarts as leader of a term that it has won, as in openraft, is still the only leader of that term. That is
 * harmless if the crash took none of its entries. Otherwise it can give their indexes to other commands.
 */
export const leaderHasQuorum: Property = {
  id: 'leader-has-quorum',
  sentence:
    'A server becomes leader only with votes of that term from a majority of the servers, its own vote included.',
  paper: '§5.2, Figure 2 "Candidates"',
  caps: true,
  reason:
    'Another server can lead the same term, or this one can lack a committed entry and overwrite it.',
  harmless: startsAsFollower,
  needs: needs.restart | needs.vote | needs.role | needs.log | needs.install,
  watch(run) {
    const members = watchMembers(run);
    const votesOf = perServer(() => ({ term: -1, voters: new Set<ServerId>(), wonTerm: -1 }));
    const ledUpTo = new Map<ServerId, number>();

    return (event) => {
      if (event.kind !== 'step') return null;
      members.see(event);
      const { input, server, state } = event;
      const known = ledUpTo.get(server) ?? 0;
      // A step that crashes before its first effect has shown its entries to nobody.
      if (state.role === 'leader' && !(event.crashed && event.effects.length === 0)) {
        ledUpTo.set(server, lastIndex(state));
      }
      if (input.type === 'restart') {
        votesOf(server).term = -1;
      } else if (input.type === 'deliver' && input.message.type === 'RequestVoteResponse') {
        const { term, voteGranted, from } = input.message;
        const votes = votesOf(server);
        if (voteGranted && term > votes.term) {
          votes.term = term;
          votes.voters.clear();
        }
        if (voteGranted && term === votes.term) votes.voters.add(from);
      }
      if (!becameLeader(event)) return null;

      const { term, voters, wonTerm } = votesOf(server);
      if (input.type === 'restart' && state.currentTerm === wonTerm) {
        const resumed = `${nameOf(server)} restarted as leader of term ${wonTerm}, which it had won before`;
        return lastIndex(state) < known
          ? `${resumed}, but without its entry at index ${known}. It can give that index to another command.`
          : harmless(resumed);
      }
      votesOf(server).wonTerm = state.currentTerm;
      const counted = [server, ...(term === state.currentTerm ? voters : [])];
      const lacking = members.lacksVotes(event, counted);
      if (lacking === undefined) return null;
      const { voters: all, name } = lacking;
      const [which, whom] =
        name === null ? ['', 'other servers'] : [` of ${name}`, 'others of them'];
      const others = all.filter((id) => id !== server && counted.includes(id));
      return (
        `${nameOf(server)} became leader of term ${state.currentTerm} without a majority${which}. Votes from ${whom} in that ` +
        `term: ${others.length === 0 ? 'none' : namesOf(others)}. A majority is ${majority(all)} of ${all.length} servers.`
      );
    };
  },
};
