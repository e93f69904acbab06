/**
 * The settings of one random run, or walk. A walk with a little of everything rarely does one thing often enough. So
 * each walk draws its own cluster, workload and few kinds of faults (Groce and others, "Swarm testing", 2012).
 */
import type { Random } from '../../run/scenario.ts';
import type { ServiceSetup } from '../scenario.ts';
import { type OperationMix, type UnusualStrings, WRITES } from './operations.ts';

/** A part of the service beyond one server with sessions: labs 3B, 3C and 3D add one each. */
export type ServiceFeature = 'replication' | 'limits' | 'reads';

export interface ServiceProfile {
  readonly features: readonly ServiceFeature[];
  readonly setup: ServiceSetup;
  readonly mix: OperationMix;
  /** The number of clients at the start. */
  readonly clients: number;
  /** The probability that a client calls while other work is under way. */
  readonly eagerness: number;
  /** The probability that a packet goes first if the log can also take a step. */
  readonly packetsFirst: number;
  /** The probabilities for each packet. */
  readonly loss: number;
  readonly duplicate: number;
}

export const SERVERS = ['s1', 's2', 's3', 's4', 's5'];

export function drawProfile(
  random: Random,
  features: readonly ServiceFeature[],
  strings: UnusualStrings,
): ServiceProfile {
  return {
    features,
    setup: drawSetup(random, features),
    mix: drawMix(random, features, strings),
    clients: random.int(2, 4),
    eagerness: random.pick([0, 0.05, 0.2]),
    packetsFirst: random.pick([0.3, 0.7, 1]),
    loss: random.pick([0, 0, 0.1]),
    duplicate: random.pick([0, 0.1, 0.3]),
  };
}

function drawMix(
  random: Random,
  features: readonly ServiceFeature[],
  strings: UnusualStrings,
): OperationMix {
  const reads = random.pick(features.includes('reads') ? [0.3, 0.5, 0.7] : [0.1, 0.3, 0.5]);
  const keys = random.pick([['x'], ['x'], ['x', 'y']]);
  // Lab 3A is about the store itself. Later labs gain more from values that show every lost write.
  const isLab3A = features.length === 0;
  const isAwkward = random.chance(isLab3A ? 0.7 : 0.2);
  if (!isAwkward) return { keys, reads };
  return {
    keys: random.chance(0.5) ? random.pick(strings.keyPairs) : keys,
    reads,
    writes: random.pick([WRITES, ['put', 'cas', 'cas'], ['append', 'delete'], ['cas', 'delete']]),
    values: random.pick([undefined, ['a', 'b'], ['', random.pick(strings.values)]]),
  };
}

function drawSetup(random: Random, features: readonly ServiceFeature[]): ServiceSetup {
  if (!features.includes('replication')) return { servers: SERVERS.slice(0, 1) };
  // A size that is listed more often is more likely.
  const sizes = [1, 2, 3, 3, 3, 3, 3, 3, 3, 4, 5, 5];
  // Only five servers have a minority in which a leader gets answers.
  if (features.includes('reads')) sizes.push(5, 5, 5, 5);
  const size = random.pick(sizes);
  const setup = { servers: random.shuffle(SERVERS.slice(0, size)), hasNoops: random.chance(0.3) };
  if (!features.includes('limits')) return setup;
  // Tiny limits bring evictions and snapshots into short runs.
  const sessions = random.pick(features.includes('reads') ? [2, 8, 8] : [2, 2, 2, 3, 8]);
  return { ...setup, limits: { sessions, logEntries: random.pick([1, 2, 3, 5, 20]) } };
}
