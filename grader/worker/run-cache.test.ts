import { expect, it } from 'vitest';
import { type RunResult, resultWithoutRun } from '../run/verdict.ts';
import { CACHED_EVENTS_MAX, RunCache } from './run-cache.ts';

const code = {};
const failed = resultWithoutRun({ scenario: '2A.41', seed: 1 }, 'wrong', '');

it('caches only the last run of some code, and gives it away once', () => {
  const runs = new RunCache<string>();
  runs.add(code, { ...failed, seed: 2 }, 'first');
  runs.add(code, failed, 'last');
  expect(runs.take(code, { ...failed, seed: 2 })).toBeUndefined();
  expect(runs.take(code, { ...failed, scenario: '2A.1' })).toBeUndefined();
  expect(runs.take({}, failed)).toBeUndefined();
  expect(runs.take(code, failed)).toBe('last');
  expect(runs.take(code, failed)).toBeUndefined();
});

it.each<Partial<RunResult>>([
  { verdict: 'passed' },
  { verdict: 'nondeterministic' },
  { events: CACHED_EVENTS_MAX + 1 },
])('does not keep a run with %j', (change) => {
  const runs = new RunCache<string>();
  runs.add(code, { ...failed, ...change }, 'run');
  expect(runs.take(code, failed)).toBeUndefined();
});
