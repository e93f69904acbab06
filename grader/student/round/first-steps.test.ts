import { expect, it } from 'vitest';
import { lab } from '../../../labs/2A/lab.ts';
import { gradeScenario } from '../../run/points.ts';
import { resultWithoutRun } from '../../run/verdict.ts';
import { awaitedScenario, summaryText } from './first-steps.ts';
import { brokenLabLines, type LabResults, noResults } from './results.ts';

/** The results of lab 2A if these scenarios pass, and all others call a stub. */
function resultsWith(...passed: readonly string[]): LabResults {
  const grades = lab.scenarios.map((scenario) => {
    const stub = resultWithoutRun({ scenario: scenario.id, seed: 1 }, 'not written yet', 'stub');
    const run = passed.includes(scenario.id) ? { ...stub, verdict: 'passed' as const } : stub;
    return [scenario.id, gradeScenario(scenario, [run])] as const;
  });
  const choice = { labs: [lab], earlier: [], folder: 'skeleton', isWhole: true, past: [] };
  return { ...noResults(choice), grades: new Map(grades) };
}

it('the first step is promised its points, and no scenario is said to have failed', () => {
  expect(awaitedScenario(lab, resultsWith('2A.6'))).toBe('2A.1');
  expect(summaryText(lab, resultsWith('2A.6'))).toBe(
    '1 of 8 steps and 1 of 41 scenarios passed. You get 2 points, once 2A.1 passes.',
  );
});

it('nothing is promised before the first success, or after the basic scenario', () => {
  expect(summaryText(lab, resultsWith())).toMatch(/This is worth 0 of 100 points\.$/);
  const results = resultsWith('2A.1', '2A.6');
  expect(awaitedScenario(lab, results)).toBeUndefined();
  expect(summaryText(lab, results)).toMatch(/^2 of 41 scenarios passed\. This is worth/);
});

it('a scenario that has not been played yet does not count as passed', () => {
  const results = resultsWith('2A.1');
  const grades = new Map([...results.grades].slice(0, 2));
  expect(brokenLabLines({ ...results, earlier: [lab], grades })).toEqual([
    '2A: 1 of 41 passed; 2A.2 fails.',
  ]);
});
