/** Lab 3A: sessions execute each operation at most once. */

import { Operations } from '../../grader/service/index.ts';
import { MANY } from '../shared/extremes.ts';
import { EXTREME_PUTS } from '../shared/service/extreme-data.ts';
import {
  type ServiceDefaults,
  serviceCluster,
  serviceScenarios,
} from '../shared/service/scenarios.ts';
import { append, cas, get, MOMENT_MS, put, remove } from '../shared/service/stage.ts';

const defaults: ServiceDefaults = {
  kind: 'safety',
  points: 6,
  seeds: 3,
  setup: serviceCluster([1]),
};

export const sessions = serviceScenarios(defaults, {
  '3A.8': {
    name: 'lost-reply',
    title: 'A retry is not executed again',
    story: `An append is executed, and its reply is lost. The client cannot tell this from a lost request, so it
      retries. The service must recognize the request by its client and its number, and must still reply. Then a retry
      arrives before its first copy is applied, so both enter the log. The second reply comes during the next call.`,
    play(stage, world) {
      const client = stage.regular();
      client.missesReplyTo(append('x', 'a'));
      stage.heal();
      client.does(get('x'));
      const [server, since] = [stage.leader(), world.packets.length];
      world.take({ does: 'pause', server });
      client.asks(server, append('x', 'b'));
      client.retriesAt(server);
      world.run(MOMENT_MS);
      world.take({ does: 'resume', server });
      client.finishes().calls(get('x'));
      stage.echoTo([client.id], world.packets.slice(since));
    },
  },
  '3A.9': {
    name: 'no-write-is-harmless',
    title: 'A repeated put, cas or delete does not undo a later write',
    story: `A put looks safe to repeat. But its reply is lost, and a second client reads the value and overwrites it.
      A second execution would bring the old value back.`,
    play(stage) {
      const [client, other] = [stage.regular(), stage.regular()];
      for (const operation of [put('x', 'a'), cas('x', 'b', 'c'), remove('x')]) {
        client.missesReplyTo(operation);
        other.does(get('x'), put('x', 'b'));
        stage.heal();
        other.does(get('x'));
      }
    },
  },
  '3A.10': {
    name: 'saved-output',
    title: 'A retry gets the output of the first execution',
    story: `A reply is delayed, and a second client changes the value before the retry arrives. So the output cannot
      be computed again: the session must save it, also if it is false or 0, and also if the write changed nothing.`,
    play(stage, world) {
      const [client, other] = [stage.regular(), stage.regular()];
      const writes = [append('x', ''), append('x', 'a'), cas('x', null, 'a'), remove('x')];
      // Each write runs on a key without a value and on one with a value, so it has both of its outputs.
      for (const [before, after] of [
        [remove('x'), put('x', 'long')],
        [put('x', 'long'), remove('x')],
      ] as const) {
        for (const operation of writes) {
          other.does(before);
          client.missesReplyTo(operation);
          other.does(get('x'), after);
          stage.heal();
          other.does(get('x'));
        }
      }
      for (const operation of [cas('x', 'b', 'c'), remove('x')]) {
        client.replies('held');
        client.calls(operation);
        world.run(MOMENT_MS);
        other.does(put('x', 'b'));
        const first = [...world.packets];
        // The retry arrives, and then the reply to the first attempt.
        stage.echoTo(world.servers, stage.sentBy(client).slice(-1));
        world.run(MOMENT_MS);
        stage.echoTo([client.id], first);
        stage.heal();
        other.does(get('x'), remove('x'));
      }
    },
  },
  '3A.11': {
    name: 'old-request',
    title: 'A copy of an old request changes nothing',
    story: `A client appends twelve times. Then a copy of each request arrives again. The session knows only the
      newest number, so it must also reject all lower ones, and must not go back to them.`,
    play(stage, world) {
      const client = stage.client();
      for (const value of 'abcdefghijkl') client.does(append('x', value));
      client.does(get('x'));
      stage.echoTo(world.servers);
      world.run(MOMENT_MS);
      client.does(append('x', 'm'));
    },
  },
  '3A.12': {
    name: 'old-reply',
    title: 'A client ignores the replies to its earlier calls',
    story: `While a call is open, copies of all earlier replies arrive. A reply must name its request, or the client
      returns the output of another operation. Copies also arrive when no call is open.`,
    play(stage, world) {
      const client = stage.client().does(get('x'));
      for (const operation of [append('x', 'a'), get('x'), append('x', 'b'), get('y'), get('x')]) {
        const earlier = [...world.packets].reverse();
        client.calls(operation);
        stage.echoTo([client.id], earlier);
        client.finishes();
        stage.echoTo([client.id]);
      }
    },
  },
  '3A.13': {
    name: 'long-session',
    title: 'A session lasts for a thousand operations, and through a long silence',
    story: `One client misses a reply and stays away. A second one writes 1,030 times, and then misses replies too: to
      an append, and to a put of each unusual key and value. Then forty others come. Every retry must be recognized, at
      last that of the absent client. Nothing limits the sessions in this lab.`,
    points: 4,
    seeds: 3,
    play(stage, world) {
      const [absent, busy, other] = [stage.regular(), stage.regular(), stage.regular()];
      absent.missesReplyTo(append('x', 'a'));
      for (let count = 1; count <= MANY; count++) busy.does(append('y', `${count % 10}`));
      busy.missesReplyTo(append('y', 'a'));
      busy.reaches(world.servers);
      busy.does(get('y'), remove('y'));
      for (const write of EXTREME_PUTS) {
        busy.missesReplyTo(write);
        // A second execution of the put would bring the key back.
        other.does(get(write.key), remove(write.key));
        busy.reaches(world.servers);
        busy.finishes();
      }
      stage.regulars(40);
      busy.does(get('x'));
      absent.waits(60_000);
      stage.echoTo(world.servers, stage.sentBy(busy).slice(0, 3));
    },
  },
  '3A.14': {
    name: 'unreliable-network',
    title: 'Four clients work on a network that loses, repeats and delays packets',
    story: `A fifth of all packets is lost, a fifth arrives twice, and some arrive seconds late. All clients use the
      same two keys. One order of all operations must explain every reply.`,
    points: 4,
    play(stage, world) {
      const clients = [stage.client(), stage.client(), stage.client(), stage.client()];
      world.weather({ loss: 0.2, duplicate: 0.2, late: 0.1 });
      stage.bustle(clients, new Operations(world.random, { keys: ['x', 'y'], reads: 0.3 }), 6_000);
    },
  },
});
