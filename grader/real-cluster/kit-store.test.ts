import { afterEach, expect, it } from 'vitest';
import type { Json } from '../../skeleton/contract/index.ts';
import type { Packet, RaftStatus } from '../../skeleton/contract/service.ts';
import { sizeOf } from '../../skeleton/service/map.ts';
import { KitCallers } from './kit-callers.ts';
import { KitStore } from './kit-store.ts';

const APPEND = { type: 'append', key: 'x', value: 'a' } as const;

const pools: KitCallers[] = [];
afterEach(() => {
  for (const pool of pools.splice(0)) pool.close();
});

/** A server whose log commits its proposals only when a test says so. */
class TestServer {
  status: RaftStatus = { role: 'leader', currentTerm: 1, leaderId: 's1', commitIndex: 0 };
  readonly proposed: Json[] = [];
  readonly received: Packet[] = [];
  readonly answers: Packet[] = [];
  readonly store = new KitStore({
    id: 's1',
    readsFromMemory: false,
    log: { status: () => this.status, propose: (one) => this.proposed.push(one), snapshot() {} },
    send: (packet) => {
      this.answers.push(packet);
      for (const pool of pools) pool.deliver(packet);
    },
  });

  /** The callers of a new process. */
  callers(run = 1): KitCallers {
    const pool = new KitCallers({
      home: 'c',
      servers: ['s1'],
      run,
      send: (one) => this.receive(one),
    });
    pools.push(pool);
    return pool;
  }

  receive(packet: Packet): void {
    this.received.push(packet);
    this.store.take({ type: 'receive', packet });
    this.store.drain();
  }

  commit(): void {
    for (let command = this.proposed.shift(); command; command = this.proposed.shift()) {
      const entry = {
        term: this.status.currentTerm,
        payload: { kind: 'command', command },
      } as const;
      this.store.enqueue({ type: 'apply', index: 1, entry });
      this.store.drain();
    }
  }

  /** Appends with a caller that is closed afterwards. Returns the new length. */
  async append(pool: KitCallers): Promise<Json | undefined> {
    const caller = pool.open();
    const output = caller.call(APPEND);
    this.commit();
    caller.close();
    return output;
  }

  get sessions(): number {
    return sizeOf(Object(this.store.state.replicated).sessions);
  }
}

it('callers and processes that follow each other share one session, and no late copy is executed', async () => {
  const server = new TestServer();
  for (let life = 0; life < 5; life++) {
    const pool = server.callers();
    for (const call of [1, 2, 3]) expect(await server.append(pool)).toBe(3 * life + call);
  }
  for (const packet of server.received.splice(0)) server.receive(packet);
  server.commit();
  expect([await server.append(server.callers()), server.sessions]).toEqual([16, 1]);
});

it('a new run has none of the old sessions, although its clock may be behind', async () => {
  const server = new TestServer();
  const number = Number.MAX_SAFE_INTEGER;
  for (const client of ['c/1', 'c/2']) {
    const body = { type: 'write', client, number, operation: APPEND, run: 1 };
    server.receive({ from: client, to: 's1', body });
  }
  server.commit();
  expect([await server.append(server.callers(2)), server.sessions]).toEqual([3, 1]);
});

it('a restored snapshot keeps the sessions of its run', async () => {
  const [first, second] = [new TestServer(), new TestServer()];
  await first.append(first.callers());
  second.store.enqueue({ type: 'restore', index: 1, data: first.store.state.replicated });
  for (const packet of first.received) second.receive(packet);
  second.commit();
  expect(await second.append(second.callers())).toBe(2);
});

it('a leader without a majority proposes once, and sends the others on when it is deposed', () => {
  const server = new TestServer();
  const pool = server.callers();
  for (const _ of [1, 2]) void pool.open().call(APPEND);
  for (const packet of server.received.splice(0)) server.receive(packet);
  expect([server.proposed.length, server.answers]).toEqual([1, []]);

  server.status = { ...server.status, role: 'follower', currentTerm: 2, leaderId: 's2' };
  server.store.enqueue({ type: 'statusChanged' });
  server.store.drain();
  expect(server.answers.map(({ body }) => body)).toMatchObject([
    { leaderId: 's2' },
    { leaderId: 's2' },
  ]);
});
