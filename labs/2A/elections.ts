/**
 * Elections in clusters in which every server runs the submission. 2A.1 to 2A.3 correspond to the tests of lab 3A in MIT
 * 6.5840.
 */
import type { World } from '../../grader/index.ts';
import { cluster, take, without } from '../clusters.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import { agreement, type Reign, settled } from '../shared/raft/reign.ts';
import { leaderHint, leaderStays } from '../shared/raft/rules.ts';
import { majorityElects, splitVotesAreRare } from './rules.ts';
import { mustKeepLeader } from './stage.ts';

/** Rule: the servers keep their leader and their term for some time, and none of them names another leader. */
function mustKeepAndKnowLeader(world: World, reign: Reign, ms: number): void {
  mustKeepLeader(world, reign, ms);
  for (const server of reign.among) {
    const { leaderId } = world.state(server);
    if (leaderId === null || leaderId === reign.leader) continue;
    world.breach(
      leaderHint,
      `leaderId of ${server} is ${leaderId}, but ${reign.leader} is leader`,
      server,
    );
  }
}

const defaults: ScenarioDefaults = {
  kind: 'liveness',
  points: 3,
  seeds: 5,
  sometimes: ['elected', 'reelected', 'lost'],
  setup: cluster(5),
};

export const elections = scenarios(defaults, {
  '2A.1': {
    name: 'initial-election',
    title: 'Three servers elect a leader, and an idle cluster keeps it',
    story: `Three servers start. One of them must become leader, and the others must be in its term. As long as nothing
      fails, the leader and the term must stay the same. MIT’s test only warns when the term of an idle cluster changes,
      but here the run fails. This finds election timers that heartbeats do not restart, heartbeats that are too
      infrequent, and terms that increase for no reason.`,
    points: 4,
    seeds: 8,
    sometimes: ['elected'],
    setup: cluster(3),
    play(world) {
      const reign = settled(world);
      if (reign.term < 1)
        world.breach(leaderStays, `${reign.leader} is leader of term 0`, reign.leader);
      mustKeepAndKnowLeader(world, reign, 2_500);
    },
  },
  '2A.2': {
    name: 're-election',
    title: 'When the leader is partitioned, a majority elects a new one, but a minority cannot',
    story: `The leader is partitioned, and the other two elect a new one. The old leader comes back, and all three must
      agree on a leader. Then two of three servers are partitioned, and the third must not become leader. Finally, they
      come back, one after the other. This finds terms that do not increase, votes that a new term does not clear,
      deposed leaders that keep acting as leaders, and servers that are elected by their own vote alone.`,
    seeds: 8,
    setup: cluster(3),
    play(world) {
      const { network } = world;
      const first = settled(world);
      network.isolate(first.leader);
      const second = settled(world, without(world, first.leader));
      if (second.term <= first.term) {
        const seen = `${second.leader} becomes leader of term ${second.term}, after ${first.leader} was leader of term ${first.term}`;
        world.wrong(majorityElects, seen, second.leader);
      }
      network.rejoin(first.leader);
      const third = settled(world);
      mustKeepAndKnowLeader(world, third, 500);

      const [survivor, other] = take(2, world.random.shuffle(without(world, third.leader)));
      network.isolate(third.leader);
      network.isolate(other);
      world.watch(2_000, majorityElects, () =>
        world.state(survivor).role === 'leader'
          ? `${survivor} is leader, although it is partitioned from both other servers`
          : null,
      );
      network.mend(survivor, other);
      network.mend(other, survivor);
      settled(world, [survivor, other]);
      network.heal();
      settled(world);
    },
  },
  '2A.3': {
    name: 'many-elections',
    title: 'Four of seven servers elect a leader, whichever three are partitioned',
    story: `Three of seven servers are partitioned, and the other four must elect a leader. Then the three come back,
      some of them with a higher term. This happens six times, and in most cases the old leader is one of the three.`,
    points: 2,
    setup: cluster(7),
    play(world) {
      settled(world);
      for (let round = 0; round < 6; round += 1) {
        const leader = round % 3 === 2 ? undefined : world.leader();
        const first = leader === undefined ? [] : [leader];
        const others = world.random.shuffle(without(world, ...first));
        const gone = [...first, ...others].slice(0, 3);
        for (const server of gone) world.network.isolate(server);
        const left = without(world, ...gone);
        world.expect('the remaining four servers elect a leader', () => agreement(world, left));
        world.network.heal();
      }
      mustKeepAndKnowLeader(world, settled(world), 500);
    },
  },
  '2A.4': {
    name: 'split-votes-are-rare',
    title: 'Twenty elections among five servers take at most 80 terms',
    story: `The leader is partitioned twenty times. If election timeouts differ by more than a round trip, the next
      leader is elected in one or two terms. If all servers have the same timeout, or timeouts within a few milliseconds
      of each other, the vote is split term after term (§9.3). The limit is 80 terms.`,
    kind: 'efficiency',
    seeds: 3,
    play(world) {
      const rounds = 20;
      const start = settled(world).term;
      for (let round = 0; round < rounds; round += 1) {
        const leader = world.reach('there is a leader', () => world.leader());
        world.network.isolate(leader);
        const rest = without(world, leader);
        world.expect('the remaining four servers elect a leader', () => agreement(world, rest));
        world.network.rejoin(leader);
        world.expect('all five servers have one leader', () => agreement(world));
      }
      const terms = settled(world).term - start;
      if (terms > 4 * rounds) {
        world.breach(splitVotesAreRare, `${rounds} elections took ${terms} terms`);
      }
    },
  },
  '2A.5': {
    name: 'minority-stays-away',
    title: 'Three of five servers elect a leader and keep it, even if two never come back',
    story: `Two of five servers are partitioned from the start. So a candidate needs the votes of all three
      remaining servers, including its own. Then one of the two comes back, and the leader is partitioned instead. The run ends with two
      servers still partitioned. This finds candidates that do not count their own vote, that ask one server at a time,
      or that wait for a reply from every server.`,
    points: 2,
    play(world) {
      const [away, back] = take(2, world.servers);
      world.network.partition(without(world, away, back));
      const { leader } = settled(world, without(world, away, back));
      world.network.partition(without(world, away, leader));
      mustKeepAndKnowLeader(world, settled(world, without(world, away, leader)), 1_000);
    },
  },
});
