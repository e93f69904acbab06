/** One real server that does not lead: which configuration it uses, and which leaders it accepts. */
import { inTurns, QUIET, take } from '../clusters.ts';
import { type ScenarioDefaults, scenarios } from '../scenarios.ts';
import { amongPuppets, OFTEN } from '../stage.ts';
import { newestCounts, newServersWait, onlyLeadersChange, unknownLeaderIsHeard } from './rules.ts';
import {
  clusterOf,
  config,
  getsConfig,
  mustLeadWithoutConfig,
  oneInClusterOf,
  withService,
} from './stage.ts';

const defaults: ScenarioDefaults = {
  kind: 'liveness',
  points: 3,
  seeds: 6,
  sometimes: ['elected'],
  setup: oneInClusterOf(3, 1),
};

export const follower = scenarios(defaults, {
  '2E.15': {
    name: 'uncommitted-configuration-counts',
    title: 'A candidate needs a majority of the latest configuration in its log, committed or not',
    story: `The leader of three servers sends a follower a configuration of four, and falls silent. The follower starts
      an election and gets one vote. Two of four votes are not a majority, even after a snapshot of the entries before
      the configuration. The follower must also ask the fourth server, and with that vote it becomes leader.`,
    kind: 'safety',
    points: 2,
    setup: withService(oneInClusterOf(3, 1)),
    play: amongPuppets((world, server, leader, voter, added) => {
      getsConfig(server, leader);
      server.hearsNothing();
      voter.adoptLog(leader.log.slice(0, 2));
      voter.replyTo({ votes: true });
      for (const takesSnapshot of [false, true]) {
        if (takesSnapshot && server.state.lastApplied >= 2) world.takeSnapshot(server.id, 2);
        world.watch(2_500, newestCounts, () =>
          server.role === 'leader'
            ? `${server.id} becomes leader in term ${server.currentTerm}, but of four servers only ${voter.id} votes for it`
            : null,
        );
      }
      added.replyTo({ votes: true });
      const what = `${server.id} becomes leader with the votes of ${voter.id} and ${added.id}`;
      world.expect(what, () => server.role === 'leader');
    }),
  },
  '2E.16': {
    name: 'replaced-configuration-does-not-count',
    title: 'A configuration that is replaced in the log no longer counts',
    story: `The follower has an uncommitted configuration of four servers. The next leader replaces it with a command,
      so the cluster has three servers again. The follower starts an election, gets one vote, and must become leader
      with two of three votes. A server that keeps the configuration outside its log still waits for a third vote.`,
    points: 2,
    sometimes: ['elected', 'truncated'],
    play: amongPuppets((_world, server, first, second) => {
      getsConfig(server, first);
      mustLeadWithoutConfig(server, first, second);
    }),
  },
  '2E.37': {
    name: 'used-configuration-is-replaced',
    title: 'A configuration that is replaced no longer counts, even if the server has used it',
    story: `As in 2E.16, but the follower first starts elections with the configuration of four servers, and nobody
      votes for it. Then the next leader replaces the configuration with a command. The log has as many entries as
      before, so a server that caches its configuration by the length of its log still waits for a third vote.`,
    points: 1,
    seeds: 3,
    sometimes: ['elected', 'truncated'],
    play: amongPuppets((_world, server, first, second) => {
      getsConfig(server, first);
      server.hearsNothing();
      mustLeadWithoutConfig(server, first, second);
    }),
  },
  '2E.36': {
    name: 'the-one-before-counts-again',
    title:
      'If a configuration entry is replaced, a server uses the previous one, not the initial one',
    story: `The cluster has grown from three servers to four, and then the follower gets a configuration of five or
      three, and uses it in elections. The next leader replaces it with a command, so the cluster has four servers.
      The follower must not win with two votes,
      its own included, and must win with three. A server that goes back to the first configuration wins with two of
      three votes, so the cluster can have two leaders.`,
    kind: 'safety',
    points: 2,
    sometimes: ['elected', 'truncated'],
    setup: oneInClusterOf(3, 2),
    play: amongPuppets((world, server, first, second, fourth) => {
      const { servers } = world;
      first.lead({ term: server.newTerm(), entries: 1 });
      first.add(config(...servers.slice(0, 4)));
      const three = [server.id, first.id, second.id];
      first.add(config(...(world.seed % 2 === 0 ? three : servers)));
      first.appendEntries({ prevLogIndex: 0, count: 3, leaderCommit: 2 });
      server.hearsNothing();
      second.lead({ term: server.newTerm(), log: first.log.slice(0, 2), entries: 1 });
      second.appendEntries({ prevLogIndex: 2, count: 1, leaderCommit: 2 });
      const isReplaced = () => world.entry(server.id, 3)?.payload.kind === 'command';
      world.reach(`${server.id} replaces the configuration at index 3`, isReplaced);
      server.hearsNothing();
      for (const peer of [first, fourth]) peer.adoptLog(second.log);
      first.replyTo({ votes: true });
      world.watch(3_000, newestCounts, () =>
        server.role === 'leader'
          ? `${server.id} becomes leader in term ${server.currentTerm}, but of four servers only ${first.id} votes for it`
          : null,
      );
      fourth.replyTo({ votes: true });
      const what = `${server.id} becomes leader with the votes of ${first.id} and ${fourth.id}`;
      world.expect(what, () => server.role === 'leader');
    }),
  },
  '2E.17': {
    name: 'strangers-may-lead',
    title: 'A server votes for a candidate that it does not know, and follows it as leader',
    story: `A new server can be elected before the others have the entry that added it (dissertation §4.1). They must
      accept its requests, or they never get that entry. They must also vote for it if they have heard no leader for a
      while, or the cluster may remain without a leader. Its first heartbeats do not match the log, but must restart the
      election timer. The seed chooses whether the configuration then arrives as an entry or in a snapshot.`,
    setup: withService(oneInClusterOf(3, 1)),
    sometimes: ['applied'],
    play: amongPuppets((world, server, old, _other, added) => {
      old.lead({ term: server.newTerm() });
      old.sendAppendEntries();
      world.run(QUIET);
      const term = server.newTerm(2);
      added.adoptLog([
        { term: 1, payload: { kind: 'command', command: 'before' } },
        { term: 1, payload: config(...world.servers) },
      ]);
      added.becomeCandidate(term);
      for (let asked = 0; asked < 20 && !added.hasVote(); asked += 1) {
        added.sendRequestVote();
        world.run(100);
      }
      world.expect(`${server.id} votes for ${added.id}`, () => added.hasVote(), 2_000);
      old.voteFor(added.id, term);
      added.becomeLeader();
      for (let ms = 0; ms < QUIET; ms += OFTEN) {
        added.sendAppendEntries();
        world.watch(OFTEN, unknownLeaderIsHeard, () =>
          server.currentTerm > term
            ? `${server.id} gets a heartbeat of ${added.id} every ${OFTEN} ms, and starts an election in term ${server.currentTerm}`
            : null,
        );
      }
      added.addEntries(1);
      const prevLogIndex = inTurns([0, 2], world.seed);
      world.expect(`${server.id} applies the log of ${added.id}`, () => {
        if (prevLogIndex > 0) added.installSnapshot(added.snapshotAt(prevLogIndex));
        added.sendAppendEntries({ prevLogIndex, count: 3 - prevLogIndex, leaderCommit: 3 });
        world.run(10);
        return server.state.lastApplied >= 3;
      });
    }),
  },
  '2E.18': {
    name: 'new-server-waits',
    title: 'A server that knows no configuration starts no election until it is added',
    story: `The server gets a command and a configuration change, and must reject both. Then it is left alone for a
      minute. It knows no other server, so it cannot ask for votes, and its own vote is not a majority. If it elected
      itself, it would have a log of its own when the real leader finds it. Then it is added, and must apply the
      leader’s log.`,
    kind: 'safety',
    points: 2,
    seeds: 3,
    sometimes: ['elected', 'committed'],
    setup: clusterOf(2, 1),
    play(world) {
      const [, , waiting] = take(3, world.servers);
      const accepted = [
        world.propose(waiting, 'too early'),
        world.changeServers(waiting, [waiting]),
      ].some((proposal) => proposal !== null);
      if (accepted) {
        world.wrong(
          onlyLeadersChange,
          `${waiting} was never added to a cluster, and accepts an entry`,
          waiting,
        );
      }
      world.watch(60_000, newServersWait, () => {
        const { role, currentTerm } = world.state(waiting);
        if (role === 'follower' && currentTerm === 0) return null;
        return `${waiting} is ${role} in term ${currentTerm}, but was never added to a cluster`;
      });
      world.expect(`the leader adds ${waiting}, which applies an entry`, () => {
        const leader = world.leader();
        if (leader === undefined) return false;
        world.propose(leader, 'before');
        world.changeServers(leader, world.servers);
        world.run(50);
        return world.state(waiting).lastApplied > 0;
      });
    },
  },
});
