import { setImmediate } from 'node:timers/promises';
import { describe, expect, it, vi } from 'vitest';
import type { Effect, Json, ServerState } from '../../skeleton/contract/index.ts';
import type { KeyRequest } from './key-service.ts';
import { type Proposer, Requests } from './requests.ts';

const leader = { role: 'leader', leaderId: 's1', currentTerm: 2 } as ServerState;
const ask = (key: string): KeyRequest => ({ operation: { type: 'get', key }, session: null });

/** A server that accepts commands at the indexes 1, 2, 3 and so on. */
function server(state = leader, result?: Effect) {
  const commands: Json[] = [];
  const proposer = {
    state,
    propose(command: Json): readonly Effect[] {
      commands.push(command);
      return [result ?? { type: 'accepted', index: commands.length, term: state.currentTerm }];
    },
  } satisfies Proposer;
  return { commands, proposer, requests: new Requests(proposer) };
}

describe('requests', () => {
  it('share an entry when they arrive together, and wait for the entry before', async () => {
    const { commands, requests } = server();
    const first = [requests.ask(ask('a')), requests.ask(ask('b'))];
    await setImmediate();
    const second = requests.ask(ask('c'));
    await setImmediate();
    expect(commands).toEqual([[ask('a'), ask('b')]]);
    requests.applied(1, 2, ['x', 'y']);
    expect(await Promise.all(first)).toMatchObject([{ body: 'x' }, { body: 'y' }]);
    requests.plan();
    await setImmediate();
    expect(commands).toHaveLength(2);
    requests.applied(2, 2, ['z']);
    expect(await second).toEqual({ status: 200, body: 'z' });
  });

  it('are not done if a new leader has replaced their entry', async () => {
    const { requests } = server();
    const answer = requests.ask(ask('a'));
    await setImmediate();
    requests.applied(1, 3, ['of another request']);
    expect((await answer).status).toBe(503);
  });

  it('do not wait for entries of an earlier term', async () => {
    const { commands, proposer, requests } = server();
    requests.ask(ask('a'));
    await setImmediate();
    proposer.state = { ...leader, currentTerm: 4 };
    requests.ask(ask('b'));
    await setImmediate();
    expect(commands).toHaveLength(2);
  });

  it('wait for a leader, and then go there', async () => {
    const { proposer, requests } = server(
      { ...leader, role: 'follower', leaderId: null },
      { type: 'rejected', leaderId: 's2' },
    );
    const answer = requests.ask(ask('a'));
    await setImmediate();
    proposer.state = { ...leader, role: 'follower', leaderId: 's2' };
    requests.plan();
    expect(await answer).toEqual({ status: 307, leader: 's2' });
  });

  it('get an answer after five seconds, which says whether they can be executed', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const { commands, requests } = server();
    const proposed = requests.ask(ask('a'));
    await setImmediate();
    const waiting = requests.ask(ask('b'));
    vi.advanceTimersByTime(5000);
    vi.useRealTimers();
    expect((await proposed).status).toBe(504);
    expect((await waiting).status).toBe(503);
    requests.applied(1, 2, ['x']);
    requests.plan();
    await setImmediate();
    expect(commands).toEqual([[ask('a')]]);
  });
});
