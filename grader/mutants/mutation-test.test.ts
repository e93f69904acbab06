import { describe, expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { LONG_MS, sample, TEST_ALL } from '../all-cases.test-helper.ts';
import type { TestedRaft } from './mutant.ts';
import { mutants } from './mutants.ts';
import { codeOf, isMisjudged, mutationTest } from './mutation-test.ts';
import { pageOf, rowsOf } from './rafts.test-helper.ts';
import { resultLine } from './report.ts';
import { testedRafts } from './tested-rafts.ts';
import { variants } from './variants.ts';

/** The first three killers of each mutant on the page. If none kills it, all other scenarios are played. */
const killers = new Map(
  rowsOf(pageOf('docs/mutants.md')).map((cells) => {
    return [cells[0], cells.at(-1)?.split(' ').slice(0, 3) ?? []] as const;
  }),
);

/** The mutants that survive and the variants that are blamed. */
async function misjudged(
  rafts: readonly TestedRaft[],
  options: { readonly seeds?: number; readonly labs?: readonly string[] } = {},
): Promise<readonly string[]> {
  const results = await mutationTest({
    rafts,
    labs: labs.map(({ id }) => id),
    bases: [1],
    brief: true,
    firstFor: ({ id }) => killers.get(`\`${id}\``) ?? [],
    ...options,
  });
  return results.filter(isMisjudged).map(({ raft, gradings }) => {
    const [failure] = gradings.flatMap(({ failures }) => failures);
    if (failure === undefined) return raft.id;
    return `${raft.id}: ${failure.scenario} seed ${failure.seed}: ${failure.text}`;
  });
}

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

  it('have only edits that fit the reference, and each Raft has its own code', async () => {
    const codes = new Map<string, string>();
    for (const raft of sample(testedRafts, 15)) {
      const { code } = await codeOf(raft);
      expect(codes.get(code), `${raft.id} has the code of another one`).toBe(undefined);
      codes.set(code, raft.id);
    }
  });
});

describe('the labs', () => {
  it('kill every mutant', { timeout: LONG_MS }, async () => {
    expect(await misjudged(sample(mutants, 10))).toEqual([]);
  });

  it.runIf(TEST_ALL).each(labs)('blame no variant in $id', { timeout: LONG_MS }, async ({ id }) => {
    expect(await misjudged(variants, { seeds: 1, labs: [id] })).toEqual([]);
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
