import { expect, it } from 'vitest';
import { labs } from '../../../labs/index.ts';
import { hashesOfBoth } from './solution.test-helper.ts';

it.each(labs.filter(({ id }) => ['2A', '2E'].includes(id)))(
  "the solution in Go has the reference's hashes in every fifth scenario of lab $id",
  async (lab) => {
    const some = lab.scenarios.filter(({ search }, at) => !search && at % 5 === 0);
    const [go, reference] = await hashesOfBoth(lab, some);
    expect(go).toEqual(reference);
    expect(go?.[0]).toContain(' passed ');
  },
);
