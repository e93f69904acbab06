/** Clusters for the scenarios of all labs, and the goals that many of them share. */
import type { Proposal, Random, Setup, World } from '../grader/index.ts';
import type { Json, ServerId } from '../skeleton/contract/index.ts';

/** Longer than any election timeout that the handout allows, in milliseconds. */
export const QUIET = 1_200;

/** A cluster of this size: s1, s2 and so on. The seed chooses the order of the servers. */
export function cluster(size: number): (random: Random) => Setup {
  const names = Array.from({ length: size }, (_, at) => `s${at + 1}`);
  return (random) => ({ servers: random.shuffle(names) });
}

/** A cluster of one of these sizes. */
export function anyCluster(...sizes: readonly number[]): (random: Random) => Setup {
  return (random) => cluster(random.pick(sizes))(random);
}

/**
 * Five servers with names that trip up buggy code: "10" contains "0" and sorts before "2", "0" may count as false, "2"
 * and "n2" have the same number, and "null" is a JSON literal. Only the scenarios called `awkward-names` use them.
 */
export function awkwardCluster(): Setup {
  return { servers: ['10', '0', '2', 'n2', 'null'] };
}

/** Turns all servers but the first into puppets. Only the first runs the submission. */
export function firstIsReal(setup: Setup): Setup {
  return { ...setup, puppets: setup.servers.slice(1) };
}

/** A cluster of one of these sizes, in which only the first server is real. */
export function oneAmongPuppets(...sizes: readonly number[]): (random: Random) => Setup {
  return (random) => firstIsReal(anyCluster(...sizes)(random));
}

export type Tuple<T, N extends number, Found extends readonly T[] = []> = Found['length'] extends N
  ? Found
  : Tuple<T, N, readonly [...Found, T]>;

/** The first N items, which must exist: `const [leader, other] = take(2, world.servers)`. */
export function take<N extends number, T>(count: N, items: readonly T[]): Tuple<T, N> {
  if (items.length < count) throw new Error(`scenario: ${items.length} items instead of ${count}`);
  return items.slice(0, count) as unknown as Tuple<T, N>;
}

/** Picks an item round-robin: seed 1 gets the first item, seed 2 the second, and so on. */
export function inTurns<T>(items: readonly T[], seed: number): T {
  const [item] = take(1, items.slice((seed - 1) % items.length));
  return item;
}

/** All servers but these. */
export function without(world: World, ...gone: readonly ServerId[]): ServerId[] {
  return world.servers.filter((server) => !gone.includes(server));
}

/** Waits until there is a leader, and returns it. */
export function aLeader(world: World): ServerId {
  return world.expect('there is a leader', () => world.leader());
}

/** Waits until one of these servers leads a term above `aboveTerm`, and returns that server. */
export function aLeaderAmong(world: World, among: readonly ServerId[], aboveTerm = 0): ServerId {
  return world.expect(`one of ${among.join(', ')} leads`, () => {
    const leader = world.leader();
    if (leader === undefined || !among.includes(leader)) return null;
    return world.state(leader).currentTerm > aboveTerm && leader;
  });
}

/** Partitions a leader, and waits until one of the others leads a newer term. */
export function replaceLeader(world: World, old: ServerId): ServerId {
  const { currentTerm } = world.state(old);
  world.network.isolate(old);
  return aLeaderAmong(world, without(world, old), currentTerm);
}

/** Set-up: proposes a command to a server, which must accept it. */
export function accepts(world: World, server: ServerId, command: Json): Proposal {
  return world.propose(server, command) ?? world.notReached(`${server} accepts a command`);
}

/** True if all logs have the same length, and every server has applied its whole log. */
export function allEqual(world: World, servers: readonly ServerId[] = world.servers): boolean {
  const lengths = servers.flatMap((server) => [
    world.lastIndex(server),
    world.applied(server).length,
  ]);
  return lengths.every((length) => length === lengths[0]);
}

/** Goal: all servers apply one more command, and then have equal logs and have applied all entries. */
export function allAgree(world: World, servers: readonly ServerId[] = world.servers): void {
  world.agree('at last', { count: servers.length });
  world.expect('all logs are equal and applied', () => allEqual(world, servers));
}

export function hasApplied(world: World, server: ServerId, command: Json): boolean {
  return world
    .applied(server)
    .some(({ payload }) => payload.kind === 'command' && payload.command === command);
}

export function downServers(world: World): ServerId[] {
  return world.servers.filter((server) => !world.isUp(server));
}
