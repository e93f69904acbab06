/**
 * A cluster with a key-value store under all kinds of failures. In the end, the replies to clients are checked.
 */
import type { Random, Setup, World } from '../../grader/index.ts';
import { anyCluster, downServers, without } from '../clusters.ts';
import { kv } from '../kv.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import { Clients } from '../shared/store/clients.ts';
import { linearizable } from '../shared/store/linearizable.ts';
import { allServicesAgree } from './stage.ts';

/** An upper bound on message delays in this file, in milliseconds. */
const ALL_ARRIVED = 1_600;

const HANDLERS = [
  'handleAppendEntriesRequest',
  'handleInstallSnapshotRequest',
  'takeSnapshot',
  'clientRequest',
  'restart',
] as const;

/** A cluster with a key-value store. The seed chooses the state of the network and how often servers take snapshots. */
function storeWithFailures(random: Random): Setup {
  const slow = random.pick([0, 0, 100, 400]);
  return {
    ...anyCluster(3, 3, 4, 5, 5)(random),
    weather: {
      loss: random.pick([0, 0.05, 0.15]),
      duplicate: random.pick([0, 0.1, 0.3]),
      late: random.pick([0, 0.05, 0.1]),
      lateDelay: [50, 1_500],
    },
    service: { machine: kv, snapshotEvery: random.int(1, 12), snapshotDelay: [0, slow] },
  };
}

/** One random failure, most often of the leader. */
function oneFails(world: World): void {
  const { network, random, servers } = world;
  const leader = world.leader() ?? random.pick(servers);
  const other = random.pick(without(world, leader));
  const victim = random.chance(0.6) ? leader : other;
  const failures: readonly (() => void)[] = [
    () => network.isolate(victim),
    () => network.partition([leader, other], without(world, leader, other)),
    () => network.cut(victim, leader === victim ? other : leader),
    () => world.crash(victim),
    () => world.restart(victim),
    () => world.crashAfterEffects(victim, random.int(0, 4), random.pick(HANDLERS)),
  ];
  random.pick(failures)();
}

/** Some servers restart, at least until a majority is up, and the network may heal. */
function someRecover(world: World): void {
  const { network, random, servers } = world;
  if (random.chance(0.6)) network.heal();
  for (const server of downServers(world)) {
    const few = downServers(world).length > (servers.length - 1) / 2;
    if (few || random.chance(0.3)) world.restart(server);
  }
}

/** Ends all failures. */
function allRecover(world: World): void {
  const { network, servers } = world;
  for (const server of servers) world.crashAfterEffects(server, 1_000_000);
  network.heal();
  network.weather({ loss: 0, duplicate: 0, late: 0 });
  for (const server of downServers(world)) world.restart(server);
}

const defaults: ScenarioDefaults = {
  kind: 'safety',
  points: 4,
  seeds: 10,
  sometimes: ['elected', 'committed', 'applied', 'snapshotted'],
  setup: storeWithFailures,
};

export const swarms = scenarios(defaults, {
  '2D.31': {
    name: 'swarm',
    title:
      'Clients get correct replies although servers crash, messages are lost and logs are discarded',
    story: `Four clients read, write and swap values. They send a request to the server that they believe to be the
      leader, and send it again if no reply comes. Servers crash (even between two effects), links fail, messages are
      late or duplicated, and servers take a snapshot every 1 to 12 entries. Then all failures end. Every client must
      get its reply, all state machines must be equal, and one order of all requests must explain every reply
      (linearizability). A snapshot without the clients’ sessions lets a request execute twice. A state machine that
      rolls back returns stale values.`,
    points: 2,
    play(world) {
      const plan = { clients: 4, keys: ['x', 'y'], pause: [0, 60] } as const;
      const clients = new Clients(world, plan);
      for (let round = 1; round <= 12; round += 1) {
        clients.run(world.random.int(50, 500));
        oneFails(world);
        clients.run(world.random.int(20, 200));
        someRecover(world);
      }
      allRecover(world);
      clients.run(ALL_ARRIVED);
      clients.finish();
      allServicesAgree(world);
      linearizable(world, clients.history);
    },
  },
});
