/**
 * A random run in virtual time. It covers what a search without time cannot: timers in every role and configuration,
 * clusters of up to seven servers, and terms, indexes and batches that cross powers of two.
 */

import { nameOf } from '../../../grader/index.ts';
import type { Bodies } from '../../../skeleton/contract/extensions.ts';
import { downServers, QUIET, without } from '../../clusters.ts';
import { ALL_HEARD, comes, expectWhileSending } from '../../stage.ts';
import { ask, mustReach } from '../extended/admin.ts';
import type { TimedCluster } from './cluster.ts';
import { mustActInSilence, mustCalmDown, mustGrow, mustTakeOver } from './goals.ts';

/** Each round starts just below one of these terms. They all fit the integers of the specification. */
const TERMS: readonly number[] = [2 ** 7, 2 ** 8, 2 ** 15, 2 ** 16, 2 ** 24, 2 ** 30];
/** With snapshots, each round also starts just below one of these indexes. */
const INDEXES: readonly number[] = [2 ** 8, 2 ** 15, 2 ** 16, 2 ** 24, 2 ** 31, 2 ** 32];
/** Each round has one burst of commands. */
const BURSTS: readonly number[] = [5, 9, 17, 33, 65, 129];
const FAULTS_PER_ROUND = 5;
/** No server advances by this many terms while one message is under way. */
const UNUSED_TERM = 10;

/** Plays rounds of random faults. After each round, the cluster must keep a leader and then survive its loss. */
export function playTimedRun(cluster: TimedCluster): void {
  const { world } = cluster;
  const { network, random } = world;
  const bursts = random.shuffle(BURSTS);
  if (cluster.has('membership')) world.phase(() => mustGrow(cluster));
  for (const [round, term] of TERMS.entries()) {
    const justBelow = (power = 0): number => power - random.int(1, 4);
    if (cluster.has('snapshots')) raiseIndex(cluster, justBelow(term), justBelow(INDEXES[round]));
    else raiseTerm(cluster, justBelow(term));
    network.weather({ loss: random.pick([0, 0.1]), duplicate: random.pick([0, 0.1]) });
    const burstAt = random.int(1, FAULTS_PER_ROUND);
    for (let fault = 1; fault <= FAULTS_PER_ROUND; fault += 1) {
      playFault(cluster, fault === burstAt ? (bursts[round] ?? 0) : random.int(0, 3));
      mustActInSilence(cluster);
    }
    network.weather({ loss: 0, duplicate: 0 });
    world.phase(() => {
      // A change that is still under way could end the term of a healthy leader.
      if (cluster.has('joint')) mustReach(world, anyConfiguration(cluster));
      mustTakeOver(cluster, mustCalmDown(cluster));
    });
    network.heal();
  }
}

/** The puppet rejects the next heartbeat in this term, as if it had been starting elections for a long time. */
function raiseTerm({ world, puppet }: TimedCluster, term: number): void {
  if (puppet === undefined) return;
  const visitor = world.puppet(puppet);
  const before = visitor.heard.length;
  const heartbeat = () =>
    visitor.heard.slice(before).find(({ type }) => type === 'AppendEntriesRequest');
  comes(world, QUIET, () => heartbeat() !== undefined, 10);
  const request = heartbeat();
  if (request === undefined || request.term >= term) return;
  const to = request.from;
  visitor.send({ type: 'AppendEntriesResponse', to, term, success: false, matchIndex: 0 });
  world.run(ALL_HEARD);
}

/** The puppet sends all servers a snapshot, as if it had led a long time. It ends at this index, in this term or later. */
function raiseIndex(cluster: TimedCluster, leastTerm: number, index: number): void {
  const { world, puppet, real } = cluster;
  if (puppet === undefined) return;
  const terms = real.map((server) => world.state(server).currentTerm + UNUSED_TERM);
  const term = Math.max(leastTerm, ...terms);
  const [servers, data] = [[...world.servers], cluster.nextCommand()];
  const snapshot = { lastIncludedIndex: index, lastIncludedTerm: term, servers, data };
  expectWhileSending(
    world,
    `all servers install the snapshot of ${nameOf(puppet)} up to index ${index}`,
    () => real.every((server) => world.state(server).lastApplied >= index),
    () => {
      for (const to of real)
        world.puppet(puppet).send({ type: 'InstallSnapshotRequest', to, term, snapshot });
    },
  );
}

/** One fault, during which the leader gets commands. Returns while the cluster is still recovering from it. */
function playFault(cluster: TimedCluster, commands: number): void {
  const { world } = cluster;
  const { network, random } = world;
  comes(world, QUIET, () => cluster.leader() !== undefined, 10);
  cluster.propose(1);
  world.run(random.int(0, 100));
  if (cluster.has('steady')) administer(cluster);
  oneFails(cluster);
  if (cluster.has('membership')) askForChange(cluster);
  cluster.propose(commands);
  world.run(random.int(0, 400));
  network.heal();
  for (const server of downServers(world)) {
    if (cluster.real.includes(server)) world.restart(server);
  }
  world.run(random.pick([0, 10, 30, 60, 120]));
}

function oneFails(cluster: TimedCluster): void {
  const { world, real } = cluster;
  const { network, random } = world;
  const leader = cluster.leader() ?? random.pick(real);
  const other = random.pick(real.filter((server) => server !== leader));
  const some = random.shuffle(real).slice(0, random.int(1, real.length - 1));
  const partitions: readonly (() => void)[] = [
    () => network.isolate(leader),
    () => network.isolate(other),
    () => network.partition(some, without(world, ...some)),
    () => network.partition([leader, other], without(world, leader, other)),
  ];
  const crashes: readonly (() => void)[] = [
    () => world.crash(leader),
    () => {
      for (const server of some) world.crash(server);
    },
  ];
  random.pick(cluster.has('crashes') ? [...partitions, ...crashes] : partitions)();
}

/** Asks the leader to add or remove a random server. At least three servers remain. */
function askForChange(cluster: TimedCluster): void {
  const { world } = cluster;
  const { random } = world;
  const leader = cluster.leader();
  if (leader === undefined) return;
  const members = cluster.configOf(leader);
  const outside = cluster.real.filter((server) => !members.includes(server));
  const adds = outside.length > 0 && (members.length <= 3 || random.chance(0.6));
  const next = adds ? [...members, random.pick(outside)] : random.shuffle(members).slice(1);
  world.changeServers(leader, next);
}

/** Begins a reconfiguration or a transfer, or both. The next fault hits them at a random stage. */
function administer(cluster: TimedCluster): void {
  const { world, real } = cluster;
  const { random } = world;
  const receiver = (): string => cluster.leader() ?? random.pick(real);
  if (cluster.has('joint')) {
    const wanted = anyConfiguration(cluster);
    for (let left = random.int(0, 3); left > 0; left -= 1) {
      world.run(ALL_HEARD);
      ask(world, receiver(), 'Reconfigure', wanted);
    }
  }
  if (random.chance(0.4)) ask(world, receiver(), 'TransferLeadership', { to: random.pick(real) });
  world.run(random.int(2, 20));
}

/** Three to five voters, and up to two learners. */
function anyConfiguration({ world: { random }, real }: TimedCluster): Bodies['Reconfigure'] {
  const others = [...random.shuffle(real)];
  return {
    voters: others.splice(0, random.int(3, 5)),
    learners: others.slice(0, random.int(0, 2)),
  };
}
