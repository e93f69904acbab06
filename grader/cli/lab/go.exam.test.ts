/** The commands on a Raft in Go that take many seconds. */
import { cpSync, mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { labs } from '../../../labs/index.ts';
import { ANY_LOG } from '../../bench/go.ts';
import { unzipped } from '../../publish/handout/files.ts';
import { scenarioIn } from '../../run/lab.ts';
import { describeSlow, shard } from '../../testing/exam.test-helper.ts';
import { goCopy } from '../../testing/go.test-helper.ts';
import { raftLab } from '../../testing/run.test-helper.ts';
import { playScenario } from '../library.ts';
import { inElection } from './go.test-helper.ts';
import { expectOneSearch } from './search-once.test-helper.ts';
import { scenarioTest } from './suite/scenario-test.ts';

const LOOP = inElection('for s.CurrentTerm >= 0 {}');

/** The sample leaves these out: `go.system.test.ts` has a case of `lab` in Go. */
function inShard(title: string, body: () => Promise<void>): void {
  it.each(shard([title], []))('%s', body);
}

function withService(folder: string): string {
  for (const part of ['kv.ts', 'assert.ts', 'service']) {
    cpSync(join('reference', part), join(folder, part), { recursive: true });
  }
  return folder;
}

inShard('lab names the handler of an endless loop', async () => {
  const { code, text } = await raftLab('lab', '2A', '--test', '2A.6', '--folder', goCopy([LOOP]));
  expect(text).toMatch(
    /ElectionTimeout on \w+ never returns\s+\(\S+\/election.go:\d+\).*Verdict: endless loop/s,
  );
  expect(code).toBe(1);
});

inShard('lab names a global variable, as a grading does', async () => {
  const folder = goCopy([
    inElection('terms++; s.CurrentTerm += terms'),
    { file: 'terms.go', find: '', replace: 'package main\n\nvar terms int\n' },
  ]);
  const { code, text } = await raftLab('lab', '2A', '--test', '2A.2', '--folder', folder);
  expect(text.replace(/\s+/g, ' ')).toContain('The cause is a global variable');
  expect(code).toBe(1);
});

inShard('the library ends an endless loop in its own process', async () => {
  const { verdict, text } = await playScenario(goCopy([LOOP]), scenarioIn(labs, '2A.6'));
  expect(verdict).toBe('endless loop');
  expect(text).toMatch(/^electionTimeout on \w+ never returns \(election.go:\d+\)$/);
});

inShard('the tests of lab --ui pass or fail with a report', async () => {
  vi.stubEnv(
    'RAFT_LAB_SUBMISSION',
    goCopy([inElection('s.CurrentTerm = 1 / (1 - s.CurrentTerm)')]),
  );
  const test = scenarioTest('2A');
  vi.unstubAllEnvs();
  await expect(test('2A.6', expect.unreachable)).resolves.toBeUndefined();
  await expect(test('2A.2', expect.unreachable)).rejects.toThrow(/panics \(\S+\/election.go:\d+\)/);
});

inShard('lab 3 runs on a Raft in Go', async () => {
  const folder = withService(goCopy());
  const { text } = await raftLab('lab', '--test', '3B.1', '--raft', 'own', '--folder', folder);
  expect(text).toContain('1 of 1 scenario passed.');
});

inShard('pack takes the sources and the service, but no tests', async () => {
  const folder = withService(goCopy([{ file: 'my_test.go', find: '', replace: 'package main\n' }]));
  const zip = join(mkdtempSync(join(tmpdir(), 'pack-')), 'raft.zip');
  const { text } = await raftLab('pack', folder, '--lab', '2A', '--out', zip);
  expect(text).toContain('100 of 100 points');
  const names = [...unzipped(readFileSync(zip)).keys()];
  expect(names).toEqual(expect.arrayContaining(['raft.go', 'election.go', 'kv.ts']));
  expect(names.filter((name) => /test|go\.mod|contract/.test(name))).toEqual([]);
});

describeSlow('lab in Go', () => {
  it('lab describes a failure without a second search', async () => {
    await expectOneSearch(goCopy([ANY_LOG]), '2B');
  });
});
