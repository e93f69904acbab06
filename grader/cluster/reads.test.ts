import { setImmediate } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import type { Message, ServerState } from '../../skeleton/contract/index.ts';
import type { KeyRequest } from './key-service.ts';
import { type ReadingServer, Reads } from './reads.ts';

const request: KeyRequest = { operation: { type: 'get', key: 'a' }, session: null };
const entry = { term: 2, payload: { kind: 'noop' } } as const;
const leader = {
  role: 'leader',
  currentTerm: 2,
  log: [entry],
  snapshot: null,
  commitIndex: 1,
  lastApplied: 1,
} as unknown as ServerState;

const response = (from: string, term = 2): Message => {
  return { type: 'AppendEntriesResponse', from, to: 's1', term, success: true, matchIndex: 1 };
};

/** The leader s1 of three servers. `state` can be replaced. */
function server(state: ServerState = leader) {
  const reading = {
    state,
    id: 's1',
    servers: ['s1', 's2', 's3'],
    heartbeats: 0,
    sendHeartbeats() {
      reading.heartbeats += 1;
    },
    read: () => ({ status: 200, body: 'from memory' }) as const,
    ask: async () => ({ status: 200, body: 'from the log' }) as const,
  } satisfies ReadingServer & { heartbeats: number };
  const reads = new Reads(reading);
  const replies = (message: Message, round: number) => reads.deliver(message, round, () => {});
  return { reading, reads, replies };
}

/** True if a promise is resolved now. */
async function isKnown(answer: Promise<unknown>): Promise<boolean> {
  return (await Promise.race([answer, setImmediate('no')])) !== 'no';
}

describe('a read without an entry', () => {
  it('waits for a majority that replies to a later round of heartbeats', async () => {
    const { reading, reads, replies } = server();
    const answers = [reads.read(request, 'majority'), reads.read(request, 'majority')];
    await setImmediate();
    expect(reading.heartbeats).toBe(1);
    replies(response('s2'), 0);
    replies(response('s2', 1), 1);
    expect(await isKnown(Promise.race(answers))).toBe(false);
    replies(response('s2'), 1);
    expect((await Promise.all(answers)).map(({ status }) => status)).toEqual([200, 200]);
    expect(await answers[0]).toMatchObject({ body: 'from memory' });
  });

  it('waits until the index of the read is applied', async () => {
    const { reading, reads, replies } = server({ ...leader, lastApplied: 0 });
    const answer = reads.read(request, 'majority');
    await setImmediate();
    replies(response('s3'), 1);
    expect(await isKnown(answer)).toBe(false);
    reading.state = leader;
    reads.answer();
    expect(await answer).toMatchObject({ body: 'from memory' });
  });

  it.each([
    ['on a follower', { role: 'follower' }],
    ['before the leader has committed an entry of its term', { currentTerm: 3 }],
  ] as const)('goes through the log %s', async (_, change) => {
    const { reads } = server({ ...leader, ...change });
    expect(await reads.read(request, 'majority')).toMatchObject({ body: 'from the log' });
  });

  it('goes through the log if the server has become leader again meanwhile', async () => {
    const { reading, reads, replies } = server();
    const answer = reads.read(request, 'majority');
    await setImmediate();
    reading.state = { ...leader, currentTerm: 4 };
    replies(response('s2', 4), 1);
    expect(await answer).toMatchObject({ body: 'from the log' });
  });

  it('numbers a response like its request, and only for the sender', () => {
    const { reads } = server();
    const heartbeat = { ...response('s2'), type: 'AppendEntriesRequest' } as Message;
    const to = (receiver: string): Message => ({ ...response('s1'), to: receiver });
    const rounds: number[] = [];
    reads.deliver(heartbeat, 7, () =>
      rounds.push(reads.roundOf(to('s2')), reads.roundOf(to('s3'))),
    );
    expect([...rounds, reads.roundOf(to('s2'))]).toEqual([7, 0, 0]);
  });
});
