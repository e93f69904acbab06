/**
 * The service hands snapshots to its server. The server must discard the right log entries, and ignore some snapshots.
 */
import { snapshotIndex } from '../../grader/index.ts';
import { aLeader, QUIET, without } from '../clusters.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import { heartbeatsAreRegular } from '../shared/raft/rules.ts';
import { EVERY_SINGLE, EVERY_TENTH } from '../shared/store/journal.ts';
import { ALL_HEARD, amongPuppets, applies, type RealServer } from '../stage.ts';
import { snapshotNamesServers } from './rules.ts';
import {
  agreeOn,
  allServicesAgree,
  burst,
  compacting,
  mustHaveJournalOf,
  oneWithService,
  requireShortLogs,
} from './stage.ts';

/** Goal: the real server takes a snapshot at an index that it has applied. */
function mustTake(server: RealServer, index: number): void {
  const { world, id, role } = server;
  world.takeSnapshot(id, index);
  const what = `${id} takes the snapshot up to index ${index}, which it got as a ${role}`;
  world.expect(what, () => snapshotIndex(server.state) === index);
}

const defaults: ScenarioDefaults = {
  kind: 'safety',
  points: 3,
  seeds: 3,
  sometimes: ['applied'],
  setup: oneWithService(3, 5),
};

