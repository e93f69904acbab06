/** The points of correct and wrong answers to lab 2S, and the feedback. */
import { expect, test } from 'vitest';
import { lab } from '../../../labs/2S/lab.ts';
import { invariants } from './invariants.ts';
import { EXERCISES, judged, SOLUTION, STUBS } from './judged.test-helper.ts';
import { rules } from './rules.ts';

test('the lab, the judge and the stubs have the same exercises, worth 100 points', () => {
  const stubs = [...STUBS.matchAll(/^(\w+).* == NotWrittenYet$/gm)].map(([, name]) => name);
  expect(stubs).toEqual(EXERCISES);
  expect(Object.keys({ ...rules, ...invariants })).toEqual(EXERCISES);
  expect(lab.scenarios.reduce((sum, { points }) => sum + points, 0)).toBe(100);
});

test('the model solution differs from the stubs only in the answers', () => {
  const answer = new RegExp(`^((?:${EXERCISES.join('|')})\\b.*? ==).*(?:\\n +.*)*`, 'gm');
  expect(SOLUTION.replace(answer, '$1 NotWrittenYet')).toBe(STUBS);
});

test('no stub passes', () => {
  const verdicts = EXERCISES.map((name) => judged(name, STUBS).verdict);
  expect(new Set(verdicts)).toEqual(new Set(['not written yet']));
});
