/**
 * Progress in clusters of all sizes: idle clusters, clusters that are split in half, and clusters that lose messages.
 */

import type { World } from '../../grader/index.ts';
import type { ServerId } from '../../skeleton/contract/index.ts';
import {
  aLeader,
  allAgree,
  allEqual,
  anyCluster,
  cluster,
  replaceLeader,
  take,
  without,
} from '../clusters.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import { MANY } from '../shared/extremes.ts';
import { proposeExtremes } from '../shared/raft/extreme-commands.ts';
import { comes, isAppend } from '../stage.ts';
import { mustNotApply } from './agreement.ts';
import { fastCluster } from './costs.ts';
import { idleClusterRests, messageBudget } from './rules.ts';

/** Describes what must not change in an idle cluster: the roles, the terms and the lengths of the logs. */
function describeCluster(world: World): string {
  const servers = world.servers.map((server) => {
    const { role, currentTerm } = world.state(server);
    return `${server} is ${role} of term ${currentTerm} with ${world.lastIndex(server)} entries`;
  });
  return servers.join(', ');
}

/** Rule: an idle cluster does not change. */
function mustRest(world: World, ms: number): void {
  const before = describeCluster(world);
  world.watch(ms, idleClusterRests, () => {
    const now = describeCluster(world);
    return now === before
      ? null
      : `without any command, the cluster changed. Before: ${before}. After: ${now}`;
  });
}

/**
 * The network loses `count` messages between the leader and one follower: replies, or requests with entries. Goal:
 * after that the follower gets all entries without another command.
 */
function mustSendAgain(
  world: World,
  follower: ServerId,
  { loses, count }: { readonly loses: 'replies' | 'entries'; readonly count: number },
): void {
  let lost = 0;
  const stopLosing = world.network.lose((message) => {
    const isLost =
      loses === 'replies'
        ? message.type === 'AppendEntriesResponse' && message.from === follower
        : isAppend(message) && message.entries.length > 0 && message.to === follower;
    if (isLost) lost += 1;
    return isLost;
  });
  const leader = aLeader(world);
  const proposal = world.propose(leader, loses === 'replies' ? 'lost replies' : 'lost entries');
  comes(world, count > 2 ? 10_000 : 300, () => lost >= count);
  stopLosing();
  // A new leader may commit this entry only after a command of its own term.
  const { role, currentTerm } = world.state(leader);
  if (role !== 'leader' || currentTerm !== proposal?.term) return;
  const linked = world.servers.filter(
    (server) => server === follower || world.network.linked(server, follower),
  );
  world.expect(`${follower} gets and applies all entries, without another command`, () =>
    allEqual(world, linked),
  );
}

/** Goal: the leader gets 1,030 commands, a hundred each second, and the cluster applies them. */
function mustApplyMany(world: World): void {
  const leader = aLeader(world);
  for (let number = 1; number <= MANY; number += 1) {
    world.propose(leader, number);
    world.run(10);
  }
  allAgree(world);
}

const defaults: ScenarioDefaults = {
  kind: 'liveness',
  points: 1,
  seeds: 3,
  sometimes: ['elected', 'committed', 'applied'],
  setup: cluster(3),
};

