/**
 * Chooses the actions of the ideal log while time passes, as a healthy Raft would.
 *
 * It works in rounds, a few milliseconds apart. In a round, each leader commits entries or updates its followers. If no
 * leader reaches a majority for an election timeout, a new one is elected. A round is scheduled only after a change or
 * for an election, so an idle log costs nothing.
 */
import type { Stream } from '../../sim/random.ts';
import type { LogAction } from '../schedule.ts';
import type { IdealLog } from './ideal-log.ts';
import type { LedTerm, Replica } from './replica.ts';

const NEVER = Number.POSITIVE_INFINITY;
/** The time between two rounds of work, and the time without a leader before an election, in microseconds. */
const ROUND = [1_000, 5_000] as const;
const ELECTION = [150_000, 300_000] as const;
/** The probability that a follower misses a round. */
const LAG = 0.2;

export class Autopilot {
  readonly #log: IdealLog;
  readonly #random: Stream;
  readonly #take: (action: LogAction) => boolean;
  #mayHaveWork = true;
  #roundAt = NEVER;
  #electionAt = NEVER;

  constructor(log: IdealLog, random: Stream, take: (action: LogAction) => boolean) {
    this.#log = log;
    this.#random = random;
    this.#take = take;
  }

  /** The log, a link or a server has changed, so there may be work. */
  wake(): void {
    this.#mayHaveWork = true;
  }

  /** Returns the time of the next round, and schedules one if there may be work. */
  dueAt(now: number): number {
    if (this.#mayHaveWork && this.#roundAt === NEVER) this.#roundAt = now + this.#draw(ROUND);
    return Math.max(now, Math.min(this.#roundAt, this.#electionAt));
  }

  /** Lets each leader work. Without a leader that reaches a majority, it starts the election timer, or elects one. */
  round(now: number): void {
    this.#mayHaveWork = false;
    this.#roundAt = NEVER;
    let hasLeader = false;
    for (const { reign } of this.#log.replicas) {
      if (reign !== undefined && this.#lead(reign)) hasLeader = true;
    }
    if (hasLeader) this.#electionAt = NEVER;
    else if (this.#electionAt === NEVER) this.#electionAt = now + this.#draw(ELECTION);
    else if (this.#electionAt <= now) this.#elect();
  }

  /** Tries the servers in a random order until one wins. */
  #elect(): void {
    this.#electionAt = NEVER;
    for (const { id } of this.#random.shuffle(this.#log.replicas)) {
      if (this.#take({ does: 'elect', server: id })) return;
    }
  }

  /** Does a leader's work. Returns true if it still leads, and reaches a majority. */
  #lead(reign: LedTerm): boolean {
    const { leader, term } = reign;
    const followers = this.#log.replicas.filter((other) => this.#log.reaches(leader, other));
    const newer = followers.find(({ currentTerm }) => currentTerm > term);
    if (newer !== undefined) {
      this.#take({ does: 'learnTerm', server: leader.id, term: newer.currentTerm });
      return false;
    }
    // Followers learn of a commit one round later, so that a crash can come in between.
    const hasUncommitted = reign.commitIndex < reign.entries.length;
    const hasCommitted = hasUncommitted && this.#take({ does: 'commit', leader: leader.id });
    if (!hasCommitted) {
      for (const follower of followers) this.#update(follower, reign);
    }
    return followers.length + 1 >= this.#log.majority;
  }

  /** Gives a follower the entries and the commit index that it lacks, unless it misses this round. */
  #update(follower: Replica, reign: LedTerm): void {
    const leader = reign.leader.id;
    const lacksEntries =
      follower.currentTerm < reign.term ||
      follower.leaderId !== leader ||
      (reign.matched.get(follower) ?? 0) < reign.entries.length;
    if (!lacksEntries && follower.commitIndex >= reign.commitIndex) return;
    // Ask for another round, in case the follower misses this one.
    this.wake();
    if (this.#random.chance(LAG)) return;
    if (lacksEntries) this.#take({ does: 'copy', leader, follower: follower.id });
    if (follower.commitIndex < reign.commitIndex) {
      this.#take({ does: 'learnCommit', leader, follower: follower.id });
    }
  }

  #draw([least, most]: readonly [number, number]): number {
    return this.#random.int(least, most);
  }
}
