/** Exercism: `results.json` of a test runner, version 3. It has no points and shows only the first failure. */
import type { Results } from './results.ts';
import { fitInto } from './size-limit.ts';
import {
  type FormatContext,
  type TestResult,
  testResults,
  titleOf,
  unplayable,
} from './test-result.ts';
import { atMost, jsonDocument } from './text.ts';

const BYTES_MAX = 500_000;
/** The maximum size of the document's own message, in bytes. */
const MESSAGE_LENGTH_MAX = 65_535;
/** The maximum length of a test's message in characters, without and with a report. */
const TEST_MESSAGE_LENGTH_MAX = 2_000;
const REPORT_LENGTH_MAX = 10_000;
/** The maximum size of a character in UTF-8, in bytes. */
const BYTES_OF_A_CHARACTER_MAX = 4;

export function exercism(results: Results, context: FormatContext): string {
  const error = unplayable(results);
  if (error !== null) {
    const message = atMost(Math.floor(MESSAGE_LENGTH_MAX / BYTES_OF_A_CHARACTER_MAX), error);
    return jsonDocument({ version: 3, status: 'error', message, tests: [] });
  }
  const tests = testResults(results, context);
  const first = tests.find(({ status }) => status !== 'passed');
  return fitInto(BYTES_MAX, tests, (shown) =>
    jsonDocument({
      version: 3,
      status: first === undefined ? 'pass' : 'fail',
      message: null,
      // Exercism shows only the first failure, so that one keeps its text even if `fitInto` has cut it.
      tests: shown.map((test) => testOf(test.scenario === first?.scenario ? first : test, results)),
    }),
  );
}

/** The task's number is the position of the lab among the graded ones. */
function testOf(test: TestResult, { labs }: Results): object {
  const passed = test.status === 'passed';
  const length = test.hasReport ? REPORT_LENGTH_MAX : TEST_MESSAGE_LENGTH_MAX;
  return {
    name: titleOf(test),
    status: passed ? 'pass' : 'fail',
    message: passed ? null : atMost(length, test.text),
    test_code: test.replay ?? test.scenario.title,
    task_id: labs.indexOf(test.lab) + 1,
  };
}
