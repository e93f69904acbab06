/** The servers in the snapshots that a new server takes, and in those that a leader sends. */
import { snapshotIndex } from '../../grader/index.ts';
import type { ServerId, Snapshot } from '../../skeleton/contract/index.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import { show } from '../shared/raft/changes.ts';
import { amongPuppets, expectWhileSending, type RealServer } from '../stage.ts';
import { snapshotHasItsServers } from './rules.ts';
import { config, oneInClusterOf, withService } from './stage.ts';

/** Rule: a snapshot of the real server has these servers, in any order. */
function mustName(
  { world, id }: RealServer,
  verb: 'takes' | 'sends',
  { lastIncludedIndex, servers }: Snapshot,
  expected: readonly ServerId[],
): void {
  if (servers.toSorted().join() === expected.toSorted().join()) return;
  const seen = `${id} ${verb} a snapshot up to index ${lastIncludedIndex} with the servers ${show(servers)}, but the configuration there is ${show(expected)}`;
  world.wrong(snapshotHasItsServers, seen);
}

const defaults: ScenarioDefaults = {
  kind: 'liveness',
  points: 1,
  seeds: 3,
  sometimes: ['elected', 'applied', 'snapshotted'],
  setup(random) {
    const setup = withService(oneInClusterOf(4))(random);
    return { ...setup, initial: setup.servers.slice(1, 3) };
  },
};

export const snapshots = scenarios(defaults, {
  '2E.43': {
    name: 'snapshots-of-a-new-server',
    title: 'Each snapshot that a new server takes or sends has the configuration at its last index',
    story: `A new server applies a command, a configuration that excludes it, and the one that adds it. It does not know
      the configuration at index 1, so it must ignore a snapshot there. It must take the snapshot at index 2, although
      it is not in that configuration. Then it leads, and sends this snapshot to a follower. If the snapshot carried the
      leader’s latest configuration, the follower would use a configuration whose entry it does not have.`,
    play: amongPuppets((world, server, leader, voter, behind) => {
      const { id } = server;
      const first = [leader.id, voter.id];
      const second = [...first, behind.id];
      leader.lead({ term: world.random.int(1, 5), entries: 1 });
      leader.add(config(...second));
      leader.add(config(...world.servers));
      voter.adoptLog(leader.log);
      leader.appendEntries({ prevLogIndex: 0, count: 3, leaderCommit: 2 });
      const heartbeat = () => leader.sendAppendEntries({ leaderCommit: 3 });
      const isApplied = () => server.state.lastApplied === 3;
      expectWhileSending(world, `${id} applies three entries`, isApplied, heartbeat);

      world.takeSnapshot(id, 1);
      if (server.state.snapshot !== null) mustName(server, 'takes', server.state.snapshot, first);
      world.takeSnapshot(id, 2);
      const isTaken = () => snapshotIndex(server.state) === 2;
      expectWhileSending(world, `${id} takes the snapshot up to index 2`, isTaken, heartbeat);

      server.becomesLeader();
      const { snapshot } = world.expect(
        `${id} sends its snapshot to ${behind.id}`,
        () => behind.heard('InstallSnapshotRequest')[0],
      );
      mustName(server, 'sends', snapshot, second);
    }),
  },
});
