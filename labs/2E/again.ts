/** Changes that happen to the same server again and again. */
import { nameOf } from '../../grader/index.ts';
import type { ServerId } from '../../skeleton/contract/index.ts';
import { take } from '../clusters.ts';
import type { Puppet } from '../puppet.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import { keepTrying, mustAccept, mustApply, mustChange } from '../shared/raft/changes.ts';
import { amongPuppets, type RealServer } from '../stage.ts';
import { clusterOf, leadsCluster, oneInClusterOf, waitForLeader, withService } from './stage.ts';

/**
 * Goal: the real server adds a puppet whose log is empty, and sends it the snapshot and all later entries. It may do
 * that before or after it accepts the change.
 *
 * @param donor - A puppet with the whole log. Puppets keep no snapshots, so the new one copies the covered entries.
 */
function mustAddEmpty(
  server: RealServer,
  members: readonly ServerId[],
  { added, donor }: { readonly added: Puppet; readonly donor: Puppet },
): void {
  const { world, id } = server;
  const earlier = added.heard('InstallSnapshotRequest').length;
  added.adoptLog([]);
  added.replyTo({ acks: true, hints: true, snapshots: true });
  let isAccepted = false;
  const what = `${nameOf(id)} adds ${nameOf(added.id)}, whose log is empty, and sends it the snapshot and the log`;
  keepTrying(world, what, () => {
    isAccepted ||= world.changeServers(id, [...members, added.id]) !== null;
    const request = added.heard('InstallSnapshotRequest')[earlier];
    if (request !== undefined && added.lastIndex === 0) {
      const { term, snapshot } = request;
      added.adoptLog(donor.log.slice(0, snapshot.lastIncludedIndex));
      added.send({ type: 'InstallSnapshotResponse', term, matchIndex: added.lastIndex });
    }
    return isAccepted && added.lastIndex === server.lastIndex;
  });
}

/** Goal: the real server commits a configuration of these members, which leaves out a puppet. */
function mustRemove(server: RealServer, members: readonly ServerId[], gone: Puppet): void {
  const { world, id } = server;
  const { index } = mustAccept(world, id, members);
  gone.replyTo({ acks: false });
  const isCommitted = (): boolean => server.state.commitIndex >= index;
  world.expect(`${nameOf(id)} commits the removal of ${nameOf(gone.id)}`, isCommitted);
  world.run(100);
}

const defaults: ScenarioDefaults = {
  kind: 'liveness',
  points: 1,
  seeds: 3,
  sometimes: ['elected', 'committed', 'applied', 'snapshotted'],
  setup: withService(oneInClusterOf(3, 1)),
};

export const again = scenarios(defaults, {
  '2E.50': {
    name: 'comes-back-empty-again',
    title: 'A server that is added three times with an empty log gets the same snapshot each time',
    story: `A new server catches up with the leader’s snapshot. It is removed, loses its log, and is added again under its
      old name. Then the same happens once more. The leader takes no newer snapshot. If it remembers that the server has
      acknowledged this one, it sends only later entries, and the server rejects them forever.`,
    play: amongPuppets((world, server, donor, other, added) => {
      const members = leadsCluster(server, donor, other);
      for (const peer of [donor, other]) peer.replyTo({ votes: true, acks: true, snapshots: true });
      for (const command of ['a', 'b', 'c']) world.agree(command, { count: 1 });
      const covered = server.state.lastApplied;
      world.reach('both followers have all commands', () =>
        [donor, other].every(({ lastIndex }) => lastIndex >= covered),
      );
      world.takeSnapshot(server.id, covered);
      world.expect(`${server.id} takes a snapshot`, () => server.state.snapshot);
      for (let times = 1; times <= 3; times += 1) {
        mustAddEmpty(server, members, { added, donor });
        mustRemove(server, members, added);
      }
    }),
  },
  '2E.51': {
    name: 'many-changes',
    title: 'Two servers replace each other ten times, and then the cluster grows to nine servers',
    story: `A lone leader adds the other server, and removes itself. Then the other one does the same, and so on. No server
      restarts, so anything that a server remembers of its last removal is still there. After twenty changes, the leader
      takes a snapshot, and adds eight servers. They must install this snapshot, although its configuration does not
      include them.`,
    sometimes: [...defaults.sometimes, 'reelected', 'installed'],
    setup: withService(clusterOf(1, 8)),
    play(world) {
      let [leader, other] = take(2, world.servers);
      for (let round = 1; round <= 10; round += 1) {
        mustChange(world, [leader], [leader, other]);
        mustApply(world, [leader, other], `together ${round}`);
        mustChange(world, [leader, other], [other]);
        mustApply(world, [other], `alone ${round}`);
        [leader, other] = [other, leader];
      }
      world.takeSnapshot(waitForLeader(world, [leader]));
      let members: readonly ServerId[] = [leader];
      for (const added of world.servers.filter((server) => server !== leader)) {
        mustChange(world, members, [...members, added]);
        members = [...members, added];
      }
      mustApply(world, members, 'all nine');
    },
  },
});
