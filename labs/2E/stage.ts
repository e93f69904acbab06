/**
 * Clusters and steps that the scenarios of lab 2E share: servers that wait to be added, an administrator, and a real
 * server among puppets that may or may not be members of its cluster.
 */
import {
  type ConfigProposal,
  entryAt,
  lastIndex,
  nameOf,
  type Proposal,
  type Random,
  type Setup,
  snapshotIndex,
  type World,
} from '../../grader/index.ts';
import type { Json, Payload, ServerId } from '../../skeleton/contract/index.ts';
import { cluster, firstIsReal } from '../clusters.ts';
import { journal } from '../journal.ts';
import type { Puppet } from '../puppets.ts';
import { comes, type RealServer } from '../stage.ts';

/** How long the steps in this file keep retrying a change or a command, in milliseconds. */
const PATIENCE_MS = 30_000;
/** The time between two checks for a result, in milliseconds. */
const PAUSE_MS = 20;

/** A cluster of `members` servers. Another `waiting` servers start without a configuration and wait to be added. */
export function clusterOf(members: number, waiting = 0): (random: Random) => Setup {
  return (random) => {
    const { servers } = cluster(members + waiting)(random);
    return { servers, initial: servers.slice(0, members) };
  };
}

/** Like `clusterOf`, but only the first server is real. The others are puppets. */
export function oneInClusterOf(members: number, waiting = 0): (random: Random) => Setup {
  return (random) => firstIsReal(clusterOf(members, waiting)(random));
}

/** Adds a service to a cluster, so that its servers can take snapshots. */
export function withService(setup: (random: Random) => Setup): (random: Random) => Setup {
  return (random) => ({ ...setup(random), service: { machine: journal } });
}

/** The leader of the highest term among these servers, if one of them leads. */
export function leaderAmong(world: World, servers: readonly ServerId[]): ServerId | undefined {
  return servers
    .filter((server) => world.isUp(server) && world.state(server).role === 'leader')
    .sort((a, b) => world.state(b).currentTerm - world.state(a).currentTerm)[0];
}

/** Set-up: waits until one of these servers leads a term above the given one. */
export function waitForLeader(
  world: World,
  among: readonly ServerId[] = world.servers,
  aboveTerm = 0,
): ServerId {
  return world.reach(`one of ${show(among)} becomes leader`, () => {
    const leader = leaderAmong(world, among);
    return leader !== undefined && world.state(leader).currentTerm > aboveTerm && leader;
  });
}

/** Goal: an attempt succeeds. It is repeated for 30 seconds. */
function keepTrying<T>(world: World, what: string, attempt: () => T | null | false): T {
  const until = world.now + PATIENCE_MS;
  while (world.now < until) {
    const result = attempt();
    if (result !== null && result !== false) return result;
    world.run(PAUSE_MS);
  }
  return world.expect(`${what} within ${PATIENCE_MS / 1_000} s`, attempt, 0);
}

/** Goal: a server accepts a configuration. */
export function mustAccept(
  world: World,
  server: ServerId,
  servers: readonly ServerId[],
): ConfigProposal {
  const what = `${nameOf(server)} accepts the configuration ${show(servers)}`;
  return keepTrying(world, what, () => world.changeServers(server, servers));
}

/** The latest configuration in a server's log or else in its snapshot. `null` if neither has one. */
export function latestConfig(
  world: World,
  server: ServerId,
): { readonly servers: readonly ServerId[]; readonly index: number } | null {
  const state = world.state(server);
  const base = snapshotIndex(state);
  for (let index = lastIndex(state); index > base; index -= 1) {
    const payload = entryAt(state, index)?.payload;
    if (payload?.kind === 'config') return { servers: payload.servers, index };
  }
  return state.snapshot === null ? null : { servers: state.snapshot.servers, index: base };
}

/** True if this is the latest configuration of all of these servers, and they have applied it. */
export function haveApplied(
  world: World,
  some: readonly ServerId[],
  config: readonly ServerId[],
): boolean {
  return some.every((server) => {
    const index = indexOfLatest(world, server, config);
    return index !== null && world.state(server).lastApplied >= index;
  });
}

/** The index of a configuration; `null` if it is not the server's latest one. */
function indexOfLatest(world: World, server: ServerId, config: readonly ServerId[]): number | null {
  const latest = latestConfig(world, server);
  return latest?.servers.toSorted().join() === config.toSorted().join() ? latest.index : null;
}

/**
 * True if all of these servers have a configuration, but their new leader has no entry of its own term. The leader need not
 * append a no-op, and commits the configuration with the next command (§5.4.2).
 */
function needsCommand(
  world: World,
  some: readonly ServerId[],
  config: readonly ServerId[],
): boolean {
  const leader = leaderAmong(world, config);
  if (leader === undefined) return false;
  const { commitIndex, currentTerm, log } = world.state(leader);
  return (
    some.every((server) => indexOfLatest(world, server, config) !== null) &&
    commitIndex < (indexOfLatest(world, leader, config) ?? 0) &&
    log.at(-1)?.term !== currentTerm
  );
}

/**
 * Goal: the configuration changes by one server. The current leader is asked as often as necessary, until all servers
 * that are up and remain in the cluster have applied the change. For an exception, see {@link needsCommand}.
 */
