import { expect, it } from 'vitest';
import { describeTestedCode } from './tested-code.test-helper.ts';

it('names the first of several labs', () => {
  const lines = describeTestedCode(['labs/2D/lab.test.ts', 'labs/2B/lab.test.ts']);
  expect(lines.join('\n')).toMatch(/^The labs tested .* lab 2B$/ms);
});

it('says nothing if no lab ran', () => {
  expect(describeTestedCode(['labs/kv.test.ts', 'grader/sim/machine.test.ts'])).toEqual([]);
});
