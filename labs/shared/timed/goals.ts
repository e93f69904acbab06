/**
 * The goals of the timed run. It has no rules of its own, so a broken timer is "no progress" and does not cap the points
 * of a lab.
 */
import { nameOf, type Proposal } from '../../../grader/index.ts';
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { QUIET } from '../../clusters.ts';
import { ALL_HEARD, comes, DEADLINE } from '../../stage.ts';
import { leaderAmong, mustChange, show } from '../raft/changes.ts';
import { agreement, settled } from '../raft/reign.ts';
import { FIRST_MEMBERS, type TimedCluster } from './cluster.ts';

/** The time between two checks for a result, in milliseconds. */
const PAUSE_MS = 20;
/** A leader of lab 2B may go back by one entry per request, and may wait this long before it sends a request again. */
const MS_PER_ENTRY = 500;

/** Goal: while all messages are lost, each voter sends heartbeats or starts an election, whatever it did last. */
export function mustActInSilence(cluster: TimedCluster): void {
  const { world } = cluster;
  const active = new Set<ServerId>();
  const endSilence = world.network.lose(({ from }) => {
    active.add(from);
    return true;
  });
  world.run(ALL_HEARD);
  active.clear(); // These were replies to the last messages.
  for (const server of cluster.real) {
    if (!cluster.votersOf(server).includes(server)) continue;
    const what = `${nameOf(server)}, which hears nothing, sends a heartbeat or starts an election`;
    world.phase(() => world.expect(what, () => active.has(server), DEADLINE));
  }
  endSilence();
}

/**
 * Goal: one of these connected servers leads. With `replication`, all members among them apply a new command.
 *
 * @returns The members among them.
 */
function mustServe(cluster: TimedCluster, group: readonly ServerId[]): readonly ServerId[] {
  const { world } = cluster;
  const membersOf = (leader: ServerId) =>
    group.filter((one) => cluster.configOf(leader).includes(one));
  const first = world.expect(`one of ${show(group)} leads`, () => leaderAmong(world, group));
  if (!cluster.has('replication')) return membersOf(first);

  const longest = Math.max(...group.map((server) => world.state(server).log.length));
  const limit = 2 * DEADLINE + MS_PER_ENTRY * longest;
  const until = world.now + limit;
  let proposal: Proposal | null = null;
  for (; world.now < until; world.run(PAUSE_MS)) {
    const leader = leaderAmong(world, group);
    if (leader === undefined) continue;
    if (proposal?.term !== world.state(leader).currentTerm) {
      proposal = world.propose(leader, cluster.nextCommand());
    }
    const index = proposal?.index ?? Number.POSITIVE_INFINITY;
    const members = membersOf(leader);
    if (members.every((server) => world.state(server).lastApplied >= index)) return members;
  }
  const what = `all members among ${show(group)} apply a new command within ${limit / 1_000} s`;
  return world.expect<never>(what, () => null, 0);
}

/** Goal: the cluster adds the servers that wait, one after the other. */
export function mustGrow({ world, real: servers }: TimedCluster): void {
  for (let size = FIRST_MEMBERS; size < servers.length; size += 1) {
    mustChange(world, servers.slice(0, size), servers.slice(0, size + 1));
  }
}

/** Goal: without faults, the members agree on a leader and keep it for longer than any election timeout. */
export function mustCalmDown(cluster: TimedCluster): ServerId {
  const { world } = cluster;
  const members = mustServe(cluster, cluster.real);
  world.network.partition(members);
  const { leader, term } = settled(world, members);
  const isDeposed = (): boolean => agreement(world, members)?.term !== term;
  comes(world, QUIET, isDeposed, PAUSE_MS);
  const what = `${show(members)} keep ${nameOf(leader)} as leader of term ${term} while no message is lost`;
  world.expect(what, () => !isDeposed(), 0);
  return leader;
}

/**
 * Goal: a bare majority of the voters continues without the leader. With `replication`, only one of them has the
 * last entry. So this random follower must be able to win, whatever it has been through.
 */
export function mustTakeOver(cluster: TimedCluster, leader: ServerId): void {
  const { world } = cluster;
  const voters = cluster.votersOf(leader);
  const followers = voters.filter((server) => server !== leader && server !== cluster.puppet);
  const size = Math.floor(voters.length / 2) + 1;
  const majority = world.random.shuffle(followers).slice(0, size);
  const heir = world.random.pick(majority);
  world.network.partition([leader, heir]);
  cluster.propose(1);
  comes(world, 120, () => world.lastIndex(heir) === world.lastIndex(leader));
  world.network.partition(majority);
  mustServe(cluster, majority);
}
