/** A random run in virtual time. It tests the timers, which a search ignores. */
import type { Feature, Random, Setup, World } from '../grader/index.ts';
import { mustKeepLeader, settled } from './2A/stage.ts';
import { anyCluster, replaceLeader } from './clusters.ts';
import { journal } from './journal.ts';

/** A cluster of three to seven servers. */
export function anyClusterFor(features: readonly Feature[]): (random: Random) => Setup {
  const setup = anyCluster(3, 4, 5, 6, 7);
  if (!features.includes('snapshots')) return setup;
  return (random) => ({ ...setup(random), service: { machine: journal, snapshotEvery: 2 } });
}

/** Replaces the leader several times. The cluster must keep each new leader. */
export function playTimedRun(world: World, features: readonly Feature[]): void {
  for (let round = 1; round <= 4; round += 1) {
    replaceLeader(world, settled(world).leader);
    world.network.heal();
    if (features.includes('replication')) world.agree(round);
    world.run(1_600);
    mustKeepLeader(world, settled(world), 1_000);
  }
}
