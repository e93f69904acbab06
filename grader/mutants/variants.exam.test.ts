import { expect, it } from 'vitest';
import { share } from '../testing/exam.test-helper.ts';
import { allRaftLabs as labs } from './labs.ts';
import { mutationTest } from './mutation-test.ts';
import { variants } from './variants.ts';

it.concurrent.each(share(variants))('no lab blames $id', async (variant) => {
  const ids = labs.map(({ id }) => id);
  const [result] = await mutationTest({ rafts: [variant], labs: ids, bases: [1], seeds: 1 });
  expect(result?.gradings.flatMap(({ failures }) => failures)).toEqual([]);
});
