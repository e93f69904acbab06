/**
 * Guided tours through Raft: a schedule in scenes, each with its text.
 *
 * A story names a message by its type, sender and receiver, so that the same story runs on every correct Raft.
 */
import type { Json, Message, ServerId } from '../../../skeleton/contract/index.ts';
import type { InFlight } from '../../run/in-flight.ts';
import type { NewStep } from '../playground/protocol.ts';

export interface Story {
  /** In kebab case. */
  readonly id: string;
  readonly title: string;
  /** The place in the paper or the dissertation. */
  readonly paper: string;
  readonly servers: readonly ServerId[];
  /** The first configuration, by default all servers. */
  readonly initial?: readonly ServerId[];
  readonly scenes: readonly Scene[];
}

export interface Scene {
  readonly text: string;
  readonly steps: readonly Gesture[];
  /** True if the steps only prepare the next scene, and need no picture of their own. */
  readonly isQuick?: boolean;
}

/** A step, or something that happens to the newest message of a kind. */
export type Gesture = NewStep | Passage;

interface Passage {
  /** `again` redelivers a message that has already arrived. */
  readonly does: 'arrives' | 'getsLost' | 'again';
  readonly type: Message['type'];
  readonly from: ServerId;
  readonly to: ServerId;
  readonly crashAfter?: number;
}

/** Returns the step for a gesture, or `null` if the message that it names does not exist. */
export function stepFor(gesture: Gesture, inFlight: InFlight): NewStep | null {
  if (!('type' in gesture)) return gesture;
  const { does, crashAfter } = gesture;
  const sent = inFlight.newest(gesture, does === 'again');
  if (sent === undefined) return null;
  return {
    does: does === 'getsLost' ? 'lose' : 'deliver',
    message: sent.origin,
    ...(crashAfter === undefined ? {} : { crashAfter }),
  };
}

export function timesOut(server: ServerId): Gesture {
  return { does: 'electionTimeout', server };
}

export function beats(server: ServerId): Gesture {
  return { does: 'heartbeatTimeout', server };
}

export function proposes(server: ServerId, command: Json): Gesture {
  return { does: 'clientRequest', server, command };
}

export function crashes(server: ServerId): Gesture {
  return { does: 'crash', server };
}

export function restarts(server: ServerId): Gesture {
  return { does: 'restart', server };
}

/** The newest message of a type arrives. */
export function arrives(type: Message['type'], from: ServerId, to: ServerId): Gesture {
  return { does: 'arrives', type, from, to };
}

/** The voters get the candidate's request, and the candidate gets their replies. */
export function votes(candidate: ServerId, ...voters: readonly ServerId[]): Gesture[] {
  return voters.flatMap((voter) => [
    arrives('RequestVoteRequest', candidate, voter),
    arrives('RequestVoteResponse', voter, candidate),
  ]);
}

/** A server starts an election and wins it with these votes. */
export function elects(candidate: ServerId, ...voters: readonly ServerId[]): Gesture[] {
  return [timesOut(candidate), ...votes(candidate, ...voters)];
}

/** The followers get the leader's newest AppendEntries, and the leader gets their replies. */
export function replicates(leader: ServerId, ...followers: readonly ServerId[]): Gesture[] {
  return followers.flatMap((follower) => [
    arrives('AppendEntriesRequest', leader, follower),
    arrives('AppendEntriesResponse', follower, leader),
  ]);
}
