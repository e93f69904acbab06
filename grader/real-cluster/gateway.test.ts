import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Operation, RaftStatus } from '../../skeleton/contract/service.ts';
import { ManualClient } from './client.test-helper.ts';
import { Gateway } from './gateway.ts';

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

const put: Operation = { type: 'put', key: 'x', value: '1' };
const get: Operation = { type: 'get', key: 'x' };

function start(first: Partial<RaftStatus> = {}, readsSkipLog = false) {
  let status: RaftStatus = {
    role: 'leader',
    currentTerm: 1,
    leaderId: 's1',
    commitIndex: 0,
    ...first,
  };
  const clients: ManualClient[] = [];
  const size = { bytesAtMost: 0, measure: () => 0, measuredIndex: 0, lastIndex: 0 };
  const gateway = new Gateway({
    readsSkipLog,
    limit: {
      size,
      bytesMax: 100_000_000,
      offerEvery: 1,
    },
    status: () => status,
    open() {
      const client = new ManualClient();
      clients.push(client);
      return client;
    },
    askNamed: async ({ name }) => ({ status: 200, body: name.client }),
  });
  const change = (changes: Partial<RaftStatus>): void => {
    status = { ...status, ...changes };
    gateway.wake();
  };
  const ask = (operation: Operation) => gateway.ask({ operation, name: null });
  return { gateway, clients, change, ask, size };
}

describe('a gateway', () => {
  it('holds back only the write of an earlier term if the store is full', () => {
    const { gateway, clients, change, ask, size } = start();
    const passing = () =>
      clients.map(({ id }) => gateway.letsPass({ from: id, to: 's1', body: null }, true));
    void ask({ type: 'put', key: 'x', value: 'a' });
    void ask({ type: 'delete', key: 'x' });
    size.bytesAtMost = 100_000_000;
    expect(passing()).toEqual([true, true]);
    change({ currentTerm: 3 });
    void ask(get);
    expect(passing()).toEqual([false, true, true]);
    for (const client of clients) client.close();
  });

  it('holds a request until it can name a leader', async () => {
    const { ask, change } = start({ role: 'follower', leaderId: null });
    const reply = ask(put);
    change({ currentTerm: 2 });
    change({ leaderId: 's2' });
    expect(await reply).toEqual({ status: 307, leader: 's2' });
  });

  it('never executes a request that got 503', async () => {
    const { ask, change, clients } = start({ role: 'candidate', leaderId: null });
    const reply = ask(put);
    vi.runAllTimers();
    expect(await reply).toMatchObject({ status: 503 });
    change({ role: 'leader' });
    expect(clients).toEqual([]);
  });

  it.each([
    [504, false],
    [503, true],
  ])(
    'says 504 for a write without an answer, %i for a read, and closes their clients',
    async (status, readsSkipLog) => {
      const { ask, clients } = start({}, readsSkipLog);
      const replies = Promise.all([ask(put), ask(get)]);
      vi.runAllTimers();
      expect(await replies).toMatchObject([{ status: 504 }, { status }]);
      expect(clients).toMatchObject([{ isClosed: true }, { isClosed: true }]);
    },
  );

  it('holds back writes that would be too much at once, and redirects them if it is deposed', async () => {
    const { ask, change, clients } = start();
    const large: Operation = { ...put, value: 'x'.repeat(5_000_000) };
    const [, second] = [ask(large), ask(large)];
    change({ role: 'follower', leaderId: 's2' });
    expect([await second, clients.length]).toEqual([{ status: 307, leader: 's2' }, 1]);
  });

  it('never says 503 to a named write, whose earlier attempt may still be executed', async () => {
    const { gateway } = start({ role: 'candidate', leaderId: null });
    const reply = gateway.ask({ operation: put, name: { client: 'me', request: 1 } });
    vi.runAllTimers();
    expect(await reply).toMatchObject({ status: 504 });
  });

  it('passes a named write on', async () => {
    const name = { client: 'me', request: 1 };
    expect(await start().gateway.ask({ operation: put, name })).toEqual({
      status: 200,
      body: 'me',
    });
  });

  it('reuses a client until its session may have been evicted', async () => {
    const { ask, change, clients } = start();
    const write = async (): Promise<number> => {
      const reply = ask(put);
      clients.at(-1)?.end(null);
      expect(await reply).toEqual({ status: 200, body: null });
      vi.advanceTimersByTime(60_000);
      return clients.length;
    };
    expect([await write(), await write()]).toEqual([1, 1]);
    change({ commitIndex: 100 });
    expect(await write()).toBe(2);
  });
});
