/**
 * CTRF, the Common Test Report Format. Points, seeds and rules are in `extra`.
 *
 * Durations are in virtual time, because the results contain no wall-clock times. `start` and `stop` are both the time
 * of the conversion.
 */
import type { Results } from './results.ts';
import {
  dataOf,
  type FormatContext,
  lossTests,
  type TestResult,
  testResults,
  titleOf,
} from './test-result.ts';
import { jsonDocument } from './text.ts';

const STATUS = {
  passed: 'passed',
  failed: 'failed',
  'not judged': 'skipped',
} as const;

export function ctrf(results: Results, context: FormatContext): string {
  const losses = lossTests(results.labs).map(({ lab, name, score, text }) => ({
    name,
    status: 'failed',
    duration: 0,
    suite: [`Lab ${lab.id} ${lab.title}`],
    message: text,
    rawStatus: 'lost points',
    tags: [lab.id],
    extra: { points: 0, score },
  }));
  const tests = [...testResults(results, context).map(testOf), ...losses];
  const count = (wanted: string): number => tests.filter(({ status }) => status === wanted).length;
  const now = Date.parse(context.now);
  return jsonDocument({
    reportFormat: 'CTRF',
    specVersion: '0.0.0',
    timestamp: context.now,
    generatedBy: 'raft-lab-kit',
    results: {
      tool: { name: 'raft-lab-kit' },
      summary: {
        tests: tests.length,
        passed: count('passed'),
        failed: count('failed'),
        skipped: count('skipped'),
        pending: 0,
        other: 0,
        suites: results.labs.length,
        start: now,
        stop: now,
        extra: { points: results.points, earned: results.earned, firstSeed: results.firstSeed },
      },
      tests,
    },
  });
}

interface CtrfTest {
  readonly status: string;
  readonly [field: string]: unknown;
}

function testOf(test: TestResult): CtrfTest {
  const { lab, scenario, reason, text } = test;
  return {
    name: titleOf(test),
    status: STATUS[test.status],
    duration: Math.round(scenario.virtualMs),
    suite: [`Lab ${lab.id} ${lab.title}`],
    ...(reason === '' ? {} : { message: reason }),
    ...(text === '' ? {} : { trace: text }),
    rawStatus: scenario.verdict,
    tags: [lab.id, scenario.kind],
    extra: dataOf(test),
  };
}
