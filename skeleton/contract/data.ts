/**
 * The state of a Raft server, on disk and in memory: Figure 2, box "State", as plain data.
 *
 * Everything here is JSON and `readonly`. The engine freezes every value before a handler sees it, so a line that
 * changes an argument throws an error. Return new data instead.
 *
 * Indexes are 1-based. Index 0 is the place before the first entry, and its term is 0.
 *
 * @module
 */

/**
 * The name of a server: any non-empty string, such as `'s1'` or `'0'`. Compare names only with `===`. You can use names
 * as keys of an object, because no server is called `constructor` or like another property that every object has.
 */
export type ServerId = string;

/** Any value that survives `JSON.stringify` unchanged: no `undefined`, functions, `NaN`, dates or class instances. */
export type Json =
  | null
  | boolean
  | number
  | string
  | readonly Json[]
  | { readonly [key: string]: Json };

/** The content of a log entry. */
export type Payload =
  /** A command for the state machine, as the client gave it (§5.3). Raft never looks inside. */
  | { readonly kind: 'command'; readonly command: Json }
  /** A cluster configuration (dissertation §4.1; lab 2E). It counts from the moment it is in the log. */
  | { readonly kind: 'config'; readonly servers: readonly ServerId[] }
  /** An empty entry. A leader may append one at the start of its term, to commit older entries (§8). */
  | { readonly kind: 'noop' };

/** One entry of the log. Its index follows from its position, see {@link PersistentState.log}. */
export interface LogEntry {
  /** The term of the leader that created the entry. It never changes, even if a later leader replicates the entry. */
  readonly term: number;
  /** The content of the entry. Two entries with the same index and term have the same payload (Log Matching, §5.3). */
  readonly payload: Payload;
}

/** A copy of the state machine's state, which replaces the first entries of the log (§7; lab 2D). */
export interface Snapshot {
  /** The index of the last entry that the snapshot replaces. At least 1, and that entry was committed. */
  readonly lastIncludedIndex: number;
  /** The term of that entry. The consistency check of the next entry needs it. */
  readonly lastIncludedTerm: number;
  /**
   * The configuration at `lastIncludedIndex`. Without it, a server that restarts from a snapshot would count majorities
   * of the wrong servers.
   */
  readonly servers: readonly ServerId[];
  /** The data of the state machine. Raft never looks inside. */
  readonly data: Json;
}

/**
 * The state that survives a crash: Figure 2, "Persistent state on all servers".
 *
 * A server must persist a vote, a term or an entry before it tells another server about it. If it grants its vote,
 * crashes and forgets it, it can vote again in the same term. Then the term can have two leaders.
 */
export interface PersistentState {
  /** The newest term this server has seen. Starts at 0 and never decreases, not even in a restart. */
  readonly currentTerm: number;
  /** The server that got this server's vote in `currentTerm`, or `null`. Cleared only when `currentTerm` grows. */
  readonly votedFor: ServerId | null;
  /**
   * The entries after the snapshot. Without a snapshot `log[0]` has index 1; with one it has index
   * `snapshot.lastIncludedIndex + 1`. Terms never decrease from one entry to the next, and none is higher than
   * `currentTerm`.
   */
  readonly log: readonly LogEntry[];
  /** The newest snapshot, or `null` before the first one (always `null` before lab 2D). */
  readonly snapshot: Snapshot | null;
}

/** The present role of a server (§5.1). The specification has the same variable with the same values. */
export type Role = 'follower' | 'candidate' | 'leader';

/**
 * Everything a server knows: Figure 2, "Persistent state" and "Volatile state".
 *
 * A submission may extend it with more fields, as long as they hold JSON.
 */
export interface ServerState extends PersistentState {
  /** At most one server is `leader` in any one term (Election Safety, §5.2). */
  readonly role: Role;
  /** The leader of `currentTerm` as far as this server knows: a hint for clients, `null` when unknown. */
  readonly leaderId: ServerId | null;
  /** The highest index known to be committed. 0 after the first start; never decreases while the server runs. */
  readonly commitIndex: number;
  /** The index of the last entry that the state machine got. Never higher than `commitIndex`. */
  readonly lastApplied: number;
  /** The servers that have voted for this candidate in `currentTerm`, itself included. Each is in the list once. */
  readonly votesGranted: readonly ServerId[];
  /** On a leader: for each other server the index of the next entry to send to it. Meaningless otherwise. */
  readonly nextIndex: Readonly<Record<ServerId, number>>;
  /**
   * On a leader: for each other server the highest index known to be in its log *and equal to the leader's*. Set it to
   * 0 at each election, because a value from an earlier term may count entries that are gone.
   */
  readonly matchIndex: Readonly<Record<ServerId, number>>;
}
