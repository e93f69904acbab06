import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { labs } from '../../labs/index.ts';
import { variants } from '../mutants/variants.ts';
import { bundle, type Edit } from '../sandbox/compile/bundle.ts';
import { describeSlow } from '../testing/exam.test-helper.ts';
import { buildPrograms, type Programs } from './build.ts';
import { readerOf } from './bundle-task.ts';
import { Pool } from './pool.ts';
import type { Reader } from './reader-process.ts';
import { verifyPass } from './verify-pass.ts';

const REFERENCE = fileURLToPath(new URL('../../reference/', import.meta.url));

/** Adds a note of two million characters to each step. */
const HUGE: readonly Edit[] = [
  { file: 'raft.ts', find: 'export const raft: Raft', replace: 'const handlers: Raft' },
  {
    file: 'raft.ts',
    find: '  changeServers,\n};',
    replace: `  changeServers,
};
const text = 'x'.repeat(2_000_000);
export const raft = Object.fromEntries(
  Object.entries(handlers).map(([name, handle]) => [
    name,
    (...given) => {
      const { state, effects } = handle(...given);
      return { state, effects: [...effects, { type: 'note', text }] };
    },
  ]),
);`,
  },
];

let programs: Programs;
let reader: Reader;
const pools: Pool[] = [];

/** Plays a passed run, verifies it, and returns the verdict before and after. */
async function verified(edits: readonly Edit[], wanted = '2A.4'): Promise<readonly string[]> {
  const lab = labs.find(({ id }) => wanted.startsWith(id));
  if (lab === undefined) throw new Error('there is no lab');
  const rafts = { bundle: await bundle(REFERENCE, { edits }), beside: null };
  const pool = new Pool({
    program: programs.worker,
    rafts: { ...rafts, sandbox: 'process' },
    size: 1,
  });
  pools.push(pool);
  const report = await pool.do({
    kind: 'play',
    scenario: wanted,
    seed: 1,
    checkDeterminism: false,
  });
  if (report.kind !== 'played') throw new Error(report.kind);
  const [scenario] = lab.scenarios.filter(({ id }) => id === wanted);
  if (scenario === undefined) throw new Error(`there is no scenario ${wanted}`);
  const { properties } = lab;
  const run = { scenario, properties, specification: null };
  const { verdict, text } = await verifyPass(report.result, { ...run, pool, reader });
  return [report.result.verdict, verdict, text];
}

describeSlow('a huge trace', () => {
  beforeAll(async () => {
    programs = await buildPrograms();
    reader = readerOf(REFERENCE, { programs, sandbox: 'process' });
  });
  afterAll(() => {
    reader.close();
    for (const pool of pools) pool.close();
  });

  it('a passed run with a trace of more than 300 MB counts as out of budget', async () => {
    expect(await verified(HUGE)).toEqual([
      'passed',
      'out of budget',
      'it passed, but its trace cannot be verified: it is larger than 300 MB.',
    ]);
    // The reader works for the next run.
    expect(await verified([])).toEqual(['passed', 'passed', '']);
  });

  it('a correct Raft that always sends its whole log stays passed, with a trace of 80 MB', async () => {
    const { edits } =
      variants.find(({ id }) => id === 'whole-log') ?? expect.fail('no such variant');
    expect(await verified(edits, '2B.61')).toEqual(['passed', 'passed', '']);
  });

  it('a run stays passed if the reader is ended in the middle of its trace', async () => {
    vi.spyOn(reader, 'do').mockImplementationOnce(async (task, input) => {
      const output = await reader.do(task, input);
      reader.close();
      return output;
    });
    expect(await verified([])).toEqual(['passed', 'passed', '']);
  });
});
