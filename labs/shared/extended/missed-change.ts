/** The steps of the scenarios in which a bare majority needs a server that has missed a change of the configuration. */
import type { World } from '../../../grader/index.ts';
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { inTurns } from '../../clusters.ts';
import { comes } from '../../stage.ts';
import { leaderAmong, mustApply } from '../raft/changes.ts';
import { real } from './admin.ts';
import { askForTransfer, loseRequestsOf, mustTransfer, THREE_HEARTBEATS } from './steady.ts';

/** Three cases of a scenario, each with four turns for its term. */
export const MISSED_CHANGE_SEEDS = 12;

export const MISSED_CHANGE_STORY = `Its term is the same as that of the others, or newer, or older after a restart. Then
  only it and two other servers are connected. They must commit a command.`;

/**
 * Goal: a bare majority of five voters commits without its leader.
 *
 * @param absent - A partitioned server. It has missed the entry that makes all five servers voters.
 * @param candidate - The only server of the majority whose requests arrive, apart from the absent one.
 */
export function mustDoWithAbsent(world: World, absent: ServerId, candidate: ServerId): void {
  const { network } = world;
  const present = real(world).filter((server) => server !== absent);
  const termOf = (server: ServerId): number => world.state(server).currentTerm;
  const settle = (): ServerId => {
    mustApply(world, present, `at ${Math.round(world.now)}`);
    return world.reach(
      'another server than the candidate leads',
      () => {
        const leader = leaderAmong(world, present);
        return leader !== candidate && leader;
      },
      0,
    );
  };
  let leader = settle();
  let [spare = '', third = ''] = present.filter((one) => one !== leader && one !== candidate);
  const term = inTurns(['same', 'newer', 'older', 'newer'], Math.ceil(world.seed / 3));
  if (term === 'older') {
    mustTransfer(world, leader, spare);
    [leader, spare] = [spare, leader];
    settle();
    world.restart(absent);
  }
  if (term === 'newer') {
    for (const server of present) network.cut(spare, server);
    network.mend(spare, absent);
    askForTransfer(world, leader, spare);
    comes(world, THREE_HEARTBEATS, () => termOf(absent) > termOf(leader));
  }
  const majority = [absent, candidate, third];
  loseRequestsOf(world, third);
  network.partition(majority);
  mustApply(world, majority, 'with a bare majority');
}
