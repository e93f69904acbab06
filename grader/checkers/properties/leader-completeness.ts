/**
 * Every later leader has all committed entries.
 *
 * Paper §5.4, Figure 3. A leader that lacks a committed entry puts another one in its place. Servers that have applied
 * the first entry can never agree with the others again.
 */
import type { LogEntry, ServerId, ServerState } from '../../../skeleton/contract/index.ts';
import type { StepEvent } from '../../trace/event.ts';
import { entryAt, firstIndex, snapshotIndex, termAt } from '../../trace/log.ts';
import { nameOf } from '../../trace/server-name.ts';
import { showEntry } from '../entry.ts';
import { needs } from '../event-mask.ts';
import type { Fault, Property } from '../property.ts';
import { actedAsLeader, becameLeader } from '../servers.ts';

/** A committed entry, with the lowest term in which a leader committed it. */
interface Committed {
  readonly entry: LogEntry;
  readonly leader: ServerId;
  readonly term: number;
  /** The number of the event. */
  readonly n: number;
}

/** A new leader with its log. A leader only appends, so it never gets an entry that it lacks now. */
interface Election {
  readonly server: ServerId;
  readonly term: number;
  readonly state: ServerState;
  /** The number of the event. */
  readonly n: number;
}

/**
 * Judges only leaders whose term is higher than the one in which the entry was committed. Votes can arrive late, so a
 * leader of a lower term can be elected after the commit without having the entry. That is harmless.
 */
export const leaderCompleteness: Property = {
  id: 'leader-completeness',
  sentence:
    'If an entry is committed in a given term, it is present in the logs of the leaders of all higher terms.',
  paper: '§5.4, Figure 3',
  caps: true,
  reason: 'This leader replaces a committed entry in all logs, after a client has got its result.',
  needs: needs.role | needs.commit,
  watch() {
    // Not an array: a snapshot can skip billions of indexes.
    const committed = new Map<number, Committed>();
    const elections: Election[] = [];
    /** The highest term in `elections`. */
    let highestTerm = -1;

    /** Compares a new leader with all entries that are committed so far, and records it. */
    function elect(event: StepEvent): Fault | null {
      const { n, server, state } = event;
      const election = { server, term: state.currentTerm, state, n };
      for (const [index, entry] of committed) {
        const wrong = lacks(election, entry, index);
        if (wrong !== null) return wrong;
      }
      elections.push(election);
      highestTerm = Math.max(highestTerm, election.term);
      return null;
    }

    /** Records the entries that a leader commits from this index on, and compares them with earlier winners. */
    function commit(event: StepEvent, from: number): Fault | null {
      const { n, server, state } = event;
      const term = state.currentTerm;
      for (let index = Math.max(from, firstIndex(state)); index <= state.commitIndex; index += 1) {
        const known = committed.get(index);
        if (known !== undefined && known.term <= term) continue;
        const entry = entryAt(state, index);
        if (entry === undefined) continue;
        const newCommit = { entry, leader: server, term, n };
        committed.set(index, newCommit);
        // Usually no leader of a higher term exists yet.
        if (term >= highestTerm) continue;
        for (const election of elections) {
          const wrong = lacks(election, newCommit, index);
          if (wrong !== null) return wrong;
        }
      }
      return null;
    }

    return (event) => {
      if (event.kind !== 'step' || event.crashed) return null;
      const { before, state } = event;
      if (state.role === 'leader' && becameLeader(event)) {
        const wrong = elect(event);
        if (wrong !== null) return wrong;
      }
      if (before === null || state.commitIndex <= before.commitIndex) return null;
      return actedAsLeader(event) ? commit(event, before.commitIndex + 1) : null;
    };
  },
};

/** Finds a leader of a higher term that has a committed entry neither in its log nor in its snapshot. */
function lacks(election: Election, committed: Committed, index: number): Fault | null {
  const { server, term, state } = election;
  if (term <= committed.term || index <= snapshotIndex(state)) return null;
  if (termAt(state, index) === committed.entry.term) return null;
  const text =
    `${nameOf(server)} became leader of term ${term} without a committed entry at index ${index}. ` +
    `Committed by ${nameOf(committed.leader)} in term ${committed.term}: ${showEntry(committed.entry)}. ` +
    `Log of ${nameOf(server)}: ${showEntry(entryAt(state, index))}.`;
  return { text, since: Math.min(election.n, committed.n) };
}
