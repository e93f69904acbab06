import { expect, it } from 'vitest';
import { labs } from '../../../labs/index.ts';
import { isRaftLab } from '../../run/lab.ts';
import { shard } from '../../testing/exam.test-helper.ts';
import { hashesOfBoth } from './solution.test-helper.ts';

it.each(shard(labs.filter(isRaftLab), []))(
  "the solution in Go has the reference's hashes in all scenarios of lab $id, and in its search",
  async (lab) => {
    const [go, reference] = await hashesOfBoth(lab, lab.scenarios);
    expect(go).toEqual(reference);
    expect(go?.filter((run) => run.includes(' passed '))).toHaveLength(lab.scenarios.length);
  },
);
