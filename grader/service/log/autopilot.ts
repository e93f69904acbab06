/** Chooses the actions of the ideal log while time passes, as a healthy Raft would. An idle log costs nothing. */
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
  #hasNews = true;
  #roundAt = NEVER;
  #electionAt = NEVER;

  constructor(log: IdealLog, random: Stream, take: (action: LogAction) => boolean) {
    this.#log = log;
    this.#random = random;
    this.#take = take;
  }

  /** The log, a link or a server has changed, so there may be work. */
  wake(): void {
    this.#hasNews = true;
  }

  /** The time of the next round. */
  dueAt(now: number): number {
    if (this.#hasNews && this.#roundAt === NEVER) this.#roundAt = now + this.#draw(ROUND);
    return Math.max(now, Math.min(this.#roundAt, this.#electionAt));
  }

  round(now: number): void {
    this.#hasNews = false;
    this.#roundAt = NEVER;
    let isLed = false;
    for (const { reign } of this.#log.replicas) {
      if (reign !== undefined && this.#lead(reign)) isLed = true;
    }
    if (isLed) this.#electionAt = NEVER;
    else if (this.#electionAt === NEVER) this.#electionAt = now + this.#draw(ELECTION);
    else if (this.#electionAt <= now) this.#elect();
  }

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
    const isOpen = reign.commitIndex < reign.entries.length;
    if (!isOpen || !this.#take({ does: 'commit', leader: leader.id })) {
      for (const follower of followers) this.#update(follower, reign);
    }
    return followers.length + 1 >= this.#log.majority;
  }

  #update(follower: Replica, reign: LedTerm): void {
    const leader = reign.leader.id;
    const lacksEntries =
      follower.currentTerm < reign.term ||
      follower.leaderId !== leader ||
      (reign.matched.get(follower) ?? 0) < reign.entries.length;
    if (!lacksEntries && follower.commitIndex >= reign.commitIndex) return;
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
