import { describe, expect, it } from 'vitest';
import { seedsOf } from './seeds.ts';

const scenario = { id: '2A.1', seeds: 4 };

describe('the seeds of a scenario', () => {
  it('follow the first one, in the number of the scenario or the command line', () => {
    expect(seedsOf(scenario, { firstSeed: 1 })).toEqual([1, 2, 3, 4]);
    expect(seedsOf(scenario, { firstSeed: 10, seeds: 2 })).toEqual([10, 11]);
  });

  it('come from a salt, are all different, and can be typed after --seed', () => {
    const seeds = seedsOf({ id: '2A.1', seeds: 1_000 }, { firstSeed: 1, salt: 'pepper' });
    expect(new Set(seeds).size).toBe(1_000);
    for (const seed of seeds) expect(seed).toSatisfy((one: number) => one >= 1 && one <= 1e9);
  });

  it.each([2, 3, 5, 11])('take %i cases in the same turns with a salt as without', (cases) => {
    const turns = (salt: { salt?: string }) =>
      seedsOf({ id: '2D.48', seeds: 11 }, { firstSeed: 1, ...salt }).map((seed) => seed % cases);
    expect(turns({ salt: 'pepper' })).toEqual(turns({}));
  });

  it('are the same for the same salt and scenario', () => {
    const salted = (salt: string, id = '2A.1') => seedsOf({ id, seeds: 4 }, { firstSeed: 1, salt });
    expect(salted('pepper')).toEqual(salted('pepper'));
    expect(salted('pepper')).not.toEqual(salted('sugar'));
    expect(salted('pepper')).not.toEqual(salted('pepper', '2A.2'));
    expect(salted('a', 'b/c')).not.toEqual(salted('a/b', 'c'));
  });
});
