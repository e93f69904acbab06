/** Learners get the log, and decide nothing (dissertation §4.2.1). */

import { hasName, type World } from '../../grader/index.ts';
import type { ServerId } from '../../skeleton/contract/index.ts';
import type { Tuple } from '../clusters.ts';
import { scenarios } from '../scenarios.ts';
import { ask, mustReach, newest, settled } from '../shared/extended/admin.ts';
import {
  askForTransfer,
  keepsLeading,
  leads,
  loseRequestsOf,
  mustStepDown,
  THREE_HEARTBEATS,
} from '../shared/extended/steady.ts';
import { transferStopsAppends } from '../shared/extended/steady-rules.ts';
import {
  defaults,
  loseAcks,
  mustServe,
  onlyVotesOf,
  TWO_TIMEOUTS,
  withLearners,
} from '../shared/extended/voters.ts';
import { mustChange } from '../shared/raft/changes.ts';
import { withLongLogs } from './catching-up.ts';
import { learnersStayLearners } from './rules.ts';

/** `b` wins while its next pre-vote is under way, if it stays a candidate. It gets those grants when it is a learner. */
function grantsReachALearner(world: World, [a, b, c, d, e]: Tuple<ServerId, 5>): void {
  const repair = loseRequestsOf(world, a, c);
  const votes = world.network.hold((m) => m.type === 'RequestVoteResponse');
  for (const voter of [a, b, c]) world.restart(voter);
  world.expect(`${b} becomes a candidate, and gets a reply`, () => votes.messages[0]);
  const grants = world.network.hold((m) => hasName(m, 'PreVoteResponse'));
  world.run(TWO_TIMEOUTS / 2 + THREE_HEARTBEATS);
  votes.release();
  world.run(THREE_HEARTBEATS);
  for (let tries = 0; tries < 30 && leads(world, b); tries += 1) {
    ask(world, b, 'Reconfigure', { voters: [a, c], learners: [b, d, e] });
    world.run(100);
  }
  grants.release();
  world.run(THREE_HEARTBEATS);
  repair();
}

