/** Networks that deliver messages in one direction only, and networks with all faults at once. */
import type { World } from '../../grader/index.ts';
import {
  accepts,
  aLeader,
  aLeaderAmong,
  allAgree,
  anyCluster,
  cluster,
  hasApplied,
  take,
  without,
} from '../clusters.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';

/** An upper bound on message delays in this file, in milliseconds. */
const ALL_ARRIVED = 2_500;

/** Proposes some commands to every server that is leader, partitioned or not. */
function burst(world: World, round: number): void {
  const leaders = world.servers.filter((server) => world.state(server).role === 'leader');
  for (const leader of leaders) {
    const count = world.random.int(1, 4);
    for (let number = 1; number <= count; number += 1) world.propose(leader, `${round}.${number}`);
  }
}

/** Cuts one or more links, most of them to or from the leader. The seed chooses which. */
function cutLinks(world: World): void {
  const { network, random, servers } = world;
  const leader = world.leader() ?? random.pick(servers);
  const other = random.pick(without(world, leader));
  const order = random.shuffle(servers);
  const place = random.int(1, servers.length - 1);
  const choices: readonly (() => void)[] = [
    () => network.isolate(leader),
    () => network.isolate(leader),
    () => network.partition([leader, other], without(world, leader, other)),
    () => network.isolate(other),
    () => network.cut(leader, other),
    () => network.cut(other, leader),
    () => {
      for (const server of without(world, leader)) network.cut(leader, server);
    },
    () => {
      for (const server of without(world, leader)) network.cut(server, leader);
    },
    () => network.partition(order.slice(0, place), order.slice(place)),
  ];
  random.pick(choices)();
}

const defaults: ScenarioDefaults = {
  kind: 'safety',
  points: 1,
  seeds: 4,
  sometimes: ['elected', 'committed', 'applied', 'lost'],
  setup: cluster(5),
};

export const networks = scenarios(defaults, {
  '2B.51': {
    name: 'mute-leader',
    title: 'A leader whose messages are lost is replaced, and nobody applies its new command',
    story: `The leader receives all messages, but its own are lost. It accepts a command. The others elect a new leader
      and commit another command. The old leader learns from their requests that its term is over.`,
    sometimes: ['elected', 'reelected', 'committed', 'applied', 'lost'],
    play(world) {
      world.agree('all');
      const leader = aLeader(world);
      const others = without(world, leader);
      const { currentTerm } = world.state(leader);
      for (const server of others) world.network.cut(leader, server);
      world.propose(leader, 'in vain');
      aLeaderAmong(world, others, currentTerm);
      world.agree('the others', { count: 4 });
      world.network.heal();
      allAgree(world);
      const applies = world.servers.some((server) => hasApplied(world, server, 'in vain'));
      if (applies) world.notReached(`the command of ${leader} reaches no other server`);
    },
  },
  '2B.52': {
    name: 'deaf-leader',
    title: 'A leader that receives no replies commits nothing',
    story: `The followers get the entries of their leader and store them, but their replies are lost. The leader must
      commit nothing. It may step down, but does not have to. When replies arrive again, all servers must agree.`,
    setup: cluster(3),
    play(world) {
      world.agree('all');
      const leader = aLeader(world);
      for (const server of without(world, leader)) world.network.cut(server, leader);
      for (const command of ['b', 'c', 'd']) world.propose(leader, command);
      world.run(1_500);
      world.network.heal();
      allAgree(world);
    },
  },
  '2B.53': {
    name: 'deaf-follower',
    title: 'No committed entry is lost when a server that receives nothing starts many elections',
    story: `One of five servers receives nothing, but its own messages arrive. It starts elections in higher and higher
      terms and deposes the leader each time, but with its old log it must not win. Commands proposed during this time
      may or may not be committed. When the server receives messages again, all servers must agree.`,
    play(world) {
      world.agree('all');
      const follower = world.random.pick(without(world, aLeader(world)));
      for (const server of without(world, follower)) world.network.cut(server, follower);
      for (let round = 1; round <= 8; round += 1) {
        for (const server of world.servers) world.propose(server, `round ${round}`);
        world.run(world.random.int(100, 300));
      }
      world.network.heal();
      allAgree(world);
    },
  },
  '2B.54': {
    name: 'swarm',
    title: 'All logs end up equal despite link failures and lost, late or duplicated messages',
    story: `The seed chooses the size of the cluster and the faults of the network. Links are cut twelve times, often
      around a leader that is accepting commands. Messages can be up to two seconds late. Every rule is checked after
      every step. In the end the network works again, and all servers must have applied the same log.`,
    seeds: 10,
    setup: (random) => {
      const weather = {
        loss: random.pick([0, 0.02, 0.1]),
        duplicate: random.pick([0, 0.05, 0.2]),
        late: random.pick([0, 0.05, 0.1]),
        lateDelay: [100, 2_000],
      } as const;
      return { ...anyCluster(3, 3, 4, 5, 5, 7)(random), weather };
    },
    play(world) {
      const { network, random } = world;
      world.reach('there is a leader', () => world.leader());
      for (let round = 1; round <= 12; round += 1) {
        if (random.chance(0.7)) burst(world, round);
        cutLinks(world);
        if (random.chance(0.7)) burst(world, round + 100);
        world.run(random.int(50, 800));
        if (random.chance(0.7)) network.heal();
      }
      network.isolate(world.leader() ?? random.pick(world.servers));
      world.run(100);
      network.heal();
      network.weather({ loss: 0, duplicate: 0, late: 0 });
      world.run(ALL_ARRIVED);
      allAgree(world);
    },
  },
  '2B.57': {
    name: 'term-here-and-log-there',
    title: 'Three servers elect a leader if one has the newest log and the others a newer term',
    story: `The old leader of five servers sends an entry to one follower, and then both are partitioned. The others
      elect a leader of a newer term, which is partitioned too. Three servers remain: one has the newest log, and the
      other two have the newer term. They must learn the newer term from each other, even through denied votes and
      pre-votes. In etcd they did not, and the cluster could no longer elect a leader.`,
    kind: 'liveness',
    sometimes: ['elected', 'reelected', 'committed', 'applied', 'lost'],
    play(world) {
      const { network } = world;
      world.agree('all');
      const first = aLeader(world);
      const { currentTerm } = world.state(first);
      const [ahead, ...three] = take(4, world.random.shuffle(without(world, first)));
      network.partition([first, ahead], three);
      const { index } = accepts(world, first, 'for one');
      world.reach(`${ahead} has the entry`, () => world.lastIndex(ahead) >= index, 300);
      network.partition([first], [ahead], three);
      const next = aLeaderAmong(world, three, currentTerm);
      world.run(100);
      const left = without(world, first, next);
      network.partition([first], [next], left);
      aLeaderAmong(world, left, currentTerm);
      world.agree('the three that are left', { count: 3 });
      network.heal();
      allAgree(world);
    },
  },
});
