import { expect, it, vi } from 'vitest';
import { playWith, serviceRunOf } from '../../service/play.ts';
import { moduleService } from './module-service.ts';
import { tinyModule } from './modules.test-helper.ts';

const run = serviceRunOf({ scenario: '3A.1', seed: 1, attempt: 1 }, { servers: ['s1'] });
const state = { replicated: 0, lastApplied: 0 };

it.each([
  [{ state: 'text', effects: [] }, 'needs an object `state`'],
  [{ state }, 'a list `effects`'],
  [{ state: { replicated: 0 }, effects: [] }, 'state.lastApplied'],
  [{ state, effects: [null] }, 'effects[0]'],
  [{ state, effects: [] }, 'an object `globals`'],
  [{ state, effects: [], globals: { seen: 'text' } }, 'must be a number'],
])('the reply %j of a service is its own fault', (reply, problem) => {
  // A tiny module gives this reply to "globals" too, because that call has the length of "hello".
  const hello = JSON.stringify({ protocol: 1, optional: ['globals'], ...reply });
  const subject = moduleService(tinyModule({ hello, data: JSON.stringify(reply) }));
  const { verdict, text } = playWith({ subject }, run, (world) => world.globalSizes([]));
  expect([verdict, text]).toEqual(['crashed', expect.stringContaining(problem)]);
});

it('a new client takes the slot of a closed one', () => {
  const data = JSON.stringify({ state, effects: [] });
  const slots: number[] = [];
  const { boot } = moduleService(tinyModule({ data })).watched((all) => {
    if (vi.isMockFunction(all.ask)) return;
    vi.spyOn(all, 'ask').mockImplementation((slot) => {
      slots.push(slot);
      return data;
    });
  });
  const [first, second] = [boot('c1'), boot('c2')];
  first.close?.();
  for (const { client } of [second, boot('c3'), boot('c4')]) {
    client.start({ id: 'c', servers: ['s1'], random: () => 0 });
  }
  expect(slots).toEqual([1, 0, 2]);
});
