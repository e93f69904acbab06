/** `npm test` in the students' folder, along the step-by-step solution. */

import { cp, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, describe, expect, it } from 'vitest';
import { allLabs } from '../../../../labs/optional.ts';
import { stepMistakes } from '../../../mutants/step-mistakes.test-helper.ts';
import {
  nextStepWithWork,
  STEPS_WITH_CODE,
  solutionAfter,
} from '../../../mutants/steps.test-helper.ts';
import { writeFiles } from '../../../output/folder.ts';
import { readFiles } from '../../../publish/handout/files.ts';
import { skeletonIn } from '../../../publish/handout/kit-files.ts';
import { solutionFiles, solvedLabs, trackOf } from '../../../publish/handout/solutions/solution.ts';
import { startersFile } from '../../../publish/handout/starters.ts';
import { copyFolder, install, npm, out } from '../../../publish/handout/tools.test-helper.ts';
import { shard } from '../../../testing/exam.test-helper.ts';
import { isStarted } from './started.ts';
import { SuitePlayer } from './suite-player.ts';

/** Step 1 of these labs replaces no stub, so its mistake can look like no work. */
const WITHOUT_FIRST_STUB = ['2C', '2E', '3B'];

/** Those of 0.12.0, without `env`. */
const OLDER_SETTINGS = `export default {
  test: {
    setupFiles: ['./grader/engine/vitest-setup.mjs'],
    server: { deps: { external: [/commands\\.mjs$/] } },
  },
};`;

const before = (id: string) => trackOf(id)[trackOf(id).indexOf(id) - 1];
const redSteps = (text: string) => [...new Set(text.match(/(?<=FAIL .* > Step )\d+/g))].map(Number);

async function useCode(folder: string): Promise<void> {
  await rm(join(out, 'skeleton'), { recursive: true });
  await cp(folder, join(out, 'skeleton'), { recursive: true });
}

/** Runs the file of a lab as plain `npm test` does: these settings do not pass the lab's name on. */
async function unnamed(id: string) {
  const run = execa({ cwd: out, reject: false, all: true, env: { NO_COLOR: '1' } });
  return await run`node node_modules/vitest/vitest.mjs run --bail=1 ${id}`;
}

/** In a lab without steps in the fixture, the mistake is a stub that becomes a constant. */
async function makeMistakeIn(id: string): Promise<void> {
  const mistake = stepMistakes.find(({ step }) => step === `${id}-1`);
  if (mistake !== undefined)
    return await useCode(await solutionAfter(mistake.step, [mistake.edit]));
  await useCode('skeleton');
  const solved = before(id);
  if (solved)
    await writeFiles(join(out, 'skeleton'), await solutionFiles(solved, 'typescript', [id]));
  for (const [path, text] of await readFiles(join(out, 'skeleton'))) {
    const stub =
      id === '2S' ? /(?<=== )NotWrittenYet/ : new RegExp(`notWrittenYet\\('\\w+', '${id}'\\)`);
    await writeFile(join(out, 'skeleton', path), `${text}`.replace(stub, '0'));
  }
}

describe('with the edited settings of an older folder', () => {
  copyFolder();
  beforeAll(async () => {
    await install('vitest');
    await writeFile(join(out, 'vitest.config.ts'), OLDER_SETTINGS);
  });

  // `steps.exam.test.ts` demands the same step of `lab`.
  it.each(shard(STEPS_WITH_CODE, ['2B-1']))('after step %s, the next one is red', async (step) => {
    await useCode(await solutionAfter(step));
    const { all, exitCode } = await unnamed(step.slice(0, 2));
    const next = nextStepWithWork(step);
    expect(redSteps(all), all).toEqual(next ? [next] : []);
    expect(all).toMatch(/Tests .*\d+ passed/);
    expect(exitCode).toBe(next ? 1 : 0);
  });

  it.each(
    shard(
      allLabs.map(({ id }) => id),
      ['2B'],
    ),
  )('a mistake in step 1 of %s is red', async (id) => {
    await makeMistakeIn(id);
    const { text, code } = await npm('test', '--', id, '--bail=1');
    expect(redSteps(text), text).toEqual([1]);
    expect(code).toBe(1);
    if (!WITHOUT_FIRST_STUB.includes(id)) expect(redSteps((await unnamed(id)).all)).toEqual([1]);
  });

  it('a slip has one report, places, and no red in later steps', async () => {
    const edit = {
      file: 'election.ts',
      find: 'free = s.votedFor',
      replace: 'free = state.votedFor',
    };
    await useCode(await solutionAfter('2A-3', [edit]));
    const { text } = await npm('test', '2A');
    expect(redSteps(text)).toEqual([3]);
    expect(text).toMatch(/Look at skeleton\/election\.ts:(\d+).*❯ skeleton\/election\.ts:\1:1/s);
    expect(text).not.toMatch(/ election\.ts:\d/);
    const opened =
      /(?<=npx raft-lab grade skeleton --scenario )\S+(?= --seed \d+ --seeds 1 --open)/g;
    // Of the errors that begin alike, the terminal prints the first.
    expect(text.match(opened)).toEqual(
      text.match(/(?<=\n\n FAIL .* > )2A\.\d+/g) ?? expect.fail(text),
    );
    expect(text.match(/in your browser/g)).toHaveLength(1);
    expect(text.split('\n').length).toBeLessThanOrEqual(150);
    const alone = await npm('test', '--', '2A', '-t', '2A.16');
    expect(alone.text).toMatch(/`handleRequestVoteResponse`.*\n ❯ skeleton\/election\.ts:\d+/);
  });

  it.each(shard(['2B'], []))('a habit hides no unsafe step of lab %s', async (id) => {
    const edits = [
      { file: 'commit.ts', find: ' && termAt(state, n) === state.currentTerm', replace: '' },
      {
        file: 'replication.ts',
        find: 's.currentTerm } as const',
        replace: 'state.currentTerm } as const',
      },
    ];
    await useCode(await solutionAfter(id, edits));
    const { text } = await npm('test', '--', id, '-t', '2B.(10|11|37) ');
    expect(redSteps(text)).toEqual([1, 7]);
  });

  it('after a finished lab, the others look skipped, and the next one is named', async () => {
    await useCode(await solutionAfter('2A'));
    const { text, code } = await npm('test');
    expect(text.match(/To run it: .*/g)).toEqual(['To run it: npm test 2B']);
    expect(text).toContain(`1 passed | ${allLabs.length - 1} skipped`);
    expect(code).toBe(0);
  });
});

const solutions = (['typescript', 'go'] as const).flatMap((language) =>
  solvedLabs.flatMap((id) => (language === 'go' && id === '2H' ? [] : { id, language })),
);

it.each(shard(solutions, []))(
  'the solution of $id in $language starts no later lab',
  async ({ id, language }) => {
    const project = await mkdtemp(join(tmpdir(), 'started-'));
    const folder = join(project, 'skeleton');
    await writeFiles(project, startersFile(await skeletonIn(language)));
    await writeFiles(folder, await solutionFiles(id, language, solvedLabs));
    for (const lab of allLabs.filter((one) => one.id === id || before(one.id) === id))
      expect(await isStarted(new SuitePlayer(lab, folder)), lab.id).toBe(lab.id === id);
  },
);
