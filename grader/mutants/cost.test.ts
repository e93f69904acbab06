/** A wrong Raft must not make a grading much slower. The cost is the number of handler calls, so no clock is needed. */
import { describe, it } from 'vitest';
import { expectAffordable } from './cost.test-helper.ts';
import { labOf } from './labs.ts';
import { mutantWith } from './rafts.test-helper.ts';

describe('storms and repetitions cost less than three times the reference', () => {
  it('in the scenario in which a stale leader gives the same index again and again', async () => {
    const lab = labOf(mutantWith('equal-commands-are-one'));
    const scenarios = lab.scenarios.filter(({ id }) => id === '2B.8');
    await expectAffordable('equal-commands-are-one', { ...lab, scenarios });
  });
});
