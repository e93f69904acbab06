/** Each variant in a short search of each of its labs. It runs on every commit, because false blame is the worst fault. */
import { expect, it } from 'vitest';
import { searchRules } from '../formal/conformance/judged-scenario.ts';
import { searchOf } from '../run/search/graded-search.ts';
import { shard } from '../testing/exam.test-helper.ts';
import { labsOf } from './labs.ts';
import { subjectWith } from './rafts.test-helper.ts';
import { variants } from './variants.ts';

it.each(shard(variants, variants))(
  'the first quarter of each search accepts $id',
  async (variant) => {
    const subject = await subjectWith(variant.id);
    for (const lab of labsOf(variant)) {
      const scenario = lab.scenarios.find(({ search }) => search) ?? expect.fail('no search');
      const steps = (scenario.search?.steps ?? 0) / 4;
      const { properties } = searchRules(lab, () => null);
      const walks = searchOf({ features: lab.features ?? [], steps });
      const failed = walks.find({ scenario, subject, properties, seed: 1 }, steps);
      const command = `npx raft-lab mutants --variant ${variant.id} --scenario ${scenario.id}`;
      expect(failed?.text, `To repeat it: ${command}`).toBeUndefined();
    }
  },
);
