/** The steps that scenarios of lab 2G share. `a` is the first leader, `b` and `c` vote, and `d` and `e` are new. */
import type { World } from '../../../grader/index.ts';
import type { Configuration } from '../../../skeleton/contract/extensions.ts';
import type { Message, ServerId } from '../../../skeleton/contract/index.ts';
import type { Tuple } from '../../clusters.ts';
import type { ScenarioDefaults } from '../../scenarios.ts';
import { comes } from '../../stage.ts';
import { leaderAmong, show } from '../raft/changes.ts';
import { administered, ask, mustReach, newest, real, settled } from './admin.ts';
import { THREE_HEARTBEATS } from './steady.ts';

/** Two of the longest election timeouts. A server without a leader has then tried to become one. */
export const TWO_TIMEOUTS = 2_000;

/** Twenty of the longest election timeouts. */
const PATIENCE_MS = 20_000;

export const defaults: ScenarioDefaults = {
  kind: 'liveness',
  points: 3,
  seeds: 2,
  sometimes: ['elected', 'committed'],
  setup: administered(3, 2),
};

export function isJoint(configuration: Configuration | null): boolean {
  return configuration?.voters?.length === 2;
}

/** True for a voter in either list of a server's latest configuration. */
export function countsOn(world: World, server: ServerId, voter: ServerId): boolean {
  const configuration = newest(world, server);
  return (configuration?.voters?.flat() ?? configuration?.servers ?? []).includes(voter);
}

/** The configurations among the entries of a message. */
export function configurationsIn(m: Message): readonly Configuration[] {
  if (m.type !== 'AppendEntriesRequest') return [];
  return m.entries.flatMap(({ payload }) => (payload.kind === 'config' ? [payload] : []));
}

/** Goal: a cluster has three voters and two learners. Returns the leader first, and the learners last. */
export function withLearners(world: World): Tuple<ServerId, 5> {
  const servers = settled(world);
  const [a, b, c, d, e] = servers;
  mustReach(world, { voters: [a, b, c], learners: [d, e] });
  world.expect(`the learners ${show([d, e])} apply the whole log`, () =>
    [d, e].every((learner) => world.state(learner).lastApplied === world.lastIndex(a)),
  );
  world.run(THREE_HEARTBEATS);
  if (leaderAmong(world, servers) !== a) world.notReached(`${a} is still the leader`);
  return servers;
}

/** Goal: something happens while an action is repeated. Returns right after the step in which it happens. */
export function repeatUntil(
  world: World,
  what: string,
  isDone: () => boolean,
  {
    action,
    everyMs = 100,
    withinMs = PATIENCE_MS,
  }: { readonly action: () => void; readonly everyMs?: number; readonly withinMs?: number },
): void {
  const until = world.now + withinMs;
  while (!isDone() && world.now < until) {
    action();
    const next = world.now + everyMs;
    world.reach('time passes', () => isDone() || world.now >= next, everyMs + 1);
  }
  world.expect(`${what} within ${withinMs / 1_000} s`, isDone, 0);
}

/**
 * Goal: the leader appends a joint configuration. The network is whole until then, so that the learners can show that
 * they have caught up.
 *
 * @param side - If given, the entry reaches only these servers, which are then partitioned from the others.
 */
export function mustEnterJoint(
  world: World,
  leader: ServerId,
  voters: readonly ServerId[],
  side = real(world),
): void {
  const others = real(world).filter((server) => !side.includes(server));
  const learners = real(world).filter((server) => !voters.includes(server));
  const repair = world.network.lose(
    (m) => others.includes(m.to) && configurationsIn(m).some(isJoint),
  );
  const what = `${leader} appends a joint configuration with the new voters ${show(voters)}`;
  repeatUntil(world, what, () => isJoint(newest(world, leader)), {
    action: () => ask(world, leader, 'Reconfigure', { voters, learners }),
  });
  if (others.length > 0) world.network.partition(side, others);
  repair();
}

function highestCommitIndex(world: World): number {
  return Math.max(...real(world).map((server) => world.state(server).commitIndex));
}

/** Nothing beyond this index is committed until the returned function is called. */
export function loseAcks(world: World, index = highestCommitIndex(world)): () => void {
  world.record(`the network loses all acknowledgements beyond index ${index}`);
  return world.network.lose((m) => 'matchIndex' in m && m.matchIndex > index);
}

/** Set-up: the latest configuration of these servers is joint. */
export function haveJoint(world: World, servers: readonly ServerId[]): void {
  world.reach(`${show(servers)} have the joint configuration`, () =>
    servers.every((server) => isJoint(newest(world, server))),
  );
}

/** Only these servers get requests for votes, until the returned function is called. Pre-votes reach all servers. */
export function onlyVotesOf(world: World, side: readonly ServerId[]): () => void {
  world.record(`only ${show(side)} get requests for votes`);
  return world.network.lose((m) => m.type === 'RequestVoteRequest' && !side.includes(m.to));
}

/** Goal: these servers apply a new entry. Any server may lead, also one that is on its way out. */
export function mustServe(world: World, servers: readonly ServerId[]): void {
  const until = world.now + PATIENCE_MS;
  const old = highestCommitIndex(world);
  let goal = Number.POSITIVE_INFINITY;
  const isDone = (): boolean => servers.every((server) => world.state(server).lastApplied >= goal);
  do {
    const leader = leaderAmong(world, real(world));
    const proposal =
      leader === undefined ? null : world.propose(leader, `at ${Math.round(world.now)}`);
    if (proposal !== null && proposal.index > old) goal = Math.min(goal, proposal.index);
  } while (!comes(world, THREE_HEARTBEATS, isDone, 20) && world.now < until);
  world.expect(`${show(servers)} apply a command within ${PATIENCE_MS / 1_000} s`, isDone, 0);
}
