/** Lab 3A: a client that retries executes each operation at least once. */
import { MESSAGE_BUDGET } from '../../grader/service/index.ts';
import { mustPause } from '../shared/service/budgets.ts';
import {
  type ServiceDefaults,
  serviceCluster,
  serviceScenarios,
} from '../shared/service/scenarios.ts';
import { append, get, put } from '../shared/service/stage.ts';

const defaults: ServiceDefaults = {
  kind: 'liveness',
  points: 5,
  seeds: 3,
  setup: serviceCluster([1]),
};

export const retries = serviceScenarios(defaults, {
  '3A.5': {
    name: 'lost-requests',
    title: 'A client retries until a request gets through',
    story: `The network loses everything for 3 s, so the first request and several retries are lost. Only its timer
      can wake the client, so each attempt must arm it again.`,
    play(stage) {
      const client = stage.client();
      for (const operation of [put('x', 'a'), get('x'), put('x', 'b')]) {
        client.reaches([]);
        client.calls(operation);
        client.waits(3_000);
        stage.heal();
      }
    },
  },
  '3A.6': {
    name: 'long-outage',
    title: 'A client neither floods the network nor falls asleep',
    story: `The server is unreachable for two minutes. The client must pause between its attempts, and must never give
      up. A pause that doubles needs a maximum, because the call must return within 10 s after the outage.`,
    play(stage, world) {
      const client = stage.regular();
      client.reaches([]);
      client.calls(put('x', 'a'));
      mustPause(world, client);
      client.waits(world.random.int(110_000, 130_000));
    },
  },
  '3A.7': {
    name: 'idle-client',
    title: 'A client without an open call is silent',
    story: `A timer cannot be cancelled, so it also fires after the call has returned. The client must then send
      nothing, and return nothing.`,
    kind: 'efficiency',
    points: 4,
    play(stage, world) {
      const client = stage.client().does(append('x', 'a'), get('x'));
      const sent = (): number => world.client(client.id)?.sent ?? 0;
      const before = sent();
      if (world.until(() => sent() > before, 5_000)) {
        world.breach(MESSAGE_BUDGET, `${client.id} sent a packet although it had no open call`, {
          node: client.id,
        });
      }
      client.does(append('x', 'b'));
    },
  },
});
