import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { readableSpec } from '../../formal/conformance/spec-source.ts';
import { buildProgram } from '../../grade/build.ts';
import { temporaryFolder } from '../../grade/process/cleanup.ts';
import { ProcessorTime } from '../../grade/process/limits.ts';
import { BatchTime } from '../../practice/round/runner.ts';
import { RAFT_FILE } from '../../run/lab.ts';
import { ROOT } from '../../sandbox/root.ts';
import { bundlesOf } from './lab-code.ts';
import { LabWorker } from './lab-worker.ts';

it('reports the start of each run, and is killed when its time is spent', async () => {
  const file = join(temporaryFolder(), 'bundles.json');
  writeFileSync(file, JSON.stringify(await bundlesOf(join(ROOT, 'reference'), [RAFT_FILE])));
  const program = await buildProgram('grader/cli/entries/lab-worker.ts');
  const worker = new LabWorker(program, await readableSpec());
  onTestFinished(() => worker.close());
  const play = (runs: number, time: BatchTime) => {
    const job = { kind: 'play', scenario: '2A.1', checkDeterminism: false } as const;
    const jobs = Array.from({ length: runs }, (_, at) => ({ ...job, seed: at + 1 }));
    const batch = { lab: '2A', jobs };
    return worker.do({ file, batch }, new AbortController().signal, time);
  };
  const time = new BatchTime(Infinity, new ProcessorTime(Infinity));
  const alive = vi.spyOn(time, 'alive');
  expect(await play(3, time)).toHaveLength(3);
  expect([...new Set(alive.mock.calls.map(([seed]) => seed))]).toEqual([1, 2, 3]);
  await expect(play(100_000, new BatchTime(Infinity, new ProcessorTime(0)))).rejects.toThrow(
    'the submission has used up its 0 s of processor time',
  );
});
