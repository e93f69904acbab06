/** A leader writes in parallel with its followers, and one write stores many commands. */
import { lastIndex, type World } from '../../grader/index.ts';
import type { ServerId } from '../../skeleton/contract/index.ts';
import { accepts, cluster } from '../clusters.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import { EVERY_SINGLE } from '../shared/store/journal.ts';
import { ALL_HEARD } from '../stage.ts';
import { atRest, stall, WRITE_MS_MAX, writesTake } from './stage.ts';

const defaults: ScenarioDefaults = {
  kind: 'efficiency',
  points: 8,
  seeds: 3,
  sometimes: ['applied'],
  setup: cluster(3),
};

export const speed = scenarios(defaults, {
  '2H.7': {
    name: 'leader-writes-in-parallel',
    title: 'Two followers commit without the disk of their leader',
    story: `The disk of the leader stalls for good, and one follower needs a snapshot. All servers must still apply two
      commands. Then the leader crashes, and restarts without these entries.`,
    setup: (random) => ({ ...cluster(3)(random), service: EVERY_SINGLE }),
    play(world) {
      const [leader, , other] = atRest(world);
      world.crash(other);
      world.agree('missed');
      const disk = stall(world, leader);
      accepts(world, leader, 'x');
      world.run(ALL_HEARD);
      world.restart(other);
      const { index } = accepts(world, leader, 'y');
      const isApplied = (server: ServerId): boolean =>
        world.state(leader).role === 'leader' && world.state(server).lastApplied >= index;
      world.expect('the leader applies the commands', () => isApplied(leader));
      world.expect('the followers apply the commands', () => world.servers.every(isApplied));
      world.restart(leader);
      disk.release();
      world.agree('at last');
    },
  },
  '2H.8': {
    name: 'group-commit',
    title: 'One write stores many commands',
    story: `A write takes ${WRITE_MS_MAX} ms, and 50 commands arrive at once. The leader has five writes to store them.`,
    play(world) {
      const [leader] = atRest(world);
      writesTake(world, WRITE_MS_MAX);
      for (let n = 1; n < 50; n += 1) accepts(world, leader, n);
      const { index } = accepts(world, leader, 50);
      const hasAll = (): boolean =>
        lastIndex(world.disk(leader) ?? { log: [], snapshot: null }) >= index;
      world.expect('the leader has stored all commands', hasAll, 5 * WRITE_MS_MAX + 1);
      world.agree('at last');
    },
  },
});

/** The times of the measurement, in milliseconds. */
const [WRITE_MS, MESSAGE_MS, MEASURED_MS] = [10, 1, 400];
const CLIENTS = 32;
/** A Raft that waits for each write: the leader writes, sends, and then a follower writes and responds. */
const WAITING = { latencyMs: 2 * (WRITE_MS + MESSAGE_MS), perSecond: 1_000 / WRITE_MS };

export const gain = scenarios(defaults, {
  '2H.10': {
    name: 'latency-and-throughput',
    title: 'Servers agree under load, and the grader measures how fast',
    story: `A write takes ${WRITE_MS} ms, and a message ${MESSAGE_MS} ms. A Raft that waits for each write commits a command
      in ${WAITING.latencyMs} ms, and ${WAITING.perSecond} commands a second. The grader measures your latency with one
      client, and your throughput with ${CLIENTS}.`,
    points: 4,
    seeds: 1,
    play(world) {
      const [leader] = atRest(world);
      world.network.weather({ delay: [MESSAGE_MS, MESSAGE_MS] });
      writesTake(world, WRITE_MS);
      const latencyMs = Math.round(1_000 / commandsPerSecond(world, leader, 1));
      const perSecond = Math.round(commandsPerSecond(world, leader, CLIENTS));
      world.measured(
        `Your Raft commits a command in ${latencyMs} ms, and ${perSecond} commands a second. ` +
          `A Raft that waits for each write: ${WAITING.latencyMs} ms, and ${WAITING.perSecond} a second.`,
      );
    },
  },
});

/** Each client proposes its next command as soon as the leader has applied its last one. */
function commandsPerSecond(world: World, leader: ServerId, clients: number): number {
  const start = world.now;
  const waiting: number[] = [];
  let done = 0;
  world.expect('the leader applies all commands', () => {
    for (; (waiting[0] ?? Infinity) <= world.state(leader).lastApplied; done += 1) waiting.shift();
    while (waiting.length < clients && world.now < start + MEASURED_MS)
      waiting.push(accepts(world, leader, done + waiting.length).index);
    return waiting.length === 0;
  });
  return (1_000 * done) / (world.now - start);
}
