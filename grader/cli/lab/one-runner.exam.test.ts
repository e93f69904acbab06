/** `lab` and `grade` give the same result for a run whose worker is lost. The limits are lower here, to save time. */
import { expect, it, onTestFinished, vi } from 'vitest';
import type * as limits from '../../sandbox/process/limits.ts';
import { shard } from '../../testing/exam.test-helper.ts';

const LIMITS = '../../sandbox/process/limits.ts';

/** Gives lower limits to the modules that are imported next. Test files share their modules, so the test undoes it. */
function lowerLimits(runMs: number, processorMs: number): void {
  vi.resetModules();
  vi.doMock(LIMITS, async (original) => ({
    ...(await original<typeof limits>()),
    SILENT_MS: 2_000,
    MEMORY_MB: 128,
    timeLimits: (): limits.TimeLimits => ({ runMs: () => runMs, processorMs }),
  }));
  onTestFinished(() => {
    vi.doUnmock(LIMITS);
    vi.resetModules();
  });
}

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

it.for(shard(CASES, []))('lab and grade agree on $what', async (one) => {
  lowerLimits(one.runMs, one.labMs);
  const { inGrading, inLab, withRaft } = await import('./one-verdict.test-helper.ts');
  const workers = await (await import('./workers.ts')).inWorkers(1);
  onTestFinished(() => workers.close());
  const folder = await withRaft(
    'reference',
    `import { raft as correct } from './stubs.ts';
export const raft = { ...correct, heartbeatTimeout(state, env) { ${one.code} return correct.heartbeatTimeout(state, env); } };`,
  );
  const { grades, next } = await inLab(workers, folder, '2A.6', 1);
  expect(next?.failure?.run.text).toBe(one.text);
  expect(await inGrading('ses', folder, '2A.6', 1)).toEqual(grades.get('2A.6'));
});
