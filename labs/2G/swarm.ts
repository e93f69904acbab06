/** Random requests of the administrator, among random faults. */

import { scenarios } from '../scenarios.ts';
import { ask, mustReach, real } from '../shared/extended/admin.ts';
import { defaults, mustServe } from '../shared/extended/voters.ts';
import { leaderAmong } from '../shared/raft/changes.ts';

export const swarm = scenarios(defaults, {
  '2G.24': {
    name: 'swarm',
    title: 'After any mix of changes, transfers, crashes and partitions, the cluster commits',
    story: `The administrator keeps changing its mind, while servers restart and messages are lost or repeated. When the
      faults end, all five servers must become voters and apply a command.`,
    kind: 'safety',
    points: 4,
    seeds: 4,
    play(world) {
      const { random, network } = world;
      const servers = real(world);
      network.weather({ loss: 0.05, duplicate: 0.1 });
      for (let round = 0; round < 10; round += 1) {
        const order = random.shuffle(servers);
        const size = random.int(1, 4);
        const wanted = { voters: order.slice(0, size), learners: order.slice(size, size + 1) };
        for (let n = 0; n < 12; n += 1) {
          const leader = leaderAmong(world, servers) ?? random.pick(servers);
          ask(world, leader, 'Reconfigure', wanted);
          world.run(random.int(2, 120));
          if (random.chance(0.3)) world.propose(leader, `${round}.${n}`);
          if (random.chance(0.75)) continue;
          random.pick([
            () => world.restart(leader),
            () => world.restart(random.pick(servers)),
            () => network.isolate(random.pick(servers)),
            () => ask(world, leader, 'TransferLeadership', { to: random.pick(servers) }),
          ])();
        }
        network.heal();
      }
      network.weather({ loss: 0, duplicate: 0 });
      mustReach(world, { voters: servers, learners: [] });
      mustServe(world, servers);
    },
  },
});
