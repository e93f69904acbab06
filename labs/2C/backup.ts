/** Followers that are far behind: how many rejected requests a leader needs to find where two logs differ (§5.3). */
import type { World } from '../../grader/index.ts';
import {
  accepts,
  aLeader,
  aLeaderAmong,
  allAgree,
  allEqual,
  anyCluster,
  cluster,
  hasApplied,
  without,
} from '../clusters.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import {
  CONFLICTS,
  countRejections,
  proposeMany,
  REJECTIONS_MAX,
} from '../shared/raft/fast-backup.ts';
import { fastBackup } from '../shared/raft/rules.ts';
import { crashAll, powerCycle, restart, restartAll } from './stage.ts';

/** The leader restarts, and one of these servers becomes leader of a newer term. */
function restartLeader(world: World, among = world.servers): void {
  const leader = aLeader(world);
  const { currentTerm } = world.state(leader);
  powerCycle(world, leader);
  aLeaderAmong(world, among, currentTerm);
}

/** The entries that only one server has. */
interface Conflict {
  readonly count: number;
  /** True if no other server has entries of their term. */
  readonly ownTerm: boolean;
}

/**
 * A partitioned leader has entries that are never committed, and the others commit 120 entries at the same indexes. Rule:
 * when it comes back, it gets the committed entries after only a few rejected requests.
 */
function mustNeedFewRejections(world: World, { count, ownTerm }: Conflict): void {
  world.agree('all');
  if (ownTerm) restartLeader(world);
  const behind = aLeader(world);
  const others = without(world, behind);
  const { currentTerm } = world.state(behind);
  world.network.isolate(behind);
  proposeMany(world, behind, 'vain', count);
  proposeMany(world, aLeaderAmong(world, others, currentTerm), 'good', CONFLICTS);
  world.agree('good for the others', { count: others.length });
  // The next leader starts with nextIndex at the end of its own log.
  restartLeader(world, others);
  const rejections = countRejections(world, behind);
  world.crash(behind);
  world.network.heal();
  restart(world, behind);
  world.agree('an entry of the new leader’s term');
  if (rejections() <= REJECTIONS_MAX) return;
  const seen = `${behind} rejected ${rejections()} requests before it got the ${CONFLICTS} entries that it missed; ${REJECTIONS_MAX} are allowed`;
  world.breach(fastBackup, seen);
}

const defaults: ScenarioDefaults = {
  kind: 'liveness',
  points: 1,
  seeds: 3,
  sometimes: ['elected', 'committed', 'applied', 'crashed', 'restarted'],
  setup: cluster(3),
};

const efficiency: ScenarioDefaults = {
  kind: 'efficiency',
  points: 2,
  seeds: 3,
  sometimes: ['elected', 'reelected', 'committed', 'applied', 'crashed', 'restarted', 'lost'],
  setup: (random) => ({ ...cluster(3)(random), weather: { loss: random.pick([0, 0.1]) } }),
};

export const backup = scenarios(defaults, {
  '2C.34': {
    ...efficiency,
    name: 'fast-backup',
    title: 'A leader replaces 120 conflicting entries of one term after a few rejected requests',
    story: `A partitioned leader has accepted 120 commands, and the others have committed 120 at the same indexes. When
      it comes back, it rejects requests that do not match its log, and replies with the conflicting term and the first
      index of that term. A leader that decrements nextIndex by one needs 120 rejected requests. With the hints of §5.3
      it needs two or three, and 40 are allowed. MIT’s lab also requires this.`,
    play(world) {
      for (const ownTerm of world.random.shuffle([false, true])) {
        mustNeedFewRejections(world, { count: CONFLICTS, ownTerm });
      }
    },
  },
  '2C.35': {
    name: 'catch-up-under-loss',
    title: 'A server that missed 100 commands gets them, although one message in five is lost',
    story: `A server is down while 100 commands are committed. When it restarts, requests and replies are lost,
      duplicated and late. It must still have the whole log within 20 seconds.`,
    sometimes: [...defaults.sometimes, 'lost', 'duplicated'],
    setup: anyCluster(3, 5),
    play(world) {
      world.agree('all');
      const behind = world.random.pick(without(world, aLeader(world)));
      world.crash(behind);
      proposeMany(world, aLeader(world), 'number', 100);
      world.agree('without one', { count: world.servers.length - 1 });
      world.network.weather({ loss: 0.2, duplicate: 0.1, late: 0.1, lateDelay: [50, 500] });
      restart(world, behind);
      world.expect(`${behind} has applied all commands that it missed`, () =>
        hasApplied(world, behind, 'without one'),
      );
      // If it needed only a few messages, none of them may have been duplicated yet.
      world.run(1_000);
      world.network.weather({ loss: 0, duplicate: 0, late: 0 });
      allAgree(world);
      world.expect('all logs are equal', () => allEqual(world), 0);
    },
  },
  '2C.38': {
    ...efficiency,
    name: 'fast-backup-of-a-short-log',
    title: 'A leader replicates 120 missing entries after a few rejected requests',
    story: `As in 2C.34, but the partitioned server has accepted only one command, and lacks 120. The next leader starts
      at the end of its own log, where the partitioned server has no entry. If that server replies without a
      conflictIndex, because there is no conflicting entry, the leader needs 120 rejected requests.`,
    points: 1,
    play: (world) => mustNeedFewRejections(world, { count: 1, ownTerm: false }),
  },
  '2C.39': {
    name: 'long-log-comes-back',
    title:
      'After all servers restart and commit one new command, they reapply all 150 old commands',
    story: `All servers crash and restart. The next command commits all entries on the disks at once, and every server
      must apply all of them. If a server applies only some entries at a time, and the rest with the next commit, the
      last client gets no reply until another command comes.`,
    seeds: 3,
    play(world) {
      world.agree('first');
      proposeMany(world, aLeader(world), 'number', 150);
      world.agree('last');
      crashAll(world);
      restartAll(world, world.random.shuffle(world.servers));
      const leader = aLeader(world);
      world.run(100);
      const { term } = accepts(world, leader, 'the only one');
      world.expect('all servers apply the new command, or there is a new term', () =>
        world.servers.every(
          (server) =>
            hasApplied(world, server, 'the only one') || world.state(server).currentTerm > term,
        ),
      );
    },
  },
});
