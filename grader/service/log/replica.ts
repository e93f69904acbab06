/**
 * The data of the ideal log (`ideal-log.ts`). A `Replica` is the Raft state of one server. A `LedTerm`, or reign, is
 * the state of a leader during one term.
 */
import type { Json, LogEntry, Role, ServerId } from '../../../skeleton/contract/index.ts';

export interface IdealSnapshot {
  readonly index: number;
  readonly data: Json;
}

const NO_SNAPSHOT: IdealSnapshot = { index: 0, data: null };

export class Replica {
  readonly id: ServerId;
  isUp = false;
  role: Role = 'follower';
  currentTerm = 0;
  votedFor: ServerId | null = null;
  leaderId: ServerId | null = null;
  commitIndex = 0;
  /** All entries from index 1, also those that the snapshot replaces. Those are never applied or copied again. */
  entries: LogEntry[] = [];
  snapshot = NO_SNAPSHOT;
  /** On a candidate: the servers that have voted for it, itself included. */
  votes = 0;
  /** The terms that it has led, oldest first. */
  readonly reigns: LedTerm[] = [];

  constructor(id: ServerId) {
    this.id = id;
  }

  /** The record of its present term, if it runs and leads. */
  get reign(): LedTerm | undefined {
    return this.isUp && this.role === 'leader' ? this.reigns.at(-1) : undefined;
  }

  /** The election restriction (§5.4.1): true unless this server's log is newer than the candidate's. */
  wouldVoteFor(candidate: Replica): boolean {
    const ahead = (candidate.entries.at(-1)?.term ?? 0) - (this.entries.at(-1)?.term ?? 0);
    return ahead === 0 ? candidate.entries.length >= this.entries.length : ahead > 0;
  }
}

/**
 * The log, snapshot and commit index of a leader in one term. They are kept after the leader has stepped down or
 * crashed, because its messages can still arrive then.
 */
export class LedTerm {
  readonly leader: Replica;
  readonly term: number;
  readonly entries: LogEntry[];
  snapshot: IdealSnapshot;
  commitIndex: number;
  /** For each follower, the length of the prefix that it has acknowledged in this term. */
  readonly matched = new Map<Replica, number>();

  constructor(leader: Replica) {
    this.leader = leader;
    this.term = leader.currentTerm;
    this.entries = [...leader.entries];
    this.snapshot = leader.snapshot;
    this.commitIndex = leader.commitIndex;
  }

  /** The length of the prefix that a log shares with this one. By Log Matching, one equal term is enough. */
  sharedWith(entries: readonly LogEntry[]): number {
    let length = Math.min(entries.length, this.entries.length);
    while (length > 0 && entries[length - 1]?.term !== this.entries[length - 1]?.term) length--;
    return length;
  }

  /** The number of servers that are known to have the entry at an index, including the leader. */
  holders(index: number): number {
    let holders = 1;
    for (const length of this.matched.values()) if (length >= index) holders++;
    return holders;
  }
}
