import { describe, expect, it } from 'vitest';
import { mutants } from './mutants.ts';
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
