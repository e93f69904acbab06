import { describe, expect, it } from 'vitest';
import { unpainted } from '../../run/report/terminal.ts';
import type { Rejection, TestedSubject } from './run-tests.ts';
import { isComplete, scoreLines, testRunLines } from './score.ts';
import type { TestSubject } from './test-subjects.ts';

const T1 = { id: 'T.1', name: 'first' };
const T2 = { id: 'T.2', name: 'second' };

function tested(
  id: string,
  kind: TestSubject['kind'],
  ...by: readonly (typeof T1)[]
): TestedSubject {
  const bundle = { name: id, code: '', sourceMap: '', insertions: [] };
  const rejections = by.map((scenario): Rejection => {
    return { scenario, seed: 3, verdict: 'wrong', rule: 'a-rule', text: 'seen', steps: [] };
  });
  return { raft: { id, kind, story: `The story of ${id}.`, bundle }, rejections };
}

const three = [
  tested('w1', 'wrong', T1),
  tested('w2', 'wrong', T1, T2),
  tested('w3', 'wrong'),
] as const;

it('a test run is complete only if it exposes every wrong Raft, and has no fault of its own', () => {
  const rafts = [tested('r1', 'right'), tested('w1', 'wrong', T1)];
  const run = { scenarios: [T1, T2], setAside: [], rafts };
  expect(isComplete(run)).toBe(true);
  expect(isComplete({ ...run, rafts: [...rafts, tested('w2', 'wrong')] })).toBe(false);
  expect(isComplete({ ...run, rafts: [...rafts, tested('r2', 'right', T1)] })).toBe(false);
  expect(isComplete({ ...run, setAside: [{ ...T2, text: 'throws', raft: 'r1' }] })).toBe(false);
});

describe('the lines of a test run', () => {
  it('name each Raft, each scenario and the totals', () => {
    const rafts = [tested('r1', 'right', T2), tested('r2', 'right'), ...three];
    const setAside = [{ id: 'T.3', name: 'third', text: 'throws Error: up', raft: 'r1' }];
    const scenarios = [T1, T2, { id: 'T.3', name: 'third' }];
    const run = { scenarios, setAside, rafts };
    const lines = [...testRunLines(run, unpainted), ...scoreLines(run, unpainted)];
    expect(lines).toEqual([
      'REJECTED     correct r1, by T.2',
      '             T.2 seed 3: wrong: a-rule: seen',
      'accepted     correct r2',
      'exposed      wrong w1, by T.1',
      '             T.1 seed 3: wrong: a-rule: seen',
      'exposed      wrong w2, by T.1 T.2',
      '             T.1 seed 3: wrong: a-rule: seen',
      'not exposed  wrong w3',
      '             The story of w3.',
      '',
      'T.1 first exposes 2 of the wrong Rafts (1 that no other scenario exposes), and rejects 0 of the correct ones',
      'T.2 second exposes 1 of the wrong Rafts (0 that no other scenario exposes), and rejects 1 of the correct ones',
      'T.3 third is set aside and counts for nothing: on r1 it throws Error: up',
      '',
      'Lab 2T: 2 of 3 wrong Rafts are exposed, and 1 of 2 correct Rafts are rejected.',
    ]);
  });
});
