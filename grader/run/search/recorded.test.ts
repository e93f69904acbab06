import { expect, it } from 'vitest';
import { send, word } from '../../sim/servers.test-helper.ts';
import { step } from '../../trace/events.test-helper.ts';
import { scheduleOf } from './recorded.ts';

it('a lost copy of a message is not a step if the message arrives later', () => {
  const head = { at: 0, message: word('s1', 's2'), sentAt: 3 } as const;
  const boots = ['s1', 's2'].map((server, place) =>
    step({ n: place + 1, server, from: null, input: { type: 'restart' } }),
  );
  const sent = step({ n: 3, server: 's1', effects: [send('s1', 's2')] });
  const lost = (n: number) => ({ kind: 'lost', n, ...head, why: 'partition' }) as const;
  const { message, sentAt } = head;
  const arrived = step({ n: 5, server: 's2', input: { type: 'deliver', message }, sentAt });
  const servers = ['s1', 's2'];
  const run = { scenario: 'test', seed: 1, attempt: 1, servers, puppets: [], initial: servers };
  const { steps } = scheduleOf({ run, events: [...boots, sent, lost(4), arrived, lost(6)] });
  expect(steps.map(({ id, does }) => `${id} ${does}`)).toEqual([
    '3 electionTimeout',
    '5 deliver',
    '6 lose',
  ]);
});
