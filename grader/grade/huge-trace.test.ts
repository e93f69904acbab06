import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { bundle, type Edit } from '../sandbox/bundle.ts';
import { TEST_ALL } from '../testing.ts';
import { buildPrograms, type Programs } from './build.ts';
import { readerOf } from './bundle-task.ts';
import { Pool } from './pool.ts';
import type { Reader } from './reader.ts';
import { verifyPass } from './verify-pass.ts';

const REFERENCE = fileURLToPath(new URL('../../reference/', import.meta.url));

/** Adds a text of 400,000 characters to each state. It is never the same, so each event of a trace contains it. */
const HUGE: readonly Edit[] = [
  { file: 'raft.ts', find: 'export const raft: Raft', replace: 'const handlers: Raft' },
  {
    file: 'raft.ts',
    find: '  changeServers,\n};',
    replace: `  changeServers,
};
export const raft = Object.fromEntries(
  Object.entries(handlers).map(([name, handle]) => [
    name,
    (...given) => {
      const { state, effects } = handle(...given);
      const turn = (given[0]?.turn ?? 0) + 1;
      return { state: { ...state, turn, text: turn + 'x'.repeat(400_000) }, effects };
    },
  ]),
);`,
  },
];

let programs: Programs;
let reader: Reader;
const pools: Pool[] = [];
beforeAll(async () => {
  programs = await buildPrograms();
  reader = readerOf(REFERENCE, { programs, sandbox: 'process' });
});
afterAll(() => {
  reader.close();
  for (const pool of pools) pool.close();
});

/** Plays a passed run, verifies it, and returns the verdict before and after. */
async function verified(edits: readonly Edit[]): Promise<readonly string[]> {
  const [lab] = labs;
  if (lab === undefined) throw new Error('there is no lab');
  const rafts = { bundle: await bundle(REFERENCE, { edits }), beside: null };
  const pool = new Pool({
    engine: programs.player,
    rafts: { ...rafts, sandbox: 'process' },
    size: 1,
  });
  pools.push(pool);
  const report = await pool.do({
    kind: 'play',
    scenario: '2A.4',
    seed: 1,
    checkDeterminism: false,
  });
  if (report.kind !== 'played') throw new Error(report.kind);
  const [scenario] = lab.scenarios.filter(({ id }) => id === '2A.4');
  if (scenario === undefined) throw new Error('there is no scenario 2A.4');
  const { properties } = lab;
  const run = { scenario, properties, specification: null };
  const { verdict, text } = await verifyPass(report.result, { ...run, pool, reader });
  return [report.result.verdict, verdict, text];
}

it.runIf(TEST_ALL)(
  'a passed run with a trace of more than 30 MB counts as out of budget',
  async () => {
    expect(await verified(HUGE)).toEqual([
      'passed',
      'out of budget',
      'it passed, but its trace cannot be verified: it is larger than 30 MB.',
    ]);
    // The reader works for the next run.
    expect(await verified([])).toEqual(['passed', 'passed', '']);
  },
);
