/**
 * The profile of a random walk: how often each kind of step happens.
 *
 * Each walk has a different profile. Some bugs need many crashes, and others need a long log and no crashes. An average
 * profile would find neither.
 */

import type { Stream } from '../../sim/random.ts';
import type { AdminRequest } from '../../trace/administrator.ts';
import type { RunInfo } from '../../trace/event.ts';
import type { Feature } from '../lab.ts';
import type { ServerStep } from '../schedule.ts';

/** A step other than the arrival of a message. */
export type WalkAction = Exclude<ServerStep['does'], 'crash' | 'partition'> | AdminRequest['name'];

/** All probabilities are for one step. */
export interface WalkProfile {
  /** The number of steps after which the walk ends. */
  readonly length: number;
  /** The frequency of each action, relative to the others. */
  readonly actions: readonly (readonly [WalkAction, number])[];
  /** The probability of an action while messages are still in flight. */
  readonly hurry: number;
  /** The probability that a message is lost or very late. */
  readonly loss: number;
  /** The probability that the network partition changes before an action. */
  readonly partition: number;
  /** The probability of a crash in the middle of a step. */
  readonly crash: number;
  /** The probability that a message arrives again soon, and that any old one does before an action. */
  readonly echo: number;
  /** The input that once comes many times in a row, if any. */
  readonly burst: { readonly of: WalkAction; readonly size: number } | null;
  /** True if clients also propose unusual commands that trip up buggy code. */
  readonly hasOddCommands: boolean;
}

/** The maximum number of effects after which a server crashes in the middle of a step. */
export const EFFECTS_MAX = 4;
/** The probability that a walk has a burst. */
const BURSTS = 0.2;
/** The probability that a burst consists of commands, if the Raft has a log. Otherwise it has election timeouts. */
const COMMAND_BURST = 0.9;
/** The probability that the servers have {@link NAMES}, and not {@link ODD_NAMES}. */
const PLAIN_NAMES = 0.9;
/** The sizes of bursts. They cross powers of two and of ten, where batches and windows tend to end. */
const BURST_SIZES = [20, 70, 70, 140];
/** The sizes of the clusters. Three servers find most bugs, and find them fastest. */
const SIZES = [3, 3, 3, 3, 3, 3, 3, 3, 5, 5, 4, 4, 4, 2, 2, 1, 6, 7];
const NAMES = ['s1', 's2', 's3', 's4', 's5', 's6', 's7'];
/**
 * Names that trip up buggy code: "10" contains "0" and sorts before "2", "0" may count as false, "2" and "n2" have the
 * same number, and "null" is a JSON literal.
 */
const ODD_NAMES = ['0', '10', '2', 'n2', 'null', '1', '01'];

/** Draws the servers of a run, and its first configuration. The other servers wait to be added. */
export function clusterOf(
  features: readonly Feature[],
  random: Stream,
): Pick<RunInfo, 'servers' | 'initial'> {
  const names = random.chance(PLAIN_NAMES) ? NAMES : random.shuffle(ODD_NAMES);
  const servers = names.slice(0, random.pick(SIZES));
  const waiting = features.includes('membership') ? random.int(0, servers.length - 1) : 0;
  return { servers, initial: servers.slice(0, servers.length - waiting) };
}

/** Draws a profile for the steps that a Raft with these features must handle. */
export function walkProfileOf(features: readonly Feature[], random: Stream): WalkProfile {
  const has = (feature: Feature): boolean => features.includes(feature);
  // Both scale a frequency by a random factor. With `sometimes`, a walk may also lack the action.
  const often = (frequency: number): number => frequency * random.pick([0.3, 1, 1, 3]);
  const sometimes = (feature: Feature, frequency: number): number =>
    has(feature) ? frequency * random.pick([0, 0.3, 1, 3]) : 0;
  const repeated =
    has('replication') && random.chance(COMMAND_BURST) ? 'clientRequest' : 'electionTimeout';
  return {
    length: random.pick([60, 120, 240]),
    actions: [
      ['electionTimeout', often(2)],
      ['heartbeatTimeout', often(8)],
      ['clientRequest', has('replication') ? often(15) : 0],
      ['restart', sometimes('crashes', 2)],
      ['takeSnapshot', sometimes('snapshots', 5)],
      ['changeServers', sometimes('membership', 5)],
      ['TransferLeadership', sometimes('steady', 2)],
      ['Reconfigure', has('joint') ? often(12) : 0],
    ],
    hurry: random.pick([0.02, 0.1, 0.3]),
    loss: random.pick([0, 0.1, 0.3]),
    partition: random.pick([0, 0.2, 0.6]),
    crash: has('crashes') ? random.pick([0, 0.01, 0.05]) : 0,
    echo: random.pick([0, 0.05, 0.2]),
    burst: random.chance(BURSTS) ? { of: repeated, size: random.pick(BURST_SIZES) } : null,
    hasOddCommands: random.chance(0.2),
  };
}