export const learners = scenarios(defaults, {
  '2G.1': {
    name: 'learners-come-and-go',
    title: 'A cluster adds two learners, which get the log, and drops them again',
    story: `The administrator asks for two learners, then for one, then for none. The voters stay the same. All servers
      of each configuration must apply a command.`,
    play(world) {
      const [a, b, c, d, e] = settled(world);
      for (const wanted of [[d, e], [e], []]) {
        mustReach(world, { voters: [a, b, c], learners: wanted });
        mustServe(world, [a, b, c, ...wanted]);
      }
    },
  },
  '2G.2': {
    name: 'learners-are-not-needed',
    title: 'Two of three voters elect a leader and commit while both learners are down',
    story: `The leader and both learners crash. The other two servers are a majority of the voters. They must elect a
      leader, commit a command, and keep that leader. One learner returns, and must get the log. It must then replace
      the old leader as a voter, although the other learner is still down.`,
    seeds: 3,
    play(world) {
      const [a, b, c, d, e] = withLearners(world);
      for (const server of [a, d, e]) world.crash(server);
      mustServe(world, [b, c]);
      keepsLeading(
        world,
        world.expect('there is a leader', () => world.leader()),
      );
      world.restart(d);
      mustServe(world, [b, c, d]);
      mustReach(world, { voters: [b, c, d], learners: [a, e] });
    },
  },
  '2G.3': {
    name: 'voters-in-a-snapshot',
    title: 'A snapshot keeps the voters, on the disk and on its way to a learner',
    story: `A learner is down while the others replace the configuration entry with a snapshot. It returns and catches
      up. Then the learners crash, and two voters must continue after a restart.`,
    kind: 'safety',
    play(world) {
      const [a, b, c, d, e] = withLearners(world);
      world.crash(e);
      for (let n = 0; n < 5; n += 1) mustServe(world, [a, b, c, d]);
      world.restart(e);
      mustServe(world, [a, b, e]);
      for (const server of [c, d, e]) world.crash(server);
      for (const server of [a, b]) world.restart(server);
      mustServe(world, [a, b]);
    },
  },
  '2G.4': {
    name: 'learners-commit-nothing',
    title: 'A leader that reaches only learners commits nothing, and steps down',
    story: `The leader and both learners are partitioned from the other two voters. They are three of five servers, but
      one of three voters. The leader must commit nothing, step down, and win no pre-vote.`,
    kind: 'safety',
    play(world) {
      const [a, b, c, d, e] = withLearners(world);
      world.network.partition([a, d, e], [b, c]);
      world.propose(a, 'in the minority');
      mustStepDown(world, a);
      world.run(TWO_TIMEOUTS);
    },
  },
  '2G.5': {
    name: 'learners-elect-nobody',
    title: 'The votes of learners do not count',
    story: `The leader crashes. Pre-votes pass, but only the learners get the requests for votes. No candidate may win
      until the voters get them too.`,
    kind: 'safety',
    play(world) {
      const [a, b, c, d, e] = withLearners(world);
      loseRequestsOf(world, d, e);
      const repair = onlyVotesOf(world, [d, e]);
      world.crash(a);
      world.run(TWO_TIMEOUTS);
      repair();
      mustServe(world, [b, c, d, e]);
    },
  },
  '2G.6': {
    name: 'learners-wait',
    title: 'A learner starts no election',
    story: `The leader crashes, and the voters' requests are lost for a while. The voters would elect a learner, but it
      must not start an election, even after a restart from a snapshot. Later a leader makes itself a learner, and then
      gets pre-votes for which it asked before it won.`,
    seeds: 3,
    play(world) {
      const [a, b, c, d, e] = withLearners(world);
      const repair = loseRequestsOf(world, b, c);
      world.crash(a);
      world.takeSnapshot(e, world.state(e).lastApplied);
      world.restart(e);
      world.run(TWO_TIMEOUTS);
      repair();
      mustServe(world, [b, c, d, e]);
      grantsReachALearner(world, [a, b, c, d, e]);
    },
  },
  '2G.7': {
    name: 'learner-is-no-target',
    title: 'Neither a transfer nor a timeout makes a learner the leader',
    story: `The administrator names a learner as the target. The leader must send no TimeoutNow, and stay leader. Then it
      crashes, and the voters' requests are lost. No learner may start an election.`,
    play(world) {
      const [a, b, c, d] = withLearners(world);
      askForTransfer(world, a, d);
      keepsLeading(world, a, TWO_TIMEOUTS / 2);
      mustServe(world, [a, d]);
      loseRequestsOf(world, b, c);
      world.crash(a);
      world.run(TWO_TIMEOUTS);
    },
  },
  '2G.8': {
    name: 'change-servers-waits',
    title: 'A leader accepts `changeServers` only without learners',
    story: `A plain list of servers would make every learner a voter, so the leader must reject it. After the learners
      are dropped, a change of one server must work as in lab 2E.`,
    points: 2,
    play(world) {
      const [a, b, c, d, e] = withLearners(world);
      // As voters, `a`, `d` and `e` would be a majority beside the old one of `b` and `c`.
      for (const servers of [
        [a, b, d, e],
        [a, b, c, d],
      ]) {
        if (world.changeServers(a, servers) === null) continue;
        world.breach(
          learnersStayLearners,
          `${a} accepted changeServers while ${d} was a learner`,
          a,
        );
      }
      mustReach(world, { voters: [a, b, c], learners: [] });
      mustChange(world, [a, b, c], [a, b]);
    },
  },
  '2G.33': {
    name: 'learners-at-bad-times',
    title: 'A leader adds and drops learners only when it may, and needs no command for that',
    story: `The administrator asks a follower, asks for no voters, and asks during a transfer. It asks again while a change
      is uncommitted, and the leader takes a snapshot. After a restart of the voters, the change must succeed without a
      command. At last, a single voter must drop a learner that is down.`,
    points: 1,
    seeds: 3,
    setup: withLongLogs,
    play(world) {
      const [a, b, c, d, e] = withLearners(world);
      const voters = [a, b, c];
      const askFor = (server: ServerId, ...wanted: readonly ServerId[]): void => {
        ask(world, server, 'Reconfigure', { voters, learners: wanted });
        world.run(2);
      };
      ask(world, a, 'Reconfigure', { voters: [], learners: voters });
      const held = world.network.hold((m) => hasName(m, 'TimeoutNow'));
      askForTransfer(world, a, b);
      for (const server of [c, a]) askFor(server, d);
      if (!newest(world, a)?.servers.includes(e))
        world.breach(transferStopsAppends, `${a} dropped ${e} during a transfer`, a);
      mustReach(world, { voters, learners: [d] });
      held.drop();

      const repair = loseAcks(world);
      askFor(a);
      askFor(a, e);
      world.takeSnapshot(a);
      world.run(THREE_HEARTBEATS);
      for (const voter of voters) world.restart(voter);
      repair();
      for (const wanted of [[e], []]) mustReach(world, { voters, learners: wanted });

      mustChange(world, voters, [a, b]);
      mustChange(world, [a, b], [a]);
      world.crash(d);
      for (const wanted of [[d], []]) mustReach(world, { voters: [a], learners: wanted });
    },
  },
});
