/**
 * The types and the helper functions with which stories are written. A story is a prepared run of Raft, divided into
 * scenes that each have a text and some steps:
 *
 *     { text: 's1 wins with the vote of s2.', steps: elects('s1', 's2') }
 *
 * A story names a message by its type, sender and receiver, so that the same story runs on every correct Raft.
 */
import type { Json, Message, Raft, ServerId } from '../../../skeleton/contract/index.ts';
import type { InFlight } from '../../run/in-flight.ts';
import type { NewStep } from '../playground/protocol.ts';
import type { RingDetail } from '../ring/details.ts';
import type { Spotlight } from './spotlight.ts';

export interface Story {
  /** In kebab case. */
  readonly id: string;
  readonly title: string;
  /** The place in the paper or the dissertation. */
  readonly paper: string;
  readonly servers: readonly ServerId[];
  /** The first configuration, by default all servers. */
  readonly initial?: readonly ServerId[];
  /** True if the story has an administrator, and plays the Raft of labs 2F and 2G. */
  readonly isExtended?: true;
  readonly slowDisks?: true;
  /** This server plays the plain Raft with a bug, so no rule judges the story. */
  readonly bug?: { readonly server: ServerId; inject(raft: Raft): Raft };
  /** The part of the picture that comes first, by default the ring. */
  readonly focus?: 'ring' | 'logs';
  /** The details that the story needs, besides roles, terms, timers, logs and the kinds of messages. */
  readonly alsoShows?: readonly RingDetail[];
  readonly scenes: readonly Scene[];
}

export interface Scene {
  /** Describes the steps, and appears with the first of them. */
  readonly text: string;
  readonly steps: readonly Gesture[];
  /** Describes the cluster after the steps, and appears after the last of them. */
  readonly result?: string;
  /** The messages that the picture has after the steps. By default, it has none. */
  readonly about?: Spotlight;
  /** True if the steps only prepare the next scene, and need no picture of their own. */
  readonly isQuick?: boolean;
  /** True if the scene shows the point of the story. In a chapter, the story opens at its last such scene. */
  readonly isDecisive?: boolean;
}

/** A step as a story writes it. `stepFor` turns it into a step of a schedule. */
export type Gesture = NewStep | Passage;

/** Delivers or loses the newest message with this type, sender and receiver. */
interface Passage {
  /** `again` redelivers a message that has already arrived. */
  readonly does: 'arrives' | 'getsLost' | 'again';
  readonly type: Message['type'];
  readonly from: ServerId;
  readonly to: ServerId;
  /** The receiver crashes after this number of effects. */
  readonly crashAfter?: number;
}

/** Returns the step for a gesture, or `null` if the message that it names does not exist. */
export function stepFor(gesture: Gesture, inFlight: InFlight): NewStep | null {
  if (!('type' in gesture)) return gesture;
  const { does, crashAfter } = gesture;
  const hasArrived = does === 'again';
  const sent = inFlight.newest(gesture, hasArrived);
  if (sent === undefined) return null;
  return {
    does: does === 'getsLost' ? 'lose' : 'deliver',
    message: sent.origin,
    ...(crashAfter === undefined ? {} : { crashAfter }),
  };
}

export function timesOut(server: ServerId): NewStep {
  return { does: 'electionTimeout', server };
}

export function beats(server: ServerId): NewStep {
  return { does: 'heartbeatTimeout', server };
}

export function proposes(server: ServerId, command: Json): NewStep {
  return { does: 'clientRequest', server, command };
}

export function crashes(server: ServerId): NewStep {
  return { does: 'crash', server };
}

export function restarts(server: ServerId): NewStep {
  return { does: 'restart', server };
}

/** A server is partitioned from the others, or joins them again. */
export function partitions(server: ServerId): NewStep {
  return { does: 'partition', server };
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

/**
 * The followers get the leader's newest AppendEntries, and the leader gets their replies. Name a follower twice if it
 * rejects the first request, and needs the retry.
 */
export function replicates(leader: ServerId, ...followers: readonly ServerId[]): Gesture[] {
  return followers.flatMap((follower) => [
    arrives('AppendEntriesRequest', leader, follower),
    arrives('AppendEntriesResponse', follower, leader),
  ]);
}
