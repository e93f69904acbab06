import { expect, it } from 'vitest';
import { describeFailure } from '../grade/local/in-process.ts';
import { play } from '../run/play.ts';
import { gradeScenario } from '../run/points.ts';
import { failuresOf } from '../run/report/failures.ts';
import { failureReport } from '../run/report/terminal.ts';
import { allRaftLabs as labs } from './labs.ts';
import { pageOf, subjectWith } from './rafts.test-helper.ts';

it.each(labs)('the scenarios of lab $id have 100 points and different ids', ({ scenarios }) => {
  expect(scenarios.reduce((sum, { points }) => sum + points, 0)).toBe(100);
  expect(new Set(scenarios.map(({ id }) => id)).size).toBe(scenarios.length);
});

it('the student guide quotes a real report', async () => {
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
  const report = failureReport(details, (_style, text) => text);
  const page = pageOf('docs/students/student-guide.md');
  const start = page.indexOf(`\n    ${id} ${scenario.name}: `) + 1;
  const quoted = page
    .slice(start)
    .replace(/\n\n\S.*/s, '')
    .split('\n');
  const lines = quoted.map((line) => line.replace(/^ {4}/, '').replace(/ *\.\.\.$/, ''));
  expect(lines.length).toBeGreaterThan(15);
  expect(lines.filter((line) => !report.some((real) => real.startsWith(line)))).toEqual([]);
});
