/** Lab 3A: the five operations, on a network that loses nothing. */

import { Operations } from '../../grader/service/index.ts';
import { CONFUSABLE_KEYS, LONG_TEXT, MISLEADING_STRINGS } from '../shared/extremes.ts';
import { EXTREME_PUTS, READ_AND_DELETE_LONG } from '../shared/service/extreme-data.ts';
import {
  type ServiceDefaults,
  serviceCluster,
  serviceScenarios,
} from '../shared/service/scenarios.ts';
import { append, cas, get, put, remove } from '../shared/service/stage.ts';

const defaults: ServiceDefaults = {
  kind: 'safety',
  points: 6,
  seeds: 3,
  setup: serviceCluster([1]),
};

export const store = serviceScenarios(defaults, {
  '3A.1': {
    name: 'put-and-get',
    title: 'A get returns the value of the last put',
    story: `One client puts and gets, one operation after the other. The service proposes each request, executes it
      when it comes back in \`apply\`, and replies. A key without a value reads as \`null\`.`,
    play(stage) {
      const client = stage.client();
      client.does(put('x', 'a'), get('x'), get('y'), put('y', 'b'), put('x', 'c'), get('x'));
    },
  },
  '3A.2': {
    name: 'append-cas-delete',
    title: 'append, cas and delete have the outputs that the contract states',
    story: `Each operation runs on a key with a value, and on one without. The same append twice in a row is two
      operations, so both take effect.`,
    play(stage) {
      stage
        .client()
        .does(append('x', 'ab'), append('x', 'ab'), append('x', 'c'), get('x'))
        .does(cas('y', 'a', 'b'), get('y'), cas('y', null, 'c'), cas('y', null, 'd'), get('y'))
        .does(cas('y', 'e', 'f'), cas('y', 'c', 'g'), get('y'))
        .does(remove('y'), get('y'), remove('y'), remove('z'), cas('y', null, 'h'))
        .does(remove('x'), append('x', 'i'));
    },
  },
  '3A.3': {
    name: 'any-string',
    title: 'Keys and values can be any strings',
    story: `Some keys look like numbers, or like names that a language reserves. Each is a key of its own. The empty
      string is a key and a value: it is not the same as \`null\`. Keys and values can also be very long, and can
      have quotes, backslashes, line breaks and any Unicode.`,
    play(stage) {
      // The delete comes first, because a get of an inherited name can crash the service before any output is wrong.
      const client = stage.client().does(remove('valueOf'));
      for (const [one, other] of CONFUSABLE_KEYS) {
        client.does(get(one), append(one, 'a'), cas(other, null, 'b'), get(one), remove(other));
      }
      client.does(cas('x', '', 'a'), append('x', ''), cas('x', null, 'b'));
      for (const [place, value] of MISLEADING_STRINGS.entries()) {
        const next = MISLEADING_STRINGS[place + 1] ?? 'a';
        client.does(put('x', value), get('x'), cas('x', next, 'b'), cas('x', value, value));
        client.does(remove('x'), append('x', value), append('x', value));
      }
      client.does(put('x', LONG_TEXT), append('x', 'er'), cas('x', LONG_TEXT, 'a'), get('x'));
      client.does(remove('x'), put(`${LONG_TEXT}er`, 'a'), get(`${LONG_TEXT}est`));
      client.does(remove(`${LONG_TEXT}er`));
      // No append follows, because the length of a value that is not ASCII depends on the language.
      for (const write of EXTREME_PUTS)
        client.does(write, cas(write.key, write.value, write.value));
      client.does(...READ_AND_DELETE_LONG);
    },
  },
  '3A.4': {
    name: 'many-clients',
    title: 'Twelve clients work at the same time',
    story: `Each client numbers its own requests, so equal numbers of different clients have nothing to do with each
      other. Each reply must reach the client that asked.`,
    seeds: 2,
    play(stage, world) {
      const clients = Array.from({ length: 12 }, () => stage.client());
      const operations = new Operations(world.random, { keys: [...'abcdefgh'], reads: 0.2 });
      stage.work(clients, operations, 180);
    },
  },
});
