/** A server leads again. Nothing that is left from its earlier terms may change its moves. */
import type { World } from '../../grader/index.ts';
import type { ServerId } from '../../skeleton/contract/index.ts';
import { aLeader, type Tuple } from '../clusters.ts';
import { scenarios } from '../scenarios.ts';
import { ask, mustReach, newest } from '../shared/extended/admin.ts';
import {
  leads,
  loseRequestsOf,
  mustStepDown,
  mustTransfer,
  THREE_HEARTBEATS,
  THREE_TIMEOUTS,
} from '../shared/extended/steady.ts';
import {
  countsOn,
  defaults,
  isJoint,
  mustEnterJoint,
  mustServe,
  withLearners,
} from '../shared/extended/voters.ts';
import { keepsWaiting, loseEntry, mustPromoteUnderLoad, withLongLogs } from './catching-up.ts';
import { requestEndsWithTerm } from './rules.ts';

type Servers = Tuple<ServerId, 5>;

/** The ways in which the term of `a` ends. Each one begins with the learners `d` and `e`, and ends with another leader. */
const ENDINGS: Readonly<Record<string, (world: World, servers: Servers) => void>> = {
  'waits for a learner'(world, [a, b, c, d, e]) {
    mustReach(world, { voters: [a, b, c], learners: [d] });
    world.network.isolate(e);
    ask(world, a, 'Reconfigure', { voters: [a, b, c, e], learners: [d] });
    world.run(THREE_HEARTBEATS);
    mustTransfer(world, a, b);
  },
  'adds a learner, and again after the entry is replaced'(world, [a, b, c, d, e]) {
    mustReach(world, { voters: [a, b, c], learners: [d] });
    world.network.isolate(a);
    ask(world, a, 'Reconfigure', { voters: [a, b, c, e], learners: [d] });
    mustServe(world, [b, c]);
    world.network.heal();
    mustServe(world, [a, b, c]);
    mustLeadAgain(world, a);
    mustReach(world, { voters: [a, b, c], learners: [d, e] });
    mustTransfer(world, a, b);
  },
  'enters a joint configuration, and the entry is replaced'(world, [a, b, c, d, e]) {
    mustEnterJoint(world, a, [a, b, e], [a, d, e]);
    mustServe(world, [b, c]);
  },
  'enters a joint configuration, and the next leader leaves it'(world, [a, b, c, , e]) {
    mustEnterJoint(world, a, [a, b, e]);
    for (const voter of [b, c, e]) world.network.cut(voter, a);
    mustServe(world, [b, c, e]);
  },
  'enters a joint configuration, and leaves it in its next term'(world, [a, b, c, d, e]) {
    const repair = loseRequestsOf(world, b, c, d, e);
    mustEnterJoint(world, a, [a, b, e], [a]);
    mustStepDown(world, a);
    world.network.heal();
    mustLeaveJoint(world, a);
    repair();
    mustTransfer(world, a, b);
  },
};

export const again = scenarios(defaults, {
  '2G.32': {
    name: 'second-time',
    title: 'A server that leads again keeps nothing from its earlier changes',
    story: `The same server leads again and again. Its terms end while it adds a learner, waits for one, or is in a joint
      configuration. Each time it must forget the old request, promote a distant learner under load, and leave the joint
      configuration by itself. At last, a learner has fallen behind under another leader, and must not be promoted.`,
    seeds: 3,
    setup: withLongLogs,
    play(world) {
      const servers = withLearners(world);
      const [a, b, c, d, e] = servers;
      const atFirst = { voters: [a, b, c], learners: [d, e] };
      for (const [ending, end] of Object.entries(ENDINGS)) {
        world.record(`${a} ${ending}`);
        end(world, servers);
        world.network.heal();
        mustServe(world, [a, b]);
        mustReach(world, atFirst);
        mustLeadAgain(world, a);
        forgetsItsRequest(world, a, e);
        mustPromoteUnderLoad(world, a, d, { voters: [a, b, c, d], learners: [e] });
        mustLeaveJoint(world, a);
        mustBeginTerm(world, a, b);
        mustReach(world, atFirst);
        mustBeginTerm(world, a, b);
      }
      forgetsItsRounds(world, servers);
    },
  },
});

/** Goal: the leader hands over to this server, unless it leads already. */
function mustLeadAgain(world: World, server: ServerId): void {
  const leader = aLeader(world);
  if (leader !== server) mustTransfer(world, leader, server);
}

/** Goal: the leader hands over, and takes over again. No client gives its new term an entry. */
function mustBeginTerm(world: World, leader: ServerId, other: ServerId): void {
  mustTransfer(world, leader, other);
  mustLeadAgain(world, leader);
}

/** Goal: a server leads, leaves its joint configuration without a request, and commits the new one. */
function mustLeaveJoint(world: World, server: ServerId): void {
  mustServe(world, [server]);
  world.expect(
    `${server} leaves the joint configuration without a request`,
    () => leads(world, server) && !isJoint(newest(world, server)),
  );
  mustServe(world, [server]);
}

/** Rule: a leader does not promote the learner that was wanted in its earlier term. */
function forgetsItsRequest(world: World, leader: ServerId, learner: ServerId): void {
  mustServe(world, [leader, learner]);
  world.watch(THREE_HEARTBEATS, requestEndsWithTerm, () =>
    countsOn(world, leader, learner)
      ? `${leader} made ${learner} a voter, although nobody has asked for that in its term`
      : null,
  );
}

/** Rule: `d` has all that was committed in the last term of `a`, but that is too little in the next one. */
function forgetsItsRounds(world: World, [a, b, c, d, e]: Servers): void {
  mustServe(world, [a, b, c, d, e]);
  mustTransfer(world, a, b);
  mustServe(world, [b, d]);
  for (const learner of [d, e]) world.network.isolate(learner);
  for (let n = 0; n < 100; n += 1) world.propose(b, n);
  const old = world.lastIndex(b);
  mustServe(world, [a, b, c]);
  // With a snapshot, `d` acknowledges a part of what it lacks, even if `a` sends all entries at once.
  world.takeSnapshot(a, old - 50);
  world.run(THREE_TIMEOUTS);
  loseEntry(world, d, old);
  mustLeadAgain(world, a);
  world.network.rejoin(d);
  const seen = `${a} made ${d} a voter, although ${d} lacks entry ${old}, which was committed more than 3 s ago`;
  keepsWaiting(world, a, { voters: [a, b, c, d], learners: [e] }, seen);
}
