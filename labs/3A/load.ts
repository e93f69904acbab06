/** Lab 3A: many clients, a busy server and a slow network. */
import type { Operation } from '../../skeleton/contract/service.ts';
import { allMustGetTurns, mustReturnDespite, repeatable, SLOW } from '../shared/service/load.ts';
import {
  type ServiceDefaults,
  serviceCluster,
  serviceScenarios,
} from '../shared/service/scenarios.ts';
import { append, cas, get, put, remove, type ServiceStage } from '../shared/service/stage.ts';

const defaults: ServiceDefaults = {
  kind: 'safety',
  points: 2,
  seeds: 3,
  setup: serviceCluster([1]),
};

const GROUP = 20;

/** Returns the nth key. Keys that only count up seldom share a hash, so these are irregular. */
const keyOf = (n: number): string => `key ${((n + 1) ** 5).toString(36)}`;

/** Goal: new clients run their operations at the same time. Each has a key of its own, numbered from `first`. */
function newGroup(
  stage: ServiceStage,
  first: number,
  ...operations: readonly ((key: string) => Operation)[]
): void {
  const clients = Array.from({ length: GROUP }, () => stage.client());
  for (const operationOn of operations) {
    for (const [place, client] of clients.entries())
      client.calls(operationOn(keyOf(first + place)));
    for (const client of clients) client.finishes();
  }
}

export const load = serviceScenarios(defaults, {
  '3A.16': {
    name: 'large-store',
    title: 'The service keeps many keys and many sessions',
    story: `One client misses a reply and stays away. Then 140 new clients come, ${GROUP} at a time. They write 100 keys,
      delete the oldest ones, and overwrite and delete the newest ones. No key may be lost or come back, and the
      absent client's retry must still be recognized.`,
    play(stage) {
      stage.regular().missesReplyTo(append('x', 'a'));
      for (let first = 0; first < 100; first += GROUP) {
        newGroup(stage, first, (key) => append(key, key));
      }
      newGroup(stage, 0, remove);
      newGroup(stage, 100 - GROUP, (key) => put(key, 'a'), remove);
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
