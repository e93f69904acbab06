import { describe, expect, it } from 'vitest';
import { mutants } from './mutants.ts';
import { mutationTest } from './mutation-test.ts';
import { resultLine } from './report.ts';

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
