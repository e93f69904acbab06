/** A wrong Raft must not make a grading much slower. The cost is the number of handler calls, so no clock is needed. */
import { describe, it } from 'vitest';
import { LONG_MS, shard } from '../testing/exam.test-helper.ts';
import { expectAffordable } from './cost.test-helper.ts';
import { labOf } from './labs.ts';
import { mutantWith } from './rafts.test-helper.ts';

/** Mutants that flood the network, or make a scenario repeat a request. */
const COSTLY = [
  'answers-every-answer',
  'answers-acknowledgements',
  'next-index-stays',
  'equal-commands-are-one',
];

describe('storms and repetitions cost less than three times the reference', () => {
  it.each(shard(COSTLY))('in the whole lab of %s', { timeout: LONG_MS }, async (id) => {
    await expectAffordable(id, labOf(mutantWith(id)));
  });
});
