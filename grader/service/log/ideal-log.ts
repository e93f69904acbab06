/**
 * The ideal log: a stand-in for a correct Raft, on which a student's service runs. It has terms, leaders, entries and
 * commits, but no messages and no timers. One action replaces a whole exchange of messages. With three servers:
 *
 *     { does: 'elect', server: 's1' }                  s1 leads, and its service can propose commands
 *     { does: 'copy', leader: 's1', follower: 's2' }   s2 gets the entries of s1
 *     { does: 'commit', leader: 's1' }                 s1 commits them, and its service gets `apply` for each
 *
 * An action does nothing unless Raft's rules allow it. So any order of actions keeps the committed entries the same on
 * all servers. The log chooses no action itself: a scenario, a search or the autopilot does.
 *
 * A server's `reign` is the record of the term that it leads, or `undefined` if it is not a leader.
 */
import type { Json, LogEntry, Payload, Role, ServerId } from '../../../skeleton/contract/index.ts';
import type { ProposalResult } from '../../../skeleton/contract/service.ts';
import type { LogChangeEvent, LogOutput } from '../event.ts';
import { STATUS_CHANGED } from '../host/log.ts';
import type { LogAction } from '../schedule.ts';
import { LedTerm, Replica } from './replica.ts';

/** The surroundings of the log. */
export interface IdealLogParts {
  readonly servers: readonly ServerId[];
  readonly hasNoops: boolean;
  /** True if neither direction is cut. */
  areLinked(one: ServerId, other: ServerId): boolean;
  /** Gets the inputs for a server's service. */
  output(server: ServerId, output: LogOutput): void;
  /** Called once for each server that an action has changed. */
  changed(server: ServerId, cause: LogChangeEvent['cause']): void;
}

type ActionOf<Does> = LogAction & { readonly does: Does };
/** An action that stands for a message from a leader to a follower. */
type Transfer = ActionOf<'copy' | 'install' | 'learnCommit'>;

const NOOP: Payload = Object.freeze({ kind: 'noop' });

export class IdealLog {
  readonly replicas: readonly Replica[];
  readonly majority: number;
  readonly #parts: IdealLogParts;

  constructor(parts: IdealLogParts) {
    this.#parts = parts;
    this.replicas = parts.servers.map((id) => new Replica(id));
    this.majority = Math.floor(parts.servers.length / 2) + 1;
  }

