/** Lab 3B: long outages, a slow network, and many clients at a change of leader. */
import { take } from '../clusters.ts';
import { allMustGetTurns, SLOW } from '../shared/service/load.ts';
import {
  type ServiceDefaults,
  serviceCluster,
  serviceScenarios,
} from '../shared/service/scenarios.ts';
import { append, MOMENT_MS, put } from '../shared/service/stage.ts';

const defaults: ServiceDefaults = {
  kind: 'liveness',
  points: 2,
  seeds: 3,
  setup: serviceCluster([3]),
};

export const load = serviceScenarios(defaults, {
  '3B.17': {
    name: 'long-outages',
    title: 'A client keeps asking all servers, however often they have failed it',
    story: `The cluster has 1 to 5 servers, and each packet takes up to ${SLOW.delay[1]} ms. For a long time the client
      reaches nobody, and then only followers, whose hints do not help. At last the leader is down for a second, three
      times in a row. The client must neither give up, nor stop asking a server.`,
    seeds: 5,
    setup: (random, seed) => serviceCluster([((seed - 1) % 5) + 1], { weather: SLOW })(random),
    play(stage, world) {
      const client = stage.regular();
      for (const reached of [[], stage.others(stage.leader())]) {
        client.reaches(reached);
        client.calls(append('x', 'a'));
        client.waits(reached.length === 0 ? 15_000 : 5_000);
        client.reaches(world.servers);
        client.finishes();
      }
      for (const value of 'bcd') {
        const leader = stage.leader();
        world.take({ does: 'crash', node: leader });
        client.calls(append('x', value));
        client.waits(1_000);
        stage.restart([leader]);
        client.finishes();
      }
    },
  },
  '3B.18': {
    name: 'busy-leader',
    title: 'A leader that has lost many entries serves many clients again',
    story: `Twenty writes wait at a partitioned leader, and the next leader replaces their entries. Then the first server
      leads again. All twenty clients retry, and then write without a pause. Each must get its turns.`,
    needsIdealLog: true,
    play(stage, world) {
      const [clients, other] = [stage.regulars(20), stage.regular()];
      const [old, next] = take(2, stage.byRank());
      stage.isolate(old);
      for (const client of clients) client.calls(append(client.id, 'a'));
      world.run(MOMENT_MS / 3);
      for (const client of clients) client.reaches([]);
      stage.elect(next);
      other.does(put('y', 'a'));
      stage.rejoin();
      stage.elect(old);
      for (const client of clients) client.reaches(world.servers);
      for (const client of clients) client.finishes();
      allMustGetTurns(world, clients, 1);
    },
  },
});
