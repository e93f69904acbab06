/**
 * The service on top of a server: it applies entries, restores snapshots, and hands over snapshots of its own.
 *
 * It lives in memory. After a crash, the server must apply all entries again.
 */
import type { Json, LogEntry, Snapshot } from '../../skeleton/contract/index.ts';

/** The effect of commands. Pure: `apply` returns a new state and does not change the old one. */
export interface StateMachine {
  readonly initial: Json;
  apply(state: Json, command: Json): { readonly state: Json; readonly result: Json };
}

/** The state machine of a run, and when it takes snapshots. */
export interface ServicePlan {
  readonly machine: StateMachine;
  /** The number of entries between two snapshots. By default, no snapshots are taken. */
  readonly snapshotEvery?: number;
  /** The delay of a snapshot in milliseconds, during which more entries can be applied. By default none. */
  readonly snapshotDelay?: readonly [least: number, most: number];
}

/** The service of one server, from its start until its next crash. */
export class MachineService {
  state: Json;
  /** The index of the last entry in `state`. */
  index = 0;
  readonly #plan: ServicePlan;
  readonly #states = new Map<number, Json>();
  readonly #results = new Map<number, Json>();
  #snapshotAt = 0;

  constructor(plan: ServicePlan) {
    this.#plan = plan;
    this.state = plan.machine.initial;
  }

  apply(index: number, { payload }: LogEntry): void {
    if (payload.kind === 'command') {
      const { state, result } = this.#plan.machine.apply(this.state, payload.command);
      this.state = state;
      this.#results.set(index, result);
    }
    this.#moveTo(index);
  }

  restore({ lastIncludedIndex, data }: Snapshot): void {
    this.state = data;
    this.#moveTo(lastIncludedIndex);
    this.#snapshotAt = lastIncludedIndex;
  }

  /** True if a snapshot is due. Called once after each apply. */
  wantsSnapshot(): boolean {
    const { snapshotEvery } = this.#plan;
    if (snapshotEvery === undefined || this.index < this.#snapshotAt + snapshotEvery) return false;
    this.#snapshotAt = this.index;
    return true;
  }

  /** The state right after an index was applied or restored, otherwise `undefined`. */
  stateAt(index: number): Json | undefined {
    return this.#states.get(index);
  }

  resultAt(index: number): Json | undefined {
    return this.#results.get(index);
  }

  #moveTo(index: number): void {
    this.index = index;
    this.#states.set(index, this.state);
  }
}
