/** The deduction for habits, in each format. */
import { expect, it } from 'vitest';
import { readResults } from '../../class/formats/read-results.ts';
import { gradeAll, gradeLab, gradeScenario } from '../../run/points.ts';
import { resultsText } from '../../run/report/results.ts';
import { scenarioOf } from '../../run/scenarios.test-helper.ts';
import { resultWithoutRun } from '../../run/verdict.ts';
import { formatsOfOne } from './index.ts';
import { redactFor } from './redact.ts';
import { context } from './samples.test-helper.ts';

function excused(id: string, rule: string) {
  const scenario = scenarioOf(() => {}, {
    id,
    points: 50,
    ...(id.includes('P') && { isPrivate: true }),
  });
  const run = {
    ...resultWithoutRun({ scenario: id, seed: 1 }, 'wrong', 'seen'),
    rule: { id: rule, sentence: 'A rule.', paper: '§0', caps: false },
    events: 5,
    harmless: [rule],
    isExcused: true,
  } as const;
  return gradeScenario(scenario, [run]);
}

const lab = { id: '2A', title: 'Elections', basis: [], properties: [], scenarios: [] };
const grades = [excused('2A.1', 'open-rule'), excused('2A.P1', 'private-rule')];
const resultsWith = (firstSeed: number | null) =>
  readResults(resultsText(gradeAll('ada', firstSeed, [gradeLab(lab, grades)])));
const results = resultsWith(1);
const written = (name: string, from = results) => formatsOfOne.get(name)?.(from, context) ?? '';

const WITHOUT_TOTAL = ['exercism', 'sarif'];

it.each([...formatsOfOne.keys()].filter((name) => !WITHOUT_TOTAL.includes(name)))(
  '%s has the points after it',
  (name) => {
    const text = /^[\w+/=]+\n$/.test(written(name)) ? atob(written(name)) : written(name);
    expect(text).toMatch(/\b(0\.)?960?\b/);
  },
);

it('the tests of GitHub Classroom add up to the points', () => {
  const { tests } = JSON.parse(atob(written('github-classroom')));
  expect(tests.map(({ score }: { score: number }) => score)).toEqual([50, 50, -4]);
});

it.each([
  [1, '−4 points: the deduction for broken rules (open-rule, and any in private scenarios).'],
  [null, '−4 points: the deduction for broken rules in hidden tests.'],
])('a student learns no rule of a hidden run, with the first seed %s', (firstSeed, text) => {
  const shown = redactFor('student', resultsWith(firstSeed));
  expect(written('gradescope', shown)).toContain(text);
  expect(JSON.stringify(shown)).not.toContain('private-rule');
});
