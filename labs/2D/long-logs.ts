/** Logs that have many entries after their snapshot. */

import type { World } from '../../grader/index.ts';
import type { ServerId } from '../../skeleton/contract/index.ts';
import { aLeader, aLeaderAmong, cluster, replaceLeader, without } from '../clusters.ts';
import type { Puppet } from '../puppet.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import { LARGE_TERM, MANY } from '../shared/extremes.ts';
import {
  CONFLICTS,
  countRejections,
  proposeMany,
  REJECTIONS_MAX,
} from '../shared/raft/fast-backup.ts';
import { fastBackup } from '../shared/raft/rules.ts';
import { journal } from '../shared/store/journal.ts';
import { amongPuppets, applies, type RealServer } from '../stage.ts';
import { suffixStays } from './rules.ts';
import { allServicesAgree, mustHaveInstalled, mustHaveJournalOf, oneWithService } from './stage.ts';

/** Restarts the leader, and returns the leader of a newer term. */
function nextLeader(world: World, among = world.servers): ServerId {
  const leader = aLeader(world);
  const { currentTerm } = world.state(leader);
  world.restart(leader);
  return aLeaderAmong(world, among, currentTerm);
}

/** Goal: the real server, which has the leader's log, leads and sends a follower the many entries after a snapshot. */
function mustSendLongSuffix(server: RealServer, leader: Puppet, behind: Puppet): void {
  const { world, id } = server;
  const prevLogIndex = leader.lastIndex;
  leader.addEntries(MANY);
  const { log, lastIndex } = leader;
  applies(server, leader, { prevLogIndex, count: MANY, leaderCommit: lastIndex });
  world.takeSnapshot(id, prevLogIndex + 1);
  for (const peer of server.peers)
    peer.adoptLog(peer === behind ? log.slice(0, prevLogIndex + 1) : log);
  server.peersReplyTo({ hints: true, snapshots: true });
  server.becomesLeader();
  world.agree('one more', { count: 1 });
  world.expect(
    `${behind.id} gets all entries after the snapshot of ${id}`,
    () => behind.lastIndex > lastIndex,
    60_000,
  );
}

const defaults: ScenarioDefaults = {
  kind: 'safety',
  points: 1,
  seeds: 3,
  sometimes: ['applied', 'snapshotted'],
  setup: oneWithService(3, 5),
};

export const longLogs = scenarios(defaults, {
  '2D.49': {
    name: 'long-suffix-stays',
    title: 'A server keeps all entries after a snapshot, even if there are a thousand',
    story: `The follower has acknowledged 1,030 entries. It takes a snapshot of the first two, and then gets a snapshot
      of the first four. Some servers copy the rest of the log with the same function that batches entries for a
      request. They keep only one batch, and lose entries that may be committed. Then it takes a snapshot of all
      entries, gets one with 1,030 more in a term above three billion, and restarts after each. At last, it leads, and a
      follower lacks the 1,029 entries after its snapshot.`,
    play: amongPuppets((world, server, leader, behind) => {
      const { lastIndex } = leader.lead({ term: world.random.int(1, 12), entries: MANY });
      applies(server, leader, { prevLogIndex: 0, count: lastIndex, leaderCommit: 2 });
      world.takeSnapshot(server.id, 2);
      leader.installSnapshot(leader.snapshotAt(4));
      if (server.lastIndex < lastIndex) {
        const seen = `${server.id} had acknowledged entries up to index ${lastIndex}; after two snapshots its log ends at ${server.lastIndex}`;
        world.wrong(suffixStays, seen);
      }
      mustHaveJournalOf(server, leader);

      world.takeSnapshot(server.id, lastIndex);
      world.restart(server.id);
      leader.lead({ term: LARGE_TERM, entries: MANY });
      const snapshot = leader.snapshotAt(leader.lastIndex);
      leader.installSnapshot(snapshot);
      mustHaveInstalled(server, snapshot);
      world.restart(server.id);
      mustHaveJournalOf(server, leader);
      mustSendLongSuffix(server, leader, behind);
    }),
  },
  '2D.50': {
    name: 'fast-backup-after-a-snapshot',
    title:
      'A new leader repairs a follower after a few rejected requests, even if both have snapshots',
    story: `A partitioned leader has a snapshot and 120 uncommitted entries after it. The others commit 120 entries at
      the same indexes. Their next leader takes a snapshot that ends five entries after the old one, but knows nothing
      about the partitioned server’s log. That server comes back and may reject at most 40 requests, as in lab 2C. Its
      hints must be log indexes, not array positions.`,
    kind: 'liveness',
    sometimes: ['elected', 'reelected', 'committed', 'applied', 'snapshotted'],
    setup: (random) => ({ ...cluster(3)(random), service: { machine: journal } }),
    play(world) {
      proposeMany(world, aLeader(world), 'early', 60);
      const shared = world.agree('all');
      for (const server of world.servers) world.takeSnapshot(server, shared);
      const behind = nextLeader(world);
      const others = without(world, behind);
      world.network.isolate(behind);
      proposeMany(world, behind, 'vain', CONFLICTS);
      proposeMany(world, replaceLeader(world, behind), 'good', CONFLICTS);
      world.crash(behind);
      world.agree('good for the others');
      const leader = nextLeader(world, others);
      world.agree('an entry of the new leader’s term');
      world.takeSnapshot(leader, shared + 5);
      const rejections = countRejections(world, behind);
      world.network.heal();
      world.restart(behind);
      allServicesAgree(world);
      if (rejections() > REJECTIONS_MAX) {
        const seen = `${behind} rejected ${rejections()} requests before it got the entries that it missed; ${REJECTIONS_MAX} are allowed`;
        world.breach(fastBackup, seen);
      }
    },
  },
});
