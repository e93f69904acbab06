/**
 * PrairieLearn: `/grade/results/results.json` of an external grader.
 *
 * A submission that cannot be loaded is marked as not gradable, so that it costs no attempt.
 */
import type { Results } from './results.ts';
import { fitInto } from './size-limit.ts';
import {
  type FormatContext,
  interruptionText,
  loadingErrorTexts,
  lossReport,
  lossTests,
  type TestResult,
  testResults,
  titleOf,
  unplayable,
} from './test-result.ts';
import { atMost, jsonDocument } from './text.ts';

/** PrairieLearn rejects documents over 1 MB. */
const BYTES_MAX = 900_000;
const MESSAGE_LENGTH_MAX = 2_000;
const REPORT_LENGTH_MAX = 10_000;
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
  return fitInto(BYTES_MAX, testResults(results, context), (tests) => write(results, tests));
}

function write(results: Results, tests: readonly TestResult[]): string {
  // PrairieLearn shows the sum of the tests beside the score.
  const deductions = lossTests(results.labs)
    .filter(({ score }) => score < 0)
    .map(({ name, score, text }) => ({
      name,
      description: 'Points lost beyond those of the scenarios',
      points: score,
      max_points: 0,
      message: text,
      output: '',
    }));
  return jsonDocument({
    gradable: true,
    score: results.points === 0 ? 0 : results.earned / results.points,
    message: [
      `${results.earned} of ${results.points} points`,
      ...loadingErrorTexts(results).map((text) => atMost(ERROR_LENGTH_MAX, text)),
      interruptionText(results),
      ...results.labs.flatMap(lossReport),
    ]
      .filter((line) => line !== '')
      .join('\n'),
    tests: [
      ...tests.map((test) => ({
        name: titleOf(test),
        description: test.scenario.title,
        points: test.scenario.earned,
        max_points: test.scenario.points,
        message: atMost(MESSAGE_LENGTH_MAX, test.reason),
        output: atMost(test.hasReport ? REPORT_LENGTH_MAX : MESSAGE_LENGTH_MAX, test.text),
      })),
      ...deductions,
    ],
  });
}
