/**
 * Figure 8 of the paper with crashes and restarts: the exact steps, and the randomized versions from MIT 6.5840.
 *
 * Lab 2B plays Figure 8 with one real server and without crashes. Here all five servers are real, and know the earlier
 * terms only from their disks.
 */
import type { World } from '../../grader/index.ts';
import type { ServerId } from '../../skeleton/contract/index.ts';
import { accepts, aLeader, allAgree, cluster, downServers, take, without } from '../clusters.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import { waitForDisk } from '../shared/raft/disk.ts';
import { ALL_HEARD, comes, endOf, isAppend } from '../stage.ts';
import { ownTermCommits } from './rules.ts';
import { allHaveApplied, restart, restartAll, upServers } from './stage.ts';

/** The network loses all entries of terms above this one. Returns a function that stops the loss. */
function loseEntriesAbove(world: World, term: number): () => void {
  return world.network.lose(
    (message) => isAppend(message) && message.entries.some((entry) => entry.term > term),
  );
}

/**
 * The network loses all requests to these servers that extend to this index. Returns a function that stops the loss.
 */
function keepFrom(world: World, index: number, servers: readonly ServerId[]): () => void {
  return world.network.lose(
    (message) => isAppend(message) && endOf(message) >= index && servers.includes(message.to),
  );
}

interface AfterC {
  /** The server that now plays the part of S1. */
  readonly s1: ServerId;
  readonly s5: ServerId;
  /** False if S1 or S5 crashed before it stored its entry. Then other servers than in the figure can win. */
  readonly isStored: boolean;
}

/** Steps (a) to (c) of the figure. */
function playUntilC(world: World): AfterC {
  // (a) S1 is leader. When only S2 has its last entry, both crash.
  world.agree('all');
  const s1 = aLeader(world);
  const [s2, ...others] = take(4, world.random.shuffle(without(world, s1)));
  const endOfA = keepFrom(world, world.lastIndex(s1) + 1, others);
  const { index } = accepts(world, s1, 'the entry of S1');
  world.reach('S2 has the entry of S1', () => world.lastIndex(s2) >= index);
  // Both waits for a disk are shorter than an election timeout, because followers hear no leader meanwhile.
  const s1HasStored = waitForDisk(world, s1, index, ALL_HEARD);
  world.crash(s1);
  world.crash(s2);
  endOfA();

  // (b) One of the others is S5: it becomes leader, accepts another entry, and crashes.
  const endOfB = loseEntriesAbove(world, world.state(s1).currentTerm);
  const s5 = world.reach('one of the other three servers becomes leader', () => world.leader());
  const s5HasStored = waitForDisk(world, s5, accepts(world, s5, 'the entry of S5').index, 100);
  world.crash(s5);
  endOfB();

  // (c) S1 or S2 becomes leader, since its log is longer. S3 gets the old entry, but no newer one.
  const [s3, s4] = take(2, without(world, s1, s2, s5));
  const termOfS5 = world.state(s5).currentTerm;
  const endsOfC = [loseEntriesAbove(world, termOfS5), keepFrom(world, index, [s4])];
  restartAll(world, [s1, s2]);
  world.reach('S1 or S2 becomes leader of a later term', () => {
    const leader = world.leader();
    return leader !== undefined && world.state(leader).currentTerm > termOfS5;
  });
  comes(world, 400, () => world.lastIndex(s3) >= index);
  world.watch(200, ownTermCommits, () => {
    const early = upServers(world).find((server) => world.state(server).commitIndex >= index);
    return early === undefined
      ? null
      : `${early} commits the entry at index ${index}, which is of an older term, although no other server has an entry of the leader’s term`;
  });
  // If all requests of a leader carry its no-op, they are all lost here. So either S1 or S2 may lead by now.
  const leader = world.leader() === s2 ? s2 : s1;
  for (const end of endsOfC) end();
  return { s1: leader, s5, isStored: s1HasStored && s5HasStored };
}

/** True if no server hears this one. */
function isPartitioned(world: World, server: ServerId): boolean {
  return without(world, server).every((other) => !world.network.linked(server, other));
}

const defaults: ScenarioDefaults = {
  kind: 'safety',
  points: 3,
  seeds: 5,
  sometimes: ['elected', 'reelected', 'committed', 'applied', 'crashed', 'restarted', 'lost'],
  setup: cluster(5),
};

