import { describe, expect, it } from 'vitest';
import type { Json } from '../../skeleton/contract/index.ts';
import type { Operation } from '../../skeleton/contract/service.ts';
import { RealCluster } from '../real-cluster/real-cluster.ts';
import type { RealCall } from '../real-cluster/torture.ts';
import { printed } from '../testing/run.test-helper.ts';
import { prepareSubmission, withDisks } from './cluster/prepare-submission.ts';
import { describeHistory, runTorture } from './cluster/torture-session.ts';

/** A request that takes 10 ms. Without an output, it gets no answer. */
function call(sentMs: number, input: Operation, output?: Json): RealCall {
  const answeredMs = output === undefined ? null : sentMs + 10;
  const answer = output === undefined ? null : { at: sentMs + 10, output };
  return { client: 'c1', input, calledAt: sentMs, answer, sentMs, answeredMs };
}
const put = call(0, { type: 'put', key: 'a', value: 'x' }, null);
const get: Operation = { type: 'get', key: 'a' };

describe('raft-lab torture', () => {
  it('finds no fault in the reference', async () => {
    const { code, text } = await printed(() => runTorture('reference', { servers: 3, seconds: 1 }));
    expect(text).toMatch(
      /^The store is your service: .*\nClients use 3 servers for 1 s\. Faults:\n +\d\.\d s {2}s\d/,
    );
    expect(text).toMatch(/The clients got \d+ answers, and all are correct\./);
    expect(text).toMatch(/Your Raft broke no rule in \d+ events\./);
    expect(code).toBe(0);
  });

  it('accepts answers that one copy of the data could give', () => {
    expect(describeHistory([put, call(1500, get, 'x')])).toEqual({
      isCorrect: true,
      lines: [
        'The clients got 2 answers, and all are correct.',
        'The longest time without an answer was 1.5 s.',
      ],
    });
  });

  it('finds an old value', () => {
    const { isCorrect, lines } = describeHistory([put, call(20, get, null)]);
    expect(lines[0]).toMatch(/^Rule broken: .*; linearizability\)$/);
    expect(lines[1]).toMatch(/^c1 sent get a at 20 ms and got null at 30 ms\. .* would be "x"\.$/);
    expect(isCorrect).toBe(false);
  });

  it('finds a value that a replaced leader read from its memory', async () => {
    const submission = await prepareSubmission('reference', 'memory');
    if (submission === null) expect.fail('the reference must run');
    const history = await withDisks(async (folder) => {
      const cluster = await RealCluster.open({ ...submission, size: 3, folder });
      const write = (value: string): Operation => ({ type: 'put', key: 'a', value });
      const first = call(100, write('old'), await cluster.openClient().call(write('old')));
      const leader = (await cluster.leader()) ?? '';
      cluster.isolate(leader);
      const second = call(200, write('new'), await cluster.openClient().call(write('new')));
      const answer = await fetch(`${cluster.addressOf(leader)}/kv/a`);
      const read = call(300, get, (await answer.json()) as Json);
      await cluster.stop();
      return [first, second, read];
    });
    const { isCorrect, lines } = describeHistory(history);
    expect(isCorrect).toBe(false);
    expect(lines[1]).toMatch(/^c1 sent get a .* got "old" .* would be "new"\.$/);
  });

  it('finds a client without an answer', () => {
    const { isCorrect, lines } = describeHistory([put, call(20, get)]);
    expect(lines[2]).toBe('1 client got no answer within 10 s after the last fault.');
    expect(isCorrect).toBe(false);
  });
});
