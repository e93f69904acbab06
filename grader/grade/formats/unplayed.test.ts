import { expect, it } from 'vitest';
import { lab } from '../../../labs/2A/lab.ts';
import { gradeAll, gradeLab, gradeScenario } from '../../run/points.ts';
import { failureText, seedsText } from '../../run/report/failure-text.ts';
import { lossLines } from '../../run/report/losses.ts';
import { resultWithoutRun } from '../../run/verdict.ts';
import { redactFor } from './redact.ts';

const about = { id: '2A.2', name: 'votes', title: 'Votes', kind: 'safety', points: 2 } as const;
const run = resultWithoutRun({ scenario: about.id, seed: 2 }, 'out of budget', '', 'not played');

it('a seed with a habit counts as played', () => {
  const habit = resultWithoutRun({ scenario: about.id, seed: 1 }, 'wrong', '');
  const scenario = gradeScenario(about, [{ ...habit, isExcused: true }, run]);
  expect(failureText({ scenario, run, replay: null })).toContain('1 of its 2 seeds did not run.');
  expect(lossLines(gradeLab(lab, [scenario])).join()).toContain('2A.2 did not finish');
});

it('hidden seeds that were not played have not failed', () => {
  const grade = gradeLab(lab, [gradeScenario(about, [{ ...run, seed: 1 }, run])]);
  const [hidden] = redactFor('student', gradeAll('ada', null, [grade])).labs;
  expect(hidden?.scenarios.map(seedsText)).toEqual(['Passed with 0 of 2 seeds.']);
});
