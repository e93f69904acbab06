/**
 * GitHub Classroom: the `result` output of a grading step, for version 1 of its reporter.
 *
 * The output is one line of base64. The reporter adds up the scores of the tests. It prints their `test_code`, and
 * `message` only for an error.
 */
import { toBase64 } from '@exodus/bytes/base64.js';
import type { LabGrade } from '../../run/points.ts';
import { noteLines } from '../../run/report/stored-note.ts';
import type { Results } from './results.ts';
import { fitInto } from './size-limit.ts';
import {
  type FormatContext,
  lossTests,
  type TestResult,
  testResults,
  titleOf,
  unplayable,
} from './test-result.ts';

/** The reporter reads an environment variable, which Linux limits to 131,072 bytes with its name. */
const BYTES_MAX = 130_000;

/**
 * GitHub's runner reads `::` and `##[` in a log as commands. A report quotes the submission, so a space is put into
 * these.
 */
const COMMAND_START = /:(?=:)|#(?=#\[)/g;

export function githubClassroom(results: Results, context: FormatContext): string {
  return fitInto(BYTES_MAX, testResults(results, context), (tests) => write(results, tests));
}

function write(results: Results, tests: readonly TestResult[]): string {
  const allPassed = tests.every(({ status }) => status === 'passed');
  const failsToLoad = unplayable(results) !== null;
  const statusOf = (passed: boolean): string => {
    if (failsToLoad) return 'error';
    return passed ? 'pass' : 'fail';
  };
  const document = {
    version: 1,
    status: statusOf(allPassed),
    max_score: results.points,
    tests: [
      ...tests.map((test) => ({
        name: titleOf(test),
        status: statusOf(test.status === 'passed'),
        score: test.scenario.earned,
        message: test.reason,
        test_code: test.hasReport ? test.text.replace(COMMAND_START, '$& ') : (test.replay ?? ''),
        ...NOWHERE,
      })),
      ...lossTests(results.labs).map(({ name, score, text }) => ({
        name,
        status: 'fail',
        score,
        message: text,
        test_code: text,
        ...NOWHERE,
      })),
      ...results.labs.flatMap(noteOf),
    ],
  };
  return `${toBase64(new TextEncoder().encode(JSON.stringify(document)))}\n`;
}

/** Returns a test without points that carries the note of a stored grade, if it has one. */
function noteOf({ id, scenarios }: LabGrade): readonly object[] {
  const message = noteLines(scenarios).join('\n');
  if (message === '') return [];
  return [
    { name: `Lab ${id}: note`, status: 'pass', score: 0, message, test_code: message, ...NOWHERE },
  ];
}

/** The reporter needs these fields, and does not show them. */
const NOWHERE = { filename: 'raft.ts', line_no: 0, duration: 0 } as const;