export function mustChange(world: World, from: readonly ServerId[], to: readonly ServerId[]): void {
  const staying = from.filter((server) => to.includes(server) && world.isUp(server));
  const isDone = (): boolean => haveApplied(world, staying, to) || needsCommand(world, staying, to);
  keepTrying(world, `the configuration changes from ${show(from)} to ${show(to)}`, () => {
    if (isDone()) return true;
    const leader = leaderAmong(world, from);
    if (leader !== undefined) world.changeServers(leader, to);
    return comes(world, 480, isDone, PAUSE_MS);
  });
}

/** Goal: all of these servers apply a command. */
export function mustApply(world: World, servers: readonly ServerId[], command: Json): void {
  keepTrying(world, `${show(servers)} apply ${JSON.stringify(command)}`, () => {
    const leader = leaderAmong(world, servers);
    const proposal = leader === undefined ? null : world.propose(leader, command);
    return proposal !== null && isApplied(world, servers, proposal);
  });
}

/** Waits up to 3 s until all of these servers have applied a command. False if another entry took its place. */
function isApplied(world: World, servers: readonly ServerId[], { index, term }: Proposal): boolean {
  const arrived = (): boolean => servers.every((one) => world.state(one).lastApplied >= index);
  world.run(50);
  if (!comes(world, 3_000, arrived, PAUSE_MS)) return false;
  // A server that got the entry in a snapshot has not applied it itself.
  return servers.every((server) => (world.applied(server)[index - 1]?.term ?? term) === term);
}

/** Formats a set of servers: `{s1, s2, s3}` */
export function show(servers: readonly ServerId[]): string {
  return `{${servers.map(nameOf).join(', ')}}`;
}

/**
 * Set-up: the real server leads these followers and has committed an entry of its term, so it may change the cluster.
 * From then on, all peers are silent.
 *
 * @returns the configuration
 */
export function leadsCluster(
  server: RealServer,
  ...followers: readonly Puppet[]
): readonly ServerId[] {
  const { world, id } = server;
  server.becomesLeader(followers);
  world.reach(`${nameOf(id)} commits an entry of its term that all followers have`, () => {
    if (server.lastIndex === 0 && world.propose(id, 'in peace') === null) return false;
    const { commitIndex, currentTerm } = server.state;
    const isEnd = ({ lastIndex }: { readonly lastIndex: number }) => lastIndex === commitIndex;
    const ownTerm = world.entry(id, commitIndex)?.term === currentTerm;
    return ownTerm && [server, ...followers].every(isEnd);
  });
  server.peersReplyTo({ votes: false, acks: false });
  return [id, ...followers.map((follower) => follower.id)];
}

/**
 * Goal: the real server accepts a configuration with one more puppet. A leader may wait for a new server to catch up,
 * and may step down without a majority. So all of these puppets acknowledge entries until it accepts the change, and
 * none afterwards.
 */
export function mustAdd(
  { world, id, peers }: RealServer,
  members: readonly ServerId[],
  added: Puppet,
): ConfigProposal {
  const servers = [...members, added.id];
  const puppets = peers.filter((peer) => servers.includes(peer.id));
  for (const puppet of puppets) puppet.replyTo({ acks: true });
  const change = mustAccept(world, id, servers);
  for (const puppet of puppets) puppet.replyTo({ acks: false });
  return change;
}

/** From now on only these puppets acknowledge entries. */
export function onlyAcksOf(server: RealServer, ...puppets: readonly Puppet[]): void {
  server.peersReplyTo({ acks: false });
  for (const puppet of puppets) puppet.replyTo({ acks: true });
}

export function config(...servers: readonly ServerId[]): Payload {
  return { kind: 'config', servers };
}

/** Set-up: a puppet leads. The real server gets two commands and then an uncommitted configuration of all servers. */
export function getsConfig(server: RealServer, leader: Puppet): void {
  const { world, id } = server;
  leader.lead({ term: server.newTerm(), entries: 2 });
  leader.add(config(...world.servers));
  leader.appendEntries({ prevLogIndex: 0, count: 3, leaderCommit: 2 });
  world.reach(`${nameOf(id)} has the configuration at index 3`, () => server.lastIndex === 3);
}

/**
 * Goal, after `getsConfig`: the next leader replaces the configuration with a command, and then the real server becomes
 * leader with two of three votes.
 */
export function mustLeadWithoutConfig(server: RealServer, first: Puppet, second: Puppet): void {
  const { world, id } = server;
  second.lead({ term: server.newTerm(), log: first.log.slice(0, 2), entries: 1 });
  second.appendEntries({ prevLogIndex: 2, count: 1, leaderCommit: 2 });
  world.reach(`${nameOf(id)} replaces the configuration at index 3`, () => {
    return world.entry(id, 3)?.payload.kind === 'command';
  });
  server.hearsNothing();
  first.adoptLog(second.log);
  first.replyTo({ votes: true, acks: true });
  const what = `${nameOf(id)} becomes leader of a cluster of three with the vote of ${nameOf(first.id)}`;
  world.expect(what, () => server.role === 'leader');
}
