/**
 * Classroom 50: `result.json` with the schema `classroom50/result/v1`.
 *
 * Its scores must be integers, so every score is in tenths of a point.
 */
import { type Results, ResultsError } from './results.ts';
import { type FormatContext, testResults, titleOf } from './test-result.ts';
import { jsonDocument } from './text.ts';

/** The environment variables that the runner of Classroom 50 sets, and that have no default. */
const NEEDED = [
  'CLASSROOM',
  'ASSIGNMENT',
  'SUBMISSION_TAG',
  'OWNER',
  'COMMIT_URL',
  'RELEASE_URL',
] as const;

export function classroom50(results: Results, context: FormatContext): string {
  const { environment } = context;
  // Earlier runners set only USERNAME. For a group, it has several names.
  const users = (environment['USERNAME'] ?? '').split(',').map((name) => name.trim());
  const defaults: FormatContext['environment'] = {
    OWNER: users[0],
    ASSIGNMENT_TYPE: users.length > 1 ? 'group' : 'individual',
    REVIEW_URL: environment['COMMIT_URL'],
  };
  const value = (name: string): string => environment[name] || defaults[name] || '';
  const missing = NEEDED.filter((name) => value(name) === '');
  if (missing.length > 0) {
    throw new ResultsError(
      `environment variables are missing: ${missing.join(', ')}; run it in an autograder of Classroom 50`,
    );
  }
  return jsonDocument({
    schema: 'classroom50/result/v1',
    classroom: value('CLASSROOM'),
    assignment: value('ASSIGNMENT'),
    assignment_type: value('ASSIGNMENT_TYPE'),
    owner: value('OWNER'),
    submission: value('SUBMISSION_TAG'),
    commit: value('COMMIT_URL'),
    release: value('RELEASE_URL'),
    review: value('REVIEW_URL'),
    // The schema allows no fraction of a second. The runner replaces this time with that of the commit.
    datetime: context.now.replace(/\.\d+Z$/, 'Z'),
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
