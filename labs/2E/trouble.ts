/**
 * Changes during failures: the bug that Ongaro reported in 2015, partitions, new servers that never reply, servers that
 * do not know of their removal, restarts, and snapshots in between.
 */
import type { World } from '../../grader/index.ts';
import type { ServerId } from '../../skeleton/contract/index.ts';
import { inTurns, QUIET, take, without } from '../clusters.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import {
  haveApplied,
  leaderAmong,
  mustAccept,
  mustApply,
  mustChange,
  show,
} from '../shared/raft/changes.ts';
import { EVERY_SINGLE } from '../shared/store/journal.ts';
import { isAppend } from '../stage.ts';
import { newestCounts, removedDisruptNothing } from './rules.ts';
import { clusterOf, waitForLeader, withService } from './stage.ts';

/** Goal: some servers that can reach each other change the configuration, while others are away. */
function mustChangeAmong(
  world: World,
  some: readonly ServerId[],
  servers: readonly ServerId[],
): void {
  world.expect(`${show(some)} apply the configuration ${show(servers)}`, () => {
    const leader = leaderAmong(world, some);
    if (leader === undefined) return false;
    if (!haveApplied(world, some, servers)) world.changeServers(leader, servers);
    world.run(200);
    return haveApplied(world, some, servers);
  });
}

/** Rule: the leader keeps its term for this time, although a removed server can reach all servers. */
function mustKeepLeader(world: World, gone: ServerId, ms: number): void {
  const rest = without(world, gone);
  world.run(QUIET);
  const leader = waitForLeader(world, rest);
  const { currentTerm: term } = world.state(leader);
  world.network.heal();
  world.watch(ms, removedDisruptNothing, () => {
    const { role, currentTerm } = world.state(leader);
    if (role === 'leader' && currentTerm === term) return null;
    return `${leader} was leader of ${show(rest)} in term ${term}; since ${gone}, which was removed, is reachable again, it is ${role} in term ${currentTerm}`;
  });
}

const defaults: ScenarioDefaults = {
  kind: 'liveness',
  points: 3,
  seeds: 6,
  sometimes: ['elected', 'committed', 'applied', 'crashed'],
  setup: clusterOf(3),
};

