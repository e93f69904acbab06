/**
 * At most one leader in each term.
 *
 * Paper §5.2, Figure 3. Two leaders of one term append different commands with the same index and term. From then on
 * the consistency check cannot tell the two logs apart, and one leader overwrites entries that the other one committed.
 */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { nameOf } from '../../trace/server-name.ts';
import { showType } from '../entry.ts';
import { needs } from '../event-mask.ts';
import type { Property } from '../property.ts';
import { becameLeader } from '../servers.ts';

/** A server counts as a leader if it has the role `leader`, or if it sends AppendEntries or snapshots. */
export const electionSafety: Property = {
  id: 'election-safety',
  sentence: 'At most one leader can be elected in a given term.',
  paper: '§5.2, Figure 3',
  caps: true,
  reason:
    'Two leaders can give the same index and term to different commands, and no consistency check tells them apart.',
  needs: needs.role | needs.sendAppend | needs.sendInstall | needs.puppet,
  watch() {
    /** The first leader of each term, and the event that showed it. */
    const leaders = new Map<number, { server: ServerId; since: number }>();
    // The last claim. It saves a look-up, because nearly every request comes from the same leader as the one before.
    let lastTerm = -1;
    let lastLeader = '';

    /** Records that a server acts as the leader of a term. Returns the earlier leader if that is another server. */
    function claimTerm(n: number, term: number, server: ServerId) {
      if (term === lastTerm && server === lastLeader) return null;
      const known = leaders.get(term);
      if (known !== undefined && known.server !== server) return known;
      if (known === undefined) leaders.set(term, { server, since: n });
      lastTerm = term;
      lastLeader = server;
      return null;
    }

    return (event) => {
      if (event.kind === 'puppet') {
        const { type, term, from } = event.message;
        const leads = type === 'AppendEntriesRequest' || type === 'InstallSnapshotRequest';
        // A puppet is not judged. Its claim only counts against a server that leads the same term later.
        if (leads && event.direction === 'says') claimTerm(event.n, term, from);
        return null;
      }
      if (event.kind !== 'step') return null;
      const { n, server, state, effects } = event;
      // A crash loses the new role. Then only the requests that were sent count.
      if (!event.crashed && becameLeader(event)) {
        const other = claimTerm(n, state.currentTerm, server);
        if (other !== null) {
          const text = `${nameOf(server)} became leader of term ${state.currentTerm}, but ${nameOf(other.server)} already leads that term`;
          return { text, since: other.since };
        }
      }
      for (let at = 0; at < effects.length; at += 1) {
        const effect = effects[at];
        if (effect?.type !== 'send') continue;
        const { type, term } = effect.message;
        if (type !== 'AppendEntriesRequest' && type !== 'InstallSnapshotRequest') continue;
        const other = claimTerm(n, term, server);
        if (other !== null) {
          const text = `${nameOf(server)} sent ${showType(type)} of term ${term}, but ${nameOf(other.server)} leads that term`;
          return { text, since: other.since };
        }
      }
      return null;
    };
  },
};
