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
   * Its log at that time. There are several if a server that is alone has committed an entry in memory, crashed, and
   * given the index to another entry.
   */
  logs: readonly CommittedLog[];
}

/** The value before the first commit. */
export function noPastCommit(): PastCommit {
  return { index: 0, logs: [{ ...emptyDisk, commitIndex: 0 }] };
}

/** Adds a state of the server. */
export function noteCommit(past: PastCommit, state: ServerState): void {
  if (wasCommitted(past, state)) return;
  past.index = Math.max(past.index, state.commitIndex);
  past.logs = [...past.logs.filter((log) => !covers(state, log)), state];
}

/** True if the server has committed the entry at its commitIndex before. A crash can bring back a replaced entry. */
export function wasCommitted(past: PastCommit, state: ServerState): boolean {
  return past.logs.some((log) => covers(log, state));
}

/** True if `long` has committed the last entry that `short` has committed. */
function covers(long: CommittedLog, short: CommittedLog): boolean {
  const index = short.commitIndex;
  if (index > long.commitIndex) return false;
  const term = termAt(long, index);
  return term === unknownTerm || term === termAt(short, index);
}