  replica(id: ServerId): Replica {
    const replica = this.replicas[this.#parts.servers.indexOf(id)];
    if (replica === undefined) throw new Error(`the log has no server ${id}`);
    return replica;
  }

  /** True if `other` is a different server that runs, and is linked with `one`. */
  reaches(one: Replica, other: Replica): boolean {
    return other !== one && other.isUp && this.#parts.areLinked(one.id, other.id);
  }

  /** Carries out an action. Returns false if it is not possible. */
  take(action: LogAction): boolean {
    switch (action.does) {
      case 'elect':
        return this.#elect(action);
      case 'campaign':
        return this.#campaign(action);
      case 'vote':
        return this.#vote(action);
      case 'learnTerm':
        return this.#learnTerm(action);
      case 'noop':
        return this.#noop(action);
      case 'commit':
        return this.#commit(action);
      default:
        return this.#transfer(action);
    }
  }

  /** A server keeps its term, its vote, its entries and its snapshot. It forgets which entries are committed. */
  restart(server: Replica): void {
    const { index, data } = server.snapshot;
    server.isUp = true;
    server.role = 'follower';
    server.leaderId = null;
    server.commitIndex = index;
    if (index > 0) this.#parts.output(server.id, { type: 'restore', index, data });
    this.#parts.changed(server.id, { does: 'restart' });
  }

  /** Appends a command if the server leads, even if it has been replaced without knowing. Otherwise rejects it. */
  propose(server: Replica, command: Json): void {
    const { reign, leaderId } = server;
    let result: ProposalResult = { accepted: false, leaderId };
    if (reign !== undefined) {
      append(reign, Object.freeze({ kind: 'command', command }));
      result = { accepted: true, index: reign.entries.length, term: reign.term };
      this.#parts.changed(server.id, { does: 'propose' });
    }
    this.#parts.output(server.id, { type: 'proposed', command, result: Object.freeze(result) });
  }

  /** Stores a service's snapshot, unless it is no newer than the last one, or covers uncommitted entries. */
  snapshot(server: Replica, index: number, data: Json): void {
    if (index <= server.snapshot.index || index > server.commitIndex) return;
    server.snapshot = { index, data };
    const { reign } = server;
    if (reign !== undefined) reign.snapshot = server.snapshot;
    this.#parts.changed(server.id, { does: 'snapshot' });
  }

  /**
   * Makes a server the leader. A candidate that has a majority from `vote` actions wins its present term. Any other
   * server holds a whole election at once, in a term above those of its voters.
   *
   * Any two majorities share a server. So the term has no other leader, and this one has all committed entries.
   */
  #elect(action: ActionOf<'elect'>): boolean {
    const server = this.replica(action.server);
    if (!server.isUp) return false;
    let term = server.currentTerm;
    const hasWon = server.role === 'candidate' && server.votes >= this.majority;
    if (!hasWon) {
      const voters = this.replicas.filter(
        (voter) =>
          this.reaches(server, voter) &&
          voter.wouldVoteFor(server) &&
          (action.voters === undefined || action.voters.includes(voter.id)),
      );
      if (voters.length + 1 < this.majority) return false;
      term = Math.max(term, ...voters.map(({ currentTerm }) => currentTerm)) + 1;
      for (const voter of voters) {
        this.#become(voter, 'follower', term);
        voter.votedFor = server.id;
        this.#parts.changed(voter.id, action);
      }
    }
    this.#become(server, 'leader', term);
    const reign = new LedTerm(server);
    server.reigns.push(reign);
    if (this.#parts.hasNoops) append(reign, NOOP);
    this.#parts.changed(server.id, action);
    return true;
  }

  #campaign(action: ActionOf<'campaign'>): boolean {
    const server = this.replica(action.server);
    if (!server.isUp) return false;
    this.#become(server, 'candidate', server.currentTerm + 1);
    server.votes = 1;
    this.#parts.changed(server.id, action);
    return true;
  }

