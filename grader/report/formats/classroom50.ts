/**
 * classroom50: `result.json` with the schema `classroom50/result/v1`.
 *
 * Its scores must be integers, so every score is in tenths of a point.
 */
import { type Results, ResultsError } from './results.ts';
import { type FormatContext, testResults, titleOf } from './test-result.ts';
import { jsonDocument } from './text.ts';

/** The environment variables that classroom50's workflow sets. */
const NEEDED = [
  'CLASSROOM',
  'ASSIGNMENT',
  'SUBMISSION_TAG',
  'USERNAME',
  'COMMIT_URL',
  'RELEASE_URL',
  'REVIEW_URL',
] as const;

export function classroom50(results: Results, context: FormatContext): string {
  const missing = NEEDED.filter((name) => (context.environment[name] ?? '') === '');
  if (missing.length > 0) {
    throw new ResultsError(
      `environment variables are missing: ${missing.join(', ')}; run it in a classroom50 workflow`,
    );
  }
  const value = (name: (typeof NEEDED)[number]): string => context.environment[name] ?? '';
  return jsonDocument({
    schema: 'classroom50/result/v1',
    classroom: value('CLASSROOM'),
    assignment: value('ASSIGNMENT'),
    usernames: value('USERNAME')
      .split(',')
      .map((name) => name.trim()),
    submission: value('SUBMISSION_TAG'),
    commit: value('COMMIT_URL'),
    release: value('RELEASE_URL'),
    review: value('REVIEW_URL'),
    datetime: context.now,
    score: tenths(results.earned),
    'max-score': tenths(results.points),
    tests: testResults(results, context).map((test) => ({
      'test-name': titleOf(test),
      passed: test.status === 'passed',
      score: tenths(test.scenario.earned),
      'max-score': tenths(test.scenario.points),
    })),
  });
}

function tenths(points: number): number {
  return Math.round(points * 10);
}
