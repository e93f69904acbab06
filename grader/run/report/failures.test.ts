import { expect, it } from 'vitest';
import { sample, unloaded } from '../../grade/formats/samples.test-helper.ts';
import type { ScenarioGrade } from '../points.ts';
import { resultWithoutRun } from '../verdict.ts';
import { distinct, failuresOf } from './failures.ts';
import { failureReport, unpainted } from './terminal.ts';

const scenarios = sample().labs.flatMap((lab) => lab.scenarios);
const ids = (all: readonly ScenarioGrade[]): readonly string[] =>
  failuresOf(all).map(({ scenario }) => scenario.id);

/** A scenario whose second seed broke a rule, after a first one without progress. */
function brokenLater(id = '2A.3'): ScenarioGrade {
  const [first, , broken] = scenarios;
  if (first === undefined || broken?.violation === null || broken === undefined) {
    throw new Error('the sample has changed');
  }
  const runs = { seeds: 4, passed: 1, failedSeeds: [1, 2, 3] };
  return { ...broken, ...runs, id, verdict: 'no progress', failure: first.failure };
}

it('leaves out scenarios that passed or were not judged', () => {
  expect(ids(scenarios)).toEqual(['2A.1', '2A.3']);
  expect(ids(unloaded().labs.flatMap((lab) => lab.scenarios))).toEqual(['2A.1']);
});

it('shows the run that broke a rule, and names the seeds of the others', () => {
  const [failure] = failuresOf([brokenLater()]);
  expect(failure?.result).toMatchObject({ verdict: 'wrong', seed: 2, rule: { id: 'one-vote' } });
  if (failure === undefined) return;
  const { scenario, result: run } = failure;
  expect(failureReport({ scenario, run, replay: 'x' }, unpainted).slice(4, 6)).toEqual([
    '  Seed 2 failed after 0.000 s of virtual time, in restart on s1.',
    '  Passed with 1 of 4 seeds; failed with 1, 2, 3. Run it again:',
  ]);
});

it('shows a run without steps last', () => {
  const failures = [
    resultWithoutRun({ scenario: '2A.1', seed: 1 }, 'out of budget', '', 'killed'),
    resultWithoutRun({ scenario: '2A.2', seed: 1 }, 'no progress', ''),
  ].map((result) => ({ scenario: brokenLater(result.scenario), result }));
  expect(distinct(failures).map(({ scenario }) => scenario.id)).toEqual(['2A.2', '2A.1']);
});

it('shows each syntax error in a module', () => {
  const crashed = (id: string, text: string) => {
    const result = resultWithoutRun({ scenario: id, seed: 1 }, 'crashed', text);
    return { scenario: brokenLater(id), result };
  };
  const all = [crashed('2S.1', 'line 5'), crashed('2S.2', 'line 9'), crashed('2S.3', 'line 9')];
  expect(distinct(all).map(({ others }) => others)).toEqual([[], ['2S.3']]);
});

it('shows one failure for each rule, and those without progress last', () => {
  const [first] = scenarios;
  if (first === undefined) throw new Error('the sample is empty');
  const all = [first, { ...first, id: '2A.9' }, brokenLater(), brokenLater('2A.10')];
  expect(failuresOf(all)).toHaveLength(4);
  const failures = distinct(failuresOf(all));
  expect(failures.map(({ scenario, others }) => [scenario.id, others])).toEqual([
    ['2A.3', ['2A.10']],
    ['2A.1', []],
    ['2A.9', []],
  ]);
  const [{ scenario, result: run, others } = expect.fail()] = failures;
  const text = failureReport({ scenario, run, others, replay: null }, (_, line) => line);
  expect(text.at(-1)).toBe('  1 more scenario fails with one-vote: 2A.10.');
});

it("shows a plain rule before the specification's verdict, even if its run is longer", () => {
  const [plain = expect.fail()] = failuresOf([brokenLater()]);
  const rule = { id: 'allowed-steps', sentence: '', paper: '' };
  const specified = {
    ...plain,
    result: { ...plain.result, rule, events: plain.result.events - 1 },
  };
  const ordered = distinct([specified, plain]).map(({ result }) => result.rule?.id);
  expect(ordered).toEqual(['one-vote', 'allowed-steps']);
});
