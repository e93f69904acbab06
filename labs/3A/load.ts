/** Lab 3A: many clients, a busy server and a slow network. */
import { allMustGetTurns, mustReturnDespite, repeatable, SLOW } from '../shared/service/load.ts';
import {
  type ServiceDefaults,
  serviceCluster,
  serviceScenarios,
} from '../shared/service/scenarios.ts';
import { append, cas, get, put } from '../shared/service/stage.ts';

const defaults: ServiceDefaults = {
  kind: 'safety',
  points: 2,
  seeds: 3,
  setup: serviceCluster([1]),
};

const CROWD = 140;

export const load = serviceScenarios(defaults, {
  '3A.16': {
    name: 'large-store',
    title: 'The service keeps many keys and many sessions',
    story: `One client misses a reply and stays away. Then ${CROWD} new clients write, twenty at a time, each to a key of
      its own. No key and no session may be lost, so the absent client's retry must still be recognized.`,
    play(stage) {
      stage.regular().missesReplyTo(append('x', 'a'));
      for (let left = CROWD; left > 0; left -= 20) {
        const clients = Array.from({ length: 20 }, () => stage.client());
        for (const client of clients) client.calls(append(`key of ${client.id}`, client.id));
        for (const client of clients) client.finishes();
      }
    },
  },
  '3A.17': {
    name: 'busy-server',
    title: 'A call returns on a busy server, and on a slow network',
    story: `Twelve clients call a cas at the same time, and only one for each key may succeed. They go on writing without
      a pause, and each must get its turns. Then copies of a request arrive every 4 ms, and must not put off another one.
      At last, each packet takes up to ${SLOW.delay[1]} ms. The reply to an attempt is still good after a retry.`,
    kind: 'liveness',
    play(stage, world) {
      const [client, other] = [stage.regular(), stage.regular()];
      const clients = [client, other, ...stage.regulars(10)];
      for (const [place, rival] of clients.entries()) {
        rival.calls(cas(`lock ${place % 4}`, null, rival.id));
      }
      allMustGetTurns(world, clients, 3);
      const request = repeatable(stage, other, put('y', 'a'));
      client.calls(append('x', 'a'));
      mustReturnDespite(world, client, { of: 'writes', everyMs: 4, request });
      world.weather(SLOW);
      client.does(append('x', 'b'), get('x'));
      stage.client().does(append('x', 'c'));
    },
  },
});
