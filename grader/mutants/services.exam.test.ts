import { describe, expect, it } from 'vitest';
import { allLabs } from '../../labs/optional.ts';
import { serviceLabs } from '../run/lab.ts';
import { shard } from '../testing/exam.test-helper.ts';
import { playGradings } from './gradings.ts';
import { recordedKills } from './killers.ts';
import { labsOf } from './labs.ts';
import type { TestedRaft } from './mutant.ts';
import { type MutationTestOptions, planFor } from './mutation-test.ts';
import { correctServices, wrongServices } from './services.ts';

const scenarios = serviceLabs(allLabs).flatMap((lab) => lab.scenarios);

/** The failures of one grading, which ends at the first one. */
async function failuresOf(
  tested: TestedRaft,
  options: Omit<MutationTestOptions, 'rafts' | 'bases'>,
) {
  const plan = await planFor(tested, { ...options, bases: [1] });
  const [grading] = playGradings({ ...plan, extent: 'brief' }, allLabs, () => null);
  return grading?.failures;
}

describe('the labs', () => {
  it.each(shard(wrongServices, wrongServices))('take points from $id', async (mutant) => {
    const firstFor = () => recordedKills(mutant).killers;
    expect(await failuresOf(mutant, { labs: [mutant.lab], firstFor })).toHaveLength(1);
  });

  // The searches are left to `raft-lab mutants --services --variants`, because they take most of the time.
  it.each(shard(correctServices))('take no points from $id', async (variant) => {
    const labs = labsOf(variant).map(({ id }) => id);
    const only = scenarios.filter(({ search }) => search === undefined).map(({ id }) => id);
    expect(await failuresOf(variant, { labs, only, seeds: 1 })).toEqual([]);
  });
});