export const progress = scenarios(defaults, {
  '2B.42': {
    name: 'one-server-and-two',
    title: 'A server commits alone in a cluster of one, but not in a cluster of two',
    story: `In a cluster of one, a leader that commits only after an acknowledgement waits forever, because nobody
      replies. In a cluster of two, both servers must have an entry. While one of them is partitioned, nothing is
      committed. With one of the six seeds, the single server gets 1,030 more commands.`,
    kind: 'safety',
    seeds: 6,
    setup: (random, seed) => cluster(1 + (seed % 2))(random),
    play(world) {
      for (const command of ['a', 'b', 'c']) world.agree(command);
      if (world.servers.length === 1) {
        mustRest(world, 1_000);
        if (world.seed % 3 === 0) mustApplyMany(world);
      } else {
        const leader = aLeader(world);
        for (const other of without(world, leader)) world.network.isolate(other);
        mustNotApply(world, 'alone', 1_200, [leader]);
        world.network.heal();
        allAgree(world);
      }
    },
  },
  '2B.43': {
    name: 'even-split',
    title: 'In a cluster of even size, one half of the servers cannot commit a command',
    story: `A cluster of four or six servers is split in half. No command that is proposed now may be applied. Then one
      server joins the other half, and this larger side must commit. A majority that is computed as n/2, or from the
      number of other servers, is right for odd sizes and wrong here.`,
    kind: 'safety',
    points: 1,
    seeds: 8,
    sometimes: ['elected', 'committed', 'applied', 'lost'],
    setup: anyCluster(4, 6),
    play(world) {
      world.agree('all');
      const half = world.servers.length / 2;
      const leader = aLeader(world);
      const others = world.random.shuffle(without(world, leader));
      const side = [leader, ...others.slice(1, half)];
      const otherSide = others.filter((server) => !side.includes(server));
      world.network.partition(side, otherSide);
      mustNotApply(world, 'half', 1_200);
      side.push(...otherSide.slice(0, 1));
      world.network.partition(side, without(world, ...side));
      world.agree('one more than half', { count: half + 1 });
      world.network.heal();
      allAgree(world);
    },
  },
  '2B.44': {
    name: 'minority-away-for-good',
    title: 'Four of seven servers commit commands, even if the other three never come back',
    story: `The leader and two followers are partitioned until the end of the run. This finds leaders that wait for one
      follower before they send to the next, and commits that need more than a majority.`,
    sometimes: ['elected', 'reelected', 'committed', 'applied', 'lost'],
    setup: cluster(7),
    play(world) {
      world.agree('all');
      const leader = aLeader(world);
      const away = [leader, ...world.random.shuffle(without(world, leader)).slice(0, 2)];
      const left = without(world, ...away);
      world.network.partition(left, ...away.map((server) => [server]));
      for (const server of away) world.propose(server, 'lost');
      for (const command of ['b', 'c', 'd']) world.agree(command, { count: 4 });
      world.expect('the four have equal logs and have applied them', () => allEqual(world, left));
    },
  },
  '2B.45': {
    name: 'lost-entries-come-again',
    title: 'A leader sends lost entries again, even if no new command follows',
    story: `The network loses a request with entries, or a reply, and no other command follows. The follower must still
      get the entries. Some leaders raise nextIndex when they send entries, and then send only heartbeats (etcd, 2015).
      Others wait for the reply to a lost request before they send more. Finally, the other follower is partitioned, and
      eighty replies are lost. A leader that limits the number of requests in flight must eventually give up on lost
      ones. Otherwise it stops sending.`,
    seeds: 5,
    sometimes: ['elected', 'committed', 'applied', 'lost'],
    play(world) {
      world.agree('all');
      for (const loses of world.random.shuffle(['replies', 'entries'] as const)) {
        const count = world.random.int(1, 2);
        const follower = world.random.pick(without(world, aLeader(world)));
        mustSendAgain(world, follower, { loses, count });
      }
      allAgree(world);
      const [follower, other] = take(2, world.random.shuffle(without(world, aLeader(world))));
      world.network.isolate(other);
      mustSendAgain(world, follower, { loses: 'replies', count: 80 });
    },
  },
  '2B.46': {
    name: 'nobody-starves',
    title: 'A leader sends entries to each follower that lacks them, and heartbeats to the rest',
    story: `Two of four followers miss three commands, and the other two miss nothing. An idle leader must send all of
      them what they need. In WRaft, the loop over the followers ended at the first one that lacked no entry. The
      followers after it got no missing entries and no heartbeats. Model checking found this bug.`,
    seeds: 5,
    sometimes: ['elected', 'committed', 'applied', 'lost'],
    setup: cluster(5),
    play(world) {
      world.agree('all');
      const behind = world.random.shuffle(without(world, aLeader(world))).slice(0, 2);
      // They still get heartbeats, so that they start no elections.
      const stopLosing = world.network.lose(
        (message) => isAppend(message) && behind.includes(message.to) && message.entries.length > 0,
      );
      for (const command of ['b', 'c', 'd']) world.agree(command, { count: 3 });
      stopLosing();
      world.expect('all servers get all entries, without another command', () => allEqual(world));
      allAgree(world);
      world.run(300);
      mustRest(world, 1_500);
    },
  },
  '2B.47': {
    name: 'idle-cluster',
    title: 'An idle cluster keeps its leader, its term and its logs, and sends few messages',
    story: `After three commands nothing happens for three seconds. Heartbeats must prevent elections, and must add
      nothing to any log. A leader that replies to each acknowledgement with another request sends far too many
      messages.`,
    setup: fastCluster,
    play(world) {
      for (const command of ['a', 'b', 'c']) world.agree(command);
      world.expect('all logs are equal and applied', () => allEqual(world));
      world.run(300);
      const before = world.counts.messages;
      mustRest(world, 3_000);
      const perSecond = Math.round((world.counts.messages - before) / 3);
      if (perSecond > 1_000) {
        world.breach(messageBudget, `an idle second took ${perSecond} messages, more than 1000`);
      }
    },
  },
  '2B.50': {
    name: 'terms-and-indexes-above-nine',
    title: 'Servers still commit commands after term 10 and index 10, and commands of any size',
    story: `One leader after the other is partitioned, until terms and indexes have two digits. A server that compares
      these numbers as text now fails, because "10" is less than "9". At last, both sides of a partition get commands of
      every kind, long and short ones in turn. A leader that limits the size of a request must still send every entry,
      and must skip none.`,
    kind: 'safety',
    sometimes: ['elected', 'reelected', 'committed', 'applied', 'lost'],
    setup: cluster(3),
    play(world) {
      for (let round = 1; round <= 14; round += 1) {
        const leader = aLeader(world);
        if (world.state(leader).currentTerm >= 12 && world.lastIndex(leader) >= 12) break;
        replaceLeader(world, leader);
        world.agree(`round ${round}`, { count: 2 });
        world.network.heal();
      }
      allAgree(world);

      const old = aLeader(world);
      proposeExtremes(world, replaceLeader(world, old));
      proposeExtremes(world, old);
      world.agree('without the old leader', { count: 2 });
      world.network.heal();
      allAgree(world);
    },
  },
});