  #vote(action: ActionOf<'vote'>): boolean {
    const [voter, candidate] = [this.replica(action.server), this.replica(action.candidate)];
    const term = candidate.currentTerm;
    const hasVoteLeft =
      voter.currentTerm < term || (voter.currentTerm === term && voter.votedFor === null);
    if (candidate.role !== 'candidate' || !this.reaches(candidate, voter)) return false;
    if (!hasVoteLeft || !voter.wouldVoteFor(candidate)) return false;
    this.#become(voter, 'follower', term);
    voter.votedFor = candidate.id;
    candidate.votes++;
    this.#parts.changed(voter.id, action);
    return true;
  }

  /**
   * Makes a server a follower: in a newer term that some server has reached, or in its own if the action names that.
   */
  #learnTerm(action: ActionOf<'learnTerm'>): boolean {
    const server = this.replica(action.server);
    const newest = Math.max(...this.replicas.map(({ currentTerm }) => currentTerm));
    const { term = newest } = action;
    if (!server.isUp || term > newest) return false;
    const stepsDown = action.term === server.currentTerm && server.role !== 'follower';
    if (term <= server.currentTerm && !stepsDown) return false;
    this.#become(server, 'follower', term);
    this.#parts.changed(server.id, action);
    return true;
  }

  #noop(action: ActionOf<'noop'>): boolean {
    const { reign } = this.replica(action.leader);
    if (reign === undefined) return false;
    append(reign, NOOP);
    this.#parts.changed(action.leader, action);
    return true;
  }

  /** Commits up to the highest entry that a majority has, if that entry is from the leader's term (§5.4.2). */
  #commit(action: ActionOf<'commit'>): boolean {
    const { reign } = this.replica(action.leader);
    if (reign === undefined) return false;
    let index = Math.min(action.upTo ?? Number.POSITIVE_INFINITY, reign.entries.length);
    while (index > reign.commitIndex && reign.holders(index) < this.majority) index--;
    if (index <= reign.commitIndex || reign.entries[index - 1]?.term !== reign.term) return false;
    reign.commitIndex = index;
    this.#applyUpTo(reign.leader, index);
    this.#parts.changed(action.leader, action);
    return true;
  }

  /**
   * Lets a follower hear from a leader: it gets entries (`copy`), a snapshot (`install`) or the commit index
   * (`learnCommit`). The message can be from an earlier reign of that leader. Returns false if the follower has a newer
   * term, cannot be reached, or would learn nothing.
   */
  #transfer(action: Transfer): boolean {
    const [leader, follower] = [this.replica(action.leader), this.replica(action.follower)];
    const { does, term } = action;
    const reign =
      term === undefined ? leader.reigns.at(-1) : leader.reigns.find((led) => led.term === term);
    // After a restart, a server may even get a message that it sent to itself as the leader.
    const isOwnOldMessage =
      term !== undefined && leader === follower && leader.isUp && leader.role !== 'leader';
    const arrives = isOwnOldMessage || this.reaches(leader, follower);
    if (reign === undefined || reign.term < follower.currentTerm || !arrives) return false;

    const upTo = Math.min(action.upTo ?? Number.POSITIVE_INFINITY, reign.entries.length);
    const matched = reign.matched.get(follower) ?? 0;
    if (does === 'learnCommit') {
      const index = Math.min(upTo, matched, reign.commitIndex);
      if (index <= follower.commitIndex) return false;
      this.#follow(follower, reign);
      this.#applyUpTo(follower, index);
    } else if (does === 'install') {
      if (reign.snapshot.index <= follower.commitIndex) return false;
      this.#follow(follower, reign);
      this.#install(follower, reign);
    } else {
      // `copy` is also a heartbeat, so it needs no new entries if the follower does not know this leader yet.
      const follows = follower.currentTerm === reign.term && follower.leaderId === leader.id;
      if (follows && upTo <= matched) return false;
      this.#follow(follower, reign);
      const shared = reign.sharedWith(follower.entries);
      // The leader has discarded entries that the follower lacks, so the snapshot comes first.
      if (shared < upTo && shared < reign.snapshot.index) this.#install(follower, reign);
      copy(reign, follower, upTo);
    }
    this.#parts.changed(follower.id, action);
    return true;
  }

  #follow(follower: Replica, reign: LedTerm): void {
    this.#become(follower, 'follower', reign.term);
    follower.leaderId = reign.leader.id;
  }

  #install(follower: Replica, reign: LedTerm): void {
    const { index, data } = reign.snapshot;
    copy(reign, follower, index);
    follower.snapshot = reign.snapshot;
    follower.commitIndex = index;
    this.#parts.output(follower.id, { type: 'restore', index, data });
  }

  #become(server: Replica, role: Role, term: number): void {
    if (server.role === role && server.currentTerm === term) return;
    // In a new term, a follower has not voted yet. A candidate or a leader has voted for itself.
    if (term > server.currentTerm) server.votedFor = role === 'follower' ? null : server.id;
    server.role = role;
    server.currentTerm = term;
    server.leaderId = role === 'leader' ? server.id : null;
    this.#parts.output(server.id, STATUS_CHANGED);
  }

  #applyUpTo(server: Replica, last: number): void {
    while (server.commitIndex < last) {
      const entry = server.entries[server.commitIndex] as LogEntry;
      server.commitIndex++;
      this.#parts.output(server.id, { type: 'apply', index: server.commitIndex, entry });
    }
  }
}

function append(reign: LedTerm, payload: Payload): void {
  const entry = Object.freeze({ term: reign.term, payload });
  reign.entries.push(entry);
  reign.leader.entries.push(entry);
}

/** Gives a follower a prefix of the leader's log. Only a conflict inside that prefix removes entries (§5.3). */
function copy(reign: LedTerm, follower: Replica, upTo: number): void {
  const shared = reign.sharedWith(follower.entries);
  // Recorded events share the array (see `shared-entries.ts`), so removing entries needs a new one.
  if (shared < Math.min(upTo, follower.entries.length))
    follower.entries = follower.entries.slice(0, shared);
  for (let at = shared; at < upTo; at++) follower.entries.push(reign.entries[at] as LogEntry);
  reign.matched.set(follower, Math.max(upTo, reign.matched.get(follower) ?? 0));
}
