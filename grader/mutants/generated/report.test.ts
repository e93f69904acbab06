import { describe, expect, it } from 'vitest';
import { change } from '../mutant.ts';
import type { GeneratedResult, MutantOutcome } from './outcomes.ts';
import { isSettled, meetsTarget, outcomeLines, outcomeSummary } from './report.ts';
import { verdicts } from './verdicts.ts';

function resultOf(outcome: MutantOutcome, text = ''): GeneratedResult {
  const host = { kind: 'variant', id: 'reference', story: '', edits: [] } as const;
  const place = {
    id: 'reference/log.ts:41:7:2',
    key: '',
    name: 'log.ts f: a < b',
    source: '',
    line: 41,
    column: 7,
    number: 2,
  };
  const texts = { old: 'a <\n    b', new: 'a <= b', edit: change.log('<', '<=') };
  return { mutant: { host, ...place, ...texts }, outcome, text };
}

function resultsOf(counts: Partial<Record<MutantOutcome, number>>): readonly GeneratedResult[] {
  return Object.entries(counts).flatMap(([outcome, length]) =>
    Array.from({ length }, () => resultOf(outcome as MutantOutcome)),
  );
}

describe('the report on generated mutants', () => {
  it('shows the place of a survivor, its change, and what refuted it', () => {
    expect(outcomeLines(resultOf('refuted', 'a search'))).toEqual([
      'reference/log.ts:41:7:2  survives and is refuted (wrong)',
      '  - a < b',
      '  + a <= b',
      '  a search',
      '  Name in verdicts.json: "log.ts f: a < b"',
    ]);
  });

  it('lists a mutant that has a verdict and is caught, and hides a cleared one', () => {
    const [{ reason, mutants } = expect.fail()] = verdicts;
    const caught = resultOf('caught');
    const stale = { ...caught, mutant: { ...caught.mutant, name: mutants[0] ?? '' } };
    const results = [caught, stale, resultOf('cleared'), resultOf('unrefuted')];
    expect(results.map(isSettled)).toEqual([true, false, true, false]);
    expect(outcomeLines(stale).at(-1)).toContain(reason);
  });

  it('counts only caught and refuted mutants in the share', () => {
    const results = resultsOf({
      caught: 3,
      searched: 2,
      refuted: 1,
      differs: 4,
      unrefuted: 7,
      unloadable: 4,
    });
    expect(outcomeSummary(results)).toEqual([
      'Refuted survivors: reference/log.ts:41:7:2',
      '',
      '    3  caught by a hand-written scenario',
      '    2  caught only by the search scenario',
      '    1  survives and is refuted (wrong)',
      '    4  survives, not refuted, but differs from a model',
      '    7  survives, not refuted',
      '    4  does not load (not counted)',
      '',
      'The grade catches 5 of 6 wrong mutants: 83.33 %. The target is 99.5 %.',
      'If each difference from a model counts as wrong: 5 of 10, 50.00 %.',
    ]);
  });

  it.each([
    [{ caught: 198, searched: 1, refuted: 1 }, true],
    [{ caught: 198, refuted: 1, unloadable: 9, unrefuted: 9 }, false],
    [{ unrefuted: 1 }, true],
    [{ caught: 999, unjudged: 1 }, false],
  ])('%j meets the target: %s', (counts, expected) => {
    expect(meetsTarget(resultsOf(counts))).toBe(expected);
  });
});
