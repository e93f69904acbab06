/**
 * The entries that a follower may treat as committed.
 *
 * Paper §5.3, Figure 2 "AppendEntries RPC, receiver 5". A follower has the entries a, x and y; x and y come from an old
 * leader. The new leader sends a heartbeat with prevLogIndex 1 and leaderCommit 3, which means index 3 of its own log.
 * A follower that commits up to the end of its own log applies x and y.
 */
import { lastIndex, snapshotIndex } from '../../trace/log.ts';
import { nameOf } from '../../trace/server-name.ts';
import { needs } from '../event-mask.ts';
import type { Property } from '../property.ts';
import { actedAsLeader, perServer } from '../servers.ts';
import { confirmAppend, confirmSnapshot, nothingConfirmed } from './confirmed.ts';
import { noPastCommit, noteCommit, wasCommitted } from './past-commits.ts';

/**
 * Earlier requests of the same term still count, and so does the commitIndex of every earlier leader. A server that
 * persisted its commitIndex may return to it, in its restart or later.
 */
export const followerCommit: Property = {
  id: 'follower-commit',
  sentence:
    "A follower advances commitIndex only as far as the leader's commitIndex, and as far as its log is known to match the leader's.",
  paper: '§5.3, Figure 2 "AppendEntries RPC, receiver 5"',
  caps: true,
  reason:
    "A follower that commits beyond the request is safe beside the leaders of raft.tla, RaftScope and LogCabin, which limit leaderCommit. It is not safe beside every leader of Figure 2: it can apply an old leader's entries.",
  needs: needs.append | needs.install | needs.commit,
  watch() {
    const knownOf = perServer(() => ({
      confirmed: nothingConfirmed(),
      mayCommit: 0,
      past: noPastCommit(),
    }));
    let highest = 0;

    return (event) => {
      if (event.kind !== 'step') return null;
      const { before, state, server, input } = event;
      const known = knownOf(server);
      const { confirmed, past } = known;
      if (input.type === 'deliver') {
        const { message } = input;
        if (message.type === 'AppendEntriesRequest') confirmAppend(confirmed, message, state);
        else if (message.type === 'InstallSnapshotRequest') {
          confirmSnapshot(confirmed, message, state);
        }
      }
      const equal = confirmed.term === state.currentTerm ? confirmed.index : 0;
      // It may commit these entries later, even in another term.
      known.mayCommit = Math.max(known.mayCommit, Math.min(confirmed.told, equal));
      const { commitIndex } = state;
      if (commitIndex <= (before === null ? 0 : before.commitIndex)) return null;

      const reached = past.index;
      const isKnown = wasCommitted(past, state);
      noteCommit(past, state);
      const most = highest;
      highest = Math.max(highest, commitIndex);
      const act = before === null ? 'restarted with' : 'moved to';
      const wrong = (why: string) =>
        `${nameOf(server)} ${act} commitIndex ${commitIndex} in term ${state.currentTerm}, but ${why}`;
      if (commitIndex > lastIndex(state)) return wrong(`its log ends at index ${lastIndex(state)}`);
      if (isKnown || actedAsLeader(event) || commitIndex <= snapshotIndex(state)) return null;
      if (before !== null && commitIndex <= known.mayCommit) return null;
      if (before === null) {
        const most = Math.max(reached, snapshotIndex(state));
        if (commitIndex > most) return wrong(`its highest commitIndex before was ${most}`);
        return wrong('the entry on its disk at that index is not the one that it had committed');
      }
      // A submission may send its commitIndex in messages of its own, which only the submission understands.
      const custom = input.type === 'deliver' && input.message.type === 'Custom';
      const told = custom ? Math.max(confirmed.told, most) : confirmed.told;
      if (commitIndex > told) return wrong(`the highest leaderCommit that it received is ${told}`);
      if (commitIndex <= equal) return null;
      const match = Math.max(equal, snapshotIndex(state));
      return wrong(`its log is known to match the leader's only up to index ${match}`);
    };
  },
};
