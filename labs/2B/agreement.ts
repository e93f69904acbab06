/**
 * Agreement in clusters in which every server runs the submission. 2B.1 to 2B.8 correspond to tests of lab 3B in MIT
 * 6.5840.
 *
 * MIT’s tests expect the first command at index 1. Here all indexes come from the replies to proposals, so that a
 * leader may start its term with an entry of its own.
 */
import type { World } from '../../grader/index.ts';
import type { Json, ServerId } from '../../skeleton/contract/index.ts';
import {
  accepts,
  aLeader,
  aLeaderAmong,
  allAgree,
  allEqual,
  anyCluster,
  cluster,
  hasApplied,
  replaceLeader,
  take,
  without,
} from '../clusters.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import { majorityCommits } from './rules.ts';

/** Commands with a common prefix. */
function commandsOf(name: string, count: number): string[] {
  return Array.from({ length: count }, (_, place) => `${name}${place + 1}`);
}

/** Proposes commands to one server. They may be rejected or lost. */
function proposeAll(world: World, server: ServerId, commands: readonly Json[]): void {
  for (const command of commands) world.propose(server, command);
}

/** Proposes a command to some servers. Rule: no server applies it during this time, since no majority can have it. */
export function mustNotApply(
  world: World,
  command: Json,
  ms: number,
  proposedTo: readonly ServerId[] = world.servers,
): void {
  for (const server of proposedTo) world.propose(server, command);
  world.watch(ms, majorityCommits, () => {
    const early = world.servers.find((server) => hasApplied(world, server, command));
    return early === undefined
      ? null
      : `${early} has applied the command ${JSON.stringify(command)}, although no majority can have it`;
  });
}

const defaults: ScenarioDefaults = {
  kind: 'liveness',
  points: 2,
  seeds: 5,
  sometimes: ['elected', 'committed', 'applied', 'lost'],
  setup: cluster(3),
};

