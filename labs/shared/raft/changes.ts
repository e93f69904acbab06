/** An administrator and a client of a cluster whose configuration changes. */
import {
  type ConfigProposal,
  entryAt,
  lastIndex,
  nameOf,
  type Proposal,
  snapshotIndex,
  type World,
} from '../../../grader/index.ts';
import type { Json, ServerId } from '../../../skeleton/contract/index.ts';
import { comes } from '../../stage.ts';

/** How long the steps in this file keep retrying a change or a command, in milliseconds. */
const PATIENCE_MS = 30_000;
/** The time between two checks for a result, in milliseconds. */
const PAUSE_MS = 20;

/** The leader of the highest term among these servers, if one of them leads. */
export function leaderAmong(world: World, servers: readonly ServerId[]): ServerId | undefined {
  return servers
    .filter((server) => world.isUp(server) && world.state(server).role === 'leader')
    .sort((a, b) => world.state(b).currentTerm - world.state(a).currentTerm)[0];
}

/** Goal: an attempt succeeds. It is repeated for 30 seconds. */
export function keepTrying<T>(world: World, what: string, attempt: () => T | null | false): T {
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
