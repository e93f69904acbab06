import { expect, it } from 'vitest';
import { allLabs } from '../../labs/optional.ts';
import { compiledOnce } from '../formal/conformance/spec-query.ts';
import { readableSpec } from '../formal/conformance/spec-source.ts';
import { serviceLabs } from '../run/lab.ts';
import { shard } from '../testing/exam.test-helper.ts';
import { type GradingPlan, playGradings } from './gradings.ts';
import { recordedKills } from './killers.ts';
import { allRaftLabs } from './labs.ts';
import type { Mutant } from './mutant.ts';
import { mutants } from './mutants.ts';
import { planFor } from './mutation-test.ts';
import { wrongServices } from './services.ts';

const specification = compiledOnce(await readableSpec());
const plans = new Map<Mutant, GradingPlan>();

async function killsAny(scenario: string, candidates: readonly Mutant[]): Promise<boolean> {
  // The recorded victims come first. Those with many killers need few seeds, and are already bundled.
  const rank = (mutant: Mutant): number => {
    const { killers } = recordedKills(mutant);
    return killers.includes(scenario) ? killers.length : 0;
  };
  for (const mutant of [...candidates].sort((one, other) => rank(other) - rank(one))) {
    const plan =
      plans.get(mutant) ?? (await planFor(mutant, { labs: [], bases: [1], brief: true }));
    plans.set(mutant, plan);
    const [grading] = playGradings({ ...plan, only: [scenario] }, allLabs, specification);
    if (grading?.failures.length === 1) return true;
  }
  return false;
}

it.each(shard([...allRaftLabs, ...serviceLabs(allLabs)]))(
  'each scenario of lab $id kills a mutant',
  async (lab) => {
    const own = [...mutants, ...wrongServices].filter((mutant) => mutant.lab === lab.id);
    const idle: string[] = [];
    for (const { id } of lab.scenarios) if (!(await killsAny(id, own))) idle.push(id);
    expect(idle, 'add a mutant that only this scenario finds').toEqual([]);
  },
);
