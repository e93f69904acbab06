/** Clusters in which servers crash and restart all the time, while clients send commands. */
import type { World } from '../../grader/index.ts';
import { allAgree, anyCluster, cluster, hasApplied, without } from '../clusters.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import { allHaveApplied, crashAll, powerCycle, restart, restartAll, upServers } from './stage.ts';

/** Three clients send commands to any server that accepts them. Returns the commands that were applied somewhere. */
function clientsPropose(world: World, ms: number, name: string): string[] {
  const { random, servers } = world;
  const until = world.now + ms;
  const accepted: string[] = [];
  for (let number = 1; world.now < until; number += 1) {
    for (const client of ['A', 'B', 'C']) {
      const command = `${name} ${client}${number}`;
      if (random.shuffle(servers).some((server) => world.propose(server, command))) {
        accepted.push(command);
      }
    }
    world.run(random.int(5, 60));
  }
  return accepted.filter((command) => servers.some((server) => hasApplied(world, server, command)));
}

/** As in MIT's test: one server may be partitioned, one may come back, and one may crash. */
function churn(world: World): void {
  const { random, servers, network } = world;
  const applied: string[] = [];
  for (let round = 1; round <= 12; round += 1) {
    if (random.chance(0.2)) network.isolate(random.pick(servers));
    if (random.chance(0.5)) {
      const server = random.pick(servers);
      if (!world.isUp(server)) restart(world, server);
      network.rejoin(server);
    }
    if (random.chance(0.2)) world.crash(random.pick(servers));
    applied.push(...clientsPropose(world, 300, `round ${round}`));
  }
  network.heal();
  restartAll(world);
  allAgree(world);
  const isDone = (): boolean => applied.every((command) => allHaveApplied(world, command));
  world.expect('every command that one server applied is applied by all servers', isDone, 0);
}

/** One random failure. */
function oneFails(world: World): void {
  const { network, random, servers } = world;
  const leader = world.leader() ?? random.pick(servers);
  const other = random.pick(servers);
  const order = random.shuffle(servers);
  const some = random.int(0, servers.length);
  const failures: readonly (() => void)[] = [
    () => world.crash(leader),
    () => world.crash(other),
    () => powerCycle(world, leader, random.int(1, 300)),
    () => powerCycle(world, other, random.int(1, 300)),
    () => world.crashAfterEffects(leader, random.int(0, 4)),
    () => world.crashAfterEffects(other, random.int(0, 4)),
    () => crashAll(world, order.slice(0, some)),
    () => crashAll(world),
    () => network.isolate(leader),
    () => network.partition(order.slice(0, some), order.slice(some)),
    () => {
      for (const server of without(world, leader)) network.cut(server, leader);
    },
    () => world.pause(leader),
    () => world.pause(other),
    () => world.clockRate(other, random.pick([0.5, 2])),
    () => world.slow(other, random.int(0, 40)),
  ];
  random.pick(failures)();
}

/** Some servers restart or resume, and the network may heal. */
function someRecover(world: World): void {
  const { network, random, servers } = world;
  for (const server of servers) {
    if (!random.chance(0.6)) continue;
    if (world.isUp(server)) world.resume(server);
    else restart(world, server);
  }
  if (random.chance(0.6)) network.heal();
}

/** Ends all failures. */
function allRecover(world: World): void {
  const { network, servers } = world;
  network.weather({ loss: 0, duplicate: 0, late: 0 });
  for (const server of servers) {
    world.crashAfterEffects(server, Number.POSITIVE_INFINITY);
    world.resume(server);
    world.clockRate(server, 1);
    world.slow(server, 0);
  }
  network.heal();
  restartAll(world);
}

const defaults: ScenarioDefaults = {
  kind: 'safety',
  points: 3,
  seeds: 4,
  sometimes: ['elected', 'committed', 'applied', 'crashed', 'restarted'],
  setup: cluster(5),
};

export const churns = scenarios(defaults, {
  '2C.12': {
    name: 'churn',
    title: 'No applied command is lost while servers are partitioned, crash and restart',
    story: `Three clients send commands. In each round, one server may be partitioned, another one may come back, and a
      third one may crash. In the end, all servers must have applied every command that any server ever applied.`,
    points: 1,
    play: churn,
  },
  '2C.13': {
    name: 'unreliable-churn',
    title:
      'No applied command is lost even if the network also loses, duplicates and delays messages',
    story: `As in 2C.12, servers crash and restart. Messages are lost, duplicated or late. So a server that forgot a
      promise in its crash may get an old message that makes it break the promise.`,
    points: 2,
    sometimes: [...defaults.sometimes, 'lost', 'duplicated'],
    setup: (random) => ({
      ...cluster(5)(random),
      weather: { loss: 0.1, duplicate: 0.1, delay: [1, 27], late: 0.05, lateDelay: [100, 1_500] },
    }),
    play: churn,
  },
  '2C.14': {
    name: 'swarm',
    title:
      'After any mix of crashes, partitions, lost messages and clock drift, all logs are equal',
    story: `The seed chooses the size of the cluster and the state of the network. In the first phase, anything can
      fail: servers crash in the middle of a handler or all together, pause, slow down or are partitioned, and their
      clocks drift. No safety rule may be broken. Then all failures end, and the cluster must make progress.`,
    points: 1,
    seeds: 10,
    sometimes: ['elected', 'applied', 'crashed', 'restarted'],
    setup: (random) => {
      const weather = {
        loss: random.pick([0, 0.05, 0.2]),
        duplicate: random.pick([0, 0.05, 0.2]),
        late: random.pick([0, 0.05, 0.1]),
        lateDelay: [100, 2_000],
      } as const;
      return { ...anyCluster(2, 2, 3, 3, 3, 4, 5, 5, 6, 7)(random), weather };
    },
    play(world) {
      const { random } = world;
      world.reach('there is a leader', () => world.leader());
      for (let round = 1; round <= 15; round += 1) {
        for (const server of upServers(world)) world.propose(server, `${round}.${server}`);
        oneFails(world);
        for (const server of upServers(world)) world.propose(server, `${round}.${server} again`);
        world.run(random.int(20, 600));
        someRecover(world);
      }
      allRecover(world);
      allAgree(world);
    },
  },
});
