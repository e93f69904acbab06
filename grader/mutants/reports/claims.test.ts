import { expect, it } from 'vitest';
import { falseClaimsIn, type StateChanges } from './claims.test-helper.ts';

const before = { role: 'candidate', currentTerm: 1, log: [1] };
const changes: StateChanges = new Map([[5, [before, { ...before, role: 'leader', log: [1] }]]]);

it.each([
  'Look at term.ts:25, where #5 set currentTerm.',
  'Look at a.go:1, where #5 set Role, and at a.go:2, where it set Log.',
  'Event #6 set role at a.ts:1.',
  'In #5, s1 set currentTerm to 1, but had to set it to 2.',
  'Look at a.ts:1, where #5 assigned role without changing it.',
])('the census rejects "%s"', (sentence) => {
  const correct = 'Look at a.go:1, where #5 set Role, and at a.go:2, where it left Log unchanged.';
  expect(falseClaimsIn([correct, sentence], changes)).toEqual([sentence]);
});
