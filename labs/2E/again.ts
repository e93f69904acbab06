/** Servers that return, and the configuration in a snapshot. */
import type { Random, Setup } from '../../grader/index.ts';
import { take } from '../clusters.ts';
import { journal } from '../journal.ts';
import { scenarios, type Usual } from '../scenarios.ts';
import { amongPuppets } from '../stage.ts';
import {
  clusterOf,
  config,
  getsConfig,
  leadsCluster,
  mustAccept,
  mustAdd,
  mustLeadWithoutConfig,
  oneInClusterOf,
  onlyAcksOf,
  withService,
} from './stage.ts';

/** The real server waits to be added to a cluster of two puppets. */
function waitsForPuppets(random: Random): Setup {
  const { servers } = clusterOf(3)(random);
  const others = servers.slice(1);
  return { servers, initial: others, puppets: others, service: { machine: journal } };
}

const usual: Usual = {
  kind: 'liveness',
  points: 2,
  seeds: 3,
  sometimes: ['elected'],
  setup: waitsForPuppets,
};

export const again = scenarios(usual, {
  '2E.27': {
    name: 'changes-again',
    title: 'A leader whose change was replaced accepts a change when it leads again',
    story: `A leader appends a change, and no other server gets it. The next leader replaces that entry. When the first
      leader leads again, its log has no uncommitted configuration, so it must accept a change. If it keeps a note
      outside its log that a change is under way, it rejects all changes forever.`,
    sometimes: ['elected', 'committed', 'truncated'],
    setup: oneInClusterOf(3, 1),
    play: amongPuppets((world, server, b, c, added) => {
      const members = leadsCluster(server, b, c);
      const [next, other] = take(2, world.random.shuffle([b, c]));
      const { index } = mustAdd(server, members, added);
      next.lead({ term: server.newTerm() });
      next.addEntries(index + 1 - next.lastIndex);
      next.appendEntries({ prevLogIndex: index - 1, count: 2, leaderCommit: index + 1 });
      world.reach(`${server.id} replaces the change`, () => {
        return world.entry(server.id, index)?.payload.kind === 'command';
      });
      other.adoptLog(next.log);
      server.becomesLeader([next, other]);
      added.replyTo({ acks: true });
      mustAccept(world, server.id, [...members, added.id]);
    }),
  },
  '2E.28': {
    name: 'comes-back-empty',
    title: 'A server that is removed, loses its log and is added again gets the whole log',
    story: `A server is removed from the cluster, loses its log, and is added again under its old name. The entries that
      it once acknowledged are gone. A leader that still uses its old nextIndex sends only later entries, which are
      rejected forever. A leader that remembers which servers it removed sends nothing. Then a copy of an old
      acknowledgement arrives, and the leader must believe the rejections that follow.`,
    points: 3,
    sometimes: ['elected', 'committed'],
    setup: oneInClusterOf(4),
    play: amongPuppets((world, server, b, c, d) => {
      const members = leadsCluster(server, b, c, d);
      const [gone, ...others] = take(3, world.random.shuffle([b, c, d]));
      const rest = members.filter((member) => member !== gone.id);
      const { currentTerm: term, lastIndex: matchIndex } = gone;
      const removal = mustAccept(world, server.id, rest);
      onlyAcksOf(server, ...others);
      const isRemoved = (): boolean => server.state.commitIndex >= removal.index;
      world.expect(`${server.id} commits the removal of ${gone.id}`, isRemoved);
      world.run(100);
      gone.adoptLog([]);
      server.peersReplyTo({ acks: true });
      mustAccept(world, server.id, [...rest, gone.id]);
      gone.send({ type: 'AppendEntriesResponse', term, success: true, matchIndex });
      world.expect(`${gone.id} gets the whole log`, () => gone.lastIndex === server.lastIndex);
    }),
  },
  '2E.29': {
    name: 'snapshot-before-a-change',
    title: 'A snapshot has the configuration at its last index, even if the log has a newer one',
    story: `The follower has two applied commands and after them an uncommitted configuration of four servers. It takes
      a snapshot of the two commands. Then the next leader replaces the configuration by a command. The cluster has
      three servers again, and only the snapshot says so. If it names four servers, the follower counts by a
      configuration that was never committed.`,
    sometimes: ['elected', 'truncated'],
    setup: withService(oneInClusterOf(3, 1)),
    play: amongPuppets((world, server, first, second) => {
      getsConfig(server, first);
      first.appendEntries({ leaderCommit: 2 });
      if (server.state.lastApplied !== 2) world.notReached(`${server.id} applies two entries`);
      world.takeSnapshot(server.id, 2);
      mustLeadWithoutConfig(server, first, second);
    }),
  },
  '2E.30': {
    name: 'servers-in-a-snapshot',
    title: 'A server uses the configuration of an installed snapshot until its log has a newer one',
    story: `A new server gets the snapshot that includes the configuration with it, and then no more messages. It is a
      member of the cluster now, so it must start an election and become leader with the vote of one of the two others.
      A server that installs only the data of the snapshot waits forever.`,
    sometimes: ['elected', 'installed'],
    play: amongPuppets((world, server, leader, voter) => {
      leader.lead({ term: world.random.int(1, 5), entries: 2 });
      leader.add(config(...world.servers));
      const { lastIndex } = leader;
      leader.send({
        type: 'InstallSnapshotRequest',
        term: leader.currentTerm,
        snapshot: leader.snapshotAt(lastIndex),
      });
      const isInstalled = (): boolean => server.state.lastApplied >= lastIndex;
      world.expect(`${server.id} installs the snapshot`, isInstalled, 1_000);
      server.hearsNothing();
      voter.adoptLog(leader.log);
      voter.replyTo({ votes: true, acks: true });
      const what = `${server.id} becomes leader with the vote of ${voter.id}`;
      world.expect(what, () => server.role === 'leader');
    }),
  },
  '2E.32': {
    name: 'waiting-server-votes',
    title: 'A server that knows no configuration grants its vote',
    story: `The leader has added the server, sent the new configuration to one follower, and fallen silent. The server
      is a member now, but all that it got is a heartbeat that did not match its log. The follower needs its vote. A
      server that ignores candidates while it hears a leader must vote again once the leader is silent. Then the new
      leader sends it the log.`,
    sometimes: ['applied'],
    play: amongPuppets((world, server, candidate, gone) => {
      const log = [
        { term: 1, payload: { kind: 'command', command: 'before' } },
        { term: 1, payload: { kind: 'command', command: 'and before' } },
        { term: 1, payload: config(...world.servers) },
      ] as const;
      gone.lead({ term: 1, log });
      gone.appendEntries();
      candidate.adoptLog(log);
      candidate.becomeCandidate(2);
      for (let asked = 0; asked < 200 && !candidate.hasVote(); asked += 1) {
        candidate.sendRequestVote();
        world.run(50);
      }
      world.expect(`${server.id} votes for ${candidate.id}`, () => candidate.hasVote(), 0);
      candidate.becomeLeader();
      candidate.appendEntries({ prevLogIndex: 0, count: 3, leaderCommit: 2 });
      const isApplied = (): boolean => server.state.lastApplied === 2;
      world.expect(`${server.id} applies both committed entries`, isApplied);
    }),
  },
});
