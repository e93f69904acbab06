import { expect, it } from 'vitest';
import { shard } from '../testing/exam.test-helper.ts';
import { combined } from './correct/combined.ts';
import { allRaftLabs as labs } from './labs.ts';
import { mutationTest } from './mutation-test.ts';
import { variants } from './variants.ts';

/** These differ from the reference in several ways at once. */
const sample = [combined['pre-vote-noop-pipelining'], combined['slow-in-everything']];

it.concurrent.each(shard(variants, sample))('no lab blames $id', async (variant) => {
  const ids = labs.map(({ id }) => id);
  const [result] = await mutationTest({ rafts: [variant], labs: ids, bases: [1], seeds: 1 });
  expect(result?.gradings.flatMap(({ failures }) => failures)).toEqual([]);
});
