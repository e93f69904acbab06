import { expect, it } from 'vitest';
import { type RunResult, resultWithoutRun } from '../run/verdict.ts';
import { KEPT_EVENTS_MAX, KeptRuns } from './kept-runs.ts';

const code = {};
const failed = resultWithoutRun({ scenario: '2A.41', seed: 1 }, 'wrong', '');

it('keeps only the last run of some code, and gives it away once', () => {
  const runs = new KeptRuns<string>();
  runs.keep(code, { ...failed, seed: 2 }, 'first');
  runs.keep(code, failed, 'last');
  expect(runs.take(code, { ...failed, seed: 2 })).toBeUndefined();
  expect(runs.take(code, { ...failed, scenario: '2A.1' })).toBeUndefined();
  expect(runs.take({}, failed)).toBeUndefined();
  expect(runs.take(code, failed)).toBe('last');
  expect(runs.take(code, failed)).toBeUndefined();
});

it.each<Partial<RunResult>>([
  { verdict: 'passed' },
  { verdict: 'nondeterministic' },
  { events: KEPT_EVENTS_MAX + 1 },
])('does not keep a run with %j', (change) => {
  const runs = new KeptRuns<string>();
  runs.keep(code, { ...failed, ...change }, 'run');
  expect(runs.take(code, failed)).toBeUndefined();
});
