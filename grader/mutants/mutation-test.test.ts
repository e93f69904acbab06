import { describe, expect, it } from 'vitest';
import { mutants } from './mutants.ts';
import { mutationTest } from './mutation-test.ts';
import { resultLine } from './report.ts';
import { testedRafts } from './tested-rafts.ts';
import { variants } from './variants.ts';

describe('the tables', () => {
  it('have enough mutants and variants, each with its own id', () => {
    const count = (lab: string): number => mutants.filter((mutant) => mutant.lab === lab).length;
    expect(count('2A')).toBeGreaterThanOrEqual(40);
    expect(count('2B')).toBeGreaterThanOrEqual(40);
    expect(count('2C')).toBeGreaterThanOrEqual(40);
    expect(count('2D')).toBeGreaterThanOrEqual(45);
    expect(count('2E')).toBeGreaterThanOrEqual(40);
    expect(mutants.length).toBeGreaterThanOrEqual(230);
    expect(variants.length).toBeGreaterThanOrEqual(45);
    const ids = testedRafts.map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
    expect(ids.filter((id) => !/^[a-z0-9]+(-[a-z0-9]+)*$/.test(id))).toEqual([]);
  });

  it('have a story and a source for each mutant', () => {
    const silent = mutants.filter(({ story, source }) => !story.endsWith('.') || source === '');
    expect(silent.map(({ id }) => id)).toEqual([]);
  });
});

describe('the result of a mutant names the fewest scenarios that find it in a grading', () => {
  it.each([
    ['votes-for-everybody', [1], 'killed by 3 scenarios, first 2A.12 '],
    ['votes-for-everybody', [1, 1_001], 'killed by at least 2 scenarios in each grading, first '],
    ['lonely-server-waits', [1], 'killed by 1 scenario with 3 seeds or more, first 2A.6 '],
  ] as const)('%s with the seeds from %j', async (id, bases, text) => {
    const [result] = await mutationTest({
      rafts: mutants.filter((one) => one.id === id),
      labs: ['2A'],
      only: ['2A.6', '2A.12', '2A.13', '2A.34'],
      bases,
    });
    expect(result && resultLine(result)).toContain(text);
  });
});
