import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { mutants } from '../mutants/mutants.ts';
import { bundle, type Edit } from '../sandbox/compile/bundle.ts';
import { whyNot } from '../sandbox/launch/launch.ts';
import { SANDBOX_LEVELS, type SandboxLevel } from '../sandbox/launch/level.ts';
import { shard } from '../testing/exam.test-helper.ts';
import { buildProgram } from './build.ts';
import type { JobReport, RunJob } from './jobs.ts';
import { Pool } from './pool.ts';

const REFERENCE = fileURLToPath(new URL('../../reference/', import.meta.url));

let program = '';
const pools: Pool[] = [];
beforeAll(async () => {
  program = await buildProgram('grader/cli/entries/worker.ts');
});
afterAll(() => {
  for (const pool of pools) pool.close();
});

async function poolOf(edits: readonly Edit[], sandbox: SandboxLevel): Promise<Pool> {
  const made = await bundle(REFERENCE, { edits });
  const pool = new Pool({ program, rafts: { bundle: made, beside: null, sandbox }, size: 1 });
  pools.push(pool);
  return pool;
}

/** Every tenth scenario of every lab. */
const jobs: readonly RunJob[] = labs.flatMap(({ scenarios }) =>
  scenarios
    .filter((_, at) => at % 10 === 0)
    .map(({ id }, at): RunJob => ({ kind: 'describe', scenario: id, seed: at + 1, traceUpTo: 0 })),
);

async function reportsAt(edits: readonly Edit[], level: SandboxLevel): Promise<JobReport[]> {
  const pool = await poolOf(edits, level);
  const reports = await Promise.all(jobs.map((job) => pool.do(job)));
  pool.close();
  return reports;
}

const levels = SANDBOX_LEVELS.filter((level) => whyNot(level) === null);

describe('the same code gives the same verdicts, texts, steps and trace hashes at every level', () => {
  const subjects = [
    { id: 'reference', edits: [] as readonly Edit[] },
    ...mutants.filter((_, at) => at % Math.ceil(mutants.length / 3) === 0),
  ];
  it.each(shard(subjects))('$id', async ({ edits }) => {
    const [none = [], ...others] = await Promise.all(
      levels.map((level) => reportsAt(edits, level)),
    );
    expect(none.every((report) => report.kind === 'described' && report.hash !== '')).toBe(true);
    for (const reports of others) expect(reports).toEqual(none);
  });
});
