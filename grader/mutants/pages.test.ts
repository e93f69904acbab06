import { expect, it } from 'vitest';
import { play } from '../run/play.ts';
import { gradeScenario } from '../run/points.ts';
import { failuresOf } from '../run/report/failures.ts';
import { failureReport, unpainted } from '../run/report/terminal.ts';
import { expectQuote, INDENTED_BLOCK, withoutPlaces } from '../testing/quotes.test-helper.ts';
import { describeFailure } from '../worker/local/in-process.ts';
import { allRaftLabs as labs } from './labs.ts';
import { subjectWith } from './rafts.test-helper.ts';

it.each(labs)('the scenarios of lab $id have 100 points and different ids', ({ scenarios }) => {
  expect(scenarios.reduce((sum, { points }) => sum + points, 0)).toBe(100);
  expect(new Set(scenarios.map(({ id }) => id)).size).toBe(scenarios.length);
});

it('the student guide quotes a real report', { tags: 'renew' }, async () => {
  const [labId, id, mutant] = ['2A', '2A.11', 'append-frees-the-vote'];
  const lab = labs.find((one) => one.id === labId);
  const scenario = lab?.scenarios.find((one) => one.id === id);
  if (lab === undefined || scenario === undefined) expect.fail(`there is no ${id}`);
  const submission = {
    folder: 'skeleton',
    subject: await subjectWith(mutant),
    specification: () => null,
  };
  const { properties } = lab;
  const runs = [1, 2, 3, 4].map((seed) => play({ scenario, seed, properties, ...submission }));
  const grade = gradeScenario(scenario, runs);
  const [failure] = failuresOf([grade]);
  if (failure === undefined) expect.fail(`${id} passed`);
  const { details } = describeFailure(failure, lab, submission);
  const report = failureReport({ ...details, replay: null }, unpainted);
  expectQuote(
    {
      page: 'docs/students/student-guide.md',
      after: '## How to read a failure',
      pattern: INDENTED_BLOCK,
    },
    withoutPlaces(report.join('\n')).replace(/^(?=.)/gm, '    '),
  );
});
