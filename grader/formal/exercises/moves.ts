/**
 * The vocabulary for scripted runs of the specification. A move is one step of one server, and a script is a list of
 * moves. Each function here returns the moves of a small event, such as an election.
 *
 * A move that is impossible is skipped. So the same script can be played on the correct Raft and on a weakened one.
 */
import type { ServerId } from '../../../skeleton/contract/index.ts';

/** The value of the constant `Server`. */
export const SERVERS: readonly ServerId[] = ['s1', 's2', 's3', 's4', 's5'];

/** One step of one server, see `Scripted.tla`. */
export interface ScriptedMove {
  readonly action:
    | 'ElectionTimeout'
    | 'HeartbeatTimeout'
    | 'ClientRequest'
    | 'Restart'
    | 'TakeSnapshot'
    | 'ChangeServers'
    | 'Handle'
    | 'Lose';
  readonly server: ServerId;
  /** The sender of the message, or the receiver of the heartbeat. */
  readonly peer?: ServerId;
  /** The servers that a change adds or removes. */
  readonly changed?: readonly ServerId[];
  /**
   * Chooses an older message or index; 0 by default. For `Handle` and `Lose`, 0 is the newest message from the peer, 1
   * the one before it, and so on. For `TakeSnapshot`, it is the number of committed entries that stay in the log.
   */
  readonly age?: number;
  /** True if a copy of the message stays in the network. */
  readonly isCopy?: boolean;
  /** A new leader starts its term with a no-op. */
  readonly hasNoop?: boolean;
  /** The most entries in a request; all by default. */
  readonly batch?: number;
}

export interface MoveScript {
  /** The first configuration. */
  readonly initial: readonly ServerId[];
  readonly moves: readonly ScriptedMove[];
}

export function timesOut(server: ServerId): ScriptedMove[] {
  return [{ action: 'ElectionTimeout', server }];
}

export function restarts(server: ServerId): ScriptedMove[] {
  return [{ action: 'Restart', server }];
}

/** A client sends a new command. */
export function getsCommand(server: ServerId): ScriptedMove[] {
  return [{ action: 'ClientRequest', server }];
}

/** A server takes a snapshot of all but the last `age` of its committed entries. */
export function compacts(server: ServerId, age = 0): ScriptedMove[] {
  return [{ action: 'TakeSnapshot', server, age }];
}

/** A leader adds those of these servers that are not in its configuration, and removes the others. */
export function changes(leader: ServerId, ...changed: readonly ServerId[]): ScriptedMove[] {
  return [{ action: 'ChangeServers', server: leader, changed }];
}

/** A leader sends a request, which stays in the network. */
export function sends(leader: ServerId, follower: ServerId): ScriptedMove[] {
  return [{ action: 'HeartbeatTimeout', server: leader, peer: follower }];
}

/** The newest message between two servers arrives. */
export function arrives(from: ServerId, to: ServerId): ScriptedMove[] {
  return [{ action: 'Handle', server: to, peer: from }];
}

/** The newest message arrives, and then the answer. */
export function isAnswered(from: ServerId, by: ServerId): ScriptedMove[] {
  return [...arrives(from, by), ...arrives(by, from)];
}

/** A server starts an election, and these voters answer. */
export function campaigns(candidate: ServerId, ...voters: readonly ServerId[]): ScriptedMove[] {
  return [...timesOut(candidate), ...voters.flatMap((voter) => isAnswered(candidate, voter))];
}

/** A leader sends one request to each follower, which answers. */
export function replicates(leader: ServerId, ...followers: readonly ServerId[]): ScriptedMove[] {
  return followers.flatMap((one) => [...sends(leader, one), ...isAnswered(leader, one)]);
}
