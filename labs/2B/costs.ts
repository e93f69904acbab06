/** The number of messages and bytes that commands take. */
import type { Random, Setup } from '../../grader/index.ts';
import { aLeader, allAgree, cluster } from '../clusters.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import { byteBudget, messageBudget } from './rules.ts';

/** Three servers in a network in which each message takes one or two milliseconds. */
export function fastCluster(random: Random): Setup {
  return { ...cluster(3)(random), weather: { delay: [1, 2] } };
}

const defaults: ScenarioDefaults = {
  kind: 'efficiency',
  points: 1,
  seeds: 3,
  sometimes: ['elected', 'committed', 'applied'],
  setup: cluster(3),
};

export const costs = scenarios(defaults, {
  '2B.48': {
    name: 'message-count',
    title: 'A burst of twelve commands takes few messages per command and follower',
    story: `MIT allows (12 + 2) × 3 RPCs for twelve commands that are proposed together. Here the limit is about thirty
      requests and thirty replies per command and follower. Only a leader that constantly resends all unacknowledged
      entries exceeds it.`,
    points: 2,
    seeds: 4,
    setup: fastCluster,
    play(world) {
      world.agree('first');
      const leader = aLeader(world);
      const [before, since] = [world.counts.messages, world.now];
      for (let number = 1; number <= 12; number += 1) world.propose(leader, number);
      world.agree('last');
      const sent = world.counts.messages - before;
      const allowed = Math.floor(12 * 2 * 2 * 30 + (world.now - since));
      if (sent > allowed) {
        world.breach(messageBudget, `twelve commands took ${sent} messages, more than ${allowed}`);
      }
    },
  },
  '2B.49': {
    name: 'byte-count',
    title: 'A leader sends each of ten long commands only a few times to each follower',
    story: `MIT allows the leader to send each command to each follower once, plus some overhead. Here the limit is so
      high that a leader may always send its whole log, and every message twice. Only a leader that constantly resends
      entries exceeds it.`,
    play(world) {
      world.agree('first');
      const before = world.counts.bytes;
      const size = 5_000;
      for (let number = 0; number < 10; number += 1) world.agree(String(number).repeat(size));
      const sent = world.counts.bytes - before;
      const wholeLogs = (2 * size * (10 * 11)) / 2;
      const allowed = 8 * wholeLogs + 200_000;
      if (sent > allowed) {
        const seen = `ten commands of ${size} bytes took ${sent} bytes, more than ${allowed}`;
        world.breach(byteBudget, seen);
      }
    },
  },
  '2B.59': {
    name: 'messages-come-twice',
    title: 'A command takes at most sixty messages, even if the network duplicates every message',
    story: `For one second a command arrives every ten milliseconds, so the followers always lack some entries, and the
      network duplicates everything. Some leaders send entries again after every acknowledgement, even a duplicate one.
      Then each request causes two more, and soon the network is full of them.`,
    seeds: 3,
    sometimes: ['elected', 'committed', 'applied', 'duplicated'],
    setup: (random) => ({ ...cluster(3)(random), weather: { duplicate: 1, delay: [10, 25] } }),
    play(world) {
      world.agree('first');
      const before = world.counts.messages;
      for (let number = 1; number <= 100; number += 1) {
        world.propose(aLeader(world), `number ${number}`);
        world.run(10);
      }
      const sent = world.counts.messages - before;
      if (sent > 6_000) {
        world.breach(messageBudget, `a hundred commands took ${sent} messages, more than 6000`);
      }
      allAgree(world);
    },
  },
});
