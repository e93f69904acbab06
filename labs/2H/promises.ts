/** Nothing that relies on a write happens before the write is done. */
import { accepts, aLeader, anyCluster, cluster, inTurns } from '../clusters.ts';
import { EVERY_SINGLE } from '../journal.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import { atRest, stall, WRITE_MS_MAX, writesTake } from './stage.ts';

const defaults: ScenarioDefaults = {
  kind: 'safety',
  points: 8,
  seeds: 3,
  sometimes: ['applied'],
  setup: cluster(3),
};

export const promises = scenarios(defaults, {
  '2H.1': {
    name: 'agree-on-slow-disks',
    title: 'Servers agree although every write takes time',
    story: 'Nothing fails. Votes and acknowledgements must wait for their writes.',
    setup: anyCluster(3, 5),
    play(world) {
      const [leader] = atRest(world);
      for (let n = 1; n <= 20; n += 1) {
        accepts(world, leader, n);
        world.run(3);
      }
      world.agree('at last');
    },
  },
  '2H.2': {
    name: 'write-after-write',
    title: 'A change during a write is stored, and an old notice does not count for it',
    story: `One follower is down. The other one gets a second entry while it writes the first. Then the notice of the
      first write arrives twice. Both entries must be committed without another command.`,
    play(world) {
      const [leader, follower, other] = atRest(world);
      world.crash(other);
      const disk = stall(world, follower);
      accepts(world, leader, 'x');
      const notice = world.reach(`${follower} begins a write`, () => disk.messages[0], 1_000);
      const { index, term } = accepts(world, leader, 'y');
      world.run(30);
      disk.deliver(notice, true);
      world.run(30);
      disk.deliver(notice);
      disk.release();
      world.expect('both commands are applied', () => {
        if (world.state(leader).currentTerm > term) world.notReached(`${leader} stays leader`);
        return world.appliedBy(index) > 0;
      });
    },
  },
  '2H.3': {
    name: 'replaced-while-writing',
    title: 'A stored index says nothing about the entry that replaces it',
    story: `An old leader has stored entries that no other server has. Its disk stalls while the new leader replaces
      them.`,
    sometimes: ['truncated'],
    play(world) {
      const [old] = atRest(world);
      world.network.isolate(old);
      for (const n of [1, 2, 3]) accepts(world, old, `lost ${n}`);
      world.agree('kept', { count: 2 });
      const { currentTerm } = world.state(aLeader(world));
      const stopLosing = world.network.lose((m) => m.to === old && m.type.endsWith('Request'));
      world.network.heal();
      const hasTerm = (): boolean => (world.disk(old)?.currentTerm ?? 0) >= currentTerm;
      // A server that has stepped down by itself may learn the term only from a request.
      for (let ms = 0; ms < 300 && !hasTerm(); ms += 10) world.run(10);
      const disk = stall(world, old);
      stopLosing();
      world.run(300);
      disk.release();
      world.agree('at last');
    },
  },
  '2H.4': {
    name: 'snapshot-while-writing',
    title: 'A follower acknowledges a snapshot only when it is stored',
    story: `A follower has missed entries that the leader has replaced with a snapshot. Its disk stalls while the
      snapshot arrives, and then it crashes.`,
    sometimes: ['installed'],
    setup: (random) => ({ ...cluster(3)(random), service: EVERY_SINGLE }),
    play(world) {
      const [, follower] = atRest(world);
      world.crash(follower);
      for (const n of [1, 2, 3]) world.agree(n);
      world.run(100);
      const disk = stall(world, follower);
      world.restart(follower);
      world.run(400);
      world.restart(follower);
      disk.release();
      world.agree('at last');
    },
  },
  '2H.5': {
    name: 'leader-waits-for-its-disk',
    title: 'A leader counts itself only when its write is done',
    story: `One follower is down, and the disk of the leader stalls. When the write is done, the leader must commit
      without another command.`,
    play(world) {
      const [leader, , other] = atRest(world);
      world.crash(other);
      const disk = stall(world, leader);
      const { index, term } = accepts(world, leader, 'x');
      world.run(70);
      disk.release();
      world.expect('the leader applies the command', () => {
        if (world.state(leader).currentTerm > term) world.notReached(`${leader} stays leader`);
        return world.appliedBy(index) > 0;
      });
    },
  },
  '2H.6': {
    name: 'power-failure',
    title: 'A power failure loses no applied command',
    story: `Each new leader gets commands at once, and all servers crash while they write. A server that is alone must
      also wait for its disk: before it leads, and before it commits.`,
    seeds: 6,
    setup: (random, seed) => cluster(inTurns([1, 3], seed))(random),
    play(world) {
      for (let round = 1; round <= 4; round += 1) {
        writesTake(world, world.random.int(1, WRITE_MS_MAX));
        const leader = aLeader(world);
        for (let n = 1; n <= 6; n += 1) {
          world.propose(leader, `${round}.${n}`);
          world.run(world.random.int(0, 8));
        }
        for (const server of world.servers) world.restart(server);
      }
      world.agree('at last');
    },
  },
});
