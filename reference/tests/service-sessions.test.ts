import { expect, it } from 'vitest';
import type { Operation } from '../../skeleton/contract/service.ts';
import { pairsOf } from '../service/map.ts';
import type { Reply, Request } from '../service/packets.ts';
import { execute, nothingApplied } from '../service/sessions.ts';
import { valueAt } from '../service/store.ts';

const APPEND: Operation = { type: 'append', key: 'x', value: 'a' };

/** A state machine with room for two sessions. */
function machine() {
  let replicated = nothingApplied;
  const send = (request: Request): Reply | null => {
    const outcome = execute(replicated, request, 2);
    replicated = outcome.replicated;
    return outcome.reply;
  };
  /** Registers a client, and returns a function that sends its writes. */
  const register = (client: string) => {
    const reply = send({ type: 'register', client, number: 1 });
    if (reply?.type !== 'registered') expect.fail('a registration always succeeds');
    return (number: number, operation = APPEND) =>
      send({ type: 'write', client, number, sessionId: reply.sessionId, operation });
  };
  const clients = () => pairsOf(replicated.sessions).map(([client]) => client);
  return { register, clients, x: () => valueAt(replicated.store, 'x') };
}

it('answers a retry with the saved output, and drops an older request', () => {
  const { register, x } = machine();
  const [a, b] = [register('a'), register('b')];
  a(1);
  b(1);
  expect(a(1)).toEqual({ type: 'done', number: 1, output: 1 });
  a(2);
  expect([a(1), x()]).toEqual([null, 'aaa']);
});

it('does not let a failed cas succeed later', () => {
  const { register, x } = machine();
  const [a, b] = [register('a'), register('b')];
  const cas: Operation = { type: 'cas', key: 'x', expected: 'a', value: 'b' };
  a(1, cas);
  b(1);
  expect([a(1, cas), x()]).toEqual([{ type: 'done', number: 1, output: false }, 'a']);
});

it('keeps a session if its registration arrives again', () => {
  const { register, x } = machine();
  register('a')(1);
  expect([register('a')(1), x()]).toEqual([{ type: 'done', number: 1, output: 1 }, 'a']);
});

it('evicts the least recently used session', () => {
  const { register, clients } = machine();
  const a = register('a');
  register('b');
  a(1);
  register('c');
  expect(clients()).toEqual(['a', 'c']);
});

it('refuses the retry of an evicted session, also after a late copy of its registration', () => {
  const { register, x } = machine();
  const a = register('a');
  a(1);
  register('b');
  register('c');
  expect(a(1)).toEqual({ type: 'expired', number: 1 });
  register('a');
  expect([a(1), x()]).toEqual([{ type: 'expired', number: 1 }, 'a']);
});
