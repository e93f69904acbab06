/** `lab` and `grade` give the same result for a run whose worker is lost. The limits are lower here, to save time. */
import { afterAll, expect, it, vi } from 'vitest';
import type * as limits from '../../grade/process/limits.ts';
import { shard } from '../../testing/exam.test-helper.ts';
import { inGrading, inLab, withRaft } from './one-verdict.test-helper.ts';
import { inWorkers } from './workers.ts';

const time = vi.hoisted(() => ({ runMs: 0, labMs: 0 }));

vi.mock('../../grade/process/limits.ts', async (original) => ({
  ...(await original<typeof limits>()),
  SILENT_MS: 2_000,
  MEMORY_MB: 128,
  timeLimits: (): limits.TimeLimits => ({ runMs: () => time.runMs, processorMs: time.labMs }),
}));

const workers = await inWorkers(1);
afterAll(() => workers.close());

const BACKTRACKING = "/(a+)+$/.test('a'.repeat(60) + 'b');";

const CASES = [
  { what: 'a hang', code: BACKTRACKING, text: 'heartbeatTimeout never returns' },
  {
    what: 'a full heap',
    code: 'for (const all = []; ; ) all.push(new Array(1e5).fill(0.5));',
    text: 'the submission needs more than 128 MB of memory',
  },
  {
    what: 'the spent time of a run',
    code: BACKTRACKING,
    text: 'the run takes more than 1 s of processor time',
    runMs: 1_000,
  },
  {
    what: 'the spent time of a lab',
    code: BACKTRACKING,
    text: 'the submission has used up its 1 s of processor time for this lab',
    labMs: 1_000,
  },
].map((one) => ({ runMs: 60_000, labMs: 60_000, ...one }));

it.for(shard(CASES, CASES.slice(0, 1)))('lab and grade agree on $what', async (one) => {
  Object.assign(time, one);
  const folder = await withRaft(
    'reference',
    `import { raft as correct } from './stubs.ts';
export const raft = { ...correct, heartbeatTimeout(state, env) { ${one.code} return correct.heartbeatTimeout(state, env); } };`,
  );
  const { grades, next } = await inLab(workers, folder, '2A.6', 1);
  expect(next?.failure?.run.text).toBe(one.text);
  expect(await inGrading('ses', folder, '2A.6', 1)).toEqual(grades.get('2A.6'));
});
