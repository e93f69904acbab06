import fs from 'node:fs';
import { join } from 'node:path';
import { setImmediate as settled } from 'node:timers/promises';
import { afterEach, describe, expect, it, vi } from 'vitest';
import type { Json } from '../../skeleton/contract/index.ts';
import { temporaryFolder } from '../sandbox/process/cleanup.ts';
import type { Reply } from './api.ts';
import { ManualClient } from './client.test-helper.ts';
import { NamedClients, type NamedWrite } from './named-clients.ts';

/** Named clients with room for two clients and three names. */
function start(file: string | null = null) {
  const clients: ManualClient[] = [];
  const open = (): ManualClient => {
    const client = new ManualClient();
    clients.push(client);
    return client;
  };
  const named = new NamedClients({ open, clientsMax: 2, namesMax: 3, file });
  const ask = (client: string, request: number, more: Partial<NamedWrite> = {}): Promise<Reply> => {
    const operation = { type: 'append', key: 'x', value: 'a' } as const;
    return named.ask({ name: { client, request }, operation, refusal: null, ...more }, 's1');
  };
  const end = async (output: Json | undefined): Promise<void> => {
    await settled();
    clients.at(-1)?.end(output);
    await settled();
  };
  return { named, ask, end, calls: () => clients.flatMap(({ calls }) => calls).length };
}

afterEach(() => vi.restoreAllMocks());

const done = (body: Json): Reply => ({ status: 200, body });
const gone = { status: 410 };

describe('a named request', () => {
  it('is called once, whether its retry comes before or after the output', async () => {
    const { ask, end, calls } = start();
    const early = [ask('me', 1), ask('me', 1)];
    await end(null);
    expect(await Promise.all([...early, ask('me', 1)])).toEqual([null, null, null].map(done));
    expect(calls()).toBe(1);
  });

  it('waits for the open request of its name, whose reply is then forgotten', async () => {
    const { ask, end, calls } = start();
    const both = [ask('me', 1), ask('me', 2)];
    await settled();
    expect(calls()).toBe(1);
    await end(1);
    await end(2);
    expect(await Promise.all(both)).toEqual([done(1), done(2)]);
    expect([await ask('me', 1), await ask('me', 2)]).toMatchObject([gone, done(2)]);
    expect(calls()).toBe(2);
  });

  it('gets an error each time after its client has given up', async () => {
    const { ask, end, calls } = start();
    const first = ask('me', 1);
    await end(undefined);
    expect([await first, await ask('me', 1)]).toMatchObject([gone, gone]);
    expect(calls()).toBe(1);
  });

  it('gets an error after an eviction, even as request 1; the next one is executed', async () => {
    const { ask, end, calls } = start();
    for (const name of ['me', 'other', '__proto__']) await Promise.all([ask(name, 1), end(7)]);
    expect([await ask('me', 1), await ask('other', 1)]).toMatchObject([gone, done(7)]);
    expect(calls()).toBe(3);
    expect((await Promise.all([ask('me', 2), end(8)]))[0]).toEqual(done(8));
  });

  it('gets its first reply although the store is full, but a new one is refused', async () => {
    const { ask, end, calls } = start();
    const refusal: Reply = { status: 507, body: 'full' };
    await Promise.all([ask('me', 1), end(7)]);
    expect(await ask('me', 2, { refusal })).toEqual(refusal);
    expect(await ask('me', 1, { refusal })).toEqual(done(7));
    expect(calls()).toBe(1);
  });

  it('is not acknowledged if its number belongs to another operation', async () => {
    const { ask, end } = start();
    await Promise.all([ask('me', 1), end(7)]);
    const operation = { type: 'put', key: 'y', value: 'b' } as const;
    expect(await ask('me', 1, { operation })).toMatchObject({ status: 409 });
  });

  it('is refused with a new name once there are too many', async () => {
    const { ask, end, calls } = start();
    for (const name of ['a', 'b', 'c']) await Promise.all([ask(name, 1), end(7)]);
    expect(await ask('d', 1)).toMatchObject({ status: 507 });
    expect(calls()).toBe(3);
    expect((await Promise.all([ask('a', 2), end(8)]))[0]).toEqual(done(8));
  });

  it('is refused while the disk is full', async () => {
    const { named, ask, end, calls } = start(join(temporaryFolder(), 'clients'));
    vi.spyOn(fs, 'writeSync').mockImplementationOnce(() => {
      throw Object.assign(new Error('ENOSPC'), { syscall: 'write' });
    });
    expect([await ask('me', 1), calls()]).toMatchObject([{ status: 507 }, 0]);
    expect((await Promise.all([ask('me', 1), end(7)]))[0]).toEqual(done(7));
    named.close();
  });

  it('does not grow the file, however long its name is', async () => {
    vi.spyOn(fs, 'fdatasyncSync').mockReturnValue();
    const file = join(temporaryFolder(), 'clients');
    const [before, name] = [start(file), 'x'.repeat(2000)];
    await Promise.all([before.ask('early', 1), before.end(0)]);
    for (let n = 1; n <= 1000; n++) await Promise.all([before.ask(name, n), before.end(n)]);
    before.named.close();
    expect(fs.statSync(file).size).toBeLessThan(70_000);
    const { named, ask } = start(file);
    expect([await ask('early', 1), await ask(name, 1000)]).toEqual([done(0), done(1000)]);
    named.close();
  });

  it('is not called again after a new start of the cluster', async () => {
    const file = join(temporaryFolder(), 'clients');
    const before = start(file);
    await Promise.all([before.ask('answered', 1), before.end(7)]);
    void before.ask('open', 1);
    before.named.close();
    start(file).named.close();
    const { named, ask, calls } = start(file);
    expect([await ask('answered', 1), await ask('open', 1)]).toMatchObject([done(7), gone]);
    expect(calls()).toBe(0);
    named.close();
  });
});
