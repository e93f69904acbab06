/**
 * Your Raft. This file is complete: it collects the handlers that you write in the other files, the chapters.
 *
 * Keep the paper open at Figure 2 (Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm",
 * extended version). Read `contract/` first, then the chapters in this order:
 *
 * 1. `log.ts`            the log, and which of two logs is more up-to-date
 * 2. `term.ts`           terms, and the rule that every handler applies first
 * 3. `election.ts`       how a leader is elected
 * 4. `replication.ts`    how all logs become equal to the leader's
 * 5. `commit.ts`         when an entry is committed and applied
 * 6. `restart.ts`        the state of a server that starts
 * 7. `snapshot.ts`       how the log is shortened
 * 8. `configuration.ts`  the servers of the cluster
 * 9. `membership.ts`     how the cluster changes
 *
 * `effects.ts` and `assert.ts` are complete. `timing.ts` has one stub, and `quorum.ts` has two.
 *
 * A handler gets the state and an input. It returns the new state and a list of effects. All arguments are frozen, so
 * it cannot change them: `{ ...state, role: 'candidate' }` makes a new state. The handlers must keep their names. You
 * can change, rename or delete every other function, and your state can have more fields.
 *
 * Each comment names the place in the paper. "Spec" is the name in the TLA+ specification; you can ignore it. A
 * function that you have not written yet throws `notWrittenYet`, and the grader reports its name.
 *
 * @module
 */
import type { Raft } from './contract/index.ts';
import {
  electionTimeout,
  handleRequestVoteRequest,
  handleRequestVoteResponse,
} from './election.ts';
import { changeServers } from './membership.ts';
import {
  clientRequest,
  handleAppendEntriesRequest,
  handleAppendEntriesResponse,
  heartbeatTimeout,
} from './replication.ts';
import { restart } from './restart.ts';
import {
  handleInstallSnapshotRequest,
  handleInstallSnapshotResponse,
  takeSnapshot,
} from './snapshot.ts';

// How many hours did each lab take you? Your course uses this to plan its next schedule. Example: 2A 6, 2B 9.5
// Hours:

/** The grader loads this. */
export const raft: Raft = {
  restart,
  electionTimeout,
  heartbeatTimeout,
  handleRequestVoteRequest,
  handleRequestVoteResponse,
  handleAppendEntriesRequest,
  handleAppendEntriesResponse,
  clientRequest,
  handleInstallSnapshotRequest,
  handleInstallSnapshotResponse,
  takeSnapshot,
  changeServers,
};
