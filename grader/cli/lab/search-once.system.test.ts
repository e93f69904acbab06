import { expect, it } from 'vitest';
import { writeRaft } from '../../bench/watch.ts';
import { mutantWith } from '../../mutants/rafts.test-helper.ts';
import { hostOf, wrongServices } from '../../mutants/services.ts';
import { expectOneSearch } from './search-once.test-helper.ts';

it.each([
  ['the decision table', 'votes-for-everybody'],
  ['a random run', 'three-of-six-elect'],
])('describes a failure in %s without a second search', async (_, id) => {
  await expectOneSearch(writeRaft(mutantWith(id)), '2A');
});

it('describes the failure of a service without a second search', async () => {
  const [wrong = expect.fail('no service')] = wrongServices;
  await expectOneSearch(writeRaft({ edits: [...hostOf(wrong), ...wrong.edits] }), wrong.lab);
});
