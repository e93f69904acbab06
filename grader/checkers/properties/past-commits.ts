/**
 * The entries that a server has known to be committed, in any of its starts.
 *
 * A server may store its commitIndex and return to it after a restart, as etcd does. Committed entries stay committed.
 */
import type { ServerState } from '../../../skeleton/contract/index.ts';
import { emptyDisk, type Log, termAt, unknownTerm } from '../../trace/log.ts';

type CommittedLog = Log & Pick<ServerState, 'commitIndex'>;

/** The commits of one server. */
export interface PastCommit {
  /** Its highest commitIndex. */
  index: number;
  /**
   * The states in which it has committed the most. Usually there is one. There are several if the only server of a
   * cluster has committed an entry in memory, crashed, and committed another entry at the same index.
   */
  logs: readonly CommittedLog[];
}

/** The value before the first commit. */
export function noPastCommit(): PastCommit {
  return { index: 0, logs: [{ ...emptyDisk, commitIndex: 0 }] };
}

/** Records the commitIndex of a state, and drops the earlier states whose committed entries it includes. */
export function noteCommit(past: PastCommit, state: ServerState): void {
  if (wasCommitted(past, state)) return;
  past.index = Math.max(past.index, state.commitIndex);
  past.logs = [...past.logs.filter((log) => !covers(state, log)), state];
}

/**
 * True if the server has already committed the entry at the state's commitIndex. The index alone does not tell: after a
 * crash, the disk can bring back an older entry at that index.
 */
export function wasCommitted(past: PastCommit, state: ServerState): boolean {
  return past.logs.some((log) => covers(log, state));
}

/** True if `long` has committed the last entry that `short` has committed. An entry in its snapshot counts as equal. */
function covers(long: CommittedLog, short: CommittedLog): boolean {
  const index = short.commitIndex;
  if (index > long.commitIndex) return false;
  const term = termAt(long, index);
  return term === unknownTerm || term === termAt(short, index);
}
