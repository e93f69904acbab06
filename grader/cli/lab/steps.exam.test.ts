/** A student's way through the handouts: the step-by-step solution, with and without mistakes. */
import { expect, it } from 'vitest';
import { allLabs as labs } from '../../../labs/optional.ts';
import { stepMistakes } from '../../mutants/step-mistakes.test-helper.ts';
import {
  nextStepWithWork,
  STEPS_WITH_CODE,
  solutionAfter,
} from '../../mutants/steps.test-helper.ts';
import { pathOf } from '../../practice/round/path.ts';
import { isPassed, labsBefore } from '../../practice/round/results.ts';
import { LabRound } from '../../practice/round/round.ts';
import { scenarioIn } from '../../run/lab.ts';
import { play } from '../../run/play.ts';
import { bundle, type Edit } from '../../sandbox/compile/bundle.ts';
import { load } from '../../sandbox/load/load.ts';
import { describeSlow, shard } from '../../testing/exam.test-helper.ts';
import { closingLines } from './plain-output.ts';
import { outputOf, specification } from './play-labs.test-helper.ts';
import { SuitePlayer } from './suite/suite-player.ts';
import { inThisProcess } from './workers.ts';

function parseStep(step: string) {
  const [id, number] = step.split('-');
  return { lab: labs.find((lab) => lab.id === id) ?? expect.fail(step), number: Number(number) };
}

async function subjectAfter(step: string, ...edits: Edit[]) {
  return load(await bundle(await solutionAfter(step, edits)));
}

async function runAfter(step: string, ...edits: Edit[]) {
  const submission = {
    folder: 'skeleton',
    subject: await subjectAfter(step, ...edits),
    specification,
  };
  return { labs: [parseStep(step).lab], earlier: [], submission, isWhole: true, past: [] };
}

it.each(
  shard(
    STEPS_WITH_CODE,
    STEPS_WITH_CODE.filter((step) => step.startsWith('2A')),
  ),
)(
  'after step %s, lab leads to the next step with work, and names those in between',
  async (step) => {
    const { lab, number } = parseStep(step);
    const path = pathOf(lab, true);
    const work = nextStepWithWork(step);
    const passing = path.slice(0, work && work - 1);
    const earlier = labsBefore([lab], labs);
    const round = new LabRound(
      { labs: [lab], earlier, folder: await solutionAfter(step), isWhole: true, past: [] },
      { workers: inThisProcess, signal: new AbortController().signal },
    );
    await round.play();
    const { results } = round;
    const text = closingLines(results, { size: null, paint: (_, line) => line }).join('\n');

    // As its handout says, step 1 of lab 3D allows stale reads.
    const broken = earlier.filter((one) => !isPassed(one, results)).map(({ id }) => id);
    expect(broken).toEqual(step === '3D-1' ? ['3C'] : []);
    expect(passing.map((part) => isPassed(part, results))).not.toContain(false);
    expect(text).toContain(work ? `Next step, ${work} of` : `Lab ${lab.id} is done: 100 of 100`);
    if (passing.length === number) return;
    const [, first, last = first] = /Read steps? (\d+)(?: to (\d+))?/.exec(text) ?? [];
    expect(Number(first)).toBeLessThanOrEqual(number + 1);
    expect(Number(last)).toBe(passing.length);
  },
);

it.each(
  shard(
    stepMistakes,
    stepMistakes.filter(({ step }) => step.startsWith('2A')),
  ),
)('step $step fails with its mistake $name', async ({ step, edit }) => {
  const { lab, number } = parseStep(step);
  const player = new SuitePlayer(lab, await solutionAfter(step, [edit]));
  for (const { id } of pathOf(lab, true)[number - 1]?.scenarios ?? [])
    if ((await player.grade(id)).verdict !== 'passed') return;
  expect.fail('all scenarios of the step pass');
});

describeSlow('what the handouts promise', () => {
  it.each(['2B-7', '2B'])('the experiment of 2B step 7 shows Figure 8, after %s', async (step) => {
    const find = ' && termAt(state, n) === state.currentTerm';
    const text = await outputOf(await runAfter(step, { file: 'commit.ts', find, replace: '' }));
    expect(text.match(/^2B\.\d+ \S+:/gm)).toEqual(['2B.37 figure-8:']);
    expect(text).toContain('Next step, 7 of 10');
  });

  it('a loop down to index 1 is told about the large index', async () => {
    const edit = { file: 'replication.ts', find: 'i > base(s)', replace: 'i > 0' };
    const run = { scenario: scenarioIn(labs, '2D.52'), subject: await subjectAfter('2D', edit) };
    const { text } = play({ ...run, properties: [], seed: 1 });
    expect(text).toMatch(/takes too long .* snapshot ends at index \d{8}/);
  });
});