export const trouble = scenarios(defaults, {
  '2E.19': {
    name: 'the-bug-of-2015',
    title: 'No committed entry is lost when two successive leaders are asked for different changes',
    story: `Server A leads {A, B, C, D} and adds E, but only A and E get that entry. The next leader, B, does not have
      it, and is asked to remove D, which is partitioned. If B accepts immediately, B and C are a majority of {A, B, C},
      and commit the change and further commands. Then A gets the votes of D and E, three of five, and leads without
      these entries. One rule prevents this: a leader first commits an entry of its own term, which needs three of {A,
      B, C, D}.`,
    kind: 'safety',
    seeds: 8,
    sometimes: ['elected', 'reelected', 'committed', 'applied', 'lost'],
    setup: clusterOf(4, 1),
    play(world) {
      const { network, servers, random } = world;
      const members = servers.slice(0, 4);
      const [e] = take(1, servers.slice(4));
      mustApply(world, members, 'first');
      const a = waitForLeader(world, members);
      const others = random.shuffle(without(world, a, e));
      // The partition begins after the change, because a leader may first let the new server catch up.
      const stopLosing = network.lose(
        (message) =>
          message.to !== e &&
          isAppend(message) &&
          message.entries.some(({ payload }) => payload.kind === 'config'),
      );
      const { index, term } = mustAccept(world, a, servers);
      for (const server of others) network.isolate(server);
      stopLosing();
      world.reach(`${e} has the change`, () => world.lastIndex(e) >= index);
      network.partition([a, e], others);
      const b = waitForLeader(world, others, term);
      const followers = others.filter((server) => server !== b);
      const [c, d] = take(2, followers);
      network.isolate(d);
      world.run(20);
      for (let asked = 0; asked < 25; asked += 1) {
        world.changeServers(b, [a, b, c]);
        world.propose(b, `in between ${asked}`);
        world.run(20);
      }
      network.partition([a, d, e], [b, c]);
      world.run(10_000);
      network.heal();
      world.agree('all is well', { count: 3 });
    },
  },
  '2E.20': {
    name: 'while-partitioned',
    title: 'After a partition heals, the majority’s change stays and the minority’s is replaced',
    story: `In a cluster of five, the leader and one follower are partitioned from the others. The leader is asked to
      remove a third server, but two of the remaining four servers are not a majority. The other three elect a leader,
      and remove the old one. After the partition heals, only their change may remain.`,
    kind: 'safety',
    points: 2,
    sometimes: ['elected', 'reelected', 'committed', 'applied', 'truncated', 'lost'],
    setup: clusterOf(5),
    play(world) {
      const { network, servers, random } = world;
      mustApply(world, servers, 'first');
      const old = waitForLeader(world);
      const { currentTerm } = world.state(old);
      const [friend, ...three] = take(4, random.shuffle(without(world, old)));
      network.partition([old, friend], three);
      world.changeServers(old, without(world, three[0]));
      world.propose(old, 'lost');
      waitForLeader(world, three, currentTerm);
      const rest = without(world, old);
      mustChangeAmong(world, three, rest);
      network.heal();
      mustApply(world, rest, 'after');
    },
  },
  '2E.21': {
    name: 'new-server-never-replies',
    title: 'A new server that never replies does not stop the cluster, and can be removed again',
    story: `The fourth server crashes as soon as it is added. The other three must commit the change and another
      command. Then the fourth server is removed again. A leader that waits for the new server, or that cannot undo the
      change, makes no progress.`,
    points: 2,
    seeds: 4,
    setup: clusterOf(3, 1),
    play(world) {
      const members = world.servers.slice(0, 3);
      const [added] = take(1, world.servers.slice(3));
      mustApply(world, members, 'a');
      mustAccept(world, waitForLeader(world, members), world.servers);
      world.crash(added);
      mustChange(world, members, world.servers);
      mustApply(world, members, 'b');
      mustChange(world, world.servers, members);
      mustApply(world, members, 'c');
    },
  },
  '2E.47': {
    name: 'new-server-replies-late',
    title: 'A new server that is partitioned at first is added when the network heals',
    story: `The leader is asked to add a fourth server, but all messages to that server are lost for two seconds. The
      leader may accept the change at once, or let the server catch up first. In both cases it must send again, although
      the server has never replied.`,
    points: 1,
    seeds: 3,
    sometimes: ['elected', 'committed', 'applied'],
    setup: clusterOf(3, 1),
    play(world) {
      const members = world.servers.slice(0, 3);
      const [added] = take(1, world.servers.slice(3));
      mustApply(world, members, 'a');
      world.network.isolate(added);
      world.changeServers(waitForLeader(world, members), world.servers);
      world.run(2_000);
      world.network.heal();
      mustChange(world, members, world.servers);
      mustApply(world, world.servers, 'b');
    },
  },
  '2E.22': {
    name: 'removed-server-keeps-calling',
    points: 2,
    title: 'A server that does not know of its removal deposes no leader',
    story: `A follower is partitioned, and then removed. After the partition heals, it gets no heartbeats, so it starts
      one election after another. The leader has a majority, and must remain leader of its term. This also holds when
      older snapshots still name the removed server, and when a follower gets only snapshots from the leader.`,
    sometimes: ['elected', 'committed', 'applied', 'lost'],
    setup: (random, seed) => withService(clusterOf(inTurns([3, 4, 5], seed)))(random),
    play(world) {
      const { network, servers, random } = world;
      mustApply(world, servers, 'a');
      const gone = random.pick(without(world, waitForLeader(world)));
      network.isolate(gone);
      const rest = without(world, gone);
      mustChangeAmong(world, rest, rest);
      mustApply(world, rest, 'b');
      mustKeepLeader(world, gone, 11_000);
      for (const server of rest) world.takeSnapshot(server, 1);
      mustKeepLeader(world, gone, QUIET);
      if (rest.length > 2) {
        network.isolate(gone);
        const stopLosing = network.lose(({ type }) => type === 'InstallSnapshotResponse');
        const behind = random.pick(without(world, gone, waitForLeader(world, rest)));
        const others = without(world, gone, behind);
        world.crash(behind);
        mustApply(world, others, 'missed');
        for (const server of others) world.takeSnapshot(server);
        world.restart(behind);
        mustKeepLeader(world, gone, QUIET);
        stopLosing();
      }
      mustApply(world, rest, 'c');
    },
  },
  '2E.23': {
    name: 'configuration-survives',
    title:
      'Servers know the latest configuration after a restart, even if only their snapshot has it',
    story: `A cluster of three has grown to five, and every log is empty because a snapshot has replaced it. All five
      crash, and two of the first three restart. Two of five are not a majority, so they must elect no leader. If a
      server falls back to its initial configuration, two of three votes elect it. Finally, the others restart as
      well.`,
    kind: 'safety',
    points: 2,
    sometimes: ['elected', 'committed', 'applied', 'crashed', 'restarted'],
    setup: (random) => ({ ...clusterOf(3, 2)(random), service: EVERY_SINGLE }),
    play(world) {
      const { servers, random } = world;
      const first = servers.slice(0, 3);
      mustApply(world, first, 'a');
      mustChange(world, first, servers.slice(0, 4));
      mustChange(world, servers.slice(0, 4), servers);
      mustApply(world, servers, 'b');
      world.run(200);
      const term = Math.max(...servers.map((server) => world.state(server).currentTerm));
      for (const server of servers) world.crash(server);
      const two = random.shuffle(first).slice(0, 2);
      for (const server of two) world.restart(server);
      world.watch(5_000, newestCounts, () => {
        const leader = leaderAmong(world, two);
        return leader === undefined || world.state(leader).currentTerm <= term
          ? null
          : `${leader} becomes leader while only ${show(two)} are up, but the cluster is ${show(servers)}`;
      });
      for (const server of without(world, ...two)) world.restart(server);
      mustApply(world, servers, 'c');
    },
  },
  '2E.24': {
    name: 'newcomer-gets-a-snapshot',
    title: 'A server that got the configuration only in a snapshot takes part in elections',
    story: `No server has the first entries in its log any more. Two new servers are added, and get a snapshot that
      contains the configuration, and then the later entries. One of the two old servers crashes and is removed, and
      then the leader crashes as well. At least one of the two remaining servers is a new one, and both are needed.`,
    points: 2,
    seeds: 4,
    setup: (random) => ({ ...clusterOf(2, 2)(random), service: EVERY_SINGLE }),
    play(world) {
      const { servers, random } = world;
      const two = servers.slice(0, 2);
      for (const command of ['a', 'b', 'c', 'd']) mustApply(world, two, command);
      mustChange(world, two, servers.slice(0, 3));
      mustApply(world, servers.slice(0, 3), 'e');
      mustChange(world, servers.slice(0, 3), servers);
      mustApply(world, servers, 'f');
      const gone = random.pick(two);
      world.crash(gone);
      const three = without(world, gone);
      mustApply(world, three, 'g');
      mustChangeAmong(world, three, three);
      const leader = waitForLeader(world, three);
      world.crash(leader);
      mustApply(world, without(world, gone, leader), 'h');
    },
  },
});
