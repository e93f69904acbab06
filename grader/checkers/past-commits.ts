/**
 * The entries that a server has known to be committed, in any of its starts.
 *
 * A server may store its commitIndex and return to it after a restart, as etcd does. Committed entries stay committed.
 */
import type { ServerState } from '../../skeleton/contract/index.ts';
import { emptyDisk, type Log, termAt, unknownTerm } from '../trace/log.ts';

/** The highest commitIndex of one server, and its log at that time. */
export interface PastCommit {
  index: number;
  log: Log;
}

/** The value before the first commit. */
export function noPastCommit(): PastCommit {
  return { index: 0, log: emptyDisk };
}

/** Adds a state of the server. */
export function noteCommit(past: PastCommit, state: ServerState): void {
  if (state.commitIndex <= past.index) return;
  past.index = state.commitIndex;
  past.log = state;
}

/** True if the server has committed the entry at its commitIndex before. A crash can bring back a replaced entry. */
export function wasCommitted(past: PastCommit, state: ServerState): boolean {
  const { commitIndex } = state;
  if (commitIndex > past.index) return false;
  const term = termAt(past.log, commitIndex);
  return term === unknownTerm || term === termAt(state, commitIndex);
}