export const taking = scenarios(defaults, {
  '2D.18': {
    name: 'not-applied-is-not-taken',
    title: 'A snapshot covers only applied entries, and the others keep their indexes',
    story: `The follower has six entries and has applied three. Its takeSnapshot is called with index 5, and with index
      9, which is beyond the end of its log. Entries 4 and 5 may still be replaced, so it must keep them. Then
      takeSnapshot is called with index 3, and later with 5 and with 2. The remaining entries must keep their indexes:
      when they arrive again, when a new leader replaces one, and when the server starts an election with an empty log.`,
    setup: oneWithService(5),
    play: amongPuppets((world, server, leader, next) => {
      leader.lead({ term: world.random.int(1, 12), entries: 6 });
      applies(server, leader, { prevLogIndex: 0, count: 6, leaderCommit: 3 });
      world.takeSnapshot(server.id, 5, 'too early');
      world.takeSnapshot(server.id, 9, 'much too early');
      world.takeSnapshot(server.id, 3);
      if (server.state.snapshot?.servers.length === 0) {
        const seen = `${server.id} took a snapshot without servers, but the cluster has [${world.servers.join(', ')}]`;
        world.breach(snapshotNamesServers, seen);
      }
      applies(server, leader, { leaderCommit: 5 });
      for (const index of [5, 2]) world.takeSnapshot(server.id, index);
      leader.addEntries(1);
      leader.appendEntries({ prevLogIndex: 5, count: 2, leaderCommit: 5 });
      next.lead({ term: server.newTerm(), log: leader.log.slice(0, 6), entries: 1 });
      next.appendEntries({ prevLogIndex: 5, count: 2, leaderCommit: 7 });
      mustHaveJournalOf(server, next);
      world.takeSnapshot(server.id, 7);
      world.run(QUIET);
    }),
  },
  '2D.19': {
    name: 'older-than-the-last',
    title: 'A server ignores a snapshot that is not newer than its last one',
    story: `A service that writes its snapshots in the background may finish the second before the first. By then the
      log no longer has the entries that the first snapshot covers. A server that turns its index into a negative array
      position keeps the wrong entries.`,
    points: 2,
    play: amongPuppets((world, server, leader) => {
      leader.lead({ term: world.random.int(1, 12), entries: 8 });
      applies(server, leader, { prevLogIndex: 0, count: 8, leaderCommit: 6 });
      for (const index of world.random.shuffle([2, 4, 4, 6, 3]))
        world.takeSnapshot(server.id, index);
      applies(server, leader, { leaderCommit: 8 });
      world.takeSnapshot(server.id, 1);
      mustHaveJournalOf(server, leader);
      world.restart(server.id);
      leader.appendEntries({ leaderCommit: 8 });
      mustHaveJournalOf(server, leader);
    }),
  },
  '2D.20': {
    name: 'nothing-left-but-the-snapshot',
    title: 'Elections, commits and restarts still work when snapshots cover the whole log',
    story: `Every server takes a snapshot after each entry. Its last log index and term are now those of the snapshot:
      in elections, for the next request, and after a restart. A server that uses 0 instead votes for candidates that
      lack committed entries.`,
    seeds: 4,
    sometimes: ['elected', 'reelected', 'committed', 'applied', 'snapshotted', 'restarted'],
    setup: (random) => ({ ...compacting(3, 4, 5)(random), service: EVERY_SINGLE }),
    play(world) {
      const { servers, random, network } = world;
      for (let round = 1; round <= 4; round += 1) {
        agreeOn(world, 3, servers.length);
        const leader = aLeader(world);
        if (random.chance(0.5)) network.isolate(leader);
        else world.crash(leader);
        agreeOn(world, 2, servers.length - 1);
        network.heal();
        if (!world.isUp(leader)) world.restart(leader);
      }
      for (const server of servers) world.restart(server);
      allServicesAgree(world);
    },
  },
  '2D.21': {
    name: 'snapshot-counts-in-votes',
    title:
      'A server whose whole log is in its snapshot denies its vote to a less up-to-date candidate',
    story: `Four of five servers have agreed on twenty commands and keep them as snapshots. The fifth was partitioned.
      It returns with a short log just as the leader is partitioned, and asks for votes. Voters that look only at their
      empty logs, and not at their snapshots, would elect it, and the committed commands would be lost.`,
    seeds: 4,
    sometimes: ['elected', 'reelected', 'committed', 'applied', 'snapshotted'],
    setup: (random) => ({ ...compacting(5)(random), service: EVERY_SINGLE }),
    play(world) {
      const { network } = world;
      world.agree('first');
      const leader = aLeader(world);
      const behind = world.random.pick(without(world, leader));
      network.isolate(behind);
      agreeOn(world, world.random.int(20, 22), 4);
      world.run(1_000);
      network.isolate(leader);
      network.rejoin(behind);
      network.cut(behind, leader);
      network.cut(leader, behind);
      agreeOn(world, 2, 4);
      network.heal();
      allServicesAgree(world);
    },
  },
  '2D.22': {
    name: 'slow-services',
    title: 'All logs stay short although services deliver their snapshots late',
    story: `Writing a snapshot takes up to 300 ms, and the server applies more entries meanwhile. So the snapshot ends
      before the last applied entry, and the entries after it must stay in the log.`,
    kind: 'efficiency',
    points: 2,
    sometimes: ['elected', 'committed', 'applied', 'snapshotted'],
    setup: (random) => ({
      ...compacting(3)(random),
      service: { ...EVERY_TENTH, snapshotDelay: [0, 300] },
    }),
    play(world) {
      for (let round = 1; round <= 20; round += 1) {
        burst(world, 5);
        world.agree(`round ${round}`);
        world.run(20);
        requireShortLogs(world);
      }
      for (const server of world.servers) world.restart(server);
      allServicesAgree(world);
    },
  },
  '2D.51': {
    name: 'snapshots-in-every-role',
    title: 'A server takes snapshots in every role, without delaying its heartbeats',
    story: `The service does not know the role of its server. It delivers a snapshot to a follower, then to a candidate,
      and then one every 10 milliseconds to a leader. The server must shorten its log in each role. A leader that
      restarts its heartbeat timer with each snapshot sends no heartbeats, and is deposed.`,
    kind: 'liveness',
    points: 1,
    sometimes: ['elected', 'applied', 'snapshotted'],
    play: amongPuppets((world, server, old) => {
      const { id } = server;
      old.lead({ term: world.random.int(1, 12), entries: 20 });
      for (const peer of server.peers) peer.adoptLog(old.log);
      applies(server, old, { prevLogIndex: 0, count: 20, leaderCommit: 20 });
      mustTake(server, 1);
      world.reach(`${id} becomes a candidate`, () => server.role === 'candidate');
      mustTake(server, 2);
      server.becomesLeader();
      world.run(200);
      world.takeSnapshot(id, 3);
      world.run(ALL_HEARD);
      const before = old.heard().length;
      for (let index = 4; index < 19; index += 1) {
        world.takeSnapshot(id, index);
        world.run(10);
      }
      if (server.role !== 'leader') world.notReached(`${id} remains leader`);
      if (old.heard().length === before) {
        const seen = `${old.id} gets no message for 150 ms while ${id} takes snapshots`;
        world.breach(heartbeatsAreRegular, seen);
      }
      mustTake(server, 20);
    }),
  },
});
