/**
 * Elections in networks that lose, duplicate and delay messages, or deliver them in one direction only. One scenario
 * counts messages.
 */
import type { World } from '../../grader/index.ts';
import { aLeader, cluster, replaceLeader, without } from '../clusters.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import { agreement, settled } from '../shared/raft/reign.ts';
import { messageBudget } from './rules.ts';
import { mustKeepLeader } from './stage.ts';

/** An upper bound on message delays in this file, in milliseconds. */
const ALL_ARRIVED = 1_600;

/** Goal: when the network works again, the cluster agrees on a leader. Rule: it keeps this leader. */
function mustRecover(world: World): void {
  world.network.heal();
  world.network.weather({ loss: 0, duplicate: 0, late: 0 });
  world.run(ALL_ARRIVED);
  mustKeepLeader(world, settled(world), 1_000);
}

/** Cuts one or more links. The seed chooses which. */
function cutLinks(world: World): void {
  const { network, random, servers } = world;
  const leader = world.leader() ?? random.pick(servers);
  const other = random.pick(without(world, leader));
  const order = random.shuffle(servers);
  const half = random.int(1, servers.length - 1);
  const choices: readonly (() => void)[] = [
    () => network.isolate(leader),
    () => network.isolate(other),
    () => network.cut(leader, other),
    () => network.cut(other, leader),
    () => {
      for (const server of without(world, leader)) network.cut(leader, server);
    },
    () => {
      for (const server of without(world, other)) network.cut(server, other);
    },
    () => network.partition(order.slice(0, half), order.slice(half)),
  ];
  random.pick(choices)();
}

const defaults: ScenarioDefaults = {
  kind: 'liveness',
  points: 2,
  seeds: 5,
  sometimes: ['elected', 'reelected', 'lost'],
  setup: cluster(3),
};

export const networks = scenarios(defaults, {
  '2A.30': {
    name: 'one-way-links',
    title:
      'The cluster recovers from a server that can only receive, and from one that can only send',
    story: `First the leader can receive messages, but everything that it sends is lost. The others elect a new leader,
      and the old one steps down when their requests arrive. Then a follower can only send, so it starts one election
      after another. When all links work again, there must be one leader, whatever the terms are now. MIT’s tests always
      cut both directions of a link.`,
    points: 1,
    setup: cluster(5),
    play(world) {
      const { leader: mute, term } = settled(world);
      const others = without(world, mute);
      for (const server of others) world.network.cut(mute, server);
      const next = world.expect(`the others elect a leader, since ${mute} cannot send`, () => {
        const reign = agreement(world, others);
        return reign !== null && reign.term > term && reign;
      });
      world.expect(
        `${mute} receives a request of a newer term and steps down`,
        () => world.state(mute).currentTerm > term && world.state(mute).role !== 'leader',
      );
      world.network.heal();
      const deaf = world.random.pick(without(world, next.leader));
      for (const server of world.servers) world.network.cut(server, deaf);
      world.run(2_000);
      mustRecover(world);
    },
  },
  '2A.31': {
    name: 'links-in-a-row',
    title: 'Three servers elect a leader although two of them cannot communicate',
    story: `A can communicate with B, and B with C, but not A with C. So both A and C can get a majority with B. Raft
      may lose its leader again and again here, but it must elect a new one each time. When A and C can communicate, it
      must keep its leader.`,
    points: 1,
    seeds: 4,
    sometimes: ['elected', 'lost'],
    play(world) {
      // Cut one of the leader's links. With the leader in the middle, nothing would change.
      const left = aLeader(world);
      const right = world.random.pick(without(world, left));
      world.network.cut(left, right);
      world.network.cut(right, left);
      for (let round = 0; round < 4; round += 1) {
        aLeader(world);
        world.run(500);
      }
      mustRecover(world);
    },
  },
  '2A.32': {
    name: 'message-budget',
    title: 'A cluster sends few messages, both during an election and while it is idle',
    story: `MIT allows 30 RPCs for the first election of three servers, and 60 for an idle second. Here each request and
      each reply counts as one message, and the limits are 240 and 360 messages. This finds servers that resend in a
      loop, and heartbeats every few milliseconds.`,
    kind: 'efficiency',
    sometimes: ['elected'],
    play(world) {
      world.expect('the three servers elect a leader', () => agreement(world));
      const election = world.counts.messages;
      if (election > 240) {
        world.breach(messageBudget, `the first election took ${election} messages, more than 240`);
      }
      settled(world);
      const before = world.counts.messages;
      world.run(2_000);
      const idle = (world.counts.messages - before) / 2;
      if (idle > 360) {
        world.breach(messageBudget, `an idle second took ${idle} messages, more than 360`);
      }
    },
  },
  '2A.33': {
    name: 'swarm',
    title:
      'The cluster settles on one leader after link failures and lost, late or duplicated messages',
    story: `The seed chooses the size of the cluster and the faults of the network. Links are cut twelve times, often
      the leader’s. Every rule is checked after every step. In the end the network works again, and the cluster must
      agree on a leader and keep it.`,
    kind: 'safety',
    points: 1,
    seeds: 10,
    setup: (random) => {
      const weather = {
        loss: random.pick([0, 0.02, 0.15]),
        duplicate: random.pick([0, 0.1, 0.3]),
        late: random.pick([0, 0.05, 0.2]),
        lateDelay: [100, 1_500],
      } as const;
      return { ...cluster(random.pick([3, 3, 4, 5, 7]))(random), weather };
    },
    play(world) {
      world.reach('there is a leader', () => world.leader());
      for (let round = 0; round < 12; round += 1) {
        cutLinks(world);
        world.run(world.random.int(50, 700));
        if (world.random.chance(0.6)) world.network.heal();
      }
      world.network.heal();
      replaceLeader(
        world,
        world.reach('there is a leader', () => world.leader()),
      );
      mustRecover(world);
    },
  },
});
