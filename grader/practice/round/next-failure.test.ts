import { expect, it } from 'vitest';
import { gradeScenario } from '../../run/points.ts';
import { scenarioOf } from '../../run/scenarios.test-helper.ts';
import { resultWithoutRun } from '../../run/verdict.ts';
import { nextFailure } from './next-failure.ts';
import { RUNS } from './runs.test-helper.ts';

/** Each step has one scenario, whose name says how it fails. */
async function next(points: number, steps: readonly (keyof typeof RUNS)[]) {
  const scenarios = steps.map((name, at) => scenarioOf(() => {}, { id: `0X.${at}`, name, points }));
  const lab = { id: '0X', title: '', basis: [], properties: [], scenarios };
  const found = await nextFailure(
    scenarios.map((one) => ({ lab, step: null, scenarios: [one] })),
    {
      async grade(_lab, scenario) {
        const run = resultWithoutRun({ scenario: scenario.id, seed: 1 }, 'passed', '');
        return gradeScenario(scenario, [{ ...run, ...RUNS[scenario.name as keyof typeof RUNS] }]);
      },
      async preview() {},
    },
  );
  return found?.grade.name;
}

it.each<[readonly (keyof typeof RUNS)[], string | undefined]>([
  [['habit', 'wasteful', 'stall', 'unsafe'], 'unsafe'],
  [['habit', 'wasteful', 'stall'], 'stall'],
  [['habit', 'wasteful', 'passed'], 'wasteful'],
  [['habit', 'passed'], 'habit'],
  [['stall', 'killed'], 'stall'],
  [['killed', 'habit'], 'habit'],
  [['passed', 'killed'], 'killed'],
  [['passed'], undefined],
])('a lab that is nearly done shows the worst of %j', async (steps, shown) => {
  expect(await next(2, steps)).toBe(shown);
});

it.each<[readonly (keyof typeof RUNS)[], string]>([
  [['stall', 'stall', 'unsafe'], 'stall'],
  [['habit', 'wasteful', 'stall'], 'wasteful'],
  [['habit', 'unsafe'], 'unsafe'],
  [['habit', 'stub'], 'habit'],
  [['stall', 'stub', 'unsafe'], 'stall'],
])('a lab that is under construction follows its steps: %j', async (steps, shown) => {
  expect(await next(20, steps)).toBe(shown);
});
