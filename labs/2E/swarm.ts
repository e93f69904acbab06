/** All kinds of failures together, in a cluster whose membership keeps changing. */
import type { Random, Setup, World } from '../../grader/index.ts';
import type { ServerId } from '../../skeleton/contract/index.ts';
import { cluster } from '../clusters.ts';
import { kv } from '../kv.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import { latestConfig, leaderAmong } from '../shared/raft/changes.ts';
import { Clients } from '../shared/store/clients.ts';
import { linearizable } from '../shared/store/linearizable.ts';
import { waitForLeader } from './stage.ts';

/** The first configuration: one to five of the servers. The others wait to be added. */
function firstMembers(servers: readonly ServerId[], seed: number): readonly ServerId[] {
  return servers.slice(0, 1 + (seed % 5));
}

function changingStore(random: Random, seed: number): Setup {
  const { servers } = cluster(6)(random);
  const weather = { loss: random.pick([0, 0.05, 0.15]), duplicate: random.pick([0, 0.1]) };
  const service = { machine: kv, snapshotEvery: random.pick([3, 10, 1_000]) };
  return { servers, initial: firstMembers(servers, seed), weather, service };
}

/** An administrator asks the leader to add or to remove a random server. */
function changeSomething(world: World): void {
  const { random, servers } = world;
  const leader = leaderAmong(world, servers);
  if (leader === undefined) return;
  const current = latestConfig(world, leader)?.servers ?? firstMembers(servers, world.seed);
  const outside = servers.filter((server) => !current.includes(server));
  if (outside.length > 0 && (current.length < 3 || random.chance(0.5))) {
    world.changeServers(leader, [...current, random.pick(outside)]);
  } else if (current.length > 2) {
    const gone = random.pick(current);
    const rest = current.filter((server) => server !== gone);
    world.changeServers(leader, rest);
  }
}

/** One random fault. */
function mischief(world: World): void {
  const { network, random, servers } = world;
  const leader = leaderAmong(world, servers) ?? random.pick(servers);
  const other = random.pick(servers);
  const order = random.shuffle(servers);
  const cutAt = random.int(1, servers.length - 1);
  random.pick<() => void>([
    () => world.crash(leader),
    () => world.crash(other),
    () => world.crashAfterEffects(leader, random.int(0, 4)),
    () => network.isolate(leader),
    () => network.partition(order.slice(0, cutAt), order.slice(cutAt)),
    () => world.pause(other),
    () => world.slow(other, random.int(0, 30)),
  ])();
}

/** Repairs some of the faults, or all of them. */
function repair(world: World, how: 'some' | 'all'): void {
  const { network, random, servers } = world;
  for (const server of servers) {
    if (how === 'some' && random.chance(0.3)) continue;
    world.crashAfterEffects(server, Number.POSITIVE_INFINITY);
    if (world.isUp(server)) world.resume(server);
    else world.restart(server);
    if (how === 'all') world.slow(server, 0);
  }
  if (how === 'all' || random.chance(0.6)) network.heal();
}

const defaults: ScenarioDefaults = {
  kind: 'safety',
  points: 3,
  seeds: 10,
  sometimes: ['elected', 'committed', 'applied', 'crashed', 'restarted'],
  setup: changingStore,
};

export const swarms = scenarios(defaults, {
  '2E.26': {
    name: 'swarm',
    title:
      'After any mix of changes, crashes, partitions and snapshots, the cluster serves clients',
    story: `Clients read and write while an administrator adds and removes servers. Servers crash (even in the middle of
      a handler), links fail, and messages get lost. At the end all servers run and all links are up. Then every client
      must get its reply, and there must be one order of all operations that explains all replies.`,
    points: 1,
    play(world) {
      const { random } = world;
      const keys = ['x', 'y', 'z'];
      const clients = new Clients(world, { clients: 3, keys, pause: [50, 200] });
      waitForLeader(world);
      for (let round = 1; round <= 14; round += 1) {
        changeSomething(world);
        clients.run(random.int(50, 400));
        mischief(world);
        clients.run(random.int(20, 500));
        changeSomething(world);
        repair(world, 'some');
      }
      world.network.weather({ loss: 0, duplicate: 0 });
      repair(world, 'all');
      clients.finish();
      linearizable(world, clients.history);
    },
  },
});
