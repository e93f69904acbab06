/**
 * A schedule: everything that happens to a cluster, in order and without times.
 *
 * A real network can produce every such order, so a correct Raft must handle all of them. `scheduled-cluster.ts` plays
 * a schedule on any Raft.
 */
import type { Json, LabId, Message, ServerId } from '../../skeleton/contract/index.ts';
import type { RunInfo } from '../trace/event.ts';

/** All servers boot before the first step. */
export interface Schedule extends RunInfo {
  readonly steps: readonly ScheduleStep[];
  /** The liveness check after the last step. By default, the run ends there. */
  readonly healing?: Healing;
}

/**
 * A liveness check. It connects some servers, and lets time pass on a network without losses. If the servers are a
 * majority, they must make progress.
 */
export interface Healing {
  readonly servers: readonly ServerId[];
  /**
   * The progress that they must make. `elected`: they follow one leader. `caught-up`: they also apply its entries,
   * without a new command. `applied`: they also apply a new command.
   */
  readonly until: 'elected' | 'caught-up' | 'applied';
  /** The faults that continue during the check. By default there are none. */
  readonly despite?: readonly Hindrance[];
  /**
   * The links that work besides those between `servers`. Only labs 2F and 2G set this field. Even an empty list changes
   * the check to what pre-vote and check-quorum promise: `servers` must make progress even if they are no majority of
   * an outdated configuration. A server outside them may be the leader.
   */
  readonly links?: readonly OneWayLink[];
}

/** One direction of a link. */
export type OneWayLink = readonly [from: ServerId, to: ServerId];

/** A fault that continues during the liveness check, but stops no correct Raft. See `search/ongoing-faults.ts`. */
export type Hindrance = 'load' | 'slow-clock' | 'old-requests';

/** The cluster and the seed of a schedule. */
export function runOf(schedule: Schedule): RunInfo {
  const { steps: _, healing: __, ...run } = schedule;
  return run;
}

/** The shortest path to a broken rule, found by the model checker in a weakening of the specification. */
export interface Counterexample {
  /** The name of the weakening. */
  readonly name: string;
  /** The first lab in which all steps are possible. */
  readonly lab: LabId;
  readonly story: string;
  readonly source: string;
  /** The property of the specification that is false after the last step. */
  readonly violates: string;
  readonly schedule: Schedule;
}

/** One thing that happens. The player skips a step that is impossible, for example the timeout of a stopped timer. */
export type ScheduleStep = NetworkStep | ServerStep | PuppetStep;

/** All steps have these fields. */
export interface StepHead {
  /** Unique in its schedule. */
  readonly id: number;
}

/** A message arrives or is lost. One that arrives can arrive again, because networks duplicate messages. */
export interface NetworkStep extends StepHead {
  readonly does: 'deliver' | 'lose';
  readonly message: MessageOrigin;
  /** The receiver crashes after this number of effects. */
  readonly crashAfter?: number;
}

/** Names a message by its origin, so that it can be found in a run with different terms or entries. */
export interface MessageOrigin {
  /** The id of the step in which it was sent; 0 for the boot of the cluster. */
  readonly sentIn: number;
  readonly type: Message['type'];
  readonly from: ServerId;
  readonly to: ServerId;
  /** Its position among that step's messages with the same type and receiver. Starts at 1, the default. */
  readonly nth?: number;
}

/**
 * Something other than a message happens to a server. Restarting a running server crashes it first. `partition` moves a
 * server to the other side of the partition: each of its links is cut, or restored if it was cut.
 */
export type ServerStep = StepHead & {
  readonly server: ServerId;
  /** The server crashes after this number of effects. */
  readonly crashAfter?: number;
} & (
    | {
        readonly does: 'electionTimeout' | 'heartbeatTimeout' | 'crash' | 'restart' | 'partition';
      }
    | { readonly does: 'clientRequest'; readonly command: Json }
    /** `behind` is the last applied index minus the snapshot's index. A negative value covers unapplied entries. */
    | { readonly does: 'takeSnapshot'; readonly behind: number }
    | { readonly does: 'changeServers'; readonly servers: readonly ServerId[] }
  );

/** A server that the scenario plays sends a message. */
export interface PuppetStep extends StepHead {
  readonly does: 'say';
  readonly message: Message;
  /** The last step in which the puppet received a message. Its messages depend on that step. */
  readonly after?: number;
}

export function serverOf(step: ScheduleStep): ServerId {
  if ('server' in step) return step.server;
  return step.does === 'say' ? step.message.from : step.message.to;
}
