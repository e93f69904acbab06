import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeAll, describe, expect, it } from 'vitest';
import { buildFile, buildProgram } from '../../grade/build.ts';
import { bundle } from '../../grade/sandbox/bundle.ts';
import { writeSubmission } from '../../grade/sandbox/submissions.test-helper.ts';
import { runStudentTests, type TestRun, type TestRunOptions } from './run-tests.ts';
import type { TestSubject, TestSubjects } from './test-subjects.ts';

const REFERENCE = fileURLToPath(new URL('../../../reference/', import.meta.url));

/** A leader that sends heartbeats too rarely, so that no server stays leader for long. */
const silent = {
  file: 'timing.ts',
  find: "setTimer('heartbeat', heartbeatIntervalMs)",
  replace: "setTimer('heartbeat', 100 * heartbeatIntervalMs)",
};

let program = '';
let subjects: TestSubjects = { version: 1, rafts: [] };

beforeAll(async () => {
  program = await buildProgram('grader/student/own-scenarios/worker.ts');
  const right = { id: 'right', kind: 'right', story: 'Right.', bundle: await bundle(REFERENCE) };
  const wrong = {
    id: 'wrong',
    kind: 'wrong',
    story: 'Wrong.',
    bundle: await bundle(REFERENCE, { edits: [silent] }),
  };
  subjects = { version: 1, rafts: [right, wrong] as readonly TestSubject[] };
});

/** The text of a scenario. */
function scenario(id: string, play: string, others = ''): string {
  return `{ id: '${id}', name: 'name-of-${id}', seeds: 2, sometimes: [], setup: () => ({ servers: ['a', 'b', 'c'] }),
    play(world) { ${play} }, ${others} }`;
}

const KEEPS_ITS_LEADER = scenario(
  'keeps',
  `const leader = world.expect('a leader', () => world.leader());
   const rule = { id: 'keeps-its-leader', sentence: 'A leader stays.', paper: '§5.2' };
   world.watch(3000, rule, () => world.state(leader).role === 'leader' ? null : leader + ' fell');`,
);

async function run(
  scenarios: readonly string[],
  change: Partial<TestRunOptions> = {},
): Promise<TestRun> {
  const text = `export const scenarios = [\n${scenarios.join(',\n')}\n];\n`;
  return runFiles({ 'mine.ts': text }, change);
}

async function runFiles(
  files: Readonly<Record<string, string>>,
  change: Partial<TestRunOptions> = {},
): Promise<TestRun> {
  const source = join(await writeSubmission(files), 'mine.ts');
  const { path: tests } = await buildFile(source);
  return runStudentTests({ subjects, program, tests, source, jobs: 2, ...change });
}

describe('a test run', () => {
  it('names the scenario that rejects a Raft, and the reason', async () => {
    const { rafts, setAside } = await run([KEEPS_ITS_LEADER, scenario('idle', '')]);
    expect(setAside).toEqual([]);
    expect(rafts.map(({ raft, rejections }) => [raft.id, rejections])).toEqual([
      ['right', []],
      [
        'wrong',
        [
          {
            scenario: { id: 'keeps', name: 'name-of-keeps' },
            seed: 1,
            verdict: 'wrong',
            rule: 'keeps-its-leader',
            text: expect.stringMatching(/^[abc] fell$/),
            steps: [],
          },
        ],
      ],
    ]);
  });

  it('gives the same result with any number of threads', async () => {
    const scenarios = [scenario('throws', 'world.state("nobody");'), KEEPS_ITS_LEADER];
    const alone = await run(scenarios, { jobs: 1 });
    expect(await run(scenarios, { jobs: 3 })).toEqual(alone);
  });

  it('counts an undecided run neither as exposed nor as rejected', async () => {
    const { rafts } = await run([scenario('unsure', "world.inconclusive('who knows');")]);
    expect(rafts.flatMap(({ rejections }) => rejections)).toEqual([]);
  });
});

describe('a scenario is set aside, and the others count,', () => {
  async function fault(
    play: string,
    change: Partial<TestRunOptions> = {},
    others = '',
  ): Promise<string | undefined> {
    const { setAside, rafts } = await run(
      [scenario('bad', play, others), KEEPS_ITS_LEADER],
      change,
    );
    expect(rafts.map(({ rejections }) => rejections.length)).toEqual([0, 1]);
    expect(setAside).toMatchObject([{ id: 'bad', raft: 'right' }]);
    return setAside[0]?.text;
  }

  it('when it throws', async () => {
    expect(await fault('world.nothing();')).toBe(
      'throws TypeError: world.nothing is not a function (mine.ts:3)',
    );
  });

  it('when its setup throws', async () => {
    const text = await fault('', {}, "setup() { throw new RangeError('no servers'); }");
    expect(text).toBe('throws RangeError: no servers (mine.ts:3)');
  });

  it('when it throws no error', async () => {
    expect(await fault("throw 'up';")).toBe('throws up');
  });

  it('when it loops', async () => {
    expect(await fault('for (;;);', { silentMs: 5_000 })).toBe('does not end');
  });

  it('when it runs the clock forever', async () => {
    expect(await fault('for (;;) world.run(60_000);')).toMatch(/^does not end: /);
  });

  it('when it ends its thread', async () => {
    expect(await fault('process.exit();')).toBe('ends its thread');
  });
});

it('an id selects only its own scenario', async () => {
  const { scenarios } = await run([scenario('T.1', ''), scenario('T.10', '')], { test: 'T.1' });
  expect(scenarios.map(({ id }) => id)).toEqual(['T.1']);
});

describe('a file is refused', () => {
  it.each([
    ['when it exports nothing', '', 'it must have `export const scenarios: readonly'],
    ['when it exports no scenario', 'export const scenarios = [];', 'it must have `export const'],
    ['when it throws', "throw new Error('up');", 'it throws Error: up (mine.ts:1)'],
    ['when it loops', 'for (;;);', 'it does not end while it loads'],
    [
      'when a scenario has no id',
      "export const scenarios = [{ name: 'x' }];",
      'the scenario at position 1 has no id',
    ],
    [
      'when it asks for no seeds',
      "export const scenarios = [{ id: 'T.1', seeds: 0 }];",
      'T.1 must have seeds set to an integer from 1 to 20',
    ],
    [
      'when play waits',
      `export const scenarios = [${scenario('T.1', '', 'async play() {}')}];`,
      'T.1 has an async `play`: time is virtual',
    ],
    [
      'when a scenario leaves its work to the search',
      `export const scenarios = [{ ...${scenario('T.1', '')}, search: { steps: 1, find() {} } }];`,
      'T.1 has a `search`, but in this lab your own `play` must find the bugs',
    ],
    [
      'when two scenarios have one id',
      `export const scenarios = [${scenario('T.1', '')}, ${scenario('T.1', '')}];`,
      'two scenarios have the id T.1',
    ],
  ])('%s', async (_when, text, message) => {
    const options = text.startsWith('for') ? { silentMs: 1_500 } : {};
    await expect(runFiles({ 'mine.ts': text }, options)).rejects.toThrow(message);
  });
});
