/** A leader that crashes or is partitioned while it removes itself, or just after (dissertation §4.2.2). */
import type { World } from '../../grader/index.ts';
import type { ServerId } from '../../skeleton/contract/index.ts';
import { hasApplied, QUIET, take, without } from '../clusters.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import { leaderAmong, mustAccept, mustApply, mustChange, show } from '../shared/raft/changes.ts';
import { waitForDisk } from '../shared/raft/disk.ts';
import { comes } from '../stage.ts';
import { clusterOf, waitForLeader, withService } from './stage.ts';

/** The leader of two servers crashes before it has sent the change that removes it. Goal: the change is completed. */
function goesTooEarly(
  world: World,
  two: readonly ServerId[],
  { takesSnapshot = false } = {},
): void {
  const { network } = world;
  mustApply(world, two, 'a');
  const leader = waitForLeader(world, two);
  const [other] = take(
    1,
    two.filter((server) => server !== leader),
  );
  if (takesSnapshot) world.takeSnapshot(leader);
  network.isolate(leader);
  waitForDisk(world, leader, mustAccept(world, leader, [other]).index);
  world.crash(leader);
  network.heal();
  world.run(50);
  world.restart(leader);
  world.expect(`${other} applies a command`, () => {
    const open = leaderAmong(world, two);
    if (open !== undefined) world.propose(open, 'b');
    world.run(50);
    return hasApplied(world, other, 'b');
  });
  mustApply(world, [other], 'c');
}

/** True if a leader of five servers that reaches only one follower steps down by itself. The handouts leave that free. */
function stepsDownInMinority(world: World): boolean {
  mustApply(world, world.servers, 'a');
  const leader = waitForLeader(world);
  const { currentTerm } = world.state(leader);
  const [follower] = take(1, without(world, leader));
  world.network.partition([leader, follower], without(world, leader, follower));
  const stepsDown = comes(world, 4_000, () => world.state(leader).role !== 'leader');
  world.network.heal();
  return stepsDown && world.state(leader).currentTerm === currentTerm;
}

const defaults: ScenarioDefaults = {
  kind: 'liveness',
  points: 1,
  seeds: 6,
  sometimes: ['elected', 'reelected', 'committed', 'applied', 'crashed', 'restarted'],
  setup: clusterOf(2),
};

export const leaving = scenarios(defaults, {
  '2E.25': {
    name: 'leader-goes-too-early',
    title:
      'A leader that crashes while it removes itself is elected again and completes the change',
    story: `In a cluster of two, the leader appends the change that removes it, and crashes before it sends anything.
      Its log is longer than that of the other server, so it must deny its vote, and the other server cannot win. The
      removed server must start an election itself, win without counting its own vote, and replicate the change
      (dissertation §4.2.2, Figure 4.6).`,
    play: (world) => goesTooEarly(world, world.servers),
  },
  '2E.38': {
    name: 'leader-goes-too-early-with-a-snapshot',
    title:
      'A former leader whose removal is uncommitted starts elections, even if it has a snapshot',
    story: `As in 2E.25, but the leader has a snapshot of all entries before the change. The last committed
      configuration is now in the snapshot. A server that looks for it only in its log believes that its removal is
      complete. It starts no election, and nobody else can win one.`,
    seeds: 3,
    sometimes: [...defaults.sometimes, 'snapshotted'],
    setup: withService(clusterOf(2)),
    play: (world) => goesTooEarly(world, world.servers, { takesSnapshot: true }),
  },
  '2E.44': {
    name: 'newcomer-goes-too-early',
    title: 'A server that was added, and crashes while it removes itself, is elected again',
    story: `As in 2E.25, but both servers were added to the cluster, and its first server is gone. After its restart, the
      former leader knows of no committed entry, and env.servers is empty. Only an older, uncommitted configuration in
      its log contains it. It must start an election, because nobody else can win one.`,
    seeds: 3,
    setup: clusterOf(1, 2),
    play(world) {
      const [first, second, third] = take(3, world.servers);
      mustChange(world, [first], [first, second]);
      mustChange(world, [first, second], [first, second, third]);
      mustChange(world, [first, second, third], [second, third]);
      world.crash(first);
      goesTooEarly(world, [second, third]);
    },
  },
  '2E.48': {
    name: 'leaving-leader-is-partitioned',
    title: 'If a leader steps down without a majority, it also does so while it removes itself',
    story: `A first partition shows whether your leader steps down when it hears from no majority. Then the leader of
      five servers removes itself, and reaches only two of the other four. That is no majority, so such a leader must
      step down again: its heartbeats can keep the four from electing another. After the network heals, every Raft must
      complete the change.`,
    seeds: 3,
    sometimes: ['elected', 'reelected', 'committed', 'applied'],
    setup: clusterOf(5),
    play(world) {
      const { network, servers } = world;
      const checksQuorum = stepsDownInMinority(world);
      world.run(QUIET);
      mustApply(world, servers, 'b');
      const leader = waitForLeader(world);
      const rest = without(world, leader);
      mustAccept(world, leader, rest);
      for (const server of rest.slice(2)) {
        network.cut(leader, server);
        network.cut(server, leader);
      }
      if (checksQuorum) {
        const what = `${leader}, which hears from no majority of ${show(rest)}, steps down`;
        world.expect(what, () => world.state(leader).role !== 'leader');
      }
      world.run(1_000);
      network.heal();
      mustChange(world, servers, rest);
      mustApply(world, rest, 'c');
    },
  },
  '2E.49': {
    name: 'removed-leader-votes-again',
    title: 'A leader that has removed itself votes for a server that it does not know',
    story: `The leader of two servers removes itself, steps down, and is partitioned. The other one adds a third server,
      then the first one again, and crashes. The third server needs the vote of the former leader. That server has heard
      from no leader for a long time, so it must not ignore the candidate.`,
    seeds: 3,
    sometimes: ['elected', 'reelected', 'committed', 'applied'],
    setup: clusterOf(2, 1),
    play(world) {
      const [one, two, third] = take(3, world.servers);
      mustApply(world, [one, two], 'a');
      const old = waitForLeader(world);
      const other = old === one ? two : one;
      mustAccept(world, old, [other]);
      world.reach(`${old} steps down`, () => world.state(old).role !== 'leader');
      world.network.isolate(old);
      mustChange(world, [other], [other, third]);
      mustApply(world, [other, third], 'b');
      // A leader may let a new server catch up first.
      if (world.changeServers(other, world.servers) === null) return;
      mustApply(world, [other, third], 'c');
      world.crash(other);
      world.run(100);
      world.network.heal();
      mustApply(world, [old, third], 'd');
    },
  },
});
