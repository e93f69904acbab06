import { describe, expect, it } from 'vitest';
import type { Effect, Raft, ServerId, ServerState } from '../../skeleton/contract/index.ts';
import { appendEntries } from '../trace/events.test-helper.ts';
import type { Cluster } from './cluster.ts';
import { obedient, order, pass, start } from './servers.test-helper.ts';

function request(from: ServerId, to: ServerId): Effect {
  return { type: 'send', message: appendEntries({ from, to, term: 0 }) };
}

function response(from: ServerId, to: ServerId) {
  return {
    type: 'AppendEntriesResponse',
    from,
    to,
    term: 0,
    success: true,
    matchIndex: 0,
  } as const;
}

/** A server that answers every request, and every response until its state has become `null`. */
function talkative(next: (state: ServerState) => ServerState | null = (state) => state): Raft {
  return obedient({
    handleAppendEntriesRequest: (state, { from, to }) => ({
      state,
      effects: [{ type: 'send', message: response(to, from) }],
    }),
    handleAppendEntriesResponse(before, { from, to }) {
      const state = next(before);
      return state === null
        ? { state: before, effects: [] }
        : { state, effects: [request(to, from)] };
    },
  });
}

function open(cluster: Cluster, exchanges: number, to: ServerId = 'n2'): void {
  order(
    cluster,
    'n1',
    Array.from({ length: exchanges }, () => request('n1', to)),
  );
}

const ENDLESS =
  'n1 and n2 answer each other endlessly: n1 answered more than 200 AppendEntriesResponses of n2 with new messages, although no server changed its state';

describe('echoes', () => {
  it.each([
    ['the same state', (state: ServerState) => state],
    ['an equal copy', (state: ServerState) => structuredClone(state)],
    [
      'a counter of its own',
      (state: ServerState) => ({ ...state, sent: Number(Reflect.get(state, 'sent') ?? 0) + 1 }),
    ],
  ])('end a run early if the server returns %s', (_, next) => {
    const { cluster } = start({ raft: talkative(next) });
    open(cluster, 3);
    expect(() => pass(cluster, 5_000)).toThrow(ENDLESS);
    expect(cluster.events).toBeLessThan(600);
  });

  it('end a run with a puppet too', () => {
    const { cluster } = start({ raft: talkative(), run: { puppets: ['n2'] } });
    cluster.onPuppet = () => cluster.puppetSays(response('n2', 'n1'));
    open(cluster, 2);
    expect(() => pass(cluster, 5_000)).toThrow(ENDLESS);
  });

  it('do not count while one request for each server is in flight', () => {
    const { cluster } = start({ raft: talkative() });
    open(cluster, 1, 'n2');
    open(cluster, 1, 'n3');
    pass(cluster, 10_000);
    expect(cluster.events).toBeGreaterThan(3_000);
  });

  it('do not count during the first round trips of many exchanges', () => {
    let answers = 0;
    const { cluster } = start({
      raft: talkative((state) => (++answers > 1_500 ? null : state)),
    });
    open(cluster, 500);
    pass(cluster, 1_000);
    expect(answers).toBe(2_000);
  });

  it('do not count while a server makes progress', () => {
    let answers = 0;
    const advance = (state: ServerState): ServerState => ({
      ...state,
      matchIndex: { n2: Math.floor(++answers / 150) },
    });
    const { cluster } = start({ raft: talkative(advance) });
    open(cluster, 10);
    pass(cluster, 2_000);
    expect(answers).toBeGreaterThan(1_500);
  });
});
