/**
 * Clusters that agree on commands while their servers crash and restart. 2C.1 to 2C.3 and 2C.6 correspond to tests of
 * lab 3C in MIT 6.5840.
 *
 * The grader remembers what each server has applied, even across restarts. So it notices an entry that is lost and
 * replaced even if all servers were down in between.
 */

import { aLeader, allAgree, anyCluster, cluster, hasApplied, take, without } from '../clusters.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import { mustCatchUpWithExtremes } from '../shared/raft/extreme-commands.ts';
import { allHaveApplied, crashAll, powerCycle, restart, restartAll, upServers } from './stage.ts';

function ordersOf<T>(items: readonly T[]): T[][] {
  if (items.length < 2) return [[...items]];
  return items.flatMap((first) =>
    ordersOf(items.filter((item) => item !== first)).map((rest) => [first, ...rest]),
  );
}

const defaults: ScenarioDefaults = {
  kind: 'safety',
  points: 3,
  seeds: 4,
  sometimes: ['elected', 'committed', 'applied', 'crashed', 'restarted'],
  setup: cluster(3),
};

export const agreement = scenarios(defaults, {
  '2C.1': {
    name: 'persist-1',
    title: 'No command is lost when all servers, the leader, or a follower crash and restart',
    story: `Three servers restart at the same time, then the leader alone. Then the leader misses a command while it is
      down, and later a follower does, too. Each time, all applied commands must still be there, and the cluster must
      agree on another one.`,
    kind: 'liveness',
    play(world) {
      world.agree('a');
      crashAll(world);
      restartAll(world);
      world.agree('b');
      powerCycle(world, aLeader(world));
      world.agree('c');
      const leader = aLeader(world);
      world.crash(leader);
      world.agree('d', { count: 2 });
      restart(world, leader);
      world.expect(`${leader} applies d`, () => hasApplied(world, leader, 'd'));
      world.agree('e');
      const follower = world.random.pick(without(world, aLeader(world)));
      world.crash(follower);
      world.agree('f', { count: 2 });
      restart(world, follower);
      allAgree(world);
    },
  },
  '2C.2': {
    name: 'persist-2',
    title:
      'A committed command survives if all servers that have it crash, and one of them rejoins the rest',
    story: `Two of five servers crash, and the other three commit commands. Then these three crash, and the first two
      restart, together with one of the three. Only that one knows the committed commands, and only from its disk.`,
    sometimes: ['elected', 'reelected', 'committed', 'applied', 'crashed', 'restarted'],
    setup: cluster(5),
    play(world) {
      const { random } = world;
      for (let round = 1; round <= 4; round += 1) {
        world.agree(`${round}: five`);
        const leader = aLeader(world);
        const followers = random.shuffle(without(world, leader));
        const two = followers.slice(0, 2);
        const three = random.shuffle([leader, ...followers.slice(2)]);
        crashAll(world, two);
        world.agree(`${round}: three`, { count: 3 });
        crashAll(world, three);
        restartAll(world, two);
        world.run(1_000);
        restartAll(world, three.slice(0, 1));
        world.agree(`${round}: the other three`, { count: 3 });
        restartAll(world, three.slice(1));
      }
      allAgree(world);
    },
  },
  '2C.3': {
    name: 'persist-3',
    title: 'A restarted server replicates committed commands to a follower that missed them',
    story: `A follower is partitioned while the other two servers commit commands. Then those two crash. One of them
      restarts, and the partition heals. The follower can get the committed commands only from the restarted server’s
      disk.`,
    sometimes: ['elected', 'committed', 'applied', 'crashed', 'restarted', 'lost'],
    play(world) {
      world.agree('all');
      const leader = aLeader(world);
      const [away, other] = take(2, world.random.shuffle(without(world, leader)));
      world.network.isolate(away);
      for (const command of ['b', 'c']) world.agree(command, { count: 2 });
      crashAll(world, [leader, other]);
      world.network.rejoin(away);
      restart(world, world.random.pick([leader, other]));
      world.agree('d', { count: 2 });
      restartAll(world);
      allAgree(world);
    },
  },
  '2C.4': {
    name: 'every-order',
    title: 'No command is lost when three servers crash and restart one by one, in any order',
    story: `The servers crash in each of the six possible orders, and restart in a random order. Each time there is a
      command that may or may not be committed.`,
    points: 2,
    seeds: 3,
    sometimes: ['elected', 'reelected', 'committed', 'applied', 'crashed', 'restarted'],
    play(world) {
      const { servers, random } = world;
      const back = random.shuffle(ordersOf(servers));
      for (const [round, order] of ordersOf(servers).entries()) {
        world.agree(`${round}: all`);
        for (const server of servers) world.propose(server, `${round}: perhaps`);
        crashAll(world, order, random.pick([0, 1, 20]));
        restartAll(world, back[round], random.pick([0, 1, 200]));
      }
      allAgree(world);
    },
  },
  '2C.5': {
    name: 'nothing-but-the-disk',
    title: 'A command survives even if all servers crash as soon as one of them has applied it',
    story: `Clusters have two to seven servers. As soon as one server has applied a command, the command is committed,
      although hardly any server knows that. Then all servers crash. If a server acknowledges entries before it stores
      them, or a leader never stores its own entries, the command is lost after a client got its reply.`,
    points: 2,
    seeds: 8,
    setup: anyCluster(3, 2, 3, 3, 4, 5, 6, 7),
    play(world) {
      const { random } = world;
      const commands = [1, 2, 3, 4, 5].map((round) => `round ${round}`);
      for (const command of commands) {
        world.agree(command, { count: 1 });
        crashAll(world);
        world.run(random.pick([0, 5, 500]));
        restartAll(world, random.shuffle(world.servers), random.pick([0, 0, 50]));
      }
      allAgree(world);
      const isDone = (): boolean => commands.every((command) => allHaveApplied(world, command));
      world.expect('all servers have applied all commands', isDone, 0);
    },
  },
  '2C.6': {
    name: 'unreliable-agree',
    title: 'Five servers agree on fifty commands while messages are lost, duplicated and delayed',
    story: `In each round, every server gets four commands, and the cluster must agree on a fifth. One message in ten is
      lost. In the end, all servers must have the same log.`,
    kind: 'liveness',
    points: 1,
    seeds: 3,
    sometimes: ['elected', 'committed', 'applied', 'lost', 'duplicated'],
    setup: (random) => ({
      ...cluster(5)(random),
      weather: { loss: 0.1, duplicate: 0.05, delay: [1, 27] },
    }),
    play(world) {
      for (let round = 1; round <= 10; round += 1) {
        for (const server of world.servers) {
          for (let extra = 1; extra <= 4; extra += 1) world.propose(server, `${round}.${extra}`);
        }
        world.agree(round, { count: 1 });
      }
      world.network.weather({ loss: 0, duplicate: 0 });
      allAgree(world);
    },
  },
  '2C.7': {
    name: 'odd-commands',
    title: 'Commands survive a restart unchanged, whatever JSON they contain',
    story: `A command can be any JSON: nested, empty, long, or with unusual keys. A follower misses such commands, and
      catches up. Then all servers restart, twice. A server that stores its log in a text format of its own may not read
      back exactly what it wrote. Its state machine then diverges from the others.`,
    points: 2,
    seeds: 3,
    play(world) {
      const { servers, random } = world;
      mustCatchUpWithExtremes(world);
      crashAll(world);
      restartAll(world, random.shuffle(servers));
      world.agree('after the first restart');
      crashAll(world);
      restartAll(world);
      world.expect('all servers are up', () => upServers(world).length === servers.length);
      allAgree(world);
    },
  },
});
