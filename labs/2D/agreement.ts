/**
 * Clusters that agree on commands and take snapshots. 2D.1 to 2D.7 correspond to the tests of lab 3D in MIT 6.5840, which
 * do not compare the state machines.
 */
import type { World } from '../../grader/index.ts';
import { aLeader, without } from '../clusters.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import { agreeOn, allServicesAgree, burst, compacting, requireShortLogs } from './stage.ts';

/** One of three servers is away until the others have discarded entries that it needs. Then it must get a snapshot. */
function oneNeedsSnapshot(away: 'partitioned' | 'crashed'): (world: World) => void {
  return (world) => {
    const { network, random } = world;
    world.agree('first');
    for (let round = 1; round <= 6; round += 1) {
      const leader = aLeader(world);
      const behind = round % 3 === 1 ? leader : random.pick(without(world, leader));
      if (away === 'crashed') world.crash(behind);
      else network.isolate(behind);
      agreeOn(world, random.int(12, 16), 2);
      requireShortLogs(world, without(world, behind));
      if (away === 'crashed') world.restart(behind);
      else network.rejoin(behind);
      world.agree(`round ${round}`);
      requireShortLogs(world);
    }
    allServicesAgree(world);
  };
}

const compactingUnderLoss: ScenarioDefaults['setup'] = (random) => ({
  ...compacting(3)(random),
  weather: { loss: 0.1, delay: [0, 27] },
});

const defaults: ScenarioDefaults = {
  kind: 'liveness',
  points: 2,
  seeds: 3,
  sometimes: ['elected', 'reelected', 'committed', 'applied', 'snapshotted', 'restarted'],
  setup: compacting(3),
};

export const agreement = scenarios(defaults, {
  '2D.1': {
    name: 'snapshot-basic',
    title:
      'With a snapshot every ten entries, all logs stay short and all state machines are equal',
    story: `Three servers get about 150 commands, several at a time. If a server does not delete the entries that its
      snapshot covers, its log grows forever. If it ignores the snapshot when it computes positions in its log, it
      applies the wrong entries.`,
    kind: 'efficiency',
    points: 1,
    sometimes: ['elected', 'committed', 'applied', 'snapshotted'],
    play(world) {
      for (let round = 1; round <= 15; round += 1) {
        burst(world, world.random.int(5, 13));
        world.agree(`round ${round}`);
        requireShortLogs(world);
      }
      allServicesAgree(world);
    },
  },
  '2D.2': {
    name: 'snapshot-install',
    title: 'A partitioned server that needs discarded entries gets a snapshot when it comes back',
    story: `One server is partitioned while the others agree on 12 to 16 commands and discard them from their logs. No
      log still has the next entry that it needs. This happens six times, and at least twice the partitioned server is
      the leader.`,
    sometimes: ['elected', 'reelected', 'committed', 'applied', 'snapshotted', 'lost'],
    play: oneNeedsSnapshot('partitioned'),
  },
  '2D.3': {
    name: 'snapshot-install-unreliable',
    title: 'A partitioned server gets its snapshot even if one message in ten is lost',
    story: `Snapshots and the replies to them can be lost like any other message. A leader that sends a snapshot only
      once, and then waits for the reply, may wait forever.`,
    points: 1,
    sometimes: ['elected', 'reelected', 'committed', 'applied', 'snapshotted', 'lost'],
    setup: compactingUnderLoss,
    play: oneNeedsSnapshot('partitioned'),
  },
  '2D.4': {
    name: 'snapshot-install-crash',
    title: 'A crashed server that needs discarded entries gets a snapshot when it restarts',
    story: `As in 2D.2, but the server crashes. It restarts with its own old snapshot and an empty state machine. The
      state machine must get that snapshot first, and then everything after it.`,
    points: 1,
    play: oneNeedsSnapshot('crashed'),
  },
  '2D.5': {
    name: 'snapshot-install-crash-unreliable',
    title: 'A crashed server gets its snapshot even if one message in ten is lost',
    story: `As in 2D.4, but one message in ten is lost. The leader must send its snapshot again, and the restarted
      server may get several snapshots.`,
    points: 1,
    setup: compactingUnderLoss,
    play: oneNeedsSnapshot('crashed'),
  },
  '2D.6': {
    name: 'snapshot-all-crash',
    title: 'No command is lost when all servers restart from their snapshots and logs',
    story: `Five times, all three servers crash after some commands. Each must recover both its snapshot and the log
      after it from its disk. A server that stored only one of the two, or that numbers its log from index 1 again,
      applies entries twice or never.`,
    kind: 'safety',
    seeds: 4,
    sometimes: ['elected', 'committed', 'applied', 'snapshotted', 'crashed', 'restarted'],
    play(world) {
      const { random, servers } = world;
      for (let round = 1; round <= 5; round += 1) {
        agreeOn(world, random.int(5, 14), 3);
        for (const server of random.shuffle(servers)) world.crash(server);
        for (const server of random.shuffle(servers)) world.restart(server);
        allServicesAgree(world);
      }
    },
  },
  '2D.7': {
    name: 'snapshot-init',
    title: 'A server that restarted from a snapshot still has it after the next restart',
    story: `All servers take a snapshot, crash, agree on one command, and crash again. A server that forgets its
      snapshot when it restarts stores its next state without it. After the second restart, the start of its log is
      missing.`,
    kind: 'safety',
    points: 2,
    seeds: 4,
    sometimes: ['elected', 'committed', 'applied', 'snapshotted', 'crashed', 'restarted'],
    play(world) {
      agreeOn(world, 11, 3);
      for (let round = 1; round <= 3; round += 1) {
        for (const server of world.servers) world.crash(server);
        for (const server of world.servers) world.restart(server);
        world.agree(`one command ${round}`);
        allServicesAgree(world);
      }
    },
  },
  '2D.8': {
    name: 'far-behind-in-bad-weather',
    title: 'A server that is far behind catches up while messages are lost, duplicated and late',
    story: `One of five servers misses a hundred commands, and the others have discarded them. When it comes back, one
      message in five is lost, and others arrive twice or up to a second late. New commands arrive, and the leader takes
      more snapshots. By the time the server acknowledges a snapshot, the leader may have a newer one.`,
    points: 1,
    seeds: 4,
    sometimes: [
      'elected',
      'committed',
      'applied',
      'snapshotted',
      'installed',
      'lost',
      'duplicated',
    ],
    setup: compacting(5),
    play(world) {
      const { network, random } = world;
      world.agree('first');
      const behind = random.pick(without(world, aLeader(world)));
      network.isolate(behind);
      for (let round = 1; round <= 10; round += 1) {
        burst(world, 9);
        world.agree(`away ${round}`, { count: 4 });
      }
      requireShortLogs(world, without(world, behind));
      network.weather({ loss: 0.2, duplicate: 0.2, late: 0.1, lateDelay: [100, 1_000] });
      network.rejoin(behind);
      const missed = world.lastIndex(aLeader(world));
      const isDone = (): boolean => {
        if (random.chance(0.01)) burst(world, 3);
        return world.state(behind).lastApplied >= missed;
      };
      world.expect(`${behind} has applied all commands that it missed`, isDone, 60_000);
      network.weather({ loss: 0, duplicate: 0, late: 0 });
      allServicesAgree(world);
    },
  },
});
