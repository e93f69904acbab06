import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { KEEPS_ITS_LEADER, prepareRuns, run, runFiles, scenario } from './run-tests.test-helper.ts';

prepareRuns();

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

  it('gives the same result with any number of workers', async () => {
    const scenarios = [scenario('throws', 'world.state("nobody");'), KEEPS_ITS_LEADER];
    const alone = await run(scenarios, { jobs: 1 });
    expect(await run(scenarios, { jobs: 3 })).toEqual(alone);
  });

  it('counts an undecided run neither as exposed nor as rejected', async () => {
    const { rafts } = await run([scenario('unsure', "world.inconclusive('who knows');")]);
    expect(rafts.flatMap(({ rejections }) => rejections)).toEqual([]);
  });
});

it('an id selects only its own scenario', async () => {
  const { scenarios } = await run([scenario('T.1', ''), scenario('T.10', '')], { test: 'T.1' });
  expect(scenarios.map(({ id }) => id)).toEqual(['T.1']);
});

it('a scenario finds no way to the process, and its texts cannot control the terminal', async () => {
  const tries = scenario(
    'tries',
    `const maker = world.run['constr' + 'uctor'];
     maker('return pro' + 'cess')();`,
  );
  const shouts = scenario('shouts', "throw new Error('\\u001b[2J --> up');");
  const { setAside } = await run([tries, shouts]);
  expect(setAside.map(({ text }) => text)).toEqual([
    expect.stringContaining('is not a valid constructor'),
    expect.stringMatching(/^throws Error: .* up/),
  ]);
  expect(setAside[1]?.text).not.toContain('\u001b');
});

it('a scenario can use the helpers of the labs, by their files or from the library', async () => {
  const labs = fileURLToPath(new URL('../../../labs', import.meta.url));
  const text = `import { oneAmongPuppets } from 'raft-lab-kit/scenario';
    import { amongPuppets } from ${JSON.stringify(join(labs, 'stage.ts'))};
    export const scenarios = [{ id: 'T.1', name: 'puppets', seeds: 1, sometimes: [],
      setup: oneAmongPuppets(3), play: amongPuppets((world) => world.run(100)) }];`;
  const { setAside, scenarios } = await runFiles({ 'mine.ts': text });
  expect([setAside, scenarios]).toEqual([[], [{ id: 'T.1', name: 'puppets' }]]);
});

/** A regular expression that backtracks for years, which no loop guard sees. */
const HANGS = "/^(a+)+\\1$/.test('a'.repeat(60) + 'b');";

describe('a file is refused', () => {
  it.each([
    ['when it exports nothing', '', 'it must have `export const scenarios: readonly'],
    ['when it exports no scenario', 'export const scenarios = [];', 'it must have `export const'],
    ['when it throws', "throw new Error('up');", /^it throws Error: up \(mine.ts:1\)$/],
    ['when it loops', 'for (;;);', /^it does not end \(mine.ts:1\)$/],
    ['when it hangs outside of a loop', HANGS, 'it does not end while it loads'],
    [
      'when it imports a part of Node.js',
      "import { rmSync } from 'node:fs';\nexport const scenarios = [rmSync];",
      'mine.ts:1: a scenario cannot import node:fs',
    ],
    ['when it uses the process', 'process.exit();', 'mine.ts:1: a scenario cannot use process'],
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
      'mine.ts:2: a scenario cannot use async',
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
    const options = text === HANGS ? { silentMs: 1_500 } : {};
    await expect(runFiles({ 'mine.ts': text }, options)).rejects.toThrow(message);
  });
});
