import { describe, expect, it } from 'vitest';
import { allLabs } from '../../labs/optional.ts';
import { serviceLabs } from '../run/lab.ts';
import { describeSlow, shard } from '../testing/exam.test-helper.ts';
import { playGradings } from './gradings.ts';
import { recordedKills } from './killers.ts';
import { labsOf } from './labs.ts';
import type { TestedRaft } from './mutant.ts';
import { type MutationTestOptions, planFor } from './mutation-test.ts';
import { inService } from './service-edits.ts';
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

describe('3D.2', () => {
  it('does not count the late copies of a write as entries of the reads', async () => {
    const parts = correctServices.filter(({ id }) => ['forwards', 'asks-all-servers'].includes(id));
    const edits = [
      ...parts.flatMap((variant) => variant.edits),
      inService.client('RETRY_MS = 200', 'RETRY_MS = 100'),
      inService.batches('if (s.isProposing || !isWanted)', 'if (!isWanted)'),
    ];
    const tested = { ...(parts[0] ?? expect.fail()), id: 'many-copies', edits };
    expect(await failuresOf(tested, { labs: ['3D'], only: ['3D.2'], seeds: 3 })).toEqual([]);
  });
});

describeSlow('3D.17', () => {
  const bases = Array.from({ length: 100 }, (_, at) => at + 1);

  /** The broken rule, or else the verdict, of each seed that fails. */
  async function failedSeeds(tested: TestedRaft): Promise<readonly string[]> {
    const plan = await planFor(tested, { labs: ['3D'], only: ['3D.17'], seeds: 1, bases });
    const gradings = [...playGradings({ ...plan, extent: 'whole' }, allLabs, () => null)];
    return gradings.flatMap(({ failures }) => failures.map(({ rule, verdict }) => rule ?? verdict));
  }

  it('finds the stale read of a leader that resumes its old reads, with every seed', async () => {
    const mutant = wrongServices.find(({ id }) => id === 'resumes-its-old-reads') ?? expect.fail();
    expect(await failedSeeds(mutant)).toEqual(bases.map(() => 'linearizability'));
  });

  const solutions = correctServices.filter((one) => labsOf(one).some(({ id }) => id === '3D'));
  it.each(solutions)('takes no points from $id', async (variant) => {
    expect(await failedSeeds(variant)).toEqual([]);
  });
});
