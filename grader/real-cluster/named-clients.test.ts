import { join } from 'node:path';
import { setImmediate as settled } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import type { Json } from '../../skeleton/contract/index.ts';
import { temporaryFolder } from '../grade/process/cleanup.ts';
import type { Reply } from './api.ts';
import { ManualClient } from './client.test-helper.ts';
import { NamedClients } from './named-clients.ts';

/** Named clients with room for two. */
function start(file: string | null = null) {
  const clients: ManualClient[] = [];
  const open = (): ManualClient => {
    const client = new ManualClient();
    clients.push(client);
    return client;
  };
  const named = new NamedClients({ open, clientsMax: 2, file });
  const ask = (client: string, request: number): Promise<Reply> =>
    named.ask({ client, request }, { type: 'append', key: 'x', value: 'a' }, 's1');
  const end = async (output: Json | undefined): Promise<void> => {
    await settled();
    clients.at(-1)?.end(output);
    await settled();
  };
  return { named, ask, end, calls: () => clients.flatMap(({ calls }) => calls).length };
}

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
