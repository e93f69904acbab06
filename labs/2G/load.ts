/** The cluster changes while commands never pause. */
import type { World } from '../../grader/index.ts';
import type { ServerId } from '../../skeleton/contract/index.ts';
import { scenarios } from '../scenarios.ts';
import { ask, newest, real, settled } from '../shared/extended/admin.ts';
import { countsOn, defaults, mustServe, repeatUntil } from '../shared/extended/voters.ts';
import { leaderAmong, show } from '../shared/raft/changes.ts';
import { commandsGoOn } from './rules.ts';

export const load = scenarios(defaults, {
  '2G.34': {
    name: 'moves-under-load',
    title: 'A leader makes all moves while it accepts commands',
    story: `A command arrives every 20 ms, and a round trip takes longer than that. So the log always has an uncommitted
      entry. The administrator replaces both followers. Then it asks for them again, in place of the leader and one new
      voter. Both changes must finish, and a leader that is a voter must reject no command.`,
    points: 2,
    seeds: 3,
    play(world) {
      const [a, b, c, d, e] = settled(world);
      world.network.weather({ delay: [11, 14] });
      mustReachUnderLoad(world, [a, d, e]);
      mustReachUnderLoad(world, [b, c, d]);
      mustServe(world, [b, c, d]);
    },
  },
});

/** Goal: these voters have a configuration without other servers. Rule: the leader accepts commands until then. */
function mustReachUnderLoad(world: World, voters: readonly ServerId[]): void {
  const hasResult = (server: ServerId): boolean =>
    newest(world, server)?.servers.length === voters.length &&
    voters.every((voter) => countsOn(world, server, voter));
  let commands = 0;
  repeatUntil(
    world,
    `the cluster has only the voters ${show(voters)}`,
    () => voters.every(hasResult),
    {
      everyMs: 20,
      action() {
        const leader = leaderAmong(world, real(world));
        if (leader === undefined) return;
        commands += 1;
        if (world.propose(leader, commands) === null && countsOn(world, leader, leader))
          world.breach(
            commandsGoOn,
            `${leader} leads, but rejected a command during a change`,
            leader,
          );
        if (commands % 5 === 0) ask(world, leader, 'Reconfigure', { voters, learners: [] });
      },
    },
  );
}
