/** The cluster of the timed run, and the questions that its faults and goals ask about it. */

import {
  ADMINISTRATOR,
  type Feature,
  type Random,
  type Setup,
  type StateMachine,
  type World,
} from '../../../grader/index.ts';
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { anyCluster, cluster } from '../../clusters.ts';
import { newest } from '../extended/admin.ts';
import { latestConfig, leaderAmong } from '../raft/changes.ts';

/** The size of the first configuration of a cluster that can change. */
export const FIRST_MEMBERS = 3;

/** Keeps only the last command, so that snapshots stay small. */
const register: StateMachine = {
  initial: null,
  apply: (_state, command) => ({ state: command, result: null }),
};

/**
 * Five to seven servers. The last one is a puppet, whose only task is to bring large terms and indexes. With `membership`,
 * there are seven real servers, and four of them wait to be added. With `steady`, there is an administrator too.
 */
export function largeCluster(features: readonly Feature[], random: Random): Setup {
  const changes = features.includes('membership');
  const { servers } = (changes ? cluster(7) : anyCluster(5, 6, 7, 7))(random);
  const administered = features.includes('steady') && {
    servers: [...servers, ADMINISTRATOR],
    puppets: [ADMINISTRATOR],
  };
  const setup: Setup = changes
    ? { servers, initial: servers.slice(0, FIRST_MEMBERS), ...administered }
    : { servers, puppets: servers.slice(-1) };
  if (!features.includes('snapshots')) return setup;
  return { ...setup, service: { machine: register, snapshotEvery: random.pick([3, 6]) } };
}

/** A running {@link largeCluster}. */
export class TimedCluster {
  readonly world: World;
  /** The servers that run the submission. */
  readonly real: readonly ServerId[];
  readonly puppet: ServerId | undefined;
  readonly #features: readonly Feature[];
  #commands = 0;

  constructor(world: World, features: readonly Feature[]) {
    this.world = world;
    this.#features = features;
    this.puppet = this.has('membership') ? undefined : world.servers.at(-1);
    this.real = world.servers.filter(
      (server) => server !== this.puppet && server !== ADMINISTRATOR,
    );
  }

  has(feature: Feature): boolean {
    return this.#features.includes(feature);
  }

  /** The leader of the highest term, even if it is partitioned. */
  leader(): ServerId | undefined {
    return leaderAmong(this.world, this.real);
  }

  /** The latest configuration that a server knows. */
  configOf(server: ServerId): readonly ServerId[] {
    const { world } = this;
    if (!this.has('membership')) return world.servers;
    const first = world.servers.slice(0, FIRST_MEMBERS);
    return latestConfig(world, server)?.servers ?? (first.includes(server) ? first : []);
  }

  /** The voters in that configuration. Those of a joint configuration are the old ones, then the new ones. */
  votersOf(server: ServerId): readonly ServerId[] {
    const lists = this.has('joint') ? newest(this.world, server)?.voters : undefined;
    return lists?.flat() ?? this.configOf(server);
  }

  /** Proposes commands to the leader, one every 5 ms. They may be lost. */
  propose(count: number): void {
    const leader = this.leader();
    if (leader === undefined || !this.has('replication')) return;
    for (let left = count; left > 0; left -= 1) {
      this.world.propose(leader, this.nextCommand());
      this.world.run(5);
    }
  }

  nextCommand(): number {
    this.#commands += 1;
    return this.#commands;
  }
}
