/**
 * Autolab: two lines of JSON on standard output, feedback and scores.
 *
 * The problems in the Autolab assessment must be named after the labs, such as `2A`.
 */
import type { Results } from './results.ts';
import { type FormatContext, lossTests, testResultsOfLab, titleOf } from './test-result.ts';

export function autolab(results: Results, context: FormatContext): string {
  const stages = results.labs.map((lab) => [
    `Lab ${lab.id}`,
    Object.fromEntries([
      ...lossTests([lab]).map(({ text }) => ['Lost points', { passed: false, hint: text }]),
      ...testResultsOfLab(lab, context).map((test) => {
        const passed = test.status === 'passed';
        const hint = test.text;
        return [titleOf(test), passed ? { passed } : { passed, hint }];
      }),
    ]),
  ]);
  const feedback = {
    _presentation: 'semantic',
    stages: results.labs.map(({ id }) => `Lab ${id}`),
    ...Object.fromEntries(stages),
  };
  const scores = Object.fromEntries(results.labs.map(({ id, earned }) => [id, earned]));
  return `${JSON.stringify(feedback)}\n${JSON.stringify({ scores })}\n`;
}
