/** The steps that labs 2F and 2G share. Their limits come from the handouts, not from the reference's timers. */
import { hasName, type World } from '../../../grader/index.ts';
import type { Message, ServerId } from '../../../skeleton/contract/index.ts';
import type { ScenarioDefaults } from '../../scenarios.ts';
import { comes, DEADLINE } from '../../stage.ts';
import { administered, ask, real } from './admin.ts';
import { healthyLeaderStays, leaderChecksQuorum, targetWins } from './steady-rules.ts';

/** Three of the longest election timeouts: the rest of one round, a whole round, and one to spare. */
export const THREE_TIMEOUTS = 3_000;

/**
 * Three of the longest heartbeat intervals. A server whose link is restored has then heard the leader, and answered.
 */
export const THREE_HEARTBEATS = 300;

export const defaults: ScenarioDefaults = {
  kind: 'liveness',
  points: 3,
  seeds: 3,
  sometimes: ['elected', 'committed'],
  setup: administered(3),
};

export function leads(world: World, server: ServerId): boolean {
  return world.state(server).role === 'leader';
}

export function isGrant(message: Message): boolean {
  return hasName(message, 'PreVoteResponse') && message.body.granted;
}

/** Cuts both directions of a link. */
export function breakLink(world: World, one: ServerId, other: ServerId): void {
  world.network.cut(one, other);
  world.network.cut(other, one);
}

/** Loses the requests of these servers for pre-votes and votes, until the returned function is called. */
export function loseRequestsOf(world: World, ...servers: readonly ServerId[]): () => void {
  world.record(
    `the network loses all requests of ${servers.join(' and ')} for pre-votes and votes`,
  );
  return world.network.lose(
    (m) =>
      servers.includes(m.from) && (m.type === 'RequestVoteRequest' || hasName(m, 'PreVoteRequest')),
  );
}

/** Rule: a leader stays leader for this time. */
export function keepsLeading(world: World, leader: ServerId, ms = THREE_TIMEOUTS): void {
  const term = world.state(leader).currentTerm;
  world.watch(ms, healthyLeaderStays, () => {
    const { role, currentTerm } = world.state(leader);
    if (currentTerm > term)
      return `${leader} led term ${term} with a majority, but term ${currentTerm} deposed it`;
    return role === 'leader'
      ? null
      : `${leader} stepped down in term ${term}, although it can reach a majority`;
  });
}

/**
 * Rule: a leader that has just lost its majority steps down in time.
 *
 * @param meanwhile - Called every 10 ms until then.
 */
export function mustStepDown(world: World, leader: ServerId, meanwhile?: () => void): void {
  const hasSteppedDown = (): boolean => {
    if (leads(world, leader)) meanwhile?.();
    return !leads(world, leader);
  };
  if (comes(world, THREE_TIMEOUTS, hasSteppedDown, 10)) return;
  const seen = `${leader} still leads, although no majority has answered it for ${THREE_TIMEOUTS / 1_000} s`;
  world.breach(leaderChecksQuorum, seen, leader);
}

/** Asks for a transfer. The server has handled the request when this returns. */
export function askForTransfer(world: World, server: ServerId, to: ServerId): void {
  ask(world, server, 'TransferLeadership', { to });
  world.run(2);
}

/**
 * Goal: the target starts an election, while the administrator repeats its request. Rule: it wins that election.
 *
 * @param meanwhile - Called every 5 ms until the election starts.
 */
export function mustTransfer(
  world: World,
  leader: ServerId,
  target: ServerId,
  meanwhile?: () => void,
): void {
  const termOf = (server: ServerId): number => world.state(server).currentTerm;
  const [old, until] = [termOf(leader), world.now + DEADLINE];
  const hasStarted = (): boolean => termOf(target) > old;
  for (let turn = 0; !hasStarted() && world.now < until; turn += 1) {
    if (turn % 40 === 0) askForTransfer(world, leader, target);
    meanwhile?.();
    world.run(5);
  }
  world.expect(
    `the target ${target} starts an election within ${DEADLINE / 1_000} s`,
    hasStarted,
    0,
  );
  const term = termOf(target);
  const winner = world.expect(`the target ${target} becomes leader`, () =>
    real(world).find(
      (server) => world.isUp(server) && leads(world, server) && termOf(server) >= term,
    ),
  );
  if (winner === target && termOf(winner) === term) return;
  world.breach(
    targetWins,
    `the target ${target} did not win term ${term}. ${winner} now leads term ${termOf(winner)}.`,
  );
}
