/**
 * The faults that last for several moves of a random walk, such as a partition. An obstacle tells the walk which
 * packets and which steps of the log it must not choose for now. Holding a step back is no action, so it does not
 * appear in the schedule.
 */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import type { PacketOrigin } from '../schedule.ts';

/** A step of the ideal log that involves two servers. For `commit`, both are the leader. */
export interface LogContact {
  readonly does: 'copy' | 'commit' | 'learnCommit' | 'elect';
  readonly leader: ServerId;
  readonly follower: ServerId;
}

export interface Obstacle {
  holdsPacket?(packet: PacketOrigin): boolean;
  holdsLog?(contact: LogContact): boolean;
  /** Undoes the fault, for example restarts a server. */
  end?(): void;
}

export class Obstacles {
  #all: { readonly kind: string; readonly obstacle: Obstacle; readonly endsAt: number }[] = [];
  /** The number of the present move. */
  #now = 0;

  /**
   * Ends the obstacle of the same kind. Then calls `begin`, and keeps its obstacle for this number of further moves.
   */
  add(kind: string, moves: number, begin: () => Obstacle): void {
    this.end(kind);
    this.#all.push({ kind, obstacle: begin(), endsAt: this.#now + moves });
  }

  nextMove(): void {
    this.#now += 1;
    this.#end(({ endsAt }) => endsAt < this.#now);
  }

  end(kind: string): void {
    this.#end((one) => one.kind === kind);
  }

  endAll(): void {
    this.#end(() => true);
  }

  holdsPacket(packet: PacketOrigin): boolean {
    return this.#all.some(({ obstacle }) => obstacle.holdsPacket?.(packet));
  }

  holdsLog(contact: LogContact): boolean {
    return this.#all.some(({ obstacle }) => obstacle.holdsLog?.(contact));
  }

  #end(isOver: (one: { readonly kind: string; readonly endsAt: number }) => boolean): void {
    for (const { obstacle } of this.#all.filter(isOver)) obstacle.end?.();
    this.#all = this.#all.filter((one) => !isOver(one));
  }
}