export const figure8 = scenarios(defaults, {
  '2C.8': {
    name: 'figure-8-d',
    title: 'An entry of an older term on three of five disks is not committed, and can be replaced',
    story: `These are steps (a) to (d) of Figure 8, with a crash in each. S1 replicates an entry only to S2, and
      crashes. S5 becomes leader, accepts another entry, and crashes. S1 becomes leader again, and replicates its old
      entry to S3. Three disks now have it, but it must not be committed: S1 crashes, S5 becomes leader because its last
      term is higher, and replaces the entry everywhere. MIT’s test with this name is random and does not find leaders
      that count old entries.`,
    play(world) {
      const { s1, s5, isStored } = playUntilC(world);
      world.crash(s1);
      const stop = world.network.lose(
        ({ type, from, to }) => type === 'RequestVoteRequest' && from !== s5 && to !== s5,
      );
      restart(world, s5);
      if (isStored) world.reach('S5 is leader again', () => world.leader() === s5);
      stop();
      world.agree('S5 goes on', { count: 4 });
      restart(world, s1);
      allAgree(world);
    },
  },
  '2C.9': {
    name: 'figure-8-e',
    title:
      'Replicating an entry of the leader’s own term to a majority also commits all earlier entries',
    story: `These are steps (a) to (c) of Figure 8, and then (e). Before S1 crashes, it replicates an entry of its own
      term to a majority, and both entries are committed. S5 still has its entry on its disk, but it can no longer
      become leader, and must replace that entry.`,
    play(world) {
      const { s5, isStored } = playUntilC(world);
      world.agree('an entry of its own term', { count: 1 });
      const leader = aLeader(world);
      world.crash(leader);
      restart(world, s5);
      world.agree('without that leader', { count: 3 });
      restart(world, leader);
      allAgree(world);
      if (!isStored) return;
      const isDone = (): boolean => allHaveApplied(world, 'the entry of S1');
      world.expect('all servers have applied the entry of S1', isDone, 0);
    },
  },
  '2C.10': {
    name: 'figure-8-random',
    title:
      'All logs agree in the end, although each leader crashes soon after it accepts a command',
    story: `This is MIT’s random search for Figure 8. Every server gets a command, and the leader crashes immediately or
      a little later. When fewer than three servers are up, one restarts. So the logs on the disks differ in many
      terms.`,
    points: 2,
    seeds: 4,
    sometimes: ['elected', 'reelected', 'applied', 'crashed', 'restarted'],
    play(world) {
      const { random, servers } = world;
      world.agree('first');
      for (let round = 1; round <= 120; round += 1) {
        for (const server of servers) world.propose(server, round);
        world.run(random.chance(0.3) ? random.int(0, 500) : random.int(0, 12));
        const leader = upServers(world).find((server) => world.state(server).role === 'leader');
        if (leader !== undefined) world.crash(leader);
        const down = downServers(world);
        if (down.length > 2) restart(world, random.pick(down));
      }
      restartAll(world);
      allAgree(world);
    },
  },
  '2C.11': {
    name: 'figure-8-unreliable',
    title:
      'Logs that differ in many terms agree within 20 seconds over a network that loses messages',
    story: `No server crashes, but leaders are partitioned with commands that no other server gets, one message in ten
      is lost, and some arrive up to two seconds late. In the end, all links are up again, but messages are still lost
      and late, and all logs must agree. For that, a leader must quickly find where a log differs from its own.`,
    kind: 'liveness',
    points: 2,
    seeds: 4,
    sometimes: ['elected', 'reelected', 'applied', 'lost'],
    setup: (random) => ({
      ...cluster(5)(random),
      weather: { loss: 0.1, delay: [1, 27], late: 0.1, lateDelay: [100, 2_000] },
    }),
    play(world) {
      const { random, servers, network } = world;
      for (let round = 1; round <= 150; round += 1) {
        for (const server of servers) world.propose(server, round);
        world.run(random.chance(0.1) ? random.int(0, 500) : random.int(0, 12));
        const leader = world.leader();
        if (leader !== undefined && random.chance(0.5)) network.isolate(leader);
        const away = servers.filter((server) => isPartitioned(world, server));
        if (away.length > 2) network.rejoin(random.pick(away));
      }
      network.heal();
      allAgree(world);
    },
  },
});
