/** Results without a grading, and a look-up that must succeed. */
import { labs } from '../../../labs/index.ts';
import { gradeAll, gradeLab, gradeScenario } from '../../run/points.ts';
import { resultWithoutRun } from '../../run/verdict.ts';

export function nth<T>(items: readonly T[], at = 0): T {
  const item = items[at];
  if (item === undefined) throw new Error(`there is no item ${at}`);
  return item;
}

/** Returns the results of a lab with ten scenarios of ten points each. */
export function resultsWith(id: string, points: number) {
  const lab = nth(labs.filter((one) => one.id === id));
  const scenarios = lab.scenarios.slice(0, 10).map((one) => ({ ...one, points: 10 }));
  const grades = scenarios.map((one, at) => {
    const verdict = at < points / 10 ? 'passed' : 'no progress';
    return gradeScenario(one, [resultWithoutRun({ scenario: one.id, seed: 1 }, verdict, '')]);
  });
  return gradeAll('ada', 1, [gradeLab({ ...lab, scenarios }, grades)]);
}
