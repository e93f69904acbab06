import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { TEST_ALL } from '../all-cases.test-helper.ts';
import { durability, safetyProperties } from '../checkers/index.ts';
import { buildProgram } from '../grade/build.ts';
import { codeOf } from '../mutants/mutation-test.ts';
import { testedRaft } from '../mutants/tested-rafts.ts';
import { replay } from '../run/replay.ts';
import type { Recording } from '../run/verdict.ts';
import { type Bundle, bundle } from '../sandbox/bundle.ts';
import { load } from '../sandbox/load.ts';
import { readTrace, traceText } from '../trace/file.ts';
import { KeyClient } from './key-client.ts';
import { RealCluster } from './real-cluster.ts';
import { judgeRealRun } from './recorded-run.ts';

const root = mkdtempSync(join(tmpdir(), 'raft-real-'));
afterAll(() => rmSync(root, { recursive: true }));

const properties = [...safetyProperties, durability];
const program = await buildProgram('grader/cli/entries/server.ts');

function open(code: Bundle, size = 3, onEnd = () => {}): Promise<RealCluster> {
  const folder = mkdtempSync(join(root, 'cluster-'));
  return RealCluster.open({ code, size, folder, program, hasSnapshots: true, onEnd });
}

function clientOf(cluster: RealCluster): KeyClient {
  return new KeyClient('c', () => cluster.run.servers.map((server) => cluster.addressOf(server)));
}

describe('a cluster of real servers', () => {
  it.runIf(TEST_ALL)('executes each write once, although its leaders are killed', async () => {
    const code = await bundle('reference');
    const cluster = await open(code);
    const client = clientOf(cluster);
    const { signal } = new AbortController();
    let expected = '';
    for (let write = 1; write <= 30; write++) {
      const value = `${write},`;
      const answer = client.call({ type: 'append', key: 'log', value }, signal);
      const killed = write % 10 === 0 ? await cluster.leader() : null;
      expect(killed).not.toBe(undefined);
      if (killed) await cluster.kill(killed);
      expected += value;
      expect(await answer).toBe(expected.length);
      if (killed) await cluster.start(killed);
    }
    expect(await client.call({ type: 'get', key: 'log' }, signal)).toBe(expected);

    const subject = load(code);
    const { verdict, text, recording } = judgeRealRun(await cluster.stop(), {
      subject,
      properties,
    });
    expect({ verdict, text }).toEqual({ verdict: 'passed', text: '' });
    const trace = readTrace(traceText({ ...(recording as Recording), ended: null }));
    expect(trace.events.filter(({ kind }) => kind === 'crash')).toHaveLength(3);
    expect(replay(trace, subject)).toEqual({ hash: trace.hash, divergence: null });
  });

  it('shows that a Raft forgets its log', async () => {
    const code = await codeOf(testedRaft('log-not-persisted'));
    const cluster = await open(code);
    const client = clientOf(cluster);
    const { signal } = new AbortController();
    await client.call({ type: 'put', key: 'a', value: 'b' }, signal);
    const result = judgeRealRun(await cluster.stop(), { subject: load(code), properties });
    expect(result).toMatchObject({ verdict: 'wrong', rule: { id: 'durability' } });
  });

  it('reports the error of a handler', async () => {
    const find = 'export function clientRequest(';
    const replace = `export function clientRequest() { throw new Error('oops'); }\nfunction unused(`;
    const edits = [{ file: 'replication.ts', find, replace }];
    const code = await bundle('reference', { edits });
    const waiting = new AbortController();
    const ended = vi.fn(() => waiting.abort());
    const cluster = await open(code, 1, ended);
    await clientOf(cluster).call({ type: 'get', key: 'a' }, waiting.signal);
    const problem = expect.stringMatching(/^clientRequest on s1 throws Error \(.*\): oops$/);
    expect(ended).toHaveBeenCalledWith('s1', problem);
    const result = judgeRealRun(await cluster.stop(), { subject: load(code), properties });
    expect(result).toMatchObject({ verdict: 'crashed', text: problem });
  });

  it.runIf(TEST_ALL)('loses nothing when all servers are killed', async () => {
    const cluster = await open(await bundle('reference'), 1);
    const client = clientOf(cluster);
    const { signal } = new AbortController();
    expect(await client.call({ type: 'put', key: 'a', value: 'b' }, signal)).toBe(null);
    await cluster.kill('s1');
    await cluster.start('s1');
    expect(await client.call({ type: 'get', key: 'a' }, signal)).toBe('b');
    await cluster.stop();
  });
});
