/**
 * A schedule: every choice of a run of lab 3, in order.
 *
 * Whatever happens in a run is an action, whether a scenario, a search or the passing of time chose it. So any run can
 * be played again, and shortened. An action that is not possible is skipped.
 */
import type { ServerId } from '../../skeleton/contract/index.ts';
import type { Operation, ServiceLimits } from '../../skeleton/contract/service.ts';

/** The parameters of a run. */
export interface ServiceRun {
  /** For example `3B.1`. */
  readonly scenario: string;
  readonly seed: number;
  /** From 1. A run is retried if it misses the situation that its scenario tests. */
  readonly attempt: number;
  readonly servers: readonly ServerId[];
  /** True if each leader of the ideal log begins its term with a no-op. */
  readonly hasNoops: boolean;
  readonly limits: ServiceLimits;
}

/** All servers start before the first step, as followers in term 0. */
export interface ServiceSchedule {
  readonly run: ServiceRun;
  readonly steps: readonly TakenAction[];
}

/** One step of a schedule. */
export interface TakenAction {
  /** From 1. Steps keep their ids when others are removed. */
  readonly id: number;
  /** Virtual time in milliseconds. */
  readonly at: number;
  readonly action: ServiceAction;
}

export type ServiceAction = NodeAction | PacketAction | LinkAction | LogAction | RunAction;

/** Something happens to a node: a server or a client. */
export type NodeAction =
  /** A client starts at its first call. It must have no open call. */
  | { readonly does: 'call'; readonly client: string; readonly operation: Operation }
  /** The node's timer fires, whether or not it is due. */
  | { readonly does: 'timeout'; readonly node: string }
  /** A crash erases a service, its queue and its pause. A client never comes back. */
  | { readonly does: 'crash'; readonly node: string }
  /** A running server crashes first. */
  | { readonly does: 'restart'; readonly server: ServerId }
  /**
   * A service takes the outputs of its log at once. From `pause` to `resume` they wait in its queue, while packets and
   * timeouts overtake them. `process` gives it the first one that waits.
   */
  | { readonly does: 'pause' | 'resume' | 'process'; readonly server: ServerId };

/** A packet that has arrived can arrive again. One that was lost cannot. */
export interface PacketAction {
  readonly does: 'deliver' | 'drop';
  readonly packet: PacketOrigin;
}

/** Names a packet by its origin, so that it can be found in a shortened run. */
export interface PacketOrigin {
  /** The id of the step in which it was sent; 0 for the start of the servers. */
  readonly sentIn: number;
  readonly from: string;
  readonly to: string;
  /** Its position among that step's packets with the same sender and receiver, from 1. */
  readonly nth: number;
}

/** A cut link loses packets and stops the log. On a held link, packets wait for `deliver`, and the log goes on. */
export type LinkState = 'open' | 'cut' | 'held';

export type LinkAction =
  /** Sets one direction of a link. It holds in addition to the partition. */
  | { readonly does: 'link'; readonly from: string; readonly to: string; readonly state: LinkState }
  /** Replaces the partition. A server in no group is alone. A client in no group reaches everybody. */
  | { readonly does: 'partition'; readonly groups: readonly (readonly string[])[] }
  /** Ends the partition, and opens every link. */
  | { readonly does: 'mend' };

/** A step of the ideal log. `log/ideal-log.ts` has the conditions. By default, `upTo` is as far as possible. */
export type LogAction =
  /** The server and its voters move to a new term, which it leads. By default, all vote that can. */
  | { readonly does: 'elect'; readonly server: ServerId; readonly voters?: readonly ServerId[] }
  /** The server becomes a candidate in its next term. */
  | { readonly does: 'campaign'; readonly server: ServerId }
  /** A candidate gets a vote. With a majority of these, a later `elect` makes it the leader of that term. */
  | { readonly does: 'vote'; readonly server: ServerId; readonly candidate: ServerId }
  /** The server becomes a follower in a term that exists, by default in the newest if that is newer. */
  | { readonly does: 'learnTerm'; readonly server: ServerId; readonly term?: number }
  | { readonly does: 'noop'; readonly leader: ServerId }
  | { readonly does: 'commit'; readonly leader: ServerId; readonly upTo?: number }
  /**
   * `copy`: the follower gets the leader's term and entries, and its snapshot if entries are gone. `install`: it gets
   * only the snapshot. `learnCommit`: it learns which of the copied entries are committed, and applies them.
   */
  | {
      readonly does: 'copy' | 'install' | 'learnCommit';
      readonly leader: ServerId;
      readonly follower: ServerId;
      /** The term in which the leader sent this; by default the last one that it led. */
      readonly term?: number;
      readonly upTo?: number;
    };

export type RunAction =
  /**
   * These servers, by default all, run and are connected with each other and with all clients. Time passes on a calm
   * network until every open call has ended. If that takes more than 10 s, the verdict is "no progress".
   */
  | { readonly does: 'heal'; readonly servers?: readonly ServerId[] }
  /** A remark for the trace. */
  | { readonly does: 'remark'; readonly text: string };
