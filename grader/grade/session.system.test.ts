import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import type { Lab } from '../run/lab.ts';
import type { Grade } from '../run/points.ts';
import { plainText } from '../run/report/plain-text.ts';
import { temporaryFolder } from '../sandbox/process/cleanup.ts';
import { raftText, writeSubmission } from '../sandbox/submissions.test-helper.ts';
import { FILL, TRAP, tinyModule } from '../sandbox/wasm/modules.test-helper.ts';
import { freshState } from '../trace/events.test-helper.ts';
import { buildPrograms, type Programs } from './build.ts';
import { Session, type SessionOptions } from './session.ts';

/** Two scenarios of lab 2A that do not depend on each other. */
const [first] = labs;
const samples: readonly Lab[] =
  first === undefined
    ? []
    : [
        {
          ...first,
          basis: [],
          scenarios: first.scenarios.filter(({ id }) => /^2A\.(1|6)$/.test(id)),
        },
      ];

let programs: Programs;
beforeAll(async () => {
  programs = await buildPrograms();
});

async function graded(text: string, change: Partial<SessionOptions> = {}): Promise<Grade> {
  const folder = await writeSubmission({ 'raft.ts': text });
  const session = await Session.open({
    folder,
    programs,
    labs: samples,
    seedChoice: { firstSeed: 5, seeds: 2 },
    jobs: 1,
    memoryMb: 64,
    ...change,
  });
  try {
    return await session.grade();
  } finally {
    await session.close();
  }
}

/** The verdict and the text of each scenario's first failure. */
function failuresOf({ labs }: Grade): string[] {
  return labs
    .flatMap(({ scenarios }) => scenarios)
    .map(({ id, failure }) => `${id} ${failure?.verdict}: ${failure?.text.split('\n')[0]}`);
}

const blank = `{ state: ${JSON.stringify(freshState)}, effects: [] }`;
const bomb = 'const hoard = []; for (;;) hoard.push(new Array(1000).fill(hoard.length));';

it('the full memory of a module does not count against its later runs', async () => {
  const folder = temporaryFolder();
  const { wasm } = tinyModule({ does: [...FILL, ...TRAP] });
  writeFileSync(join(folder, 'raft.wasm'), Buffer.from(wasm, 'base64'));
  const grade = await graded('', { folder, memoryMb: 512 });
  expect(failuresOf(grade)).toEqual(Array(2).fill(expect.stringContaining('fills its memory')));
  expect(grade.labs[0]?.scenarios.map(({ isCutShort }) => isCutShort)).not.toContain(true);
});

describe('a submission that cannot be loaded gets a grade:', () => {
  const cases: readonly (readonly [string, string, RegExp])[] = [
    ['a syntax error', 'export const raft = {', /^crashed: raft\.ts:1: Expected identifier/],
    ['no export', 'const raft = {};', /^crashed: raft\.ts must have `export const raft/],
    [
      'an exception while it loads',
      'null.x;',
      /^crashed: raft\.ts:1: the submission cannot be loaded/,
    ],
    ['an endless loop while it loads', 'for (;;);', /^crashed: raft\.ts:1: .* EndlessLoop/],
    [
      'a memory bomb while it loads',
      `${bomb}`,
      /^out of budget: the submission needs more than 64 MB of memory$/,
    ],
    ['a forbidden name', `${raftText()}Math.random();`, /^forbidden: raft\.ts:\d+: `Math\.random`/],
  ];
  it.each(cases)('%s', async (_, text, expected) => {
    const grade = await graded(text);
    const failures = failuresOf(grade);
    expect(failures.map((failure) => failure.split(' ')[0])).toEqual(['2A.1', '2A.6']);
    for (const failure of failures) expect(failure.replace(/^2A\.\d+ /, '')).toMatch(expected);
    expect(grade.earned).toBe(0);
  });
});

describe('a scenario that kills the worker does not affect the others:', () => {
  /** Fails in a cluster of three servers, and does nothing in a cluster of one. */
  const inClusterOfThree = (what: string): string =>
    raftText({ restart: `if (env.servers.length === 3) { ${what} } return ${blank};` });

  const cases: readonly (readonly [string, string, RegExp])[] = [
    [
      'a memory bomb',
      bomb,
      /^2A\.1 out of budget: the submission needs more than 64 MB of memory$/,
    ],
    ['an endless loop', 'for (;;);', /^2A\.1 endless loop: restart on \S+ never returns/],
    ['an exception', 'null.x;', /^2A\.1 crashed: restart on \S+ throws TypeError \(raft\.ts:\d+\)/],
    ['a deep recursion', '(function f() { return f() + 1; })();', /^2A\.1 crashed: .* RangeError/],
  ];
  it.each(cases)('%s', async (_, what, expected) => {
    const [three, one] = failuresOf(await graded(inClusterOfThree(what)));
    expect(three).toMatch(expected);
    expect(one).toMatch(/^2A\.6 no progress: /);
  });
});

describe('a session', () => {
  it('gives a lab the same grade after the kills of another lab as alone', async () => {
    const text = raftText({ restart: bomb });
    const two = labs.slice(0, 2).map((lab) => ({ ...lab, scenarios: lab.scenarios.slice(0, 3) }));
    const together = await graded(text, { labs: two });
    const alone = await graded(text, { labs: two.slice(1) });
    const unfinished = alone.labs[0]?.scenarios.map(
      (one) => (one.ownFailure ?? one.failure)?.unfinished,
    );
    expect(unfinished).toEqual(['killed', 'killed', 'not played']);
    expect(together.labs[1]).toEqual(alone.labs[0]);
  });

  it('reports scenarios in the order of the labs, and gives the same grade with any number of workers', async () => {
    const text = raftText({ restart: `return ${blank};` });
    const one = await graded(text, { jobs: 1 });
    const two = await graded(text, { jobs: 2 });
    expect({ ...two, submission: '' }).toEqual({ ...one, submission: '' });
    expect(one.labs[0]?.scenarios.map(({ id, failedSeeds }) => [id, failedSeeds])).toEqual([
      ['2A.1', [5, 6]],
      ['2A.6', [5, 6]],
    ]);
  });

  it('describes a run with its last steps and its trace, even if the submission cannot be loaded', async () => {
    const told = async (text: string) => {
      const folder = await writeSubmission({ 'raft.ts': text });
      const seedChoice = { firstSeed: 1 };
      const session = await Session.open({ folder, programs, labs: samples, seedChoice, jobs: 1 });
      try {
        return await session.describe('2A.1', 3, 1_000);
      } finally {
        await session.close();
      }
    };
    const played = await told(raftText({ restart: `return ${blank};` }));
    expect(played.result).toMatchObject({ scenario: '2A.1', seed: 3, verdict: 'no progress' });
    expect(plainText(played.steps).join('\n')).toContain('starts');
    expect(played.trace?.split('\n').at(-1)).toContain(played.hash);
    const broken = await told('export const raft = {');
    expect(broken).toMatchObject({ steps: [], trace: null, result: { verdict: 'crashed' } });
  });
});