export const agreement = scenarios(defaults, {
  '2B.1': {
    name: 'basic-agree',
    title: 'All servers apply three commands, even if no other command follows the last one',
    story: `Nothing may be applied before a command is proposed. Then all servers must apply each command before the
      next one is proposed, so the followers learn only from heartbeats that the last one is committed. This finds
      leaders whose heartbeats have no leaderCommit, and servers that apply entries only when new ones arrive.`,
    sometimes: ['elected', 'committed', 'applied'],
    setup: anyCluster(3, 5),
    play(world) {
      aLeader(world);
      world.watch(300, majorityCommits, () => {
        const early = world.servers.find((server) =>
          world.applied(server).some(({ payload }) => payload.kind === 'command'),
        );
        return early === undefined ? null : `${early} has applied a command that nobody proposed`;
      });
      for (const command of ['one', 'two', 'three']) world.agree(command);
      world.expect('all logs are equal and applied', () => allEqual(world));
    },
  },
  '2B.2': {
    name: 'follower-failure',
    title:
      'A leader commits with one of its two followers, but commits nothing if both are partitioned',
    story: `A follower is partitioned, and the other two servers must commit two commands. Then the other follower is
      partitioned too. The leader may still accept a command, but nobody may apply it. This finds leaders that wait for
      all followers, that do not count their own copy, or that commit entries that only they have. The run ends with
      both followers partitioned.`,
    points: 1,
    play(world) {
      world.agree('all');
      const [first, second] = take(2, world.random.shuffle(without(world, aLeader(world))));
      world.network.isolate(first);
      world.agree('two', { count: 2 });
      world.agree('two again', { count: 2 });
      world.network.isolate(second);
      mustNotApply(world, 'nobody', 1_500);
    },
  },
  '2B.3': {
    name: 'leader-failure',
    title: 'Two of three servers commit without the old leader, and one alone commits nothing',
    story: `The leader is partitioned, and the other two servers elect a new one and commit two commands. Then the new
      leader is partitioned as well. A command is proposed to all three servers, and none of them may apply it.`,
    points: 1,
    sometimes: ['elected', 'reelected', 'committed', 'applied', 'lost'],
    play(world) {
      world.agree('all');
      const next = replaceLeader(world, aLeader(world));
      world.agree('two', { count: 2 });
      world.agree('two again', { count: 2 });
      world.network.isolate(next);
      mustNotApply(world, 'nobody', 1_500);
    },
  },
  '2B.4': {
    name: 'fail-agree',
    title: 'A follower that was partitioned gets all commands that it missed',
    story: `A follower is partitioned for more than a second. Meanwhile, the other servers commit four commands. The
      follower comes back with a short log, and usually with a higher term. It must not win an election, and it must get
      the missing entries.`,
    points: 1,
    play(world) {
      world.agree('all');
      const away = world.random.pick(without(world, aLeader(world)));
      world.network.isolate(away);
      for (const command of ['b', 'c']) world.agree(command, { count: 2 });
      world.run(1_000);
      for (const command of ['d', 'e']) world.agree(command, { count: 2 });
      world.network.rejoin(away);
      world.agree('f');
      world.run(300);
      allAgree(world);
    },
  },
  '2B.5': {
    name: 'fail-no-agree',
    title: 'A leader with only one of four followers commits nothing until the others are back',
    story: `Three of five servers are partitioned. The leader accepts a command, and no server may apply it. When the
      three come back, the next election decides whether this entry stays or is replaced, and all servers must agree.`,
    kind: 'safety',
    points: 1,
    setup: cluster(5),
    play(world) {
      world.agree('all');
      const leader = aLeader(world);
      const away = world.random.shuffle(without(world, leader)).slice(0, 3);
      for (const server of away) world.network.isolate(server);
      mustNotApply(world, 'too few', 1_500, [leader]);
      world.network.heal();
      allAgree(world);
    },
  },
  '2B.6': {
    name: 'concurrent-starts',
    title: 'Five commands proposed at the same time are all applied',
    story: `A leader accepts five commands before it gets a reply to any request. Each command must get its own index,
      and if no other leader is elected, every server must apply all five.`,
    points: 1,
    sometimes: ['elected', 'committed', 'applied'],
    play(world) {
      world.agree('all');
      const commands = commandsOf('burst', 5);
      const leader = aLeader(world);
      for (const command of commands) accepts(world, leader, command);
      const { currentTerm } = world.state(leader);
      world.expect('all servers apply all five commands, or a new term begins', () => {
        const isDone = world.servers.every((server) =>
          commands.every((command) => hasApplied(world, server, command)),
        );
        return (
          isDone || world.servers.some((server) => world.state(server).currentTerm > currentTerm)
        );
      });
      allAgree(world);
    },
  },
  '2B.7': {
    name: 'rejoin',
    title: 'A partitioned leader gives up its uncommitted entries when it comes back',
    story: `A partitioned leader accepts commands that can never be committed, while the others commit other commands at
      the same indexes. Then their leader is partitioned, and the first one comes back. Its uncommitted entries must go,
      whether it leads again or not. Often both logs have the same length: a follower that always returns the end of its
      log as conflictIndex then gets the same request forever.`,
    kind: 'safety',
    points: 1,
    seeds: 6,
    sometimes: ['elected', 'reelected', 'committed', 'applied', 'lost'],
    play(world) {
      world.agree('all');
      const old = aLeader(world);
      const commands = commandsOf('lost', world.random.int(2, 9));
      world.network.isolate(old);
      proposeAll(world, old, commands);
      const next = replaceLeader(world, old);
      for (const command of commands.slice(world.random.int(0, 1))) {
        world.agree(`not ${command}`, { count: 2 });
      }
      world.network.isolate(next);
      proposeAll(world, next, ['lost too', 'and this']);
      world.network.rejoin(old);
      world.network.isolate(next); // `rejoin` has also restored the links between the two.
      world.agree('two', { count: 2 });
      world.network.rejoin(next);
      allAgree(world);
    },
  },
  '2B.8': {
    name: 'backup',
    title: 'Followers replace forty uncommitted entries with the entries of a new leader',
    story: `A leader with one follower accepts forty commands that cannot be committed, while the other three servers
      commit forty. Then one of the three joins the first two, and the new leader, now left with one follower, accepts
      another forty that cannot be committed. In the end all logs must be equal. The time limit allows a leader to back
      up by only one index per heartbeat.`,
    points: 1,
    seeds: 4,
    sometimes: ['elected', 'reelected', 'committed', 'applied', 'lost', 'truncated'],
    setup: cluster(5),
    play(world) {
      world.agree('all');
      const old = aLeader(world);
      const [companion, ...three] = take(4, world.random.shuffle(without(world, old)));
      world.network.partition([old, companion], three);
      proposeAll(world, old, commandsOf('vain', 40));
      const next = aLeaderAmong(world, three);
      proposeAll(world, next, commandsOf('good', 40));
      world.agree('good for three', { count: 3 });
      const rest = three.filter((server) => server !== next);
      const [left, alone] = take(2, rest);
      world.network.partition([next, left], [alone, old, companion]);
      proposeAll(world, next, commandsOf('vain again', 40));
      world.agree('good for the others', { count: 3 });
      world.network.heal();
      allAgree(world);
    },
  },
  '2B.9': {
    name: 'bursts-at-lonely-leaders',
    title: 'Logs become equal again after several partitioned leaders have accepted commands',
    story: `Each leader is partitioned and accepts some commands. At the same time the previous leader comes back. So
      the logs end in different terms and have different lengths. An election must compare the terms of the last
      entries, and their indexes only if the terms are equal. A server that compares only one of the two loses committed
      entries here.`,
    kind: 'safety',
    points: 1,
    seeds: 6,
    sometimes: ['elected', 'reelected', 'committed', 'applied', 'lost'],
    setup: anyCluster(3, 5),
    play(world) {
      world.agree('all');
      let away: ServerId[] = [];
      for (let round = 1; round <= 6; round += 1) {
        const leader = aLeader(world);
        for (const server of away) world.network.rejoin(server);
        replaceLeader(world, leader);
        proposeAll(world, leader, commandsOf(`lonely ${round}.`, world.random.int(1, 4)));
        if (world.random.chance(0.7)) {
          world.agree(`round ${round}`, { count: world.servers.length - 1 });
        }
        away = [leader];
      }
      world.network.heal();
      allAgree(world);
    },
  },
});
