/** The faults of a walk that last for a while. They only postpone steps, so a schedule does not mention them. */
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
  #now = 0;

  /** Adds an obstacle for a number of moves. It replaces the one of the same kind. */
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
