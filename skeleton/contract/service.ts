/**
 * Lab 3: a key-value service on top of Raft, and its client (§8; dissertation chapter 6).
 *
 * Both are sets of pure handlers, like a Raft: `(state, input) => { state, effects }`. States are JSON, and frozen.
 * `kv.ts` exports them: `export const service: Service<…> = { … }` and `export const client: Client<…> = { … }`.
 *
 * @module
 */
import type { Json, LogEntry, Role, ServerId } from './data.ts';
import type { Note } from './effects.ts';
import type { Environment } from './raft.ts';

/** An operation on one key, and its output. Keys and values are any strings. A key without a value reads as `null`. */
export type Operation =
  /** Returns the value, or `null`. */
  | { readonly type: 'get'; readonly key: string }
  /** Sets the value. Returns `null`. */
  | { readonly type: 'put'; readonly key: string; readonly value: string }
  /** Adds text to the end of the value, or of `''` if there is none. Returns the new `length`. */
  | { readonly type: 'append'; readonly key: string; readonly value: string }
  /** Compare and set: sets the value only if it is the expected one. Returns `true` if it was, otherwise `false`. */
  | {
      readonly type: 'cas';
      readonly key: string;
      readonly expected: string | null;
      readonly value: string;
    }
  /** Removes the value. Returns `true` if there was one, otherwise `false`. */
  | { readonly type: 'delete'; readonly key: string };

/** A message between clients and services. The network may lose, duplicate, delay or reorder it. */
export interface Packet {
  /** The sender's `env.id`. */
  readonly from: string;
  /** The id of a server or of a client. */
  readonly to: string;
  /** You choose the body. The grader never looks inside. */
  readonly body: Json;
}

/** The server's Raft at this moment. A leader may have been replaced without knowing it. */
export interface RaftStatus {
  readonly role: Role;
  readonly currentTerm: number;
  /** A hint for clients; `null` if the leader is unknown. */
  readonly leaderId: ServerId | null;
  /** May be ahead of the service's `lastApplied`: the entries between them are on their way to `apply`. */
  readonly commitIndex: number;
}

/** The environment of a service. The servers do not change in lab 3. */
export interface ServiceEnvironment extends Environment {
  readonly raft: RaftStatus;
}

/** The effects that both services and clients have. */
export type CommonEffect =
  | { readonly type: 'send'; readonly packet: Packet }
  /** Arms the only timer, and replaces its earlier setting. It calls `timeout` once, after `ms` ≥ 1 milliseconds. */
  | { readonly type: 'setTimer'; readonly ms: number }
  | Note;

export type ServiceEffect =
  | CommonEffect
  /** Asks this server's Raft to append a command to the log. The answer comes to `proposed`. */
  | { readonly type: 'propose'; readonly command: Json }
  /** Lets Raft discard its log up to `index`, which must be applied. `restore` gets `data` back (§7; lab 3C). */
  | { readonly type: 'snapshot'; readonly index: number; readonly data: Json };

export type ClientEffect =
  | CommonEffect
  /** Ends the open operation with its output, see {@link Operation}. */
  | { readonly type: 'return'; readonly output: Json }
  /** Ends the open operation with an unknown outcome. Allowed only if the client's session was evicted (lab 3C). */
  | { readonly type: 'giveUp' };

/** Raft's answer to `propose`. An accepted entry may still be replaced before it is committed. */
export type ProposalResult =
  | { readonly accepted: true; readonly index: number; readonly term: number }
  | { readonly accepted: false; readonly leaderId: ServerId | null };

/** The state of a service. Extend it with the fields that belong to one server only. A crash erases all of it. */
export interface ServiceState {
  /** Depends only on the log: equal on all servers at the same `lastApplied`. Only `apply` and `restore` change it. */
  readonly replicated: Json;
  /** The index of the last `apply` or `restore`; 0 at the start. */
  readonly lastApplied: number;
}

/** The result of a service's handler. The effects are carried out in this order. */
export interface ServiceStep<S> {
  readonly state: S;
  readonly effects: readonly ServiceEffect[];
}

/** The result of a client's handler. The effects are carried out in this order. */
export interface ClientStep<C> {
  readonly state: C;
  readonly effects: readonly ClientEffect[];
}

/**
 * The service of one server.
 *
 * Raft's outputs reach it in order, through a queue that may lag: `proposed`, `apply`, `restore` and `statusChanged`.
 * Packets and timeouts can overtake them. `env.raft` never lags.
 */
export interface Service<S extends ServiceState = ServiceState> {
  /** The server starts, also after a crash. A service has no disk: Raft restores its snapshot and applies the rest. */
  start(env: ServiceEnvironment): ServiceStep<S>;
  /** A packet arrives, from a client or from another service. */
  receive(state: S, packet: Packet, env: ServiceEnvironment): ServiceStep<S>;
  /** Raft answers a `propose`. This comes before the `apply` of that entry. */
  proposed(
    state: S,
    command: Json,
    result: ProposalResult,
    env: ServiceEnvironment,
  ): ServiceStep<S>;
  /** The entry at `lastApplied + 1` is committed. It may be a no-op, or a command that another server proposed. */
  apply(state: S, index: number, entry: LogEntry, env: ServiceEnvironment): ServiceStep<S>;
  /** A snapshot, of this server or of another one, replaces all entries up to `index` (lab 3C). */
  restore(state: S, index: number, data: Json, env: ServiceEnvironment): ServiceStep<S>;
  /** The role or the term has changed. `env.raft` has the newest ones. */
  statusChanged?(state: S, env: ServiceEnvironment): ServiceStep<S>;
  /** The timer fired. */
  timeout?(state: S, env: ServiceEnvironment): ServiceStep<S>;
}

/** A client. It has at most one open operation. `env.servers` are the servers that it can ask. */
export interface Client<C = Json> {
  /** The client starts. No other client ever has the same `env.id`, and a crashed client does not come back. */
  start(env: Environment): ClientStep<C>;
  /** The application calls an operation. This happens only when no operation is open. */
  call(state: C, operation: Operation, env: Environment): ClientStep<C>;
  /** A packet arrives. */
  receive(state: C, packet: Packet, env: Environment): ClientStep<C>;
  /** The timer fired, perhaps after the operation has returned. */
  timeout(state: C, env: Environment): ClientStep<C>;
}
