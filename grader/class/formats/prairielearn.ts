/**
 * PrairieLearn: `/grade/results/results.json` of an external grader.
 *
 * A submission that cannot be loaded is marked as not gradable, so that it costs no attempt.
 */
import { capText } from '../../run/report/failure-text.ts';
import type { Results } from './results.ts';
import {
  type FormatContext,
  interruptionText,
  loadingErrorTexts,
  testResults,
  titleOf,
  unplayable,
} from './test-result.ts';
import { atMost, jsonDocument } from './text.ts';

/** PrairieLearn rejects documents over 1 MB. These limits keep ours well below that. */
const OUTPUT_LENGTH_MAX = 2_000;
const ERROR_LENGTH_MAX = 10_000;

export function prairielearn(results: Results, context: FormatContext): string {
  const error = unplayable(results);
  if (error !== null) {
    return jsonDocument({
      gradable: false,
      score: 0,
      format_errors: [atMost(ERROR_LENGTH_MAX, error)],
    });
  }
  return jsonDocument({
    gradable: true,
    score: results.points === 0 ? 0 : results.earned / results.points,
    message: [
      `${results.earned} of ${results.points} points`,
      ...loadingErrorTexts(results).map((text) => atMost(ERROR_LENGTH_MAX, text)),
      interruptionText(results),
      ...results.labs.map(capText),
    ]
      .filter((line) => line !== '')
      .join('\n'),
    tests: testResults(results, context).map((test) => ({
      name: titleOf(test),
      description: test.scenario.title,
      points: test.scenario.earned,
      max_points: test.scenario.points,
      message: atMost(OUTPUT_LENGTH_MAX, test.reason),
      output: atMost(OUTPUT_LENGTH_MAX, test.text),
    })),
  });
}
