/**
 * The entries that a leader may commit.
 *
 * Paper §5.3, §5.4.2, Figure 8. n1 leads term 4 and finds an entry of term 2 on a majority. If n1 commits that entry by
 * counting, n5 with an entry of term 3 can still win term 5 and overwrite it. After one entry of term 4 is on a
 * majority, n5 cannot win any more, and everything before that entry is committed too.
 */
import { snapshotIndex, termAt, unknownTerm } from '../../trace/log.ts';
import { nameOf, namesOf } from '../../trace/server-name.ts';
import { needs } from '../event-mask.ts';
import type { Property } from '../property.ts';
import { actedAsLeader, majority, perServer, watchMembers } from '../servers.ts';
import { watchAcks } from './acks.ts';
import { noPastCommit, noteCommit, wasCommitted } from './past-commits.ts';

/** Counts the acknowledgements that reached the leader in its term, and the leader itself if it is a member. */
export const commitRule: Property = {
  id: 'commit-rule',
  sentence:
    'A leader advances commitIndex only to an entry of its own term that a majority of the servers has, itself included if it is a voter.',
  paper: '§5.3, §5.4.2, Figure 2 "Leaders"',
  caps: true,
  reason:
    'A server without that entry can still win an election and overwrite it, after a client has got its result (Figure 8).',
  needs: needs.log | needs.ack | needs.commit | needs.install,
  watch(run) {
    const members = watchMembers(run);
    const acks = watchAcks();
    const pastOf = perServer(noPastCommit);

    return (event) => {
      if (event.kind !== 'step') return null;
      members.see(event);
      acks.see(event);
      const { before, state, server } = event;
      if (before === null || state.commitIndex <= before.commitIndex) return null;
      const past = pastOf(server);
      // The only server of a cluster can win an election and, in the same step, return to the commitIndex that it had
      // before a crash. That commits nothing new.
      const repeatsOldCommit = before.role !== 'leader' && wasCommitted(past, state);
      noteCommit(past, state);
      if (repeatsOldCommit || !actedAsLeader(event)) return null;

      // The entry must be of the leader's own term, unless a snapshot has replaced it.
      const term = state.currentTerm;
      const index = state.commitIndex;
      const wrong = (why: string) =>
        `${nameOf(server)}, leader of term ${term}, committed index ${index}, but ${why}`;
      const found = termAt(state, index);
      if (found !== term && index > snapshotIndex(state)) {
        if (found === unknownTerm) return wrong('its log has no entry there');
        return wrong(`that entry is of term ${found}`);
      }

      // A majority must have the entry.
      const lacking = members.lacksAcks(event, index, (at, servers) => [
        server,
        ...acks.holders({ leader: server, term, index: at }, servers),
      ]);
      if (lacking === undefined) return null;
      const { voters: all, supporters: holders, name } = lacking;
      const ofWhom = name === null ? '' : `of ${name}, `;
      const verb = holders.length === 1 ? 'has' : 'have';
      const who = holders.length === 0 ? 'nobody has' : `only ${namesOf(holders)} ${verb}`;
      const count = `${holders.length} of ${all.length}; a majority is ${majority(all)}`;
      return wrong(`${ofWhom}${who} confirmed it (${count})`);
    };
  },
};
