/** A server asks before it starts an election. These scenarios need no lease. */

import { accepts, aLeaderAmong, inTurns, QUIET } from '../clusters.ts';
import { scenarios } from '../scenarios.ts';
import { administered, real, settled } from '../shared/extended/admin.ts';
import {
  defaults,
  isGrant,
  keepsLeading,
  leads,
  loseRequestsOf,
  THREE_HEARTBEATS,
  THREE_TIMEOUTS,
} from '../shared/extended/steady.ts';
import { grantsOfOwnTerm } from '../shared/extended/steady-rules.ts';
import { mustApply } from '../shared/raft/changes.ts';
import { isAppend } from '../stage.ts';

export const preVote = scenarios(defaults, {
  '2F.1': {
    name: 'pre-vote-first',
    title: 'A cluster elects its leaders after a pre-vote',
    story: `Two to five servers elect a leader. It restarts, and they elect one again. Each election must follow a
      pre-vote that a majority has granted.`,
    points: 4,
    seeds: 4,
    setup: (_, seed) => administered(inTurns([3, 5, 2, 4], seed))(),
    play(world) {
      let hasAsked = false;
      world.network.lose((message) => {
        hasAsked ||= message.type === 'Custom' && message.name === 'PreVoteRequest';
        return false;
      });
      const [leader] = settled(world);
      // Without this goal, the plain Raft would earn most points of the lab.
      world.expect(
        'a server has sent a PreVoteRequest, as in step 1 of labs/2F/README.md',
        () => hasAsked,
        0,
      );
      world.restart(leader);
      mustApply(world, real(world), 'second');
    },
  },
  '2F.2': {
    name: 'returning-server',
    title: 'A server that returns from a partition does not depose the leader',
    story: `A follower is partitioned for several election timeouts, and misses a command. When it returns, it must
      follow the same leader in the same term. The second time, it needs a snapshot. At last, it votes for a new leader, and
      already asks for pre-votes when the first request of that leader arrives. It must keep its vote, and catch up.`,
    play(world) {
      const [leader, away, other] = settled(world);
      for (const [missed, ms] of [
        [1, THREE_TIMEOUTS],
        [9, QUIET],
      ] as const) {
        world.network.isolate(away);
        for (let n = 0; n < missed; n += 1) accepts(world, leader, n);
        keepsLeading(world, leader, ms);
        world.network.heal();
        keepsLeading(world, leader, QUIET);
        mustApply(world, real(world), 'together');
      }

      world.record(`the network loses all entries, heartbeats and snapshots for ${away}`);
      const repair = world.network.lose(
        (m) => m.to === away && (isAppend(m) || m.type === 'InstallSnapshotRequest'),
      );
      mustApply(world, [leader, other], 'missed');
      world.run(QUIET);
      world.restart(leader);
      aLeaderAmong(world, [leader, other]);
      world.run(QUIET);
      repair();
      mustApply(world, real(world), 'at last');
    },
  },
  '2F.3': {
    name: 'candidate-asks-again',
    title: 'A candidate needs a new pre-vote for each election',
    story: `A server wins a pre-vote, and is partitioned as its election starts. It must not raise its term again, not
      even when copies of the old grants arrive. When it returns, the cluster must commit a command.`,
    play(world) {
      const [leader] = settled(world);
      const votes = world.network.hold(({ type }) => type === 'RequestVoteRequest');
      const grants = world.network.hold(isGrant);
      let copied = 0;
      world.restart(leader);
      const { from, term } = world.expect('a server starts an election', () => {
        for (const grant of grants.messages.slice(copied)) grants.deliver(grant, true);
        copied = grants.messages.length;
        return votes.messages[0];
      });
      const reconnect = world.network.lose(
        (m) => m.from === from || (m.to === from && !isGrant(m)),
      );
      world.record(`${from} is partitioned, but old grants can still reach it`);
      votes.drop();
      world.run(THREE_TIMEOUTS);
      grants.release();
      world.watch(THREE_HEARTBEATS, grantsOfOwnTerm, () =>
        world.state(from).currentTerm > term
          ? `${from} left term ${term} after grants of an older term`
          : null,
      );
      reconnect();
      mustApply(world, real(world), 'together');
    },
  },
  '2F.4': {
    name: 'older-log-is-denied',
    title: 'A server with an older log gets no pre-vote',
    story: `Two servers are left without a leader. One has an older log: it is shorter, or it is longer and ends in an
      older term. At first only that server's requests arrive, and the other must deny them. Then the other must win.`,
    seeds: 6,
    play(world) {
      const [a, b, c] = settled(world);
      const [behind, other] = world.seed % 2 === 0 ? [a, b] : [b, a];
      world.network.isolate(behind);
      for (let n = 0; n < 5; n += 1) accepts(world, a, n);
      world.restart(behind);
      mustApply(world, [other, c], 'missed');
      const leader = aLeaderAmong(world, [other, c]);
      const ahead = leader === c ? other : c;
      world.crash(leader);
      const stopLosing = loseRequestsOf(world, ahead);
      world.run(THREE_HEARTBEATS);
      world.network.heal();
      world.run(THREE_TIMEOUTS);
      stopLosing();
      mustApply(world, [behind, ahead], 'together');
    },
  },
  '2F.5': {
    name: 'denial-tells-the-term',
    title: 'A server learns a newer term from the response to its pre-vote',
    story: `Two servers are left. One starts an election, and from then on all its requests are lost. The other asks
      for pre-votes in the older term. It must learn the new term from the response, ask again, and win.`,
    play(world) {
      const [leader, ahead, behind] = settled(world);
      const votes = world.network.hold(({ type }) => type === 'RequestVoteRequest');
      const stopLosing = loseRequestsOf(world, behind);
      world.crash(leader);
      world.expect(`${ahead} starts an election`, () => votes.messages[0]);
      loseRequestsOf(world, ahead);
      votes.drop();
      stopLosing();
      world.record(`the requests of ${behind} arrive again`);
      world.expect(`${behind} learns the newer term and becomes leader`, () =>
        leads(world, behind),
      );
    },
  },
  '2F.6': {
    name: 'minority-wins-no-pre-vote',
    title: 'A server counts each pre-vote once, and needs a majority',
    story: `Two followers of four or five servers are partitioned together, and the network duplicates messages. They
      grant each other's pre-votes again and again, but neither may start an election. In a third of the runs, a server is
      alone. Its own pre-vote is a majority, so it must become leader.`,
    setup: (_, seed) => administered(inTurns([5, 4, 1], seed))(),
    play(world) {
      const [, b, c] = settled(world);
      if (real(world).length === 1) return;
      world.network.partition(
        [b, c],
        real(world).filter((one) => one !== b && one !== c),
      );
      world.network.linkWeather(b, c, { duplicate: 0.5 });
      world.run(THREE_TIMEOUTS);
      world.network.heal();
      mustApply(world, real(world), 'together');
    },
  },
});
