import { expect, it } from 'vitest';
import { judged } from '../formal/conformance/judged-scenario.ts';
import { spec } from '../formal/conformance/trace-check.test-helper.ts';
import { play } from '../run/play.ts';
import { LONG_MS, shard } from '../testing/exam.test-helper.ts';
import { choices } from './choices.test-helper.ts';
import { labsOf } from './labs.ts';
import { subjectWith } from './rafts.test-helper.ts';
import { variants } from './variants.ts';

const rows = Object.values(choices).flat();
const cases = variants.filter(({ id }) => rows.some((row) => row.variants.includes(id)));

it.each(shard(cases, []))(
  '$id passes the scenarios that its choices touch with 40 seeds',
  async (variant) => {
    const subject = await subjectWith(variant.id);
    const own = rows.filter((row) => row.variants.includes(variant.id));
    const failures: string[] = [];
    for (const lab of labsOf(variant)) {
      const ids = own.flatMap(({ touches }) => touches[lab.id] ?? []).map((n) => `${lab.id}.${n}`);
      for (const scenario of lab.scenarios.filter(({ id }) => ids.includes(id))) {
        // The specification judges a search too, as in a grading. One seed of a search has many runs.
        const rules = judged(lab, scenario, () => spec);
        for (let seed = 1; seed <= (scenario.search ? 2 : 40); seed += 1) {
          const { verdict, text } = play({ ...rules, seed, subject });
          if (verdict !== 'passed') failures.push(`${scenario.id} seed ${seed}: ${text}`);
        }
      }
    }
    expect(failures).toEqual([]);
  },
  LONG_MS,
);
